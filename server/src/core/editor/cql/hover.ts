/** Hovers for CQL other than keyspace and datacenter names, such as consistency levels and replication factors. */
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { computeQuorum, isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { formatBold } from '../../format/escape.ts'
import { pluralize } from '../../format/text-format.ts'
import { describeLevelRequirements } from '../../reports/keyspace-hover.ts'
import type { CqlMapEntry, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findKeyspaceAtOffset, findStatementAtOffset } from './cursor-context.ts'
import { getCqlPropertyHover, getTableHover } from './schema-hover.ts'

/** Based on org.apache.cassandra.db.ConsistencyLevel. */
const levelDescriptions: { readonly [L in ConsistencyLevel]: string } = {
  ANY: 'A write is taken when any node has it, be it only as a hint. No read has this level.',
  ONE: 'One replica, wherever it is.',
  TWO: 'Two replicas, wherever they are.',
  THREE: 'Three replicas, wherever they are.',
  QUORUM: 'More than half of all replicas, over all datacenters together.',
  ALL: 'Every replica: one that is down fails the request.',
  LOCAL_QUORUM: 'More than half of the replicas in the datacenter of the coordinator.',
  EACH_QUORUM: 'More than half of the replicas in each datacenter.',
  SERIAL: 'Of lightweight transactions: more than half of all replicas agree.',
  LOCAL_SERIAL:
    'Of lightweight transactions: more than half of the replicas in the datacenter of the coordinator agree.',
  LOCAL_ONE: 'One replica in the datacenter of the coordinator.',
}

/** The maximum number of keyspaces that the hover of a consistency level lists. */
const maxListedKeyspaces = 6

export function renderConsistencyLevelHover({ keyspaces }: Snapshot, level: ConsistencyLevel): string {
  const userKeyspaces = keyspaces.filter(({ isSystem }) => !isSystem)
  const lines = userKeyspaces.slice(0, maxListedKeyspaces).flatMap(keyspace => {
    const details = describeLevelRequirements(keyspace, level)
    return details.length > 0 ? [`- ${formatBold(keyspace.name)}: ${details.join('; ')}`] : []
  })
  return [`**${level}**`, levelDescriptions[level], lines.join('\n')].filter(Boolean).join('\n\n')
}

export function getCqlHover(snapshot: Snapshot, parsed: ParsedCql, offset: number): Hover | undefined {
  const statement = findStatementAtOffset(parsed, offset) ?? findStatementAtOffset(parsed, offset - 1)
  const touchesOffset = ({ start, end }: { readonly start: number; readonly end: number }) =>
    start <= offset && offset <= end
  if (statement?.kind === 'cqlsh') {
    const { level } = statement
    if (!level || !touchesOffset(level.span) || !isConsistencyLevel(level.value)) return undefined
    return { span: level.span, markdown: renderConsistencyLevelHover(snapshot, level.value) }
  }
  const wordHover = getTableHover(snapshot, parsed, offset) ?? (statement && getCqlPropertyHover(statement, offset))
  if (wordHover) return wordHover
  if (statement?.kind !== 'create-keyspace' && statement?.kind !== 'alter-keyspace') return undefined
  const entries = statement.properties.flatMap(({ name, value }) =>
    name.value === 'replication' && value?.kind === 'map' ? value.entries : [],
  )
  const entry = entries.find(({ value }) => value && touchesOffset(value.span))
  const markdown = entry && renderReplicationFactorHover(snapshot, parsed, entry)
  return markdown === undefined ? undefined : { span: entry!.value!.span, markdown }
}

function renderReplicationFactorHover(
  snapshot: Snapshot,
  { file }: ParsedCql,
  { key, value }: CqlMapEntry,
): string | undefined {
  const rf = /^\d{1,4}$/.test(value?.text ?? '') ? Number(value!.text) : 0
  if (rf === 0 || key.placeholder) return undefined
  const cluster = findKeyspaceAtOffset(snapshot, file.path, key.span.start)?.cluster
  const datacenter = cluster?.datacenters.find(({ name }) => name === key.text)
  const quorum = computeQuorum(rf)
  const replicas = `**${pluralize(rf, 'copy', 'copies')}** of each row`
  const nodes = datacenter && pluralize(datacenter.nodes.length, 'node')
  const racks = datacenter && pluralize(datacenter.racks.length, 'rack')
  return [
    datacenter ? `${replicas} in ${formatBold(datacenter.name)}, on ${nodes} in ${racks}` : replicas,
    `A quorum of them is ${quorum}: ${rf - quorum} may be down.`,
  ].join('\n\n')
}
