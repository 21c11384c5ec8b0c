/** Messages for the errors with which Cassandra rejects a table, type, index or materialized view. */
import { cqlTypeByForeignName, type SchemaErrorKind } from '../../catalog/cql-schema-errors.ts'
import { code } from '../../format/message-template.ts'
import type { SchemaError } from '../../validation/cql/schema/schema-state.ts'

/** Returns the reason, which follows "because", and the fix. `name` is in backticks, and `other` is not. */
type Describe = (name: string, other: string) => readonly [reason: string, fix: string]

const separateCounters = 'Keep counters in a table of their own.'
const removeFromKey = 'Use another type, or remove the column from the key.'
const dropViewFirst = 'Drop the view first.'
const queryTable = 'Write the data to a second table with the key that the query needs.'
const addRestriction: Describe = name => [
  `the WHERE clause does not restrict column ${name}, which is in the view's primary key`,
  `Add IS NOT NULL for ${name} to the WHERE clause.`,
]

const descriptions: { readonly [K in SchemaErrorKind]: Describe } = {
  'duplicate-column': name => [`column ${name} is declared twice`, 'Remove or rename one of them.'],
  'duplicate-field': name => [`field ${name} is declared twice`, 'Remove or rename one of them.'],
  'duplicate-key-column': name => [`column ${name} is in the primary key twice`, 'List it once.'],
  'key-not-frozen': name => [
    `primary key column ${name} is a collection or user-defined type that is not frozen`,
    'Wrap its type in `frozen<…>`.',
  ],
  'key-counter': name => [`primary key column ${name} is a counter`, removeFromKey],
  'key-duration': name => [`primary key column ${name} holds a duration, and durations have no order`, removeFromKey],
  'key-static': name => [`primary key column ${name} is static`, 'Remove STATIC, or remove the column from the key.'],
  'counter-mixed': (name, other) => [
    `the table has both a counter (${code(other)}) and a column of another type (${name}) outside its primary key`,
    separateCounters,
  ],
  'counter-ttl': name => [`table ${name} has counters, and counters cannot expire`, 'Remove default_time_to_live.'],
  'unknown-type': (name, other) => [
    `${name} uses the type ${code(other)}, which CQL does not have`,
    `Replace it with ${code(cqlTypeByForeignName.get(other) ?? '')}.`,
  ],
  'nested-counter': (name, other) => [`${name} has a counter inside a ${other}`, 'Use `bigint`, or a counter table.'],
  'nested-not-frozen': (name, other) => [
    `${name} has a collection or user-defined type inside a ${other}, and the inner type is not frozen`,
    'Wrap the inner type in `frozen<…>`.',
  ],
  'sorted-duration': (name, other) => [
    `${name} is a ${other} that would be sorted by a duration, and durations have no order`,
    'Use a list, or store the duration as a number.',
  ],
  'type-with-collection': (name, other) => [
    `neither column ${name} nor a collection inside its type ${code(other)} is frozen`,
    `Declare the column as ${code(`frozen<${other}>`)}.`,
  ],
  'field-not-frozen': (name, other) => [
    `field ${name} has a user-defined type that is not frozen`,
    `Declare the field as ${code(`frozen<${other}>`)}.`,
  ],
  'unknown-column': (name, other) => [`table ${code(other)} has no column ${name}`, 'Correct the name.'],
  'existing-column': (name, other) => [
    `table ${code(other)} already has a column ${name}`,
    'Remove the statement, or choose another name.',
  ],
  'static-added': name => [`column ${name} is static, but the table has no clustering key`, 'Remove STATIC.'],
  'counter-added': (name, other) => [
    `column ${name} is a counter, but table ${code(other)} was created without counters`,
    separateCounters,
  ],
  'non-counter-added': (name, other) => [
    `column ${name} is not a counter, but table ${code(other)} is a counter table`,
    'Add the column to another table.',
  ],
  'key-dropped': name => [`column ${name} is in the primary key, which cannot be changed`, 'Create a new table.'],
  'non-key-renamed': name => [
    `only primary key columns can be renamed, and ${name} is not one`,
    'Add a new column and copy the data.',
  ],
  'type-changed': name => [`the type of column ${name} cannot be changed`, 'Add a new column and copy the data.'],
  'indexed-column-dropped': (name, other) => [
    `index ${code(other)} depends on column ${name}`,
    'Drop the index first.',
  ],
  'base-column-dropped': (name, other) => [
    `column ${name} cannot be dropped while its table has a materialized view (${code(other)})`,
    dropViewFirst,
  ],
  'base-dropped': (name, other) => [`materialized view ${code(other)} depends on table ${name}`, dropViewFirst],
  'base-gc-grace': (name, other) => [
    `table ${name} has a materialized view (${code(other)}), whose pending updates expire after gc_grace_seconds`,
    'Keep gc_grace_seconds above 0.',
  ],
  'index-on-view': name => [`${name} is a materialized view, which cannot have an index`, 'Index the base table.'],
  'index-on-counters': name => [`table ${name} has counters, so it cannot have an index`, queryTable],
  'index-of-several-columns': () => ['an index covers only one column', 'Create one index for each column.'],
  'index-on-partition-key': name => [
    `column ${name} is the partition key`,
    'Remove the index. Queries by partition key do not need one.',
  ],
  'index-on-duration': name => [`column ${name} holds a duration, which cannot be indexed`, 'Remove the index.'],
  'index-on-type': name => [
    `column ${name} has a user-defined type that is not frozen`,
    'Declare the column as `frozen<…>`, or remove the index.',
  ],
  'index-needs-full': name => [
    `column ${name} is a frozen collection, which can only be indexed as a whole`,
    'Wrap the column name in `FULL(…)`.',
  ],
  'index-selector': (name, other) => [
    `${code(`${other.toUpperCase()}(…)`)} does not fit the type of column ${name}`,
    'Use KEYS or ENTRIES only for a map, VALUES for a collection, and FULL for a frozen collection.',
  ],
  'view-ttl': name => [
    `materialized view ${name} cannot have a default TTL`,
    'Set default_time_to_live on the base table instead.',
  ],
  'view-gc-grace-altered': name => [
    `pending updates of materialized view ${name} would expire immediately`,
    'Keep gc_grace_seconds above 0.',
  ],
  'view-on-view': name => [`${name} is itself a materialized view`, 'Select from its base table.'],
  'view-on-counters': name => [`table ${name} has counters, so it cannot have a materialized view`, queryTable],
  'view-gc-grace': name => [
    `table ${name} has \`gc_grace_seconds = 0\`, so pending updates of the view would expire immediately`,
    'Raise gc_grace_seconds of that table first.',
  ],
  'view-static': (name, other) => [
    `a materialized view cannot include the static column ${code(other)} of table ${name}`,
    'Select the other columns by name.',
  ],
  'view-key-incomplete': (name, other) => [
    `the view's primary key lacks column ${code(other)}, which is in the primary key of table ${name}`,
    "Add that column to the view's primary key.",
  ],
  'view-key-too-wide': (name, other) => [
    `the view's primary key adds two columns (${code(other)} and ${name}) to the base table's primary key`,
    "Only one is allowed. Remove one of them from the view's primary key.",
  ],
  'view-key-nullable': addRestriction,
  'view-partition-key-nullable': addRestriction,
  'view-key-not-selected': name => [
    `the view does not select its primary key column ${name}`,
    'Add the column to the SELECT list.',
  ],
}

export function describeSchemaError({ kind, name, other = '' }: SchemaError, serverName: string): string {
  const [reason, fix] = descriptions[kind](code(name), other)
  return `${serverName} will reject this statement because ${reason}. ${fix}`
}
