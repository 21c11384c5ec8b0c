/**
 * What holds for every assignment of tokens: how many replicas of any range a loss can take at least and at most, from
 * racks alone. With racks >= factor a rack holds at most one copy of a range (exactly one when equal). With fewer racks
 * than R' = min(factor, nodes), a rack with n nodes holds between max(1, R' - the other racks' nodes) and min(n, R' -
 * racks + 1).
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import type { Operation } from '../requests/consistency-level.ts'
import { type CoordinatorView, evaluateRequirements } from '../requests/request-answer.ts'
import type { Requirement } from '../requests/request-checks.ts'
import { type CoordinatorClass, getRequirementCounts, type RequirementCount } from '../requests/verdict-of-ranges.ts'
import {
  type ClusterTopology,
  getDatacenterRf,
  getReplicationKey,
  type ReplicationFactor,
  type RingReplication,
} from '../ring/cluster-shape.ts'
import type { Interval } from './interval.ts'
import type { OutcomeReason } from './outcome.ts'
import { boundForwardedWrite, countMinReceivers } from './passed-on-bounds.ts'

/** What a request needs, and where the copies lie that count for it. */
export interface BoundedRequest {
  readonly operation?: Operation
  readonly requirements: readonly Requirement[]
  readonly replication: RingReplication
}

export interface BoundedVerdict {
  readonly verdict: 'survives' | 'fails'
  readonly required: readonly RequirementCount[]
  readonly dependsOnCoordinator: boolean
  readonly reason: Extract<OutcomeReason, { kind: 'bounds' }>
}

/**
 * Copies of any one range that the racks of a datacenter can hold, in the order of `racks`: `nodes` token owners each.
 */
export function boundReplicasPerRack(rf: number, rackSizes: readonly number[]): readonly Interval[] {
  const nodeCount = rackSizes.reduce((sum, size) => sum + size, 0)
  const replicaCount = Math.min(rf, nodeCount)
  const nonEmptyRacks = rackSizes.filter(size => size > 0).length
  return rackSizes.map(size => {
    if (size === 0 || replicaCount <= 0) return { min: 0, max: 0 }
    if (nonEmptyRacks >= replicaCount) return { min: nonEmptyRacks === replicaCount ? 1 : 0, max: 1 }
    return {
      min: Math.max(1, replicaCount - (nodeCount - size)),
      max: Math.min(size, replicaCount - nonEmptyRacks + 1),
    }
  })
}

/** Live copies of any one range in a datacenter whose racks have so many token owners, of which so many are alive. */
export function boundLiveReplicas(
  rf: number,
  racks: readonly { readonly nodes: number; readonly alive: number }[],
): Interval {
  const bounds = boundReplicasPerRack(
    rf,
    racks.map(rack => rack.nodes),
  )
  const replicaCount = Math.min(
    rf,
    racks.reduce((sum, rack) => sum + rack.nodes, 0),
  )
  return {
    min:
      replicaCount -
      countMaxOnMarked(
        replicaCount,
        bounds,
        racks.map(rack => rack.nodes - rack.alive),
      ),
    max: countMaxOnMarked(
      replicaCount,
      bounds,
      racks.map(rack => rack.alive),
    ),
  }
}

/** The most copies that can lie on marked nodes: `marked` of each rack, within each rack's bounds. */
function countMaxOnMarked(replicaCount: number, bounds: readonly Interval[], marked: readonly number[]): number {
  let count = 0
  let remaining = replicaCount
  bounds.forEach((bound, rack) => {
    count += Math.min(bound.min, marked[rack]!)
    remaining -= bound.min
  })
  bounds.forEach((bound, rack) => {
    const extra = Math.min(remaining, Math.max(0, Math.min(bound.max, marked[rack]!) - bound.min))
    count += extra
    remaining -= extra
  })
  return count
}

/** `survives` or `fails` where every assignment of tokens agrees; undefined where it depends on the tokens. */
export function evaluateBounds(
  topology: ClusterTopology,
  groups: readonly CoordinatorClass[],
  request: BoundedRequest,
): BoundedVerdict | undefined {
  const { requirements, replication } = request
  const viewsByGroup = getViewsByGroup(topology, replication, groups)
  const results = groups.map((group, index) => {
    const views = viewsByGroup[index]!
    return { group, views, ok: views.map(view => evaluateRequirements(requirements, view).kind === 'ok') }
  })
  const hasUnknownLeader = isLeaderUnknown(topology, groups, request)
  const alwaysServes = ({ ok }: (typeof results)[number]) => ok.every(Boolean)
  const serving = hasUnknownLeader && !results.every(alwaysServes) ? undefined : results.find(alwaysServes)
  if (!serving && results.some(result => result.ok.some(Boolean))) return undefined
  const reported = serving ?? results[0]
  if (!reported) return undefined
  const worst = reported.views[0]!
  const requirement =
    requirements.find(candidate => evaluateRequirements([candidate], worst).kind !== 'ok') ??
    requirements[requirements.length - 1]!
  const observer = { group: reported.group, datacenter: topology.nodes[reported.group.coordinators[0]!]!.datacenter }
  const required = getRequirementCounts(requirement, worst, observer)
  const verdict = serving ? 'survives' : 'fails'
  // Some assignment of tokens leaves another coordinator short of some range.
  const failing = serving && results.find(result => !result.ok.every(Boolean))
  return {
    verdict,
    required,
    dependsOnCoordinator: failing !== undefined || (hasUnknownLeader && !isFullyConnected(groups)),
    reason: {
      kind: 'bounds',
      verdict,
      requirement,
      required,
      bestCase: getRequirementCounts(requirement, reported.views.at(-1)!, observer),
      ...(failing ? { differingCoordinators: [serving.group.coordinators[0]!, failing.group.coordinators[0]!] } : {}),
    },
  }
}

/** Whether some replica of the coordinators' datacenter writes a counter first, and which one is the tokens' matter. */
function isLeaderUnknown(
  { datacenterByNode, ownersByDatacenter, datacenters }: ClusterTopology,
  groups: readonly CoordinatorClass[],
  { operation, replication }: BoundedRequest,
): boolean {
  if (operation !== 'counter' || groups.length === 1) return false
  const local = datacenterByNode[groups[0]!.coordinators[0]!]!
  const rf = getDatacenterRf(replication, datacenters[local]!)
  return rf > 0 && (replication.kind === 'simple' || rf < ownersByDatacenter[local]!.length)
}

/** Whether all coordinators reach each other. */
function isFullyConnected(groups: readonly CoordinatorClass[]): boolean {
  return groups.every(({ reaches }) => groups.every(other => reaches[other.coordinators[0]!] === 1))
}

type ViewsByGroup = readonly (readonly CoordinatorView[])[]

/** Kept where coordinators are many: every level asks for the same. */
function getViewsByGroup(
  topology: ClusterTopology,
  replication: RingReplication,
  groups: readonly CoordinatorClass[],
): ViewsByGroup {
  if (groups.length === 1) return [listPossibleViews(topology, replication, groups[0]!)]
  return memoizedViews(topology, replication, groups)
}

const memoizedViews = memoizeWithKey(
  (topology: ClusterTopology, replication: RingReplication, groups: readonly CoordinatorClass[]): ViewsByGroup =>
    groups.map(group => listPossibleViews(topology, replication, group)),
  (_shape, replication, groups) => [groups, getReplicationKey(replication)],
)

/**
 * Views that some range under some assignment could give, from the worst on: with NetworkTopologyStrategy the worst and
 * the best are enough.
 */
function listPossibleViews(
  topology: ClusterTopology,
  replication: RingReplication,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  if (replication.kind === 'simple') return listSimpleStrategyViews(topology, replication.rf, group)
  const datacenters = topology.datacenters.map((name, datacenter) => {
    const rf = replication.rfByDatacenter.get(name) ?? { total: 0, transient: 0 }
    const placed = Math.min(rf.total, topology.ownersByDatacenter[datacenter]!.length)
    const live = boundReachableReplicas(topology, datacenter, { rf: rf.total, placed, group })
    const receiving = boundForwardedWrite(topology, datacenter, group, { live, placed })
    return { live, receiving, placed, transient: countTransient(rf, placed) }
  })
  const createCounter = (count: (entry: (typeof datacenters)[number]) => number) => (datacenter: string | null) => {
    if (datacenter === null) return datacenters.reduce((sum, entry) => sum + count(entry), 0)
    const entry = datacenters[topology.datacenters.indexOf(datacenter)]
    return entry ? count(entry) : 0
  }
  const local = { localNodes: group.localNodes, localAlive: group.localAlive, reachesAllNodes: group.reachesAllNodes }
  const placed = createCounter(entry => entry.placed)
  return [
    {
      alive: createCounter(({ live }) => live.min),
      receiving: createCounter(({ receiving }) => receiving.min),
      fullAlive: createCounter(({ live, transient }) => Math.max(0, live.min - transient)),
      placed,
      ...local,
    },
    {
      alive: createCounter(({ live }) => live.max),
      receiving: createCounter(({ receiving }) => receiving.max),
      fullAlive: createCounter(({ live, ...entry }) => Math.min(live.max, entry.placed - entry.transient)),
      placed,
      ...local,
    },
  ]
}

/** Live copies of any one range in a datacenter, as the coordinators see it. */
function boundReachableReplicas(
  { ownersByDatacenter, ownersByRack, racks }: ClusterTopology,
  datacenter: number,
  { rf, placed, group }: { readonly rf: number; readonly placed: number; readonly group: CoordinatorClass },
): Interval {
  const countAlive = (nodes: readonly number[]) => nodes.reduce((sum, node) => sum + group.reaches[node]!, 0)
  const alive = countAlive(ownersByDatacenter[datacenter]!)
  // Most datacenters are untouched by a loss: racks make no difference there.
  if (alive === ownersByDatacenter[datacenter]!.length) return { min: placed, max: placed }
  if (alive === 0) return { min: 0, max: 0 }
  return boundLiveReplicas(
    rf,
    ownersByRack.flatMap((nodes, rack) =>
      racks[rack]!.datacenter === datacenter ? [{ nodes: nodes.length, alive: countAlive(nodes) }] : [],
    ),
  )
}

/** Copies that nobody places for want of nodes are transient ones. */
function countTransient({ total, transient }: ReplicationFactor, placed: number): number {
  return Math.max(0, transient - (total - placed))
}

/** How the copies of a range may be split between the datacenter of the coordinators and the others. */
interface ReplicaSplit {
  readonly here: number
  readonly there: number
  readonly liveLocal: number
  readonly liveRemote: number
}

/**
 * SimpleStrategy knows no racks or datacenters: any nodes may hold a range, so every split between the local datacenter
 * and the rest may occur.
 */
function listSimpleStrategyViews(
  topology: ClusterTopology,
  rf: ReplicationFactor,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  const local = topology.datacenterByNode[group.coordinators[0]!]!
  const remoteOwners = topology.ownersByDatacenter.flatMap((owners, datacenter) => (datacenter === local ? [] : owners))
  const nodes = { here: topology.ownersByDatacenter[local]!.length, there: remoteOwners.length }
  const alive = { here: group.localAlive, there: remoteOwners.reduce((sum, node) => sum + group.reaches[node]!, 0) }
  const replicaCount = Math.min(rf.total, nodes.here + nodes.there)
  const transient = countTransient(rf, replicaCount)
  const listLiveCounts = (held: number, side: 'here' | 'there') =>
    listIntegers(Math.max(0, held - (nodes[side] - alive[side])), Math.min(held, alive[side]))
  const splits = listIntegers(Math.max(0, replicaCount - nodes.there), Math.min(replicaCount, nodes.here)).flatMap(
    here => {
      const there = replicaCount - here
      return listLiveCounts(here, 'here').flatMap(liveLocal =>
        listLiveCounts(there, 'there').map((liveRemote): ReplicaSplit => ({ here, there, liveLocal, liveRemote })),
      )
    },
  )
  const pick = (datacenter: string | null, here: number, there: number) => {
    if (datacenter === null) return here + there
    return datacenter === topology.datacenters[local] ? here : there
  }
  // Those that are lost may be full replicas or transient ones.
  const failedAreFull = transient === 0 ? [true] : [true, false]
  const listReceiverCounts = (live: number) =>
    group.forwarderReach ? [countMinReceivers(topology, group, live), live] : [live]
  return splits
    .sort((a, b) => a.liveLocal + a.liveRemote - (b.liveLocal + b.liveRemote))
    .flatMap(({ here, there, liveLocal, liveRemote }) =>
      failedAreFull.flatMap(isFull =>
        listReceiverCounts(liveRemote).map(receiving => ({
          alive: (datacenter: string | null) => pick(datacenter, liveLocal, liveRemote),
          receiving: (datacenter: string | null) => pick(datacenter, liveLocal, receiving),
          fullAlive: (datacenter: string | null) => {
            const live = pick(datacenter, liveLocal, liveRemote)
            return isFull ? Math.max(0, live - transient) : Math.min(live, replicaCount - transient)
          },
          placed: (datacenter: string | null) => pick(datacenter, here, there),
          localNodes: group.localNodes,
          localAlive: group.localAlive,
          reachesAllNodes: group.reachesAllNodes,
        })),
      ),
    )
}

function listIntegers(from: number, to: number): readonly number[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i)
}
