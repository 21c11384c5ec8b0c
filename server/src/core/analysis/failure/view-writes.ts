/**
 * Writes to a table with materialized views, from Cassandra 4.0.
 *
 * Each base replica updates one replica of the view, and rejects the write if that partner is down. A node that holds
 * both is its own partner. The others pair within their datacenter in replica order, regardless of racks
 * (ViewUtils.getViewNaturalEndpoint).
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import type { Failure } from '../network/reachability.ts'
import { isAnythingDown } from '../network/reachability.ts'
import type { ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import { getPlacementParts } from '../replicas/replica-placement.ts'
import { getLiveReplicaConditions } from '../requests/consistency-level.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import type { ClusterTopology, RingReplication } from '../ring/cluster-topology.ts'
import { getDatacenterRf } from '../ring/cluster-topology.ts'
import { sampleRings } from '../ring/sampled-rings.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import { hasPartition } from './gossip-views.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { AvailabilityVerdict } from './outcome.ts'
import type { ResolvedRequest } from './resolved-request.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'
import { hasPerDatacenterRequirement } from './single-points-of-failure.ts'
import { boundLiveReplicas, boundReplicasPerRack } from './token-free-bounds.ts'

/** The most partitions of views that one write changes. */
export interface ViewFanOut {
  readonly perInsert: number
  /** An update of a view's partition key also deletes the old row. */
  readonly perUpdate: number
}

/** The replicas of a range that pair among themselves: those of a datacenter or, with SimpleStrategy, all. */
interface PairingGroup {
  readonly datacenter: number | undefined
  readonly rf: number
  /** The token owners of each rack. */
  readonly racks: readonly (readonly number[])[]
}

const maxRings = 20
/** The time is quadratic in the number of replica lists that are paired. */
const maxReplicaLists = 100

/**
 * Judges a write that has enough live replicas. It is `partial` if some inserts fail, on the known ring or on every
 * sampled one, and `unknown` if it takes certain updates, tokens or coordinators.
 */
export function judgeViewWrites(
  cluster: SimulatedCluster,
  failure: Failure,
  request: ResolvedRequest,
  { perInsert, perUpdate }: ViewFanOut,
): AvailabilityVerdict {
  const { topology, ring, allocation } = cluster
  const { replication } = request
  const groups = listPairingGroups(topology, replication)
  const isShort = (count: (group: PairingGroup) => number): boolean =>
    lacksAcknowledgments(topology, request, groups, count)

  // A bound that needs no tokens comes first. If no coordinator can be short even for an update, the write is safe.
  const risky = getLiveCoordinators(cluster, failure, request.datacenter).find(({ reaches }) =>
    isShort(group => boundAcknowledgments(group, reaches, perUpdate)),
  )

  const mixesDatacenters = replication.kind === 'simple' && topology.datacenters.length > 1
  // A local level counts only some of the replicas of such a group.
  if (mixesDatacenters && hasPerDatacenterRequirement(request.requirements))
    return isAnythingDown(failure) && replication.rf.total < topology.nodes.length ? 'unknown' : 'survives'

  if (!risky) return 'survives'
  if (hasPartition(cluster, failure)) return 'unknown'

  // Otherwise the replicas are paired on the known ring, or on sampled ones.
  const failsOn = (layout: RingLayout, partitions: number): boolean =>
    isShort(({ datacenter }) => {
      const part = getPlacementParts(layout, replication).find(other => other.datacenter === datacenter)
      return part ? countFewestAcknowledgments(listReplicaLists(part, failure), failure, partitions) : 0
    })
  const rings = ring ? [ring] : sampleRings(topology, allocation, 1).slice(0, maxRings)
  // The worst ranges of different datacenters need not belong to the same keys.
  const isOneGroup = groups.filter(({ racks }) => racks.flat().some(node => failure.hosts.has(node))).length === 1
  const isProvable = isOneGroup || hasPerDatacenterRequirement(request.requirements)
  const mayInsertsFail = isShort(group => boundAcknowledgments(group, risky.reaches, perInsert))
  if (isProvable && mayInsertsFail && rings.every(layout => failsOn(layout, perInsert))) return 'partial'

  // Only a known ring that is small enough to be checked in full can prove that the write survives.
  const isExhaustive = ring && getPlacementParts(ring, replication).every(({ at }) => at.length <= maxReplicaLists)
  return isExhaustive && !failsOn(ring, perUpdate) ? 'survives' : 'unknown'
}

function listPairingGroups(topology: ClusterTopology, replication: RingReplication): readonly PairingGroup[] {
  if (replication.kind === 'simple')
    return [{ datacenter: undefined, rf: replication.rf.total, racks: [topology.ownersByDatacenter.flat()] }]
  return topology.datacenters.map((name, datacenter) => ({
    datacenter,
    rf: getDatacenterRf(replication, name),
    racks: topology.racksByDatacenter[datacenter]!,
  }))
}

const countPlaced = ({ rf, racks }: PairingGroup): number =>
  Math.min(
    rf,
    sumBy(racks, ({ length }) => length),
  )

function lacksAcknowledgments(
  { datacenters }: ClusterTopology,
  { requirements, operation, commitLevel, replication, datacenter }: ResolvedRequest,
  groups: readonly PairingGroup[],
  count: (group: PairingGroup) => number,
): boolean {
  const clauses =
    operation === 'lwt'
      ? getLiveReplicaConditions(commitLevel ?? 'QUORUM', replication, datacenter)
      : requirements.flatMap(requirement => (requirement.kind === 'replicas' ? requirement.clauses : []))
  return clauses.some(({ datacenter: scope, needed }) => {
    const counted = groups.filter(
      group => scope === null || group.datacenter === undefined || datacenters[group.datacenter] === scope,
    )
    return sumBy(counted, count) < countNeededReplicas(needed, sumBy(counted, countPlaced))
  })
}

/** Returns a lower bound for any tokens. A node that holds every range is always its own partner. */
function boundAcknowledgments(group: PairingGroup, reaches: Uint8Array, partitions: number): number {
  const racks = group.racks.map(nodes => ({ nodes: nodes.length, alive: sumBy(nodes, node => reaches[node]!) }))
  const perRack = boundReplicasPerRack(
    group.rf,
    racks.map(({ nodes }) => nodes),
  )
  const holdingAll = racks.filter(({ nodes }, rack) => perRack[rack]!.min === nodes)
  const countDown = (some: typeof racks): number => sumBy(some, ({ nodes, alive }) => nodes - alive)
  const { min, max } = boundLiveReplicas(group.rf, racks)
  const placed = countPlaced(group)
  const downPerRange = placed - min - countDown(holdingAll)
  const counts = Array.from({ length: max - min + 1 }, (_, extra) => {
    const live = min + extra
    const downElsewhere = countDown(racks) - (placed - live)
    return live - partitions * Math.min(downElsewhere, downPerRange)
  })
  return Math.max(
    sumBy(holdingAll, ({ alive }) => alive),
    Math.min(...counts),
  )
}

/** Lists the distinct replica lists of a ring, with a limit each for those with and without a down node. */
const listReplicaLists = memoizeWithKey(
  ({ replicas, replicaCount }: ReplicaPlacementPart, { hosts }: Failure): readonly Int32Array[] => {
    const [hit, spared] = [new Map<string, Int32Array>(), new Map<string, Int32Array>()]
    for (let start = 0; start < replicas.length; start += replicaCount) {
      const list = replicas.subarray(start, start + replicaCount)
      const lists = list.some(node => hosts.has(node)) ? hit : spared
      if (lists.size < maxReplicaLists) lists.set(list.join(), list)
    }
    return [...hit.values(), ...spared.values()]
  },
  (part, failure) => [part, failure],
)

/** Pairs every base range with every combination of view ranges. Sets of base replicas are bit masks. */
function countFewestAcknowledgments(lists: readonly Int32Array[], { hosts }: Failure, partitions: number): number {
  const hit = lists.filter(list => list.some(node => hosts.has(node)))
  const counts = lists.map(base => {
    const rejections = unique(hit.map(view => findRejectingReplicas(base, view, hosts)))
    let masks: readonly number[] = [0]
    for (let round = 0; round < Math.min(partitions, base.length); round++)
      masks = unique(masks.flatMap(mask => [mask, ...rejections.map(other => mask | other)]))
    return Math.min(...masks.map(mask => base.filter((node, i) => !hosts.has(node) && !(mask & (1 << i))).length))
  })
  return Math.min(...counts)
}

function findRejectingReplicas(base: Int32Array, view: Int32Array, down: ReadonlySet<number>): number {
  let mask = 0
  let partner = 0
  for (let index = 0; index < base.length; index++) {
    if (view.includes(base[index]!)) continue
    while (base.includes(view[partner]!)) partner++
    if (down.has(view[partner++]!)) mask |= 1 << index
  }
  return mask
}
