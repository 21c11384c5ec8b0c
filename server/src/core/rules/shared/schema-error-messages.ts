/** Messages for the errors with which Cassandra rejects a table, type, index or materialized view. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { cqlTypeByForeignName, cqlTypeBySqlName, type SchemaErrorKind } from '../../catalog/cql-schema-errors.ts'
import { code } from '../../format/message-template.ts'
import { statementEntity } from '../../model/entity.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { freezeType } from '../../validation/cql/schema/frozen-types.ts'
import type { ReplayError } from '../../validation/cql/schema/replay-schema.ts'
import type { SchemaError } from '../../validation/cql/schema/schema-state.ts'
import type { Fix, Violation } from '../rule.ts'
import { offerReplacement } from './line-edits.ts'

/** The reason is plain text that follows "because". */
type Describe = (
  name: string,
  other: string,
  error: ReplayError,
) => readonly [reason: string, help: string, detail?: string]

const separateCounters = 'Keep counters in a table of their own'
const removeFromKey = 'Use another type, or remove the column from the key'
const dropViewFirst = 'If no query needs the view, drop it first'
const queryTable = 'Write the data to a second table with the key that the query needs'
const useNewName = 'Use a new name for the column'
const oldValues = 'Old values of a dropped column stay on disk until compaction removes them.'
const nameScript = ({ earlier, span }: ReplayError) =>
  earlier && earlier.file !== span.file ? baseName(getOriginPath(earlier)) : 'an earlier statement'
const getPart = ({ operation }: ReplayError) => (operation.objectKind === 'type' ? 'field' : 'column')
const getOwner = ({ operation }: ReplayError) => (operation.objectKind === 'type' ? 'type' : 'table')
const suggest = ({ replacement }: ReplayError, otherwise: string) =>
  replacement === undefined ? otherwise : `Did you mean ${code(replacement)}?`
const addRestriction: Describe = name => [
  `the WHERE clause does not restrict the view's key column ${name}`,
  `Add IS NOT NULL for ${name} to the WHERE clause`,
]

const descriptions: { readonly [K in SchemaErrorKind]: Describe } = {
  'duplicate-column': name => [`column ${name} is declared twice`, 'Remove or rename one of them'],
  'duplicate-field': name => [`field ${name} is declared twice`, 'Remove or rename one of them'],
  'duplicate-key-column': name => [`column ${name} is in the primary key twice`, 'List it once'],
  'key-not-frozen': (name, unknownType, error) => [
    `the type of primary key column ${name} is ${unknownType ? `${unknownType}, which is unknown` : 'not frozen'}`,
    unknownType
      ? suggest(error, `Correct the name. If another script creates that type, write ${code(`frozen<${unknownType}>`)}`)
      : 'Wrap its type in `frozen<…>`',
    'A collection or user-defined type in a key must be frozen.',
  ],
  'key-counter': name => [`primary key column ${name} is a counter`, removeFromKey],
  'key-duration': name => [`primary key column ${name} holds a duration`, removeFromKey, 'Durations have no order.'],
  'key-static': name => [`primary key column ${name} is static`, 'Remove STATIC, or remove the column from the key'],
  'counter-mixed': (name, other) => [
    `the table mixes counter ${other} with non-counter column ${name}`,
    separateCounters,
    'Outside its primary key, a counter table can have only counters.',
  ],
  'counter-ttl': name => [`table ${name} has counters, and counters cannot expire`, 'Remove default_time_to_live'],
  'unknown-type': (name, other) => [
    `${name} uses the type ${other}, which CQL does not have`,
    `Replace it with ${code(cqlTypeByForeignName.get(other) ?? '')}`,
  ],
  'nested-counter': (name, other) => [`${name} has a counter inside a ${other}`, 'Use `bigint`, or a counter table'],
  'nested-not-frozen': (name, other) => [
    `the type inside the ${other} of ${name} is not frozen`,
    'Wrap the inner type in `frozen<…>`',
    'A nested collection or user-defined type must be frozen.',
  ],
  'sorted-duration': (name, other) => [
    `${name} is a ${other} that would be sorted by a duration`,
    'Use a list, or store the duration as a number',
    'Durations have no order.',
  ],
  'type-with-collection': (name, other) => [
    `neither column ${name} nor a collection inside its type ${other} is frozen`,
    `Declare the column as ${code(`frozen<${other}>`)}`,
  ],
  'field-not-frozen': (name, other) => [
    `field ${name} has a user-defined type that is not frozen`,
    `Declare the field as ${code(`frozen<${other}>`)}`,
  ],
  'unknown-column': (name, other, error) => [
    `${getOwner(error)} ${other} has no ${getPart(error)} ${name}`,
    suggest(error, 'Correct the name'),
  ],
  'existing-column': (name, other) => [
    `table ${other} already has a column ${name}`,
    'Remove the statement, or choose another name',
  ],
  'static-added': name => [`column ${name} is static, but the table has no clustering key`, 'Remove STATIC'],
  'counter-added': (name, other) => [
    `column ${name} is a counter, but table ${other} was created without counters`,
    separateCounters,
  ],
  'non-counter-added': (name, other) => [
    `column ${name} is not a counter, but table ${other} is a counter table`,
    'Add the column to another table',
  ],
  'key-dropped': name => [`column ${name} is in the primary key, which cannot be changed`, 'Create a new table'],
  'non-key-renamed': name => [
    `only primary key columns can be renamed, and ${name} is not one`,
    'Add a new column and copy the data',
  ],
  'type-changed': name => [`the type of column ${name} cannot be changed`, 'Add a new column and copy the data'],
  'indexed-column-dropped': (name, other) => [
    `index ${other} depends on column ${name}`,
    'If no query needs the index, drop it first',
  ],
  'base-column-dropped': (name, other) => [
    `column ${name} cannot be dropped while its table has a materialized view (${other})`,
    dropViewFirst,
  ],
  'base-dropped': (name, other) => [`materialized view ${other} depends on table ${name}`, dropViewFirst],
  'base-gc-grace': (name, other) => [
    `pending updates of materialized view ${other} would expire immediately`,
    'Keep gc_grace_seconds above 0',
    `They expire after the gc_grace_seconds of table ${code(name)}.`,
  ],
  'index-on-view': name => [`${name} is a materialized view, which cannot have an index`, 'Index the base table'],
  'index-on-counters': name => [`table ${name} has counters, so it cannot have an index`, queryTable],
  'index-of-several-columns': () => ['an index covers only one column', 'Create one index for each column'],
  'index-on-partition-key': name => [
    `column ${name} is the partition key`,
    'Remove the index, because queries by partition key do not need one',
  ],
  'index-on-duration': name => [`column ${name} holds a duration, which cannot be indexed`, 'Remove the index'],
  'index-on-type': name => [
    `column ${name} has a user-defined type that is not frozen`,
    'Declare the column as `frozen<…>`, or remove the index',
  ],
  'index-needs-full': name => [
    `column ${name} is a frozen collection, which can only be indexed as a whole`,
    'Wrap the column name in `FULL(…)`',
  ],
  'index-selector': (name, other) => [
    `${other.toUpperCase()}(…) does not fit the type of column ${name}`,
    'Use KEYS or ENTRIES only for a map, VALUES for a collection, and FULL for a frozen collection',
  ],
  'index-sai': () => [
    'storage-attached indexes need Cassandra 5.0',
    'Upgrade every node first, or write the data to a second table with the key that the query needs',
  ],
  'index-class': () => ['only a CUSTOM index can have a USING clause', 'Write `CREATE CUSTOM INDEX`, or remove USING'],
  'view-ttl': name => [
    `materialized view ${name} cannot have a default TTL`,
    'Set default_time_to_live on the base table instead',
  ],
  'view-gc-grace-altered': name => [
    `pending updates of materialized view ${name} would expire immediately`,
    'Keep gc_grace_seconds above 0',
  ],
  'view-on-view': name => [`${name} is itself a materialized view`, 'Select from its base table'],
  'view-on-counters': name => [`table ${name} has counters, so it cannot have a materialized view`, queryTable],
  'view-gc-grace': name => [
    `base table ${name} has gc_grace_seconds = 0`,
    'Raise gc_grace_seconds of that table first',
    'Pending updates of the view would expire immediately.',
  ],
  'view-static': (name, other) => [
    `a materialized view cannot include the static column ${other} of table ${name}`,
    'Select the other columns by name',
  ],
  'view-filter': (name, other) => [
    `a materialized view cannot filter on ${name}, which is no key column of table ${other}`,
    `Restrict ${code(name)} only with IS NOT NULL, and filter when you read the view`,
    'Nodes accept it only with `-Dcassandra.mv.allow_filtering_nonkey_columns_unsafe=true`.',
  ],
  'view-order': (_, other) => [
    "the view's CLUSTERING ORDER BY does not match its clustering columns",
    other ? `List ${code(other)} in this order, each with ASC or DESC` : 'Remove CLUSTERING ORDER BY',
  ],
  'view-key-incomplete': (name, other) => [
    `the view's primary key lacks key column ${other} of table ${name}`,
    "Add that column to the view's primary key",
  ],
  'view-key-too-wide': (name, other) => [
    `the view's primary key adds two columns, ${other} and ${name}`,
    "Remove one of them from the view's primary key",
    "It may have only one column that is not in the base table's primary key.",
  ],
  'view-key-nullable': addRestriction,
  'view-partition-key-nullable': addRestriction,
  'view-key-not-selected': name => [
    `the view does not select its primary key column ${name}`,
    'Add the column to the SELECT list',
  ],
  'view-as-table': (name, other) => [
    `${name} is a materialized view`,
    `Use ${code(`${other} MATERIALIZED VIEW`)}, or change its base table`,
  ],
  'table-as-view': (name, other) => [
    `${name} is a table, not a materialized view`,
    `Correct the name, or use ${code(`${other} TABLE`)}`,
  ],
  'view-truncated': name => [
    `materialized view ${name} cannot be truncated`,
    'Remove the statement, because a view follows its base table',
  ],
  'existing-object': (name, other, error) => [
    `${other} ${name} already exists`,
    other === 'index'
      ? 'Choose another name: all tables of a keyspace share the names of their indexes'
      : 'Choose another name, or change what exists',
    `It is created by ${nameScript(error)}.`,
  ],
  'index-skipped': (name, other) => [
    `table ${other} already has an index ${name}`,
    'Choose another name: all tables of a keyspace share the names of their indexes',
    'IF NOT EXISTS hides the conflict. The index is never created, so the queries that need it will be rejected.',
  ],
  'dropped-object': (name, other, error) => [
    `${nameScript(error)} drops ${other} ${name}`,
    'Correct the name, or remove the statement',
  ],
  'dropped-column': (name, other, error) => [
    `${nameScript(error)} drops column ${name} of table ${other}`,
    'Correct the name, or remove the statement',
  ],
  'renamed-column': (name, _, error) => [
    `${nameScript(error)} renames ${getPart(error)} ${name} to ${error.replacement}`,
    'Use the new name, or remove the statement',
  ],
  'existing-field': (name, other) => [
    `type ${other} already has a field ${name}`,
    'Remove the statement, or choose another name',
  ],
  'readded-type': (name, other, error) => [
    `column ${name} was dropped as ${other}, and cannot return with this type`,
    useNewName,
    `It is dropped by ${nameScript(error)}. ${oldValues}`,
  ],
  'readded-kind': (name, other, error) => [
    `column ${name} was a ${other} column when it was dropped`,
    useNewName,
    `It is dropped by ${nameScript(error)}. ${oldValues}`,
  ],
  'readded-counter': (name, _, error) => [
    `counter ${name} was dropped, and a counter cannot return`,
    useNewName,
    `It is dropped by ${nameScript(error)}.`,
  ],
  'unfrozen-type-dropped': (name, other) => [
    `column ${name} has the user-defined type ${other}, which is not frozen`,
    'Keep the column, and stop using it',
  ],
  'indexed-column-renamed': (name, other) => [
    `index ${other} depends on column ${name}`,
    'Keep the name, or drop the index and create it again afterward',
  ],
  'type-in-use': (name, other) => [
    `${other} still uses type ${name}`,
    'Keep the type for as long as a column or field has it',
  ],
  'type-in-partition-key': (name, other) => [
    `type ${name} is in the partition key of ${other}`,
    'Add a column to the table instead',
  ],
  'type-contains-itself': (name, other) => [
    `field ${name} would make type ${other} contain itself`,
    'Store an id in the field instead',
  ],
  'field-dropped': name => [`field ${name} cannot be dropped from its type`, 'Keep the field, and stop using it'],
  'field-type-changed': name => [`the type of field ${name} cannot be changed`, 'Add a new field and copy the data'],
  'alter-condition': () => ['a condition in ALTER needs Cassandra 4.1', 'Remove IF EXISTS or IF NOT EXISTS'],
  'vector-field': name => [
    `field ${name} is a vector, which needs Cassandra 5.0`,
    'Upgrade every node first, or use a frozen list',
  ],
  'index-duplicate': (_, other) => [`index ${other} already has the same definition`, 'Remove the statement'],
  'index-option': (name, other) => [`a storage-attached index has no option ${name}`, `Did you mean ${code(other)}?`],
  'index-analyzer': (name, other) => [
    `the option ${name} needs text, which column ${other} is not`,
    'Remove the option',
  ],
  'missing-object': (name, other, error) => [
    `no earlier script creates ${other} ${name}`,
    other === 'type' && cqlTypeBySqlName.has(name)
      ? `Did you mean ${code(cqlTypeBySqlName.get(name)!)}?`
      : suggest(error, `Correct the name, or add the ${other} to an earlier migration`),
  ],
  'missing-column': (name, other, error) => [
    `no earlier script gives ${getOwner(error)} ${other} a ${getPart(error)} ${name}`,
    suggest(error, `Correct the name, or add the ${getPart(error)} in an earlier migration`),
  ],
}

export const isAboutUnknownName = ({ kind }: SchemaError): boolean =>
  kind === 'missing-object' || kind === 'missing-column'

export function toSchemaViolation(error: ReplayError, serverName: string): Violation {
  const { kind, span, name, other = '', operation, earlier, replacement } = error
  const [reason, help, detail] = descriptions[kind](name, other, error)
  const newText = replacement === undefined ? undefined : formatCqlIdentifier(replacement)
  // A missing type is reported at the column that has it. After a RENAME, the statement may be needless.
  const isAtName = other !== 'type' && kind !== 'renamed-column'
  const frozen = freezeType(error)
  const outcome = kind === 'index-skipped' ? 'will skip' : `${isAboutUnknownName(error) ? 'may' : 'will'} reject`
  return {
    span,
    headline: `${serverName} ${outcome} this statement because ${reason}`,
    detail,
    help: frozen ? `Declare ${code(name)} as ${code(frozen.text)}` : help,
    related: earlier ? [{ span: earlier, message: 'the earlier statement' }] : [],
    entities: [statementEntity(operation.script, `${operation.objectKind} ${operation.name.value} ${name} ${kind}`)],
    fixes: () => {
      if (frozen) return [{ title: `Declare ${name} as ${frozen.text}`, safe: false, edits: frozen.edits }]
      if (kind === 'key-not-frozen') return replacement ? replaceTypes(error, new Map([[other, replacement]])) : []
      if (kind === 'unknown-type' || (kind === 'missing-object' && other === 'type'))
        return replaceTypes(error, cqlTypeBySqlName)
      return offerReplacement(span, isAtName ? newText : undefined)
    },
  }
}

/** The error is at the name of a column, and its type follows. */
function replaceTypes({ span: { file, end } }: ReplayError, intended: ReadonlyMap<string, string>): readonly Fix[] {
  const [type] = /^[^<,);]{0,200}(?:<[^();]{0,500}?>(?![\s>]{0,9}[>]))?/.exec(file.text.slice(end, end + 700))!
  const edits = [...type.matchAll(/\w+/g)].flatMap(({ 0: word, index }) => {
    const newText = intended.get(word.toLowerCase())
    return newText ? { span: createSpan(file, end + index, end + index + word.length), newText } : []
  })
  return edits.length > 0 ? [{ title: `Replace with ${edits[0]!.newText}`, safe: false, edits }] : []
}
