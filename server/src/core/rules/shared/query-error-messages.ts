/** Words each reason for which Cassandra rejects a query, in terms of the query's table. */

import { cqlFunctions } from '../../catalog/cql-functions.ts'
import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { findLiftingSeries, type QueryErrorKind } from '../../catalog/cql-query-errors.ts'
import { maxTtlSeconds } from '../../catalog/cql-table-options.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { type CqlType, formatCqlType } from '../../syntax/cql/column-type.ts'
import type { QueryError } from '../../validation/cql/query/query-error.ts'
import { formatColumnTuple, formatPrimaryKey, type QueryTable } from '../../validation/cql/query/query-table.ts'
import type { ViolationText } from '../rule.ts'

type Message = readonly [reason: string, help: string, detail?: string]
type Describe = (error: Required<QueryError>) => Message

const code = (name: string) => `\`${formatCqlIdentifier(name)}\``
const codeList = (names: readonly string[]) => formatList(names.map(code), 8)
const nameTable = ({ isView, name }: QueryTable) => `${isView ? 'view' : 'table'} ${name}`

function describeKeyRole({ table, others }: Required<QueryError>): string {
  const isPartition = table.partitionKey.includes(others[0]!)
  if (isPartition && table.partitionKey.length === 1) return 'it is the partition key'
  const key = isPartition
    ? `partition key ${formatColumnTuple(table.partitionKey)}`
    : `primary key ${formatPrimaryKey(table)}`
  return `${others.length > 1 ? 'they are' : 'it is'} part of the ${key}`
}

const filteringCost =
  'ALLOW FILTERING is no safe fix: it scans rows and discards those that do not match, so the query slows down as the data grows.'

const valueForms: Readonly<Record<string, string>> = {
  ascii: 'ASCII text in single quotes',
  bigint: 'a 64-bit integer without quotes',
  blob: 'pairs of hexadecimal digits, such as `0xcafe`',
  boolean: '`true` or `false` without quotes',
  counter: 'a 64-bit integer without quotes',
  date: "an existing date such as `'2026-01-31'`",
  duration: 'a duration such as `1h30m`',
  inet: 'an IP address in single quotes',
  int: 'a 32-bit integer without quotes',
  list: 'a list in the form `[a, b]`',
  map: 'a map in the form `{key: value}`',
  set: 'a set in the form `{a, b}`',
  smallint: 'an integer from -32768 to 32767',
  text: 'text in single quotes',
  time: "a time such as `'14:30:00'`",
  timestamp: "a timestamp such as `'2026-01-31T14:30:00Z'`, or `toTimestamp(now())`",
  timeuuid: 'a version 1 UUID without quotes, or `now()`',
  tinyint: 'an integer from -128 to 127',
  tuple: 'a tuple in the form `(a, b)`',
  uuid: 'a UUID without quotes',
  varchar: 'text in single quotes',
  varint: 'an integer without quotes',
  vector: 'a vector in the form `[a, b]`',
}

const describeValueForm = ({ kind, name }: CqlType) =>
  kind === 'user'
    ? 'Write `{field: value}`, without quotes around the field'
    : `Write ${valueForms[name] ?? 'a number without quotes'}`

function describeOperations({ kind, name, isFrozen }: CqlType): string {
  if (isFrozen || kind === 'native') return 'Use the value as a whole, and compute any change in the application'
  if (kind === 'user') return 'Set the whole value or one field, and find rows by another column'
  return `Search the ${name} with CONTAINS, and change it with \`+=\` or \`-=\``
}

function formatDirections({ clusteringKey, descendingColumns }: QueryTable, isReversed: boolean): string {
  const parts = clusteringKey.map(
    name => `${formatCqlIdentifier(name)} ${descendingColumns.includes(name) === isReversed ? 'ASC' : 'DESC'}`,
  )
  return `\`${parts.join(', ')}\``
}

const suggestName = (replacement: string | undefined, names: readonly string[]) =>
  replacement ? `Replace it with \`${replacement}\`` : `Use one of ${codeList(names)}`

const messages: Readonly<Record<QueryErrorKind, Describe>> = {
  'dropped-table': ({ table }) => [
    `${baseName(getOriginPath(table.droppedAt!))} drops ${nameTable(table)}`,
    'Remove the query, or use the table that replaces it',
  ],
  'unknown-column': ({ table, name, replacement }) => [
    `${nameTable(table)} has no column ${name}`,
    suggestName(replacement, [...table.columns.keys()]),
  ],
  'unknown-field': ({ type, name, replacement, others }) => [
    `type ${type.name} has no field ${name}`,
    suggestName(replacement, others),
  ],
  'unavailable-function': ({ name, replacement, onlyAs }) => {
    if (onlyAs === 'value') return [`SELECT cannot call ${name}`, 'Select the text, and parse it in the application']
    if (onlyAs) return [`before 5.0, only SELECT can call ${name}`, 'Create the JSON text in the application']

    const { since, removedIn } = cqlFunctions.get(name)!
    return [
      `function ${name} was ${removedIn ? `removed in ${removedIn}` : `added in ${since}`}`,
      replacement ? `Replace it with \`${replacement}\`` : 'Compute the value in the application',
    ]
  },
  'wrong-type': ({ name, type }) => [
    `${name} needs a value of type ${formatCqlType(type)} here`,
    describeValueForm(type),
  ],
  'invalid-value': ({ name, type }) => [`the value for ${name} is not a valid ${type.name}`, describeValueForm(type)],
  'not-numeric': ({ name, type, keyword }) => [
    `${keyword} needs a number, and ${name} is ${formatCqlType(type)}`,
    'Aggregate a numeric column, or use `count`',
  ],
  'not-a-time': ({ name, type, keyword }) => [
    `${keyword} needs a point in time, and ${name} is ${formatCqlType(type)}`,
    'Convert the value in the application',
  ],
  'element-count': ({ name, counts: [found, expected] }) => [
    `${name} takes ${pluralize(expected, 'value')}, not ${found}`,
    `Write ${pluralize(expected, 'value')}`,
  ],
  'marker-in-collection': ({ name }) => [
    'a collection literal cannot contain a bind marker',
    `Bind the whole collection for \`${name}\` with one marker`,
  ],
  'null-in-collection': () => ['a collection cannot contain null', 'Leave the element out'],
  'null-key': ({ name }) => [`key column ${name} cannot be null`, `Give ${code(name)} a value`],
  'empty-key': ({ name }) => [`partition key ${name} cannot be empty`, `Give ${code(name)} a value that is not empty`],
  'read-at-any': () => ['the consistency level ANY is only for writes', 'Read at LOCAL_ONE or a higher level'],
  'write-at-serial': () => [
    'a write cannot have a serial level as its consistency level',
    'Write at a level such as LOCAL_QUORUM, and set the serial level with `SERIAL CONSISTENCY`',
  ],
  'null-comparison': ({ name }) => [
    `it compares ${name} with null`,
    'Check for null in the application, or store a value that stands for none',
  ],
  'list-selection': ({ name }) => [
    `SELECT cannot pick an element of list ${name}`,
    'Select the whole list, and take the element in the application',
  ],
  'unsupported-operation': ({ name, type, keyword }) => [
    `${name} is ${formatCqlType(type)}, which does not support ${keyword}`,
    describeOperations(type),
  ],
  'ttl-range': () => [
    'the TTL is negative or above 20 years',
    `Give the TTL in seconds, from 0 (no expiry) to ${maxTtlSeconds}`,
  ],
  'limit-range': () => ['a limit must be at least 1', 'Raise the limit'],
  'list-element': ({ name }) => [
    `WHERE cannot test a position in list ${name}`,
    'Check the element in the application',
  ],
  'not-equal': () => [
    'WHERE does not support !=',
    'List the wanted values with IN, or exclude the rows in the application',
  ],
  'is-not-null': () => ['IS NOT NULL works only in the definition of a view', 'Check for null in the application'],
  'like-without-index': ({ name }) => [
    `no index on ${name} supports LIKE`,
    'Compare the whole value, or match the pattern in the application',
  ],
  'restricted-twice': ({ name }) => [
    `${name} has conflicting restrictions`,
    `Restrict ${code(name)} with one \`=\`, one IN, or one bound on each side`,
  ],
  'token-arguments': ({ table }) => [
    'token() needs the whole partition key, in order',
    `Write \`token${formatColumnTuple(table.partitionKey)}\``,
  ],
  'tuple-columns': ({ table }) => [
    'a tuple can restrict only consecutive clustering columns',
    `Restrict each column on its own: the primary key is ${formatPrimaryKey(table)}`,
  ],
  'filtered-partition': error => [
    `it needs an exact ${formatList(error.others)} to find the partition`,
    `Restrict ${codeList(error.others)} with \`=\` or IN: ${describeKeyRole(error)}`,
    filteringCost,
  ],
  'filtered-gap': ({ table, name, others }) => [
    `restricting ${name} needs an exact ${others[0]}`,
    `Restrict ${codeList(others)} with \`=\` or IN: it comes before ${code(name)} in the primary key ${formatPrimaryKey(table)}`,
    filteringCost,
  ],
  'filtered-column': ({ table, name, keyword }) => [
    `no key or index finds rows by ${name}${keyword === '=' ? '' : ` with ${keyword}`}`,
    `Restrict only the primary key ${formatPrimaryKey(table)}, or query a table whose key has ${code(name)}`,
    filteringCost,
  ],
  'filtered-indexes': ({ name }) => [
    'a secondary index serves only one restriction',
    `Keep one indexed restriction, and check ${code(name)} in the application`,
    filteringCost,
  ],
  'filtered-in': ({ name }) => [`IN needs a key column, and ${name} is none`, 'Send one query for each value'],
  'in-with-collections': ({ name }) => [
    `IN on a clustering column cannot return collection ${name}`,
    `Select the columns without ${code(name)}, or send one query for each value`,
  ],
  'static-with-clustering': ({ name }) => [
    `it uses only static columns, but restricts ${name}`,
    'Restrict only the partition key: all rows of a partition share a static column',
  ],
  'key-metadata': ({ name, keyword }) => [
    `key column ${name} has no ${keyword}`,
    `Call \`${keyword}\` on a column outside the primary key`,
  ],
  'collection-metadata': ({ name, keyword }) => [
    `collection ${name} has no single ${keyword}`,
    `Call \`${keyword}\` on a column that is not a collection`,
  ],
  'distinct-columns': ({ table }) => [
    'DISTINCT lists only partitions',
    `Select the partition key ${formatColumnTuple(table.partitionKey)}, and otherwise only static columns`,
  ],
  'distinct-restriction': ({ name }) => [
    `DISTINCT lists partitions, so it cannot restrict ${name}`,
    'Remove DISTINCT, or restrict only the partition key',
  ],
  'partition-limit': () => ['DISTINCT does not allow PER PARTITION LIMIT', 'Remove PER PARTITION LIMIT'],
  'group-columns': ({ table }) => [
    'GROUP BY must follow the primary key',
    `Group by the whole partition key and then by clustering columns, in the order ${formatPrimaryKey(table)}`,
  ],
  'order-columns': ({ table, name }) => [
    `${nameTable(table)} is not sorted by ${name}`,
    table.clusteringKey.length > 0
      ? `Follow the clustering order ${formatDirections(table, false)} from its start, or sort in the application`
      : 'Sort in the application: the table has no clustering columns',
  ],
  'order-skips-equality': ({ table, name }) => [
    `ORDER BY skips clustering column ${name}`,
    `Order by ${formatDirections(table, false)} or ${formatDirections(table, true)}`,
  ],
  'order-direction': ({ table }) => [
    'ORDER BY must keep or reverse all directions',
    `Order by ${formatDirections(table, false)} or ${formatDirections(table, true)}`,
  ],
  'order-without-partition': error => [
    `ORDER BY needs an exact ${formatList(error.others)} to find the partition`,
    `Restrict ${codeList(error.others)} with \`=\`: ${describeKeyRole(error)}`,
  ],
  'order-with-index': () => [
    'a query that uses an index cannot have ORDER BY',
    'Remove ORDER BY, and sort in the application',
  ],
  'ann-without-index': ({ name }) => [
    `ANN OF needs an index on ${name}`,
    `Create a storage-attached index on ${code(name)}`,
  ],
  'ann-without-limit': () => ['ANN OF needs a limit', 'Add LIMIT with the number of neighbors'],
  'ann-filtered': ({ name }) => [
    `ANN OF cannot filter by ${name}, which has no index`,
    `Check ${code(name)} in the application, or create a storage-attached index on it`,
  ],
  'view-write': ({ table }) => [`${nameTable(table)} is read-only`, 'Write to its base table'],
  'missing-key': error => [
    `it lacks key ${error.others.length > 1 ? 'columns' : 'column'} ${formatList(error.others)}`,
    `Add ${codeList(error.others)}: ${describeKeyRole(error)}`,
  ],
  'key-range': ({ table, name }) => [
    `this write needs an exact ${name}`,
    `Restrict ${code(name)} with \`=\`: it is part of the primary key ${formatPrimaryKey(table)}`,
  ],
  'non-key-restriction': ({ table, name }) => [
    `a write cannot find rows by ${name}`,
    `Read the matching rows first, and write each by its primary key ${formatPrimaryKey(table)}`,
  ],
  'key-changed': ({ name }) => [
    `key column ${name} cannot be changed`,
    `Name ${code(name)} only after WHERE: a different key needs a new row`,
  ],
  'value-count': ({ counts: [values, columns] }) => [
    `it has ${pluralize(values, 'value')} for ${pluralize(columns, 'column')}`,
    'Give one value for each column',
  ],
  'repeated-column': ({ name }) => [`it writes ${name} twice`, `Name ${code(name)} once`],
  'counter-set': ({ table, name }) => {
    const counter = formatCqlIdentifier(
      name ?? [...table.columns.values()].find(({ type }) => type.name === 'counter')?.name ?? 'n',
    )
    return [
      'a counter can only be incremented or decremented',
      `Use UPDATE with the difference, as in \`SET ${counter} = ${counter} + 1\``,
    ]
  },
  'counter-option': ({ table, keyword }) => [
    `counter table ${table.name} does not support ${keyword}`,
    `Remove the ${keyword} clause, or keep the number in a table without counters`,
  ],
  'key-condition': ({ name }) => [
    `IF cannot test key column ${name}`,
    `Name ${code(name)} only after WHERE, and test for the row with \`IF EXISTS\``,
  ],
  'conditional-timestamp': () => ['a transaction cannot set its own timestamp', 'Remove the timestamp'],
  'conditional-in': ({ name }) => [
    'a transaction cannot find its rows with IN',
    `Restrict ${code(name)} with \`=\`, in one statement for each row`,
  ],
  'batch-ttl': () => ['a batch cannot have a TTL', 'Move USING TTL to each statement'],
  'batch-timestamps': () => ['both the batch and a statement set a timestamp', 'Set the timestamp in one place'],
  'batch-counters': ({ table }) => [
    `a logged batch cannot update counter table ${table.name}`,
    'Put the counter updates in a `BEGIN COUNTER BATCH` of their own',
  ],
  'batch-non-counters': ({ table }) => [
    `a batch of counters cannot write ${nameTable(table)}`,
    'Send this statement outside the batch',
  ],
  'batch-conditions': () => [
    'a batch with IF must stay in one table',
    'Send this statement separately, after the transaction was applied',
  ],
}

export function describeQueryError(error: QueryError): ViolationText {
  const [reason, help, detail] = messages[error.kind](error as Required<QueryError>)
  const lifting = findLiftingSeries(error.kind)
  return {
    headline: `Cassandra will reject this query: ${reason}`,
    help,
    detail: lifting ? `This limit applies before Cassandra ${lifting}.` : detail,
  }
}
