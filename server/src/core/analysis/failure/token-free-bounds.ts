/**
 * Bounds that hold for every token assignment: the minimum and maximum number of replicas of any range that a failure
 * can remove, derived from racks alone.
 *
 * With racks >= RF, a rack holds at most one replica of a range, and exactly one if racks = RF. With fewer racks than
 * R' = min(RF, nodes), a rack of n nodes holds between max(1, R' - nodes in other racks) and min(n, R' - racks + 1).
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sum, sumBy } from '../../collections/lists.ts'
import type { RequestOperation } from '../requests/consistency-level.ts'
import { type CoordinatorClass, getRequirementCounts, type RequirementCount } from '../requests/range-evaluation.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import { type CoordinatorView, evaluateRequirements } from '../requests/request-result.ts'
import {
  type ClusterTopology,
  getDatacenterRf,
  getReplicationKey,
  type ReplicationFactor,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import { boundForwardedWrite, countMinWriteReceivers } from './forwarded-write-bounds.ts'
import type { Interval } from './interval.ts'
import type { OutcomeReason } from './outcome.ts'

/** A request's requirements, and the replication that places its replicas. */
export interface TokenFreeBoundsRequest {
  readonly operation?: RequestOperation
  readonly requirements: readonly RequestRequirement[]
  readonly replication: RingReplication
}

export interface BoundedVerdict {
  readonly verdict: 'survives' | 'fails'
  readonly required: readonly RequirementCount[]
  readonly dependsOnCoordinator: boolean
  readonly reason: Extract<OutcomeReason, { kind: 'bounds' }>
}

/**
 * Bounds the number of replicas of one range in each rack of a datacenter. `rackSizes` has the number of token owners
 * in each rack.
 */
export function boundReplicasPerRack(rf: number, rackSizes: readonly number[]): readonly Interval[] {
  const nodeCount = sum(rackSizes)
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

/** Bounds the live replicas of any range in a datacenter, given the total and the live token owners of each rack. */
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
    sumBy(racks, rack => rack.nodes),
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

/**
 * Returns the maximum number of replicas on marked nodes, within each rack's bounds. `marked` counts these nodes per
 * rack.
 */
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

/**
 * Returns `survives` or `fails` if every token assignment gives that verdict, and undefined if it depends on the
 * tokens.
 */
export function evaluateTokenFreeBounds(
  topology: ClusterTopology,
  groups: readonly CoordinatorClass[],
  request: TokenFreeBoundsRequest,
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

  // Find another coordinator that some token assignment leaves with too few replicas of a range.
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

/** Returns whether the tokens decide which local replica leads a counter write, that is, applies it first. */
function isLeaderUnknown(
  { datacenterByNode, ownersByDatacenter, datacenters }: ClusterTopology,
  groups: readonly CoordinatorClass[],
  { operation, replication }: TokenFreeBoundsRequest,
): boolean {
  if (operation !== 'counter' || groups.length === 1) return false
  const local = datacenterByNode[groups[0]!.coordinators[0]!]!
  const rf = getDatacenterRf(replication, datacenters[local]!)
  return rf > 0 && (replication.kind === 'simple' || rf < ownersByDatacenter[local]!.length)
}

/** Returns whether all coordinators can reach each other. */
function isFullyConnected(groups: readonly CoordinatorClass[]): boolean {
  return groups.every(({ reaches }) => groups.every(other => reaches[other.coordinators[0]!] === 1))
}

type ViewsByGroup = readonly (readonly CoordinatorView[])[]

/** Cached, because every consistency level needs the same views. */
export const getViewsByGroup = memoizeWithKey(
  (topology: ClusterTopology, replication: RingReplication, groups: readonly CoordinatorClass[]): ViewsByGroup =>
    groups.map(group => listPossibleViews(topology, replication, group)),
  (_shape, replication, groups) => [groups, getReplicationKey(replication)],
)

/** The replicas of any range in one datacenter. */
interface DatacenterBounds {
  readonly live: Interval
  readonly receiving: Interval
  readonly placed: number
  readonly transient: number
}

/**
 * Lists the views that some range can have under some token assignment, worst first. With NetworkTopologyStrategy, the
 * worst and the best are enough.
 */
function listPossibleViews(
  topology: ClusterTopology,
  replication: RingReplication,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  if (replication.kind === 'simple') return listSimpleStrategyViews(topology, replication.rf, group)

  const boundDatacenter = (datacenter: number): DatacenterBounds => {
    const rf = replication.rfByDatacenter.get(topology.datacenters[datacenter]!) ?? { total: 0, transient: 0 }
    const placed = Math.min(rf.total, topology.ownersByDatacenter[datacenter]!.length)
    const live = boundReachableReplicas(topology, datacenter, { rf: rf.total, placed, group })
    const receiving = boundForwardedWrite(topology, datacenter, group, { live, placed })
    return { live, receiving, placed, transient: countTransient(rf, placed) }
  }

  // A local level asks about only one datacenter.
  const bounds = new Array<DatacenterBounds | undefined>(topology.datacenters.length)
  const getBounds = (datacenter: number): DatacenterBounds => (bounds[datacenter] ??= boundDatacenter(datacenter))
  const createCounter = (count: (entry: DatacenterBounds) => number) => (name: string | null) => {
    if (name === null) return topology.datacenters.reduce((total, _, index) => total + count(getBounds(index)), 0)
    const datacenter = topology.indexByDatacenter.get(name)
    return datacenter === undefined ? 0 : count(getBounds(datacenter))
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
      fullAlive: createCounter(entry => Math.min(entry.live.max, entry.placed - entry.transient)),
      placed,
      ...local,
    },
  ]
}

/** Bounds the replicas of any range in a datacenter that the coordinators can reach. */
function boundReachableReplicas(
  { ownersByDatacenter, racksByDatacenter }: ClusterTopology,
  datacenter: number,
  { rf, placed, group }: { readonly rf: number; readonly placed: number; readonly group: CoordinatorClass },
): Interval {
  const countAlive = (nodes: readonly number[]) => nodes.reduce((count, node) => count + group.reaches[node]!, 0)
  const alive = countAlive(ownersByDatacenter[datacenter]!)
  // Most datacenters are unaffected by a failure, and racks make no difference there.
  if (alive === ownersByDatacenter[datacenter]!.length) return { min: placed, max: placed }
  if (alive === 0) return { min: 0, max: 0 }
  return boundLiveReplicas(
    rf,
    racksByDatacenter[datacenter]!.map(nodes => ({ nodes: nodes.length, alive: countAlive(nodes) })),
  )
}

/** Counts the transient replicas. If there are fewer nodes than the RF, the missing replicas are transient ones. */
function countTransient({ total, transient }: ReplicationFactor, placed: number): number {
  return Math.max(0, transient - (total - placed))
}

/** One way to divide the replicas of a range between the coordinators' datacenter and the others. */
interface ReplicaSplit {
  readonly localCount: number
  readonly remoteCount: number
  readonly liveLocal: number
  readonly liveRemote: number
}

/**
 * SimpleStrategy ignores racks and datacenters. Any nodes can be the replicas of a range, so every split between the
 * local datacenter and the rest is possible.
 */
function listSimpleStrategyViews(
  topology: ClusterTopology,
  rf: ReplicationFactor,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  const local = topology.datacenterByNode[group.coordinators[0]!]!
  const remoteOwners = topology.ownersByDatacenter.flatMap((owners, datacenter) => (datacenter === local ? [] : owners))
  const nodes = { local: topology.ownersByDatacenter[local]!.length, remote: remoteOwners.length }
  const alive = { local: group.localAlive, remote: sumBy(remoteOwners, node => group.reaches[node]!) }
  const replicaCount = Math.min(rf.total, nodes.local + nodes.remote)
  const transient = countTransient(rf, replicaCount)

  const listLiveCounts = (held: number, side: 'local' | 'remote') =>
    listIntegers(Math.max(0, held - (nodes[side] - alive[side])), Math.min(held, alive[side]))
  const splits = listIntegers(Math.max(0, replicaCount - nodes.remote), Math.min(replicaCount, nodes.local)).flatMap(
    localCount => {
      const remoteCount = replicaCount - localCount
      return listLiveCounts(localCount, 'local').flatMap(liveLocal =>
        listLiveCounts(remoteCount, 'remote').map(
          (liveRemote): ReplicaSplit => ({ localCount, remoteCount, liveLocal, liveRemote }),
        ),
      )
    },
  )

  const pick = (datacenter: string | null, localCount: number, remoteCount: number) => {
    if (datacenter === null) return localCount + remoteCount
    return datacenter === topology.datacenters[local] ? localCount : remoteCount
  }
  // The failed replicas may be full or transient.
  const failedAreFull = transient === 0 ? [true] : [true, false]
  const listReceiverCounts = (live: number) =>
    group.forwarderReach ? [countMinWriteReceivers(topology, group, live), live] : [live]

  return splits
    .sort((a, b) => a.liveLocal + a.liveRemote - (b.liveLocal + b.liveRemote))
    .flatMap(({ localCount, remoteCount, liveLocal, liveRemote }) =>
      failedAreFull.flatMap(isFull =>
        listReceiverCounts(liveRemote).map(receiving => ({
          alive: (datacenter: string | null) => pick(datacenter, liveLocal, liveRemote),
          receiving: (datacenter: string | null) => pick(datacenter, liveLocal, receiving),
          fullAlive: (datacenter: string | null) => {
            const live = pick(datacenter, liveLocal, liveRemote)
            return isFull ? Math.max(0, live - transient) : Math.min(live, replicaCount - transient)
          },
          placed: (datacenter: string | null) => pick(datacenter, localCount, remoteCount),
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
