/** The hover of a name in CQL, in any file: a table, column or type, or something that Cassandra defines. */

import { findCompactionDescription } from '../../catalog/cql-compaction-prose.ts'
import { findCqlFunctionDescription } from '../../catalog/cql-functions-prose.ts'
import { findCqlOptionDescription } from '../../catalog/cql-options-prose.ts'
import { findCqlTypeDescription } from '../../catalog/cql-types-prose.ts'
import { unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { escapeMarkdownText, formatBold, formatCodeSpan } from '../../format/escape.ts'
import { capitalize, pluralize } from '../../format/text-format.ts'
import { compareScriptPaths, getSequence } from '../../model/keyspace/migration-name.ts'
import { mayBeIn, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { getTableCatalog, indexTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import { formatCqlType } from '../../syntax/cql/column-type.ts'
import type { ColumnDefinition } from '../../syntax/cql/definitions.ts'
import { formatPrimaryKey, type QueryTable } from '../../validation/cql/query/query-table.ts'
import { replaySchema } from '../../validation/cql/schema/replay-schema.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { resolveVersion } from './cursor-context.ts'
import { findNameAtOffset, type IndexedName } from './names/name-index.ts'
import { findDefinedNames, resolveTables } from './names/resolve-names.ts'
import { describeColumnRole } from './query-hover.ts'

export function getCqlNameHover(snapshot: Snapshot, path: string, offset: number): Hover | undefined {
  const indexed = findNameAtOffset(snapshot, path, offset)
  const markdown = indexed && describeName(snapshot, indexed)
  return markdown ? { span: indexed.span, markdown } : undefined
}

function describeName(snapshot: Snapshot, indexed: IndexedName): string | undefined {
  const { kind, name, owner, span } = indexed
  const addTitle = (description: string | undefined, title = name) => description && `**${title}**\n\n${description}`
  switch (kind) {
    case 'table': {
      const [table] = resolveTables(snapshot, indexed)
      return table && renderTable(snapshot, table)
    }
    case 'column':
      return unique(resolveTables(snapshot, indexed).map(table => renderColumn(table, name))).join(
        '\n\nAnother schema has:\n\n',
      )
    case 'type':
      return renderType(snapshot, indexed)
    case 'option':
      return addTitle(findCqlOptionDescription(name))
    case 'compaction':
      return addTitle(findCompactionDescription(name, owner))
    case 'native-type':
      return addTitle(findCqlTypeDescription(name))
    case 'function':
      return addTitle(
        findCqlFunctionDescription(name, resolveVersion(snapshot, span.file.path, span.start).series),
        `${getSpanText(span)}()`,
      )
    case 'keyspace':
    case 'index':
    case 'field':
      return undefined
  }
}

const formatTitle = (noun: string, name: string, keyspace: string | undefined): string =>
  `${noun} ${formatBold(name)}${keyspace === undefined ? '' : ` in keyspace ${formatBold(keyspace)}`}`

const renderColumn = (table: QueryTable, name: string): string =>
  `Column ${formatBold(name)} of ${formatBold(table.name)} · ${formatCodeSpan(formatCqlType(table.columns.get(name)!.type))}\n\n` +
  `${capitalize(describeColumnRole(table, name))}. The primary key is ${formatCodeSpan(formatPrimaryKey(table))}.`

function renderTable({ keyspaces }: Snapshot, definition: QueryTable): string {
  const { name, keyspace, isView, columns, partitionKey, clusteringKey, descendingColumns, comment } = definition
  const formatKey = (names: readonly string[]) =>
    names.map(column => formatCodeSpan(column) + (descendingColumns.includes(column) ? ' descending' : '')).join(', ')
  const keys =
    `${pluralize(columns.size, 'column')} · partition key: ${formatKey(partitionKey)}` +
    (clusteringKey.length > 0 ? ` · clustering key: ${formatKey(clusteringKey)}` : '')
  const keyFirst = unique([...partitionKey, ...clusteringKey, ...columns.keys()]).flatMap(key => columns.get(key) ?? [])

  const table = keyspaces
    .flatMap(candidate => (candidate.name === keyspace ? candidate.tables : []))
    .find(candidate => candidate.name.value === name)
  const graceSeconds = table && knownValue(table.gcGraceSeconds)
  const ttlSeconds = Number(table?.options.get('default_time_to_live')?.value ?? 0)

  return [
    formatTitle(isView ? 'View' : 'Table', name, keyspace),
    comment && escapeMarkdownText(comment),
    partitionKey.length > 0 && columns.size > 0 && keys,
    renderColumnList('Column', keyFirst),
    graceSeconds !== undefined && `Tombstones are kept for ${formatDuration(graceSeconds * 1000)} (gc_grace_seconds).`,
    ttlSeconds > 0 && `By default, rows expire after ${formatDuration(ttlSeconds * 1000)} (default_time_to_live).`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

const maxListedColumns = 60

function renderColumnList(heading: string, columns: readonly ColumnDefinition[]): string {
  if (columns.length === 0) return ''
  const rows = columns
    .slice(0, maxListedColumns)
    .map(
      ({ name, type, isStatic }) =>
        `| ${formatCodeSpan(name)} | ${formatCodeSpan(formatCqlType(type))}${isStatic ? ' static' : ''} |`,
    )
  const rest = columns.length > rows.length ? [`| and ${columns.length - rows.length} more | |`] : []
  return [`| ${heading} | Type |`, '| --- | --- |', ...rows, ...rest].join('\n')
}

/** Shows the type as the scripts leave it, with the fields that later migrations add or rename. */
function renderType(snapshot: Snapshot, indexed: IndexedName): string | undefined {
  const [definition] = findDefinedNames(snapshot, indexed)
  const creation = definition?.statement.operation
  if (!creation) return undefined
  const { name, keyspace } = definition

  // A series of scripts that creates a type of this name alters its own.
  const operations = indexTableCatalog(getTableCatalog(snapshot)).sharedOperations.filter(
    operation => operation.objectKind === 'type' && operation.name.value === name && mayBeIn(operation, keyspace),
  )
  const getSeries = ({ script }: ScriptedOperation) => getSequence(script.file.path)
  const rivals = new Set(operations.filter(({ verb }) => verb === 'create').map(getSeries))
  rivals.delete(getSeries(creation))
  const changes = operations
    .filter(operation => operation.verb === 'alter' && !rivals.has(getSeries(operation)))
    .sort((a, b) => compareScriptPaths(a.script.file.path, b.script.file.path))

  const fields = replaySchema([creation, ...changes]).types.get(name)?.fields ?? []
  return [formatTitle('Type', name, keyspace), renderColumnList('Field', fields)].filter(Boolean).join('\n\n')
}
