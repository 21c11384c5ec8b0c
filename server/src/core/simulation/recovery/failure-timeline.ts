/**
 * Builds the timeline of an outage. It collects the relevant settings of the remaining nodes and the affected tables
 * for the analysis layer, and describes each event for the user.
 */

import { type FailureSummary, summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import {
  defaultHintWindowSeconds,
  type FailureTimelineSettings,
  listFailureTimelineEvents,
  type TimelineEntry as Moment,
  type TimelineEvent,
} from '../../analysis/failure/timeline.ts'
import { type Failure, getTunnelEnds, isAnythingDown } from '../../analysis/network/reachability.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getHintDisabledDatacenters } from '../../model/node/hint-settings.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { doHintsContinue, forecastHints } from '../estimates/hint-forecast.ts'
import { type ClusterAnalysisInput, getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { listHeartbeatEvents } from './driver-heartbeats.ts'
import { describeSilentNodes, getPartitionState } from './partition-state.ts'

/** An event as `foretell simulate` reports it. `after` is in seconds, rounded to a tenth. */
export interface ReportedTimelineEntry {
  readonly after: number
  readonly event: TimelineEvent | 'stays-up' | 'driver-failover' | 'hints-full' | 'hints-delivered'
  readonly text: string
}

/** The settings that determine the timeline of an outage. */
export interface OutageSettings extends FailureTimelineSettings {
  readonly hintsEnabled: boolean
  /** Infinity if hints never stop. */
  readonly maxHintWindow: number
  readonly phiConvictThreshold: number
  /** The reason why hints are not stored for some or all writes. Undefined if they are stored for all. */
  readonly noHintsReason: string | undefined
}

/** Lists the events of an outage in order, up to `until` seconds. Empty if nothing is down. */
export function buildFailureTimeline(
  cluster: Cluster,
  failure: Failure,
  keyspaces: readonly string[] | undefined,
  until: number | undefined,
): readonly ReportedTimelineEntry[] {
  if (!isAnythingDown(failure)) return []
  const { topology, network, simulated } = getClusterAnalysisInput(cluster)
  const settings = getOutageSettings(cluster, failure, keyspaces)
  const summary = summarizeFailure(topology, network, failure)
  const partition = getPartitionState(simulated, failure)

  const isConvicted = summary.kind !== 'way' || partition.hasSides
  const entries = listSettingEvents(settings, summary, until).filter(
    ({ event }) => event !== 'convicted' || isConvicted,
  )
  const text = `${describeSilentNodes(partition)}. Requests that need the other end time out until it is connected again`
  const silence = partition.silentNodes.length > 0 ? [{ after: 0, event: 'stays-up', text } as const] : []
  const heartbeats = listHeartbeatEvents(cluster, failure, keyspaces).filter(({ after }) => after <= (until ?? after))
  return [...silence, ...entries, ...heartbeats, ...listHintEvents({ cluster, failure, settings }, until)]
    .map(entry => ({ ...entry, after: Math.round(entry.after * 10) / 10 }))
    .sort((a, b) => a.after - b.after)
}

/** Lists the events that follow from the settings alone. Their times are not rounded. */
export function listSettingEvents(
  settings: OutageSettings,
  down: FailureSummary,
  until?: number,
): readonly ReportedTimelineEntry[] {
  return listFailureTimelineEvents(settings, until)
    .filter(({ after }) => Number.isFinite(after))
    .map(moment => ({ after: moment.after, event: moment.event, text: describeEvent(moment, settings, down) }))
}

interface OutageContext {
  readonly cluster: Cluster
  readonly failure: Failure
  readonly settings: OutageSettings
}

/**
 * Lists the additional hint events: hints that only some coordinators store and, from the declared write rates, the
 * times at which hint storage is full and hints are delivered.
 */
function listHintEvents(
  { cluster, failure, settings }: OutageContext,
  until: number | undefined,
): readonly ReportedTimelineEntry[] {
  if (!settings.hintsEnabled) return []
  const entries: ReportedTimelineEntry[] = []
  if (settings.noHintsReason !== undefined)
    entries.push({
      after: 0,
      event: 'hints-stop',
      text: `Some writes get no hints, because ${settings.noHintsReason}`,
    })
  const forecast = forecastHints(cluster, failure, until ?? Math.min(settings.maxHintWindow, defaultGcGraceSeconds))
  if (!forecast.ok || !forecast.value) return entries
  const { capReachedSeconds, rate, deliverySeconds } = forecast.value.backlog
  if (capReachedSeconds !== undefined)
    entries.push({
      after: capReachedSeconds,
      event: 'hints-full',
      text: 'Coordinators drop new hints (max_hints_size_per_host). From here on a repair is needed',
    })
  if (until !== undefined && rate !== undefined)
    entries.push({
      after: until + deliverySeconds,
      event: 'hints-delivered',
      text: 'All hints are delivered',
    })
  return entries
}

/**
 * Collects the timeline settings of the remaining nodes. If the nodes differ, conviction counts when the last node
 * convicts, and hints end when the first node stops storing them.
 */
export const getOutageSettings = memoizeWithKey(collectOutageSettings, (cluster, failure, keyspaces) => [
  cluster,
  failure,
  keyspaces?.join(),
])

/** What a node does when another one is down. Durations are in seconds. */
const getCoordinatorSettings = memoize((node: Node) => {
  const hintTtl = Number(getJvmFacts(node).properties.get('cassandra.maxHintTTL')?.value)
  return {
    name: node.name,
    phiConvictThreshold: knownValue(getNumberSetting(node, 'phi_convict_threshold')) ?? 8,
    maxHintWindow: (knownValue(getNumberSetting(node, 'max_hint_window')) ?? defaultHintWindowSeconds * 1000) / 1000,
    maxHintTimeToLive: hintTtl >= 0 ? hintTtl : Number.POSITIVE_INFINITY,
    hasHandoff: knownValue(getBooleanSetting(node, 'hinted_handoff_enabled')) !== false,
    disabledDatacenters: getHintDisabledDatacenters(node).map(({ value }) => value),
  }
})

function collectOutageSettings(
  cluster: Cluster,
  failure: Failure,
  keyspaces: readonly string[] | undefined,
): OutageSettings {
  const projection = getClusterAnalysisInput(cluster)
  const downNames = new Set([...failure.hosts].flatMap(host => projection.topology.nodes[host]?.name ?? []))
  const remaining = cluster.nodes.filter(node => !downNames.has(node.name))
  const nodes = (remaining.length > 0 ? remaining : cluster.nodes).map(getCoordinatorSettings)
  const maxHintTimeToLive = Math.min(...nodes.map(node => node.maxHintTimeToLive))
  const disabled = findDisabledHints(nodes, findUnreachableDatacenters(projection, failure))
  return {
    phiConvictThreshold: Math.max(...nodes.map(node => node.phiConvictThreshold)),
    maxHintWindow: doHintsContinue(cluster, failure)
      ? Number.POSITIVE_INFINITY
      : Math.min(...nodes.map(node => node.maxHintWindow)),
    hintsEnabled: disabled?.isEverywhere !== true,
    noHintsReason: disabled?.reason,
    ...(Number.isFinite(maxHintTimeToLive) && { maxHintTimeToLive }),
    tables: cluster.keyspaces
      .filter(({ name }) => !keyspaces || keyspaces.includes(name))
      .flatMap(({ name, tables }) =>
        tables.map(table => ({
          name: `${name}.${table.name.value}`,
          gcGraceSeconds: knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds,
        })),
      ),
  }
}

/**
 * Returns the datacenters with nodes that others cannot write to. If a gateway is involved, that can be any datacenter.
 */
function findUnreachableDatacenters(
  { topology, network }: ClusterAnalysisInput,
  failure: Failure,
): ReadonlySet<string> {
  const hosts = [
    ...failure.hosts,
    ...[...failure.tunnels].flatMap(key => getTunnelEnds(network?.hosts.length ?? 1, key)),
  ]
  return new Set([
    ...hosts.flatMap(host => topology.nodes[host]?.datacenter ?? topology.datacenters),
    ...(failure.links ?? []).flat().map(datacenter => topology.datacenters[datacenter]!),
  ])
}

interface DisabledHints {
  readonly reason: string
  /** True if no coordinator stores hints for any of the unreachable datacenters. */
  readonly isEverywhere: boolean
}

/** Returns the reason why hints are disabled, or undefined if all coordinators store hints for these datacenters. */
function findDisabledHints(
  coordinators: readonly ReturnType<typeof getCoordinatorSettings>[],
  datacenters: ReadonlySet<string>,
): DisabledHints | undefined {
  const withoutHandoff = coordinators.filter(node => !node.hasHandoff)
  const isEverywhere = withoutHandoff.length === coordinators.length
  if (withoutHandoff.length > 0)
    return {
      reason: msg`hinted_handoff_enabled is false on ${isEverywhere ? 'every node' : withoutHandoff}`,
      isEverywhere,
    }
  const affected = coordinators.filter(node => node.disabledDatacenters.some(name => datacenters.has(name)))
  if (affected.length === 0) return undefined
  const names = unique(affected.flatMap(node => node.disabledDatacenters)).filter(name => datacenters.has(name))
  const onNodes = affected.length < coordinators.length && msg` on ${affected}`
  return {
    reason: msg`hinted_handoff_disabled_datacenters${onNodes} lists ${names}`,
    isEverywhere: coordinators.every(node => [...datacenters].every(name => node.disabledDatacenters.includes(name))),
  }
}

function describeEvent(moment: Moment, settings: OutageSettings, { kind, names }: FailureSummary): string {
  const tables = moment.tables.length > 0 ? ` of ${formatList(moment.tables)}` : ''
  switch (moment.event) {
    case 'convicted': {
      const subject = kind === 'way' ? 'Both sides mark each other' : `Other nodes mark ${formatList(names)}`
      return `${subject} down (phi_convict_threshold: ${settings.phiConvictThreshold})${kind === 'way' ? ', and `nodetool status` shows the other side as DN' : ''}. Until then, requests can time out`
    }
    case 'hints-stop':
      return settings.hintsEnabled
        ? 'Coordinators stop storing hints (max_hint_window). From here on a repair is needed'
        : `No hints are stored, because ${settings.noHintsReason}. A repair is needed`
    case 'hints-expire':
      return moment.after === 0
        ? msg`Hints for ${moment.tables} expire at once (gc_grace_seconds: 0). A repair is needed`
        : `The first hints expire${tables && ` (gc_grace_seconds${tables})`}`
    case 'tombstones-expire':
      return `gc_grace_seconds${tables} ends. Finish the repair before this, or deleted data can come back`
  }
}
