/** The hints that a loss leaves on the coordinators: how many bytes, how long their delivery takes, what would help. */

import type { ClusterView } from '../../analysis/failure/cluster-view.ts'
import { coordinatorsAfter } from '../../analysis/failure/coordinators-after-loss.ts'
import { type Loss, lossOf, nothingLost } from '../../analysis/network/reachability.ts'
import { copyShares } from '../../analysis/replicas/copy-shares.ts'
import type { CoordinatorClass } from '../../analysis/requests/verdict-of-ranges.ts'
import type { PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import {
  type HintBacklog,
  type HintedOutage,
  type HintRefusal,
  type HintSettings,
  hintBacklog,
  hintBytes,
} from '../../analysis/time/hint-backlog.ts'
import { memo } from '../../cache/memo.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { disabledHintDatacenters } from '../../model/node/hint-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { projectCluster } from '../cluster-projection.ts'
import { roundTripMillis } from './declared-distances.ts'
import { type DeclaredWrites, writesAfterLoss } from './declared-writes.ts'

export interface HintForecast {
  /** Of the coordinators that have most to deliver. */
  readonly datacenter: string
  /** One of them. */
  readonly coordinator: string
  /** How many of them have the same. */
  readonly coordinators: number
  /** Lost nodes that they keep hints for. */
  readonly targets: number
  readonly outage: HintedOutage
  readonly backlog: HintBacklog
  readonly assuming: readonly string[]
}

/**
 * Fails with the list of missing facts. The value is undefined if no writes are declared, or none of them has a replica
 * on a failed node.
 */
export function hintForecast(
  cluster: Cluster,
  loss: Loss,
  outageSeconds: number,
): Result<HintForecast | undefined, readonly string[]> {
  const { view, nodes } = projectCluster(cluster)
  const { writes, missing, assuming } = writesAfterLoss(cluster, loss)
  if (missing.length > 0) return err(missing)
  if (writes.length === 0) return ok(undefined)
  if (cluster.mayHaveNodesElsewhere) return err(['the number of nodes: some may be described elsewhere'])
  const shares = writes.map(({ replication }) => sharesOf(view)(replication))
  let worst: HintForecast | undefined
  for (const datacenter of view.shape.datacenters) {
    const classes = coordinatorsAfter(view, loss, datacenter)
    const live = classes.reduce((sum, { coordinators }) => sum + coordinators.length, 0)
    for (const { coordinators, reaches } of classes) {
      const members = coordinators.map(index => nodes[index]!)
      const cut = lostTo(coordinators[0]!, coordinatorsAfter(view, nothingLost, datacenter), reaches).filter(node =>
        keepsHintsFor(members, view.shape.nodes[node]!.datacenter),
      )
      const targets = targetsOf(cut, writes, {
        datacenter,
        live,
        shares,
      })
      if (targets.length === 0) continue
      const settings = hintSettings(members)
      if (!settings.ok) return err([settings.error])
      const places = new Set(cut.map(node => view.shape.nodes[node]!.datacenter))
      const outage: HintedOutage = {
        release: cluster.release.line,
        targets,
        endpoints: view.shape.nodes.length,
        outageSeconds,
        // Undeclared round trips limit nothing: the answer is a bound all the same.
        roundTripMillis: Math.min(...[...places].map(place => roundTripMillis(cluster, datacenter, place) ?? 0)),
        settings: settings.value,
      }
      const backlog = hintBacklog(outage)
      if (worst && worst.backlog.deliverySeconds >= backlog.deliverySeconds) continue
      worst = {
        datacenter,
        coordinator: members[0]!.name,
        coordinators: coordinators.length,
        targets: targets.length,
        outage,
        backlog,
        assuming,
      }
    }
  }
  return ok(worst)
}

/** Rings are long, and asked about for every loss. */
const sharesOf = memo((view: ClusterView) => memo((replication: PlacedReplication) => copyShares(view, replication)))

export interface LostDatacenter extends HintForecast {
  readonly lost: string
}

/** What the loss of each datacenter leaves, the longest delivery first; none where no writes are declared. */
export function lostDatacenters(cluster: Cluster, outageSeconds: number): readonly LostDatacenter[] {
  if (cluster.declared.workloads.every(({ writesPerSecond }) => writesPerSecond === undefined)) return []
  const { shape, network } = projectCluster(cluster)
  if (shape.datacenters.length < 2) return []
  const forecasts = shape.datacenters.flatMap(lost => {
    const { loss } = lossOf(shape, network, [{ kind: 'datacenter', name: lost }])
    const forecast = hintForecast(cluster, loss, outageSeconds)
    return forecast.ok && forecast.value ? [{ ...forecast.value, lost }] : []
  })
  return forecasts.sort((a, b) => b.backlog.deliverySeconds - a.backlog.deliverySeconds)
}

/** When a second loss is not hinted; what is over in a moment is no plan's matter. */
export function lastingRefusal({ refusal, deliverySeconds }: HintBacklog): HintRefusal | undefined {
  return refusal && refusal.until - refusal.from > deliverySeconds / 10 ? refusal : undefined
}

/** An hour without the datacenter whose hints take longest. */
export const worstHourOfHints: (cluster: Cluster) => LostDatacenter | undefined = memo(cluster =>
  lostDatacenters(cluster, 3600).find(({ backlog }) => backlog.rate !== undefined),
)

/** Nodes that a coordinator reached before the loss, and no longer. */
function lostTo(coordinator: number, before: readonly CoordinatorClass[], reaches: Uint8Array): readonly number[] {
  const reached = before.find(({ coordinators }) => coordinators.includes(coordinator))?.reaches
  return [...reaches.keys()].filter(node => reaches[node] === 0 && reached?.[node] === 1)
}

function keepsHintsFor(coordinators: readonly Node[], datacenter: string): boolean {
  return coordinators.some(node => disabledHintDatacenters(node).every(({ value }) => value !== datacenter))
}

interface WritingDatacenter {
  readonly datacenter: string
  /** Its live coordinators, who share the writes of its clients. */
  readonly live: number
  /** Of all keys that each node has a copy of, for each entry of the writes. */
  readonly shares: readonly Float64Array[]
}

/** Bytes of hints a second on one coordinator, for each node that it cannot reach and that has copies. */
function targetsOf(
  cut: readonly number[],
  writes: readonly DeclaredWrites[],
  { datacenter, live, shares }: WritingDatacenter,
): readonly number[] {
  return cut
    .map(node =>
      writes.reduce((sum, { perSecond, meanWriteBytes }, at) => {
        const own = (perSecond.get(datacenter) ?? 0) / live
        // A hint stores gc_grace_seconds. Another value changes its size by a byte or two at most.
        return sum + own * shares[at]![node]! * hintBytes(meanWriteBytes, defaultGcGraceSeconds)
      }, 0),
    )
    .filter(bytes => bytes > 0)
}

/**
 * What coordinators that differ have in common at the best: a bound holds for the slowest of them all the same. The
 * error names a setting that is unknown.
 */
function hintSettings(nodes: readonly Node[]): Result<HintSettings> {
  const unknown: string[] = []
  const values = (name: string, absent = 0) =>
    nodes.map(node => {
      const fact = numberSetting(node, name, absent)
      if (fact.kind !== 'known') unknown.push(`${name} of ${node.name}`)
      return knownValue(fact) ?? 0
    })
  const throttles = values('hinted_handoff_throttle')
  const caps = values('max_hints_size_per_host').filter(cap => cap > 0)
  const settings: HintSettings = {
    throttle: throttles.includes(0) ? 0 : Math.max(...throttles),
    threads: Math.max(...values('max_hints_delivery_threads')),
    window: Math.min(...values('max_hint_window')) / 1000,
    sizePerHost: caps.length > 0 ? Math.min(...caps) : 0,
    windowIsPersistent: nodes.every(
      node => knownValue(booleanSetting(node, 'hint_window_persistent_enabled', false)) === true,
    ),
    enabled: nodes.some(node => knownValue(booleanSetting(node, 'hinted_handoff_enabled')) !== false),
    phiConvictThreshold: Math.max(...values('phi_convict_threshold')),
  }
  return unknown[0] === undefined ? ok(settings) : err(unknown[0])
}

/** One setting with a value that shortens the delivery, and how long that takes then. */
export interface QuickerDelivery {
  readonly setting: 'throttle' | 'threads'
  /** KiB, or threads. */
  readonly value: number
  readonly deliverySeconds: number
  /** Bytes a second from all of these coordinators at one node, at the most. */
  readonly arrivingPerSecond: number
}

/**
 * The one change that helps most: as many KiB for each node as the throttle says, not divided among all others; or a
 * thread for each lost node. None where it would not save a third.
 */
export function quickerDelivery({ outage, coordinators, targets, backlog }: HintForecast): QuickerDelivery | undefined {
  const { settings, endpoints } = outage
  const kibibytes = Math.ceil((settings.throttle / 1024) * Math.max(1, endpoints - 1))
  const changed = (setting: QuickerDelivery['setting'], value: number): QuickerDelivery => {
    const change = setting === 'throttle' ? { throttle: value * 1024 } : { threads: value }
    const { deliverySeconds, rate = 0 } = hintBacklog({ ...outage, settings: { ...settings, ...change } })
    return { setting, value, deliverySeconds, arrivingPerSecond: rate * coordinators }
  }
  const [throttle, threads] = [changed('throttle', kibibytes), changed('threads', targets)]
  const best = threads.deliverySeconds < throttle.deliverySeconds ? threads : throttle
  return best.deliverySeconds < (backlog.deliverySeconds * 2) / 3 ? best : undefined
}
