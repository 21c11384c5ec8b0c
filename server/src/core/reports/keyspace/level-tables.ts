/** The page of a keyspace: the replicas that each level needs, and the single failures that it tolerates. */

import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { failureKinds, isMeshKind } from '../../analysis/network/failure-kinds.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { consistencyLevelOrder, listCommonLevels } from '../../analysis/requests/level-order.ts'
import { getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { unique } from '../../collections/lists.ts'
import { escapeMarkdownText, formatBold, renderMarkdownText } from '../../format/escape.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatAlternatives, formatList, pluralize } from '../../format/text-format.ts'
import { listConfiguredLevels } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import { computeLatencyTable, formatMinLatency } from '../../simulation/estimates/keyspace-latencies.ts'
import { hasUnknownRoles } from '../../simulation/requests/dependencies.ts'
import type { LevelVerdict } from '../../simulation/tolerance/keyspace-survival.ts'
import {
  computeSingleFailureTolerance,
  type KeyspaceSurvival,
  type LevelSurvival,
} from '../../simulation/tolerance/keyspace-survival.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { knownValue } from '../../source/fact.ts'
import { renderMarkdownTable } from '../document.ts'
import { describeNeeds, type QuorumSubject } from './explain-quorum.ts'
import { listRequestsInUse } from './level-in-use.ts'
import { renderReadAfterWrite } from './read-after-write.ts'

/** Renders every common level, the latencies, and which reads see a write. */
export function renderKeyspaceDetails(keyspace: Keyspace): string {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return describeUnknownTolerance(keyspace, result.error)
  const survival = result.value
  const used = new Set([...listConfiguredLevels(keyspace), ...listRequestsInUse(keyspace).map(({ level }) => level)])
  const common = listCommonLevels(survival.datacenters.length)
  const levels = listRelevantLevels(survival)
    .filter(({ level }) => used.has(level) || common.includes(level))
    // A datacenter without replicas or clients has nothing to show.
    .filter(
      ({ clientDatacenter, required }) =>
        required[0]?.rf !== 0 || listRequestsInUse(keyspace).some(({ client }) => client === clientDatacenter),
    )
    .sort((a, b) => consistencyLevelOrder.indexOf(a.level) - consistencyLevelOrder.indexOf(b.level))
  const notes = joinSentences(
    keyspace.cluster && countAssumedNodes(keyspace.cluster),
    describeUnknownNodes(survival),
    ...listKeyspaceCaveats(keyspace, survival),
  )
  const tolerance = isOnSingleNode(keyspace)
    ? [renderSingleNode(survival)]
    : [renderReplication(survival), notes, renderLevelRows(levels, used)]
  return [...tolerance, renderLatencyTable(keyspace), renderReadAfterWrite(survival)].filter(Boolean).join('\n\n')
}

/** A joining datacenter has no clients yet, so its rows are omitted. */
const listRelevantLevels = ({ levels, joining }: KeyspaceSurvival): readonly LevelSurvival[] =>
  levels.filter(({ clientDatacenter }) => clientDatacenter === null || !joining.has(clientDatacenter))

export const describeUnknownTolerance = ({ name }: Keyspace, reason: string): string =>
  `The failure tolerance of keyspace ${formatBold(name)} is unknown, because ${renderMarkdownText(reason)}.`

export const describeUnknownNodes = ({ unknown }: KeyspaceSurvival): string | false =>
  unknown.length > 0 && `Some results are unknown, because ${renderMarkdownText(formatList(unknown))}.`

export function listKeyspaceCaveats(keyspace: Keyspace, survival: KeyspaceSurvival): readonly (string | false)[] {
  const joining = survival.datacenters.filter(({ name, rf }) => rf > 0 && survival.joining.has(name))
  return [
    hasUnknownRoles(keyspace.cluster) &&
      'Requests also need their role from `system_auth`, whose replication is unknown.',
    joining.length > 0 && renderMarkdownText(msg`${joining} [is|are] empty until \`nodetool rebuild\` has finished.`),
    knownValue(keyspace.durableWrites) === false &&
      '**durable_writes is false**, so a node that crashes loses the writes it has not flushed.',
  ]
}

export const isOnSingleNode = ({ cluster }: Keyspace): boolean =>
  cluster !== undefined && isSingleNodeWithoutGoal(cluster)

/** Replaces the outage table where the only question is whether one node has enough replicas. */
export function renderSingleNode(survival: KeyspaceSurvival, only?: ConsistencyLevel): string {
  const shown = survival.levels.filter(({ level }) => (only ? [only] : listCommonLevels(1)).includes(level))
  const failing = unique(shown.flatMap(({ level, tolerated }) => (tolerated < 0 ? level : [])))
  const effect =
    failing.length > 0 && `, so requests at ${formatAlternatives(failing)} **fail**: there are too few replicas`
  return `${renderReplication(survival)}\n\nThe cluster has one node${effect || ''}.`
}

export function renderReplication({ replication, datacenters, joining }: KeyspaceSurvival): string {
  if (replication.kind === 'simple')
    return `SimpleStrategy, RF ${getTotalRf(replication)}. Replica placement ignores racks and datacenters.`
  const parts = datacenters.map(({ name, rf, nodes, racks }) => {
    const replicas = rf === 0 ? 'no replicas' : `RF ${rf}`
    const size =
      nodes === undefined
        ? ''
        : ` on ${pluralize(nodes, 'node')}${racks === undefined ? '' : ` in ${pluralize(racks, 'rack')}`}`
    const state = joining.has(name) && rf > 0 ? ' (joining, empty until `nodetool rebuild` has finished)' : ''
    return `**${escapeMarkdownText(name)}** ${replicas}${size}${state}`
  })
  return parts.join(' · ')
}

/** A part of the network is named only if that says more than the other failures do. */
function isWorthNaming({ judge }: LevelSurvival, kind: FailureKind): boolean {
  const breaks = (other: FailureKind): boolean =>
    judge(other)?.verdict === 'fails' || judge(other)?.cause === 'forwarding'
  if (kind === 'link') return breaks(kind) !== breaks('datacenter')
  return !isMeshKind(kind) || (breaks(kind) && (kind === 'gateway' || !(breaks('node') || breaks('gateway'))))
}

/** Returns the cells with the single failures that a level tolerates, and with those that break it. */
function describeFailures(row: LevelSurvival): readonly [tolerated: string, breaking: string] {
  if (row.tolerated < 0 && row.judge('node')?.verdict !== 'survives') return ['', '**always: too few replicas**']
  const list = (...verdicts: readonly AvailabilityVerdict[]) =>
    failureKinds.filter(
      kind => verdicts.some(verdict => row.judge(kind)?.verdict === verdict) && isWorthNaming(row, kind),
    )
  const name = (kind: FailureKind): string => {
    const result = row.judge(kind)!
    const note = result.cause === 'forwarding' ? ' (writes time out)' : formatCause(result)
    const extent = { partial: ' (some data)', unknown: ' (possibly)', fails: '', survives: '' }[result.verdict]
    return `${kind === 'datacenter' ? 'remote DC' : kind}${extent}${note}`
  }
  const breaking = list('fails', 'partial', 'unknown')
  // Whatever contains a node goes without saying, unless its result is more certain.
  const node = row.judge('node')?.verdict
  const named = breaking.filter(
    kind => kind === 'node' || node === 'survives' || (node !== 'fails' && row.judge(kind)!.verdict === 'fails'),
  )
  return [list('survives').map(name).join(', '), named.map(name).join(', ')]
}

/** A column that would be empty is left out. */
function renderLevelRows(levels: readonly LevelSurvival[], used: ReadonlySet<ConsistencyLevel>): string {
  const clientCount = unique(levels.flatMap(row => row.clientDatacenter ?? [])).length
  const merged = mergeLevelRows(levels)
  const rows = merged.map(row => {
    const isForSome = row.clients.length > 0 && row.clients.length < clientCount
    return [
      msg`${used.has(row.level) ? `**${row.level}**` : row.level}${isForSome && ` from ${row.clients.map(escapeMarkdownText).join(', ')}`}`,
      row.clients.length > 0 && clientCount > 1
        ? formatRequired(row.required.map(part => ({ ...part, datacenter: null })))
        : formatRequired(row.required),
      ...describeFailures(row),
    ]
  })
  const columns = ['Level', 'Needs', '✓ Tolerates one', '✗ Fails with one'].flatMap((title, index) =>
    rows.some(cells => cells[index] !== '') ? { title, index } : [],
  )
  return renderMarkdownTable(
    columns.map(({ title }) => title),
    rows.map(cells => columns.map(({ index }) => cells[index] || '–')),
  )
}

function formatRequired(required: LevelSurvival['required']): string {
  const counts = required.map(({ needed, rf }) => `${needed} of ${rf}`)
  if (required.length > 1 && unique(counts).length === 1 && required.every(({ datacenter }) => datacenter !== null))
    return `${counts[0]} in each DC`
  return required
    .map(
      ({ datacenter }, index) =>
        `${counts[index]}${datacenter === null ? '' : ` in ${escapeMarkdownText(datacenter)}`}`,
    )
    .join(', ')
}

/** Renders the table of minimum latencies. It is empty if foretell.yaml declares no round-trip times. */
function renderLatencyTable(keyspace: Keyspace): string {
  const rows = computeLatencyTable(keyspace)
  const clients = rows[0]?.latencies.map(({ client }) => client) ?? []
  if (clients.length === 0) return ''
  const columns = ['Cross-datacenter latency', ...clients.map(name => `from ${escapeMarkdownText(name)}`)]
  const cells = rows.map(({ label, latencies }) => [
    label,
    ...latencies.map(({ latency }) => escapeMarkdownText(formatMinLatency(latency))),
  ])
  return `${renderMarkdownTable(columns, cells)}\n\n*Counts only the round-trip times in foretell.yaml.*`
}

/** Merges the rows of a local consistency level that have the same numbers in several datacenters. */
function mergeLevelRows(
  levels: readonly LevelSurvival[],
): readonly (LevelSurvival & { readonly clients: readonly string[] })[] {
  const rows: (LevelSurvival & { clients: string[] })[] = []
  const isSameResult = (a: LevelSurvival, b: LevelSurvival) =>
    a.level === b.level &&
    describeFailures(a).join('|') === describeFailures(b).join('|') &&
    a.tolerated === b.tolerated &&
    a.required[0]?.needed === b.required[0]?.needed &&
    a.required[0]?.rf === b.required[0]?.rf
  for (const level of levels) {
    const row =
      level.clientDatacenter === null
        ? undefined
        : rows.find(candidate => candidate.clients.length > 0 && isSameResult(candidate, level))
    if (row) row.clients.push(level.clientDatacenter!)
    else rows.push({ ...level, clients: level.clientDatacenter === null ? [] : [level.clientDatacenter] })
  }
  return rows
}

export const toQuorumSubject = ({ replication, datacenters }: KeyspaceSurvival): QuorumSubject => ({
  replication,
  datacenters: datacenters.map(({ name }) => name),
})

/** Renders what a level needs from the clients of every datacenter. It is empty if the replicas are unknown. */
export function renderLevelNeeds(keyspace: Keyspace, level: ConsistencyLevel): string {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return ''
  const required = listRelevantLevels(result.value).flatMap(row => (row.level === level ? row.required : []))
  return escapeMarkdownText(describeNeeds(level, required, toQuorumSubject(result.value)).join(' '))
}

const causeLabels = {
  role: ' (because of logins)',
  views: ' (view updates)',
  forwarding: '',
  pending: ' (pending replicas)',
  failover: ' (with a failover)',
}
export const formatCause = ({ cause }: Pick<LevelVerdict, 'cause'>): string => (cause ? causeLabels[cause] : '')
