/**
 * The hover, the page and the code lens of a keyspace: the replicas that each consistency level needs in this cluster,
 * and the failures that it tolerates.
 */

import type { AvailabilityVerdict } from '../analysis/failure/outcome.ts'
import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { failureKinds, isMeshKind } from '../analysis/network/failure-kinds.ts'
import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { consistencyLevelOrder, listCommonLevels } from '../analysis/requests/level-order.ts'
import { getTotalRf } from '../analysis/ring/cluster-topology.ts'
import { unique } from '../collections/lists.ts'
import { escapeMarkdownText, formatBold, renderMarkdownText } from '../format/escape.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { formatAlternatives, formatList, pluralize } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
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
import { countAssumedNodes, markAssumedNodes } from '../simulation/wording/assumed-node-messages.ts'
import { knownValue } from '../source/fact.ts'
import { renderMarkdownTable } from './document.ts'
import { findLevelInUse, isKeyspaceWeak, listRelevantLevels, renderLevelMath } from './level-in-use.ts'
import { renderReadAfterWrite } from './read-after-write.ts'

/** VS Code shows about 250 pixels of a hover. That leaves room for this many levels, or fewer beside a remedy. */
const [maxHoverRows, maxRowsBesideRemedy] = [5, 3]

/** Renders what the page of a keyspace has in addition to its hover: every level, latencies and read-after-write. */
export function renderKeyspaceDetails(keyspace: Keyspace): string {
  const { markdown, background } = renderKeyspaceHover(keyspace, Number.POSITIVE_INFINITY)
  const result = computeSingleFailureTolerance(keyspace)
  const details = result.ok
    ? [renderReplication(result.value), renderLatencyTable(keyspace), renderReadAfterWrite(result.value)]
    : []
  return [markdown, background, ...details].filter(Boolean).join('\n\n')
}

/** Renders the hover of a keyspace in two parts: the level in use, and the table of levels. */
export function renderKeyspaceHover(
  keyspace: Keyspace,
  rowLimit?: number,
): { readonly markdown: string; readonly background?: string } {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok)
    return {
      markdown: `The failure tolerance of keyspace ${formatBold(keyspace.name)} is unknown, because ${renderMarkdownText(result.error)}.`,
    }
  const survival = result.value
  if (isOnSingleNode(keyspace))
    return { markdown: `${renderReplication(survival)}\n\n${describeSingleNode(survival.levels)}` }
  const inUse = findLevelInUse(keyspace, survival)
  const joining = survival.datacenters.filter(({ name, rf }) => rf > 0 && survival.joining.has(name))
  const notes = joinSentences(
    ...listCaveats(keyspace, survival),
    joining.length > 0 && renderMarkdownText(msg`${joining} [is|are] empty until \`nodetool rebuild\` has finished.`),
    knownValue(keyspace.durableWrites) === false &&
      '**durable_writes is false**, so a node that crashes loses the writes it has not flushed.',
  )
  const used = new Set([...listConfiguredLevels(keyspace), ...(inUse ? [inUse.level] : [])])
  const common = listCommonLevels(survival.datacenters.length)
  const levels = listRelevantLevels(survival)
    .filter(({ level }) => used.has(level) || common.includes(level))
    // A datacenter without replicas or clients has nothing to show.
    .filter(row => row.clientDatacenter === null || row.required[0]?.rf !== 0 || inUse?.rows.includes(row))
    .sort((a, b) => consistencyLevelOrder.indexOf(a.level) - consistencyLevelOrder.indexOf(b.level))
  const hasMoreText =
    notes !== '' || isKeyspaceWeak(keyspace) || unique(survival.datacenters.map(({ rf }) => rf)).length > 1
  // The note on assumed nodes takes the room of one more row beside a remedy.
  const maxRows = hasMoreText
    ? maxRowsBesideRemedy - Number(keyspace.cluster?.hasAssumedNodes === true && isKeyspaceWeak(keyspace))
    : maxHoverRows
  return {
    markdown: [inUse ? renderLevelMath(inUse, survival) : renderReplication(survival), notes]
      .filter(Boolean)
      .join('  \n'),
    background: renderLevelRows(levels, used, rowLimit ?? maxRows),
  }
}

function listCaveats({ cluster }: Keyspace, { unknown }: KeyspaceSurvival): readonly (string | false)[] {
  return [
    hasUnknownRoles(cluster) && unknownRolesNote,
    (cluster && countAssumedNodes(cluster)) ?? false,
    unknown.length > 0 && `Some results are unknown, because ${renderMarkdownText(formatList(unknown))}.`,
  ]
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

/** Renders the hover of one level for the clients in some datacenters. */
export function renderClientLevel(keyspace: Keyspace, level: ConsistencyLevel, clients: readonly string[]): string {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return `The failure tolerance is unknown, because ${renderMarkdownText(result.error)}.`
  const survival = result.value
  const rows = listRelevantLevels(survival).filter(
    row => row.level === level && (row.clientDatacenter === null || clients.includes(row.clientDatacenter)),
  )
  if (isOnSingleNode(keyspace)) return `${renderReplication(survival)}\n\n${describeSingleNode(rows)}`
  if (rows.length === 0) return renderReplication(survival)
  return [
    renderLevelMath({ level, isAssumed: false, rows }, survival),
    renderLevelRows(rows, new Set(), maxHoverRows),
    joinSentences(...listCaveats(keyspace, survival)),
  ]
    .filter(Boolean)
    .join('\n\n')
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
    return `${result.verdict === 'partial' || result.verdict === 'unknown' ? 'maybe ' : ''}${kind === 'datacenter' ? 'remote DC' : kind}${note}`
  }
  const breaking = list('fails', 'partial', 'unknown')
  // Whatever contains a node goes without saying, unless its result is more certain.
  const node = row.judge('node')?.verdict
  const named = breaking.filter(
    kind => kind === 'node' || node === 'survives' || (node !== 'fails' && row.judge(kind)!.verdict === 'fails'),
  )
  return [list('survives').map(name).join(', '), named.map(name).join(', ')]
}

/** Beyond the limit, the levels in use are kept. A column that would be empty is left out. */
function renderLevelRows(levels: readonly LevelSurvival[], used: ReadonlySet<ConsistencyLevel>, limit: number): string {
  const clientCount = unique(levels.flatMap(row => row.clientDatacenter ?? [])).length
  const merged = mergeLevelRows(levels, row => describeFailures(row).join('|'))
  const kept = merged.toSorted((a, b) => Number(used.has(b.level)) - Number(used.has(a.level))).slice(0, limit)
  const rows = merged
    .filter(row => kept.includes(row))
    .map(row => {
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
  describe: (row: LevelSurvival) => string = () => '',
): readonly (LevelSurvival & { readonly clients: readonly string[] })[] {
  const rows: (LevelSurvival & { clients: string[] })[] = []
  const isSameResult = (a: LevelSurvival, b: LevelSurvival) =>
    a.level === b.level &&
    describe(a) === describe(b) &&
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

const causeLabels = {
  role: ' (roles)',
  views: ' (view updates)',
  forwarding: '',
  pending: ' (pending replicas)',
  failover: ' (with a failover)',
}
export const formatCause = ({ cause }: Pick<LevelVerdict, 'cause'>): string => (cause ? causeLabels[cause] : '')

const unknownRolesNote = 'Requests also need their role from `system_auth`, whose replication is unknown.'

/** Returns one line for a code lens about the level in use. */
export function summarizeKeyspaceTolerance(keyspace: Keyspace): string | undefined {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return undefined
  const inUse = findLevelInUse(keyspace, result.value)
  const summary = inUse && summarizeRows(keyspace, result.value, inUse.rows)
  return (
    summary &&
    msg`${inUse.level} ${summary}${markAssumedNodes(keyspace.cluster)}${listTruncations(keyspace).length > 0 && '; TRUNCATE needs every node'}`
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
