/** Hovers of CQL that no name has: a consistency level, a replication factor. */
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { isConsistencyLevel, quorumOf } from '../../analysis/requests/consistency-level.ts'
import { boldName } from '../../format/names-as-data.ts'
import { count } from '../../format/words.ts'
import { levelLines } from '../../reports/keyspace-hover.ts'
import type { CqlMapEntry, ParsedCql } from '../../syntax/cql/file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { keyspaceAt, statementAt } from './places.ts'
import { tableHoverAt, wordHoverIn } from './word-hover.ts'

/** After org.apache.cassandra.db.ConsistencyLevel. */
const meanings: { readonly [L in ConsistencyLevel]: string } = {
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

/** Keyspaces that a level is explained with. */
const shown = 6

export function levelMarkdown({ keyspaces }: Snapshot, level: ConsistencyLevel): string {
  const own = keyspaces.filter(({ isSystem }) => !isSystem)
  const lines = own.slice(0, shown).flatMap(keyspace => {
    const said = levelLines(keyspace, level)
    return said.length > 0 ? [`- ${boldName(keyspace.name)}: ${said.join('; ')}`] : []
  })
  return [`**${level}**`, meanings[level], lines.join('\n')].filter(Boolean).join('\n\n')
}

export function cqlHoverAt(snapshot: Snapshot, parsed: ParsedCql, offset: number): Hover | undefined {
  const statement = statementAt(parsed, offset) ?? statementAt(parsed, offset - 1)
  const holds = ({ start, end }: { readonly start: number; readonly end: number }) => start <= offset && offset <= end
  if (statement?.kind === 'cqlsh') {
    const { level } = statement
    if (!level || !holds(level.span) || !isConsistencyLevel(level.value)) return undefined
    return { span: level.span, markdown: levelMarkdown(snapshot, level.value) }
  }
  const word = tableHoverAt(snapshot, parsed, offset) ?? (statement && wordHoverIn(statement, offset))
  if (word) return word
  if (statement?.kind !== 'create-keyspace' && statement?.kind !== 'alter-keyspace') return undefined
  const entries = statement.properties.flatMap(({ name, value }) =>
    name.value === 'replication' && value?.kind === 'map' ? value.entries : [],
  )
  const entry = entries.find(({ value }) => value && holds(value.span))
  const markdown = entry && factorMarkdown(snapshot, parsed, entry)
  return markdown === undefined ? undefined : { span: entry!.value!.span, markdown }
}

function factorMarkdown(snapshot: Snapshot, { file }: ParsedCql, { key, value }: CqlMapEntry): string | undefined {
  const factor = /^\d{1,4}$/.test(value?.text ?? '') ? Number(value!.text) : 0
  if (factor === 0 || key.placeholder) return undefined
  const cluster = keyspaceAt(snapshot, file.path, key.span.start)?.cluster
  const datacenter = cluster?.datacenters.find(({ name }) => name === key.text)
  const quorum = quorumOf(factor)
  const copies = `**${count(factor, 'copy', 'copies')}** of each row`
  const nodes = datacenter && count(datacenter.nodes.length, 'node')
  const racks = datacenter && count(datacenter.racks.length, 'rack')
  return [
    datacenter ? `${copies} in ${boldName(datacenter.name)}, on ${nodes} in ${racks}` : copies,
    `A quorum of them is ${quorum}: ${factor - quorum} may be down.`,
  ].join('\n\n')
}
