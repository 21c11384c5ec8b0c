/**
 * Interprets the results of queries on `system.local`, `system.peers`, `system_schema.keyspaces` and
 * `system_views.settings`. People select any columns in any order, so a table is recognized by its column names.
 */
import { listSeriesWithSetting } from '../../catalog/settings-catalog.ts'
import { located } from '../../source/span.ts'
import { trimChars } from '../../strings/trim.ts'
import { type CqlshRow, type CqlshTable, readCqlshTable } from './cqlsh-table.ts'
import type { LineReader, Text } from './line-reader.ts'
import type { ClusterOutput, KeyspaceRecord, NodeRecord, SavedOutput, SettingsOutput } from './saved-output.ts'
import { toSettingRecords } from './settings.ts'
import { locateClassName, parseEndpoint, parseReplication, parseTokens, parseUuid } from './values.ts'

const localColumns = ['bootstrapped', 'broadcast_address', 'listen_address', 'cluster_name']
const nodeColumns = ['data_center', 'host_id', 'tokens', 'release_version']

export function readSystemTable(reader: LineReader): SavedOutput | undefined {
  const table = readCqlshTable(reader)
  if (!table) return undefined
  const has = (column: string) => table.columns.has(column)
  if (has('keyspace_name') && has('replication')) return toKeyspaces(reader, table)
  if (has('name') && has('value')) return toSettings(reader, table)
  if (has('peer') && (nodeColumns.some(has) || has('rpc_address') || has('schema_version')))
    return toNodes(reader, table, 'system-peers')
  if (localColumns.filter(has).length + nodeColumns.filter(has).length < 2) return undefined
  if (localColumns.some(has) && table.rows.length <= 1) return toNodes(reader, table, 'system-local')
  if (has('data_center'))
    reader.skip(table.header, 'The table does not identify its nodes. Also select `peer` or `broadcast_address`.')
  return undefined
}

function getCell({ cells }: CqlshRow, column: string): Text | undefined {
  const cell = cells.get(column)
  return cell?.text === 'null' || cell?.text === '' ? undefined : cell
}

function reportCutOff(reader: LineReader, { header }: CqlshTable, name: string): void {
  reader.skip(header, `The rows of \`${name}\` are cut off or damaged. The table must end with its \`(N rows)\` line.`)
}

function toKeyspaces(reader: LineReader, table: CqlshTable): ClusterOutput {
  const keyspaces = table.rows.flatMap((row): KeyspaceRecord | [] => {
    const [name, map, durableWrites] = ['keyspace_name', 'replication', 'durable_writes'].map(key => getCell(row, key))
    const replication = map && parseReplication(reader, map)
    if (!name || !replication) return []
    const isDurable = durableWrites && durableWrites.text.toLowerCase() === 'true'
    return { span: row.span, name: reader.locate(name), ...replication, durableWrites: isDurable }
  })
  const isIncomplete = !table.isWhole || keyspaces.length < table.rows.length
  if (isIncomplete) reportCutOff(reader, table, 'system_schema.keyspaces')
  // Without the system keyspaces, the query had a WHERE or LIMIT clause.
  const mayBeIncomplete = ['system', 'system_auth'].some(system => !keyspaces.some(({ name }) => name.value === system))
  return { kind: 'keyspaces', span: reader.getSpan(), isIncomplete, mayBeIncomplete, nodes: [], keyspaces }
}

function toSettings(reader: LineReader, table: CqlshTable): SettingsOutput | undefined {
  const pairs = table.rows.map(({ cells }) => [cells.get('name')!, cells.get('value')!] as const)
  const wholePairs = pairs.filter(([name, value]) => name && value)
  const known = wholePairs.filter(([{ text }]) => listSeriesWithSetting(text.split('.', 1)[0]!).length > 0)
  // Other databases print tables with the same column names.
  const isDistinctive = ([{ text }]: (typeof known)[number]) => text.includes('_') || text.startsWith('authenticator')
  if (known.length * 3 < pairs.length || !known.some(isDistinctive)) return undefined
  if (!table.isWhole) reportCutOff(reader, table, 'system_views.settings')
  // A table that is cut off may end in the middle of a value.
  const endsInRow = !table.isWhole && reader.end === reader.file.text.length
  const settings = toSettingRecords(reader, endsInRow ? wholePairs.slice(0, -1) : wholePairs)
  return { kind: 'settings-table', span: reader.getSpan(), isIncomplete: !table.isWhole, settings }
}

function toNodes(reader: LineReader, table: CqlshTable, kind: 'system-local' | 'system-peers'): ClusterOutput {
  const isLocal = kind === 'system-local'
  // A former peer can leave a row of nulls behind.
  const memberColumns = ['data_center', 'host_id', 'tokens'].filter(column => table.columns.has(column))
  const rows = table.rows.filter(row => isLocal || memberColumns.every(column => getCell(row, column)))
  const nodes = rows.map(row => toNodeRecord(reader, row, isLocal))
  const isIncomplete = !table.isWhole || rows.some((row, i) => getCell(row, 'tokens') && !nodes[i]!.tokenCount)
  if (isIncomplete) reportCutOff(reader, table, isLocal ? 'system.local' : 'system.peers')
  const [clusterName, partitioner] = ['cluster_name', 'partitioner'].map(key => rows[0] && getCell(rows[0], key))
  return {
    kind,
    span: reader.getSpan(),
    isIncomplete,
    nodes,
    keyspaces: [],
    clusterName: clusterName && reader.locate(clusterName),
    partitioner: partitioner && locateClassName(reader, partitioner),
  }
}

function toNodeRecord(reader: LineReader, row: CqlshRow, isLocal: boolean): NodeRecord {
  const locate = (column: string) => {
    const cell = getCell(row, column)
    return cell && reader.locate(cell)
  }
  const address = getCell(row, 'peer') ?? getCell(row, 'broadcast_address') ?? getCell(row, 'listen_address')
  const port = getCell(row, 'peer_port') ?? getCell(row, 'broadcast_port')
  return {
    span: row.span,
    ...(address && parseEndpoint(reader, address)),
    port: Number(port?.text) || undefined,
    isLocal,
    hostId: parseUuid(getCell(row, 'host_id')?.text),
    datacenter: locate('data_center'),
    rack: locate('rack'),
    version: locate('release_version'),
    schemaVersion: locate('schema_version'),
    ...parseTokenSet(reader, getCell(row, 'tokens')),
  }
}

function parseTokenSet(reader: LineReader, cell: Text | undefined): Pick<NodeRecord, 'tokens' | 'tokenCount'> {
  if (!cell || !/^[{[]/.test(cell.text) || !/['"][}\]]$/.test(cell.text) || /\.\.|…/.test(cell.text)) return {}
  const texts = cell.text.split(',').map(text => trimChars(text, `{}[]'" `))
  return { tokens: parseTokens(texts), tokenCount: located(texts.length, reader.toSpan(cell)) }
}
