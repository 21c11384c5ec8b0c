/**
 * Forecasts the hints that coordinators accumulate during an outage: their size, their delivery time, and the setting
 * that would speed up delivery.
 */

import {
  computeHintBytes,
  estimateHintBacklog,
  type HintBacklog,
  type HintBlackout,
  type HintedOutage,
  type HintSettings,
} from '../../analysis/estimates/hint-backlog.ts'
import { isNetworkOnlyFailure } from '../../analysis/failure/failure-summary.ts'
import { getLiveCoordinators } from '../../analysis/failure/live-coordinators.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import { type Failure, noFailure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { estimateEffectiveOwnership } from '../../analysis/replicas/effective-ownership.ts'
import type { CoordinatorClass } from '../../analysis/requests/range-evaluation.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { memoize } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { sumBy } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { getHintDisabledDatacenters } from '../../model/node/hint-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { getPartitionState } from '../recovery/partition-state.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { findRoundTripMillis } from './round-trip-times.ts'
import { computeWriteRates, type KeyspaceWriteRates } from './write-rates.ts'

export interface HintForecast {
  /** The datacenter of the coordinators whose delivery takes longest. */
  readonly datacenter: string
  /** The name of one of those coordinators. */
  readonly coordinator: string
  /** The number of coordinators that have this backlog. */
  readonly coordinatorCount: number
  /** The number of unreachable nodes that they store hints for. */
  readonly targetCount: number
  readonly outage: HintedOutage
  readonly backlog: HintBacklog
  readonly assuming: readonly string[]
}

/**
 * Fails with the list of missing facts. The value is undefined if no writes are declared, or none of them has a replica
 * on a failed node.
 */
export function forecastHints(
  cluster: Cluster,
  failure: Failure,
  outageSeconds: number,
): Result<HintForecast | undefined, readonly string[]> {
  const { simulated, nodes } = getClusterAnalysisInput(cluster)
  const { writes, missing, assuming } = computeWriteRates(cluster, failure)
  if (missing.length > 0) return err(missing)
  if (writes.length === 0) return ok(undefined)
  if (getKnowledge(cluster).extent === 'open') return err(['the number of nodes (some may be defined elsewhere)'])

  // Each group of coordinators stores hints for the nodes that it no longer reaches. The forecast is that of the group
  // whose hints take longest to deliver.
  const shares = writes.map(({ replication }) => getReplicaShares(simulated)(replication))
  let worst: HintForecast | undefined
  for (const datacenter of simulated.topology.datacenters) {
    const classes = getLiveCoordinators(simulated, failure, datacenter)
    const liveCount = sumBy(classes, ({ coordinators }) => coordinators.length)
    for (const { coordinators, reaches } of classes) {
      const coordinatorNodes = coordinators.map(index => nodes[index]!)
      const unreachable = listNewlyUnreachable(
        coordinators[0]!,
        getLiveCoordinators(simulated, noFailure, datacenter),
        reaches,
      ).filter(node => storesHintsFor(coordinatorNodes, simulated.topology.nodes[node]!.datacenter))
      const targetRates = computeHintRates(unreachable, writes, {
        datacenter,
        liveCount,
        shares,
      })
      if (targetRates.length === 0) continue

      const settings = combineHintSettings(coordinatorNodes)
      if (!settings.ok) return err([settings.error])
      const targetDatacenters = new Set(unreachable.map(node => simulated.topology.nodes[node]!.datacenter))
      const outage: HintedOutage = {
        version: cluster.version.series,
        targetRates,
        endpoints: simulated.topology.nodes.length,
        outageSeconds,
        // An undeclared round-trip time imposes no limit, so the result is still a lower bound.
        roundTripMillis: Math.min(
          ...[...targetDatacenters].map(target => findRoundTripMillis(cluster, datacenter, target) ?? 0),
        ),
        settings: doHintsContinue(cluster, failure) ? { ...settings.value, window: outageSeconds } : settings.value,
      }

      const backlog = estimateHintBacklog(outage)
      if (worst && worst.backlog.deliverySeconds >= backlog.deliverySeconds) continue
      worst = {
        datacenter,
        coordinator: coordinatorNodes[0]!.name,
        coordinatorCount: coordinators.length,
        targetCount: targetRates.length,
        outage,
        backlog,
        assuming,
      }
    }
  }
  return ok(worst)
}

/**
 * Checks whether hints are stored beyond max_hint_window. The window counts from when a node was marked down, which a
 * silent node never is. With hint_window_persistent_enabled (4.1 and later), the oldest hint ends it too
 * (StorageProxy.shouldHint).
 */
export function doHintsContinue(cluster: Cluster, failure: Failure): boolean {
  const { simulated, topology, nodes } = getClusterAnalysisInput(cluster)
  if (!isNetworkOnlyFailure(topology, failure)) return false
  const { silentNodes, hasSides } = getPartitionState(simulated, failure)
  return (
    silentNodes.length > 0 &&
    !hasSides &&
    nodes.every(node => knownValue(getBooleanSetting(node, 'hint_window_persistent_enabled', false)) === false)
  )
}

/** Memoized, because rings are large and the shares are needed for every failure. */
const getReplicaShares = memoize((simulated: SimulatedCluster) =>
  memoize((replication: RingReplication) => estimateEffectiveOwnership(simulated, replication)),
)

export interface DatacenterHintForecast extends HintForecast {
  readonly failedDatacenter: string
}

/** Forecasts the hints for an outage of each datacenter, longest delivery first. Empty if no writes are declared. */
export function forecastDatacenterOutages(cluster: Cluster, outageSeconds: number): readonly DatacenterHintForecast[] {
  if (cluster.config.workloads.every(({ writesPerSecond }) => writesPerSecond === undefined)) return []
  const { topology, network } = getClusterAnalysisInput(cluster)
  if (topology.datacenters.length < 2) return []
  const forecasts = topology.datacenters.flatMap(failedDatacenter => {
    const { failure } = resolveFailureUnits(topology, network, [{ kind: 'datacenter', name: failedDatacenter }])
    const forecast = forecastHints(cluster, failure, outageSeconds)
    return forecast.ok && forecast.value ? [{ ...forecast.value, failedDatacenter }] : []
  })
  return forecasts.sort((a, b) => b.backlog.deliverySeconds - a.backlog.deliverySeconds)
}

/**
 * Finds the period in which a second outage gets no hints. A period of at most a tenth of the delivery time is too
 * short to plan for and is ignored.
 */
export function findSignificantHintGap({ blackout, deliverySeconds }: HintBacklog): HintBlackout | undefined {
  return blackout && blackout.until - blackout.from > deliverySeconds / 10 ? blackout : undefined
}

/** Returns the forecast for a one-hour outage of the datacenter whose hints take longest to deliver. */
export const findWorstHourlyHintForecast: (cluster: Cluster) => DatacenterHintForecast | undefined = memoize(cluster =>
  forecastDatacenterOutages(cluster, 3600).find(({ backlog }) => backlog.rate !== undefined),
)

/** Lists the nodes that a coordinator could reach before the failure but cannot reach during it. */
function listNewlyUnreachable(
  coordinator: number,
  before: readonly CoordinatorClass[],
  reaches: Uint8Array,
): readonly number[] {
  const reachedBefore = before.find(({ coordinators }) => coordinators.includes(coordinator))?.reaches
  return [...reaches.keys()].filter(node => reaches[node] === 0 && reachedBefore?.[node] === 1)
}

function storesHintsFor(coordinators: readonly Node[], datacenter: string): boolean {
  return coordinators.some(node => getHintDisabledDatacenters(node).every(({ value }) => value !== datacenter))
}

interface WritingDatacenter {
  readonly datacenter: string
  /** The number of live coordinators, which share the writes of the datacenter's clients. */
  readonly liveCount: number
  /** For each entry of the writes, the share of all keys that each node is a replica for. */
  readonly shares: readonly Float64Array[]
}

/** Returns the bytes of hints per second that one coordinator stores for each unreachable node that has replicas. */
function computeHintRates(
  unreachable: readonly number[],
  writes: readonly KeyspaceWriteRates[],
  { datacenter, liveCount, shares }: WritingDatacenter,
): readonly number[] {
  return unreachable
    .map(node =>
      writes.reduce((sum, { perSecond, meanWriteBytes }, index) => {
        const writesPerCoordinator = (perSecond.get(datacenter) ?? 0) / liveCount
        // A hint stores gc_grace_seconds. Another value changes its size by a byte or two at most.
        return (
          sum + writesPerCoordinator * shares[index]![node]! * computeHintBytes(meanWriteBytes, defaultGcGraceSeconds)
        )
      }, 0),
    )
    .filter(bytes => bytes > 0)
}

/**
 * Combines the hint settings of several coordinators so that the delivery time is a lower bound for each of them. The
 * error names a setting that is unknown.
 */
function combineHintSettings(nodes: readonly Node[]): Result<HintSettings> {
  const unknown: string[] = []
  const readNumbers = (name: string, fallback = 0) =>
    nodes.map(node => {
      const fact = getNumberSetting(node, name, fallback)
      if (fact.kind !== 'known') unknown.push(`${name} of node ${node.name}`)
      return knownValue(fact) ?? 0
    })
  const throttles = readNumbers('hinted_handoff_throttle')
  const caps = readNumbers('max_hints_size_per_host').filter(cap => cap > 0)
  const settings: HintSettings = {
    throttle: throttles.includes(0) ? 0 : Math.max(...throttles),
    threads: Math.max(...readNumbers('max_hints_delivery_threads')),
    window: Math.min(...readNumbers('max_hint_window')) / 1000,
    sizePerHost: caps.length > 0 ? Math.min(...caps) : 0,
    windowIsPersistent: nodes.every(
      node => knownValue(getBooleanSetting(node, 'hint_window_persistent_enabled', false)) === true,
    ),
    enabled: nodes.some(node => knownValue(getBooleanSetting(node, 'hinted_handoff_enabled')) !== false),
    phiConvictThreshold: Math.max(...readNumbers('phi_convict_threshold')),
  }
  return unknown[0] === undefined ? ok(settings) : err(unknown[0])
}

/** A setting change that speeds up hint delivery, with the resulting delivery time. */
export interface HintTuning {
  readonly setting: 'throttle' | 'threads'
  /** The throttle in KiB, or the number of threads. */
  readonly value: number
  readonly deliverySeconds: number
  /** The maximum bytes per second that one node receives from all of these coordinators. */
  readonly arrivingPerSecond: number
}

/**
 * Suggests the single change that speeds up delivery most: either a throttle that gives each node the currently
 * configured rate after it is divided among all other nodes, or one thread per unreachable node. Returns undefined
 * unless the change saves more than a third of the time.
 */
export function suggestHintTuning({
  outage,
  coordinatorCount,
  targetCount,
  backlog,
}: HintForecast): HintTuning | undefined {
  const { settings, endpoints } = outage
  const kibibytes = Math.ceil((settings.throttle / 1024) * Math.max(1, endpoints - 1))
  const trySetting = (setting: HintTuning['setting'], value: number): HintTuning => {
    const change = setting === 'throttle' ? { throttle: value * 1024 } : { threads: value }
    const { deliverySeconds, rate = 0 } = estimateHintBacklog({ ...outage, settings: { ...settings, ...change } })
    return { setting, value, deliverySeconds, arrivingPerSecond: rate * coordinatorCount }
  }
  const [throttle, threads] = [trySetting('throttle', kibibytes), trySetting('threads', targetCount)]
  const best = threads.deliverySeconds < throttle.deliverySeconds ? threads : throttle
  return best.deliverySeconds < (backlog.deliverySeconds * 2) / 3 ? best : undefined
}
