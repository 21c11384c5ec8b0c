/**
 * The hover and code lenses of a keyspace: the replicas that each consistency level needs in this cluster, the failures
 * it tolerates, and which reads see which writes.
 */

import type { AvailabilityVerdict } from '../analysis/failure/outcome.ts'
import type { ByFailureKind, FailureKind } from '../analysis/network/failure-kinds.ts'
import { failureKinds, isMeshKind } from '../analysis/network/failure-kinds.ts'
import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { consistencyLevelOrder, listCommonLevels } from '../analysis/requests/level-order.ts'
import { getTotalRf } from '../analysis/ring/cluster-topology.ts'
import { unique } from '../collections/lists.ts'
import { escapeMarkdownText, renderMarkdownText } from '../format/escape.ts'
import { msg } from '../format/message-template.ts'
import { formatAlternatives, formatList, pluralize } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { formatClusterName } from '../model/cluster/cluster-name.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { listConfiguredLevels } from '../model/keyspace/workload.ts'
import { computeLatencyTable, formatMinLatency } from '../simulation/estimates/keyspace-latencies.ts'
import { hasUnknownRoles } from '../simulation/requests/dependencies.ts'
import { listTruncations } from '../simulation/requests/workload-requests.ts'
import type { LevelVerdict } from '../simulation/tolerance/keyspace-survival.ts'
import {
  computeSingleFailureTolerance,
  type KeyspaceSurvival,
  type LevelSurvival,
} from '../simulation/tolerance/keyspace-survival.ts'
import { renderMarkdownTable } from './document.ts'
import { findLevelInUse, listRelevantLevels, renderLevelMath } from './level-in-use.ts'
import { renderReadAfterWrite } from './read-after-write.ts'

/** Renders the hover of a keyspace as Markdown. */
export function renderKeyspaceHover(keyspace: Keyspace): string {
  const { markdown, background } = renderKeyspaceHoverLayers(keyspace)
  return [markdown, background].filter(Boolean).join('\n\n')
}

/** Renders the hover of a keyspace in two parts: the calculation and the quorum table, and the rest. */
export function renderKeyspaceHoverLayers(keyspace: Keyspace): {
  readonly markdown: string
  readonly background?: string
  /** Some single failure breaks the level in use. */
  readonly isWeak?: boolean
} {
  const result = computeSingleFailureTolerance(keyspace)
  const inCluster = keyspace.cluster
    ? ` in cluster **${escapeMarkdownText(formatClusterName(keyspace.cluster.name))}**`
    : ''
  const title = `Keyspace **${escapeMarkdownText(keyspace.name)}**${inCluster}`
  if (!result.ok)
    return { markdown: `${title}\n\nIts failure tolerance is unknown, because ${renderMarkdownText(result.error)}.` }
  const survival = result.value
  if (isOnSingleNode(keyspace))
    return { markdown: `${title} · ${renderReplication(survival)}\n\n${describeSingleNode(survival.levels)}` }
  const inUse = findLevelInUse(keyspace, survival)
  const markdown = msg`${inUse && `${renderLevelMath(inUse, survival)}\n\n`}${renderLevelTable(survival, keyspace)}`
  const background = [
    hasUnknownRoles(keyspace.cluster) && unknownRolesNote,
    `${title} · ${renderReplication(survival)}`,
    listConfiguredLevels(keyspace).length > 0 && 'Levels in bold are used by your clients.',
    renderLatencyTable(keyspace),
    renderReadAfterWrite(survival),
    survival.unknown.length
      ? `*Some results are unknown, because ${renderMarkdownText(formatList(survival.unknown))}.*`
      : '',
    keyspace.durableWrites.kind === 'known' && !keyspace.durableWrites.value
      ? '**durable_writes is false**, so a node that crashes loses the writes it has not flushed.'
      : '',
  ]
    .filter(Boolean)
    .join('\n\n')
  const isWeak = (inUse?.rows ?? []).some(row =>
    failureKinds.some(kind => (row.judge(kind)?.verdict ?? 'survives') !== 'survives'),
  )
  return { markdown, background, isWeak }
}

const isOnSingleNode = ({ cluster }: Keyspace): boolean => cluster !== undefined && isSingleNodeWithoutGoal(cluster)

/** Replaces the outage table where the only question is whether one node has enough replicas. */
function describeSingleNode(levels: readonly LevelSurvival[]): string {
  const shown = levels.filter(({ level }) => levels.length === 1 || listCommonLevels(1).includes(level))
  const failing = unique(shown.flatMap(({ level, tolerated }) => (tolerated < 0 ? level : [])))
  return failing.length === 0
    ? 'The cluster has one node.'
    : `The cluster has one node, so requests at ${formatAlternatives(failing)} **fail**: there are too few replicas.`
}

function renderReplication({ replication, datacenters, joining }: KeyspaceSurvival): string {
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

/** Renders the replication of a keyspace, and the rows of its level table for one level and some client datacenters. */
export function renderClientLevelTable(
  keyspace: Keyspace,
  level: ConsistencyLevel,
  clients: readonly string[],
): string {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return `The failure tolerance is unknown, because ${renderMarkdownText(result.error)}.`
  const { unknown } = result.value
  const levels = listRelevantLevels(result.value).filter(
    row => row.level === level && (row.clientDatacenter === null || clients.includes(row.clientDatacenter)),
  )
  if (isOnSingleNode(keyspace)) return `${renderReplication(result.value)}\n\n${describeSingleNode(levels)}`
  return [
    renderReplication(result.value),
    levels.length > 0 && renderLevelRows(levels, new Set()),
    hasUnknownRoles(keyspace.cluster) && unknownRolesNote,
    unknown.length > 0 && `*Some results are unknown, because ${renderMarkdownText(formatList(unknown))}.*`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

/** Renders the table of the common consistency levels and those that the keyspace's declared workloads use. */
function renderLevelTable(survival: KeyspaceSurvival, keyspace: Keyspace): string {
  const inUse = new Set(listConfiguredLevels(keyspace))
  const common = listCommonLevels(survival.datacenters.length)
  const levels = listRelevantLevels(survival)
    .filter(({ level }) => inUse.has(level) || common.includes(level))
    .sort((a, b) => consistencyLevelOrder.indexOf(a.level) - consistencyLevelOrder.indexOf(b.level))
  return renderLevelRows(levels, inUse)
}

const columnNames: ByFailureKind<string> = {
  node: 'Node down',
  rack: 'Rack down',
  zone: 'Zone down',
  datacenter: 'Remote DC down',
  link: 'Link down',
  gateway: 'Gateway down',
  tunnel: 'Tunnel down',
}

/** A part of the network gets a column only if that says more than the others do. */
function needsColumn({ judge }: LevelSurvival, kind: FailureKind): boolean {
  const breaks = (other: FailureKind): boolean =>
    judge(other)?.verdict === 'fails' || judge(other)?.cause === 'forwarding'
  if (kind === 'link') return breaks(kind) !== breaks('datacenter')
  return isMeshKind(kind) ? breaks(kind) && (kind === 'gateway' || !breaks('node')) : judge(kind) !== undefined
}

function renderLevelRows(levels: readonly LevelSurvival[], inUse: ReadonlySet<ConsistencyLevel>): string {
  const kinds = failureKinds.filter(kind => levels.some(row => needsColumn(row, kind)))
  const clients = new Set(levels.map(row => row.clientDatacenter).filter(name => name !== null))
  const coversAllClients = (names: readonly string[]) => names.length === clients.size
  const columns = ['Level', 'Needs', 'Spare', ...kinds.map(kind => columnNames[kind])]
  const rows = mergeLevelRows(levels, kinds).map(row => [
    (inUse.has(row.level) ? `**${row.level}**` : row.level) +
      (row.clients.length && !coversAllClients(row.clients)
        ? ` from ${row.clients.map(escapeMarkdownText).join(', ')}`
        : ''),
    formatRequired(row.required) + (row.clients.length > 1 ? ' in local DC' : ''),
    row.tolerated < 0 ? '**too few replicas**' : String(row.tolerated),
    ...kinds.map(kind => formatVerdict(row.judge(kind))),
  ])
  return renderMarkdownTable(columns, rows)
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
  kinds: readonly FailureKind[] = [],
): readonly (LevelSurvival & { readonly clients: readonly string[] })[] {
  const rows: (LevelSurvival & { clients: string[] })[] = []
  const isSameResult = (a: LevelSurvival, b: LevelSurvival) =>
    a.level === b.level &&
    kinds.every(kind => formatVerdict(a.judge(kind)) === formatVerdict(b.judge(kind))) &&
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
  return rows.map(row =>
    row.clients.length > 1 ? { ...row, required: row.required.map(clause => ({ ...clause, datacenter: null })) } : row,
  )
}

/**
 * Describes the replicas that a consistency level needs and how many may be down, with one line per client datacenter
 * where these differ.
 */
export function describeLevelRequirements(keyspace: Keyspace, level: ConsistencyLevel): readonly string[] {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return []
  const survival = result.value
  return mergeLevelRows(listRelevantLevels(survival).filter(row => row.level === level)).map(
    ({ required, tolerated, clients }) => {
      const clauses = required.map(
        ({ needed, rf, datacenter }) =>
          `${needed} of ${rf}${datacenter === null ? '' : ` in ${escapeMarkdownText(datacenter)}`}`,
      )
      const from = clients.length > 0 ? ` for clients in ${clients.map(escapeMarkdownText).join(', ')}` : ''
      return `needs ${clauses.join(' and ')}${from} (${tolerated < 0 ? '**too few replicas**' : `${tolerated} spare`})`
    },
  )
}

const verdictLabels: { readonly [V in AvailabilityVerdict]: string } = {
  survives: '✓ ok',
  fails: '✗ **fails**',
  partial: '◐ **partly fails**',
  unknown: '? unknown',
}

function formatVerdict(result: LevelVerdict | undefined): string {
  if (result?.cause === 'forwarding') return '**writes time out**'
  return result ? `${verdictLabels[result.verdict]}${formatCause(result)}` : '–'
}

const causeLabels = {
  role: ' (roles)',
  views: ' (view updates)',
  forwarding: '',
  pending: ' (pending replicas)',
  failover: ' (with a failover)',
}
const formatCause = ({ cause }: LevelVerdict): string => (cause ? causeLabels[cause] : '')

const unknownRolesNote = 'Requests also need their role from `system_auth`, whose replication is unknown.'

/** Returns one line for a code lens about the level in use. */
export function summarizeKeyspaceTolerance(keyspace: Keyspace): string | undefined {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return undefined
  const inUse = findLevelInUse(keyspace, result.value)
  const summary = inUse && summarizeRows(keyspace, result.value, inUse.rows)
  return (
    summary && msg`${inUse.level} ${summary}${listTruncations(keyspace).length > 0 && '; TRUNCATE needs every node'}`
  )
}

function summarizeRows(
  keyspace: Keyspace,
  { datacenters, unknown }: KeyspaceSurvival,
  rows: readonly LevelSurvival[],
): string | undefined {
  const find = (kind: FailureKind, verdict: AvailabilityVerdict): LevelVerdict | undefined =>
    rows.map(row => row.judge(kind)).find(result => result?.verdict === verdict)
  const unavailable = rows.find(row => row.tolerated < 0 && row.judge('node')?.verdict !== 'survives')
  if (unavailable)
    return `fails${unavailable.clientDatacenter ? ` in ${unavailable.clientDatacenter}` : ''} even with all nodes up`
  const node = find('node', 'fails') ?? find('node', 'partial') ?? (unknown.length === 0 && find('node', 'unknown'))
  if (node) return `${node.verdict === 'fails' ? 'fails' : 'can fail'} with one node down${formatCause(node)}`
  const spare = Math.min(...rows.map(({ tolerated }) => tolerated))
  if (unknown.length > 0)
    return `has ${spare === 0 ? 'no spare replica' : pluralize(spare, 'spare replica')}, but not all nodes are known`
  const tolerated = (['node', 'rack', 'zone', 'datacenter'] as const).filter(kind =>
    rows.every(row => row.judge(kind)?.verdict === 'survives'),
  )
  // With a single rack per datacenter, a rack failure is a datacenter failure.
  const hasRacks = datacenters.every(({ rf, racks = 0 }) => rf === 0 || racks > 1)
  const critical = (['gateway', 'tunnel', 'rack', 'zone'] as const).find(
    kind => (kind !== 'rack' || hasRacks) && find(kind, 'fails'),
  )
  const names = formatAlternatives(tolerated.map(kind => (kind === 'datacenter' ? 'remote datacenter' : kind)))
  const exception = critical && `fails with one ${critical} down${formatCause(find(critical, 'fails')!)}, but `
  const failover =
    tolerated.some(kind => rows.some(row => row.judge(kind)?.cause === 'failover')) && causeLabels.failover
  return msg`${exception}tolerates one ${names} down${failover}${hasUnknownRoles(keyspace.cluster) && ', if system_auth does'}`
}
