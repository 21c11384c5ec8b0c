/**
 * Lower bound on the size of a cut set, from a counting argument.
 *
 * It is the fallback when the search stops without a result, because the nodes of an incomplete mesh have too little
 * symmetry. A coordinator that cannot reach n nodes misses at most n replicas of any range, and a failed unit removes
 * no more replicas than it can hold.
 */
import { memoizeWithKey } from '../../cache/memoize.ts'
import { getLiveCoordinators } from '../failure/live-coordinators.ts'
import type { SimulatedCluster } from '../failure/simulated-cluster.ts'
import { boundReplicasPerRack } from '../failure/token-free-bounds.ts'
import { noFailure } from '../network/reachability.ts'
import type { RequestOperation } from '../requests/consistency-level.ts'
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import { isForwardedWrite, type RequestRequirement } from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-topology.ts'
import {
  type FailureUnitKind,
  isDatacenterCounted,
  listReplicaThresholds,
  type ReplicaThreshold,
} from './failure-units.ts'

interface LowerBoundQuery {
  readonly cluster: SimulatedCluster
  readonly replication: RingReplication
  readonly clientDatacenter: string
  readonly requirements: readonly RequestRequirement[]
  readonly operation: RequestOperation
}

/** Returns 0 if nothing can be proven. The bound only applies to networks without gateways. */
export function computeCutSizeLowerBound(
  { cluster, replication, clientDatacenter, requirements, operation }: LowerBoundQuery,
  kind: FailureUnitKind,
): number {
  const { topology, network } = cluster
  const isSupported =
    replication.kind === 'networkTopology' && requirements.every(requirement => requirement.kind === 'replicas')
  if (!network || network.chains.length > 0 || !isSupported || operation === 'counter') return 0

  const groups = getLiveCoordinators(cluster, noFailure, clientDatacenter)
  if (groups.length === 0) return 0
  const unreachable = countUnreachableOwners(topology, groups)
  const forwarderMisses = isForwardedWrite(requirements) ? countForwarderMisses(topology, groups) : undefined

  /** Returns how many of the replicas that a group reaches must fail, at least, before the threshold is missed. */
  const getMargin = (threshold: ReplicaThreshold, group: number) => {
    if (threshold.fullOnly) return 0
    let [placed, reached] = [0, 0]
    for (const [datacenter, name] of topology.datacenters.entries()) {
      const replicaCount = isDatacenterCounted(threshold, name)
        ? Math.min(getDatacenterRf(replication, name), countOwners(topology, datacenter))
        : 0
      placed += replicaCount
      reached += Math.max(0, replicaCount - unreachable[group]![datacenter]! - (forwarderMisses?.[datacenter] ?? 0))
    }
    // With RF 3 at QUORUM, a coordinator that misses one node may reach only 2 replicas. The margin is 2 - 2 + 1 = 1.
    return Math.max(0, reached - countNeededReplicas(threshold.needed, placed) + 1)
  }

  const thresholds = listReplicaThresholds(requirements)
  return findMin(
    thresholds.map(threshold => {
      // The coordinators with the smallest margin decide. The margin counts replicas, and is then converted to units.
      const margin = findMin(groups.map((_, group) => getMargin(threshold, group)))
      // One tunnel can make a forwarded write miss a whole datacenter.
      if (kind === 'tunnels') return isForwardedWrite(requirements) ? Math.min(1, margin) : margin
      if (margin === 0 || kind === 'nodes') return margin
      // No host forwards traffic, so there is no gateway that could fail.
      if (kind === 'gateways') return Number.POSITIVE_INFINITY
      return countUnitsHolding(listUnitCapacities({ topology, replication, clientDatacenter }, threshold, kind), margin)
    }),
  )
}

const findMin = (numbers: readonly number[]) => numbers.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)

const countOwners = ({ ownersByDatacenter }: ClusterTopology, datacenter: number) =>
  ownersByDatacenter[datacenter]!.length

/** Counts the token owners that the coordinators cannot reach, by group and datacenter. */
const countUnreachableOwners = memoizeWithKey(
  (topology: ClusterTopology, groups: readonly CoordinatorClass[]): readonly Int32Array[] => {
    return groups.map(({ reaches }) =>
      Int32Array.from(topology.ownersByDatacenter, owners => owners.reduce((sum, node) => sum + 1 - reaches[node]!, 0)),
    )
  },
  (_shape, groups) => [groups],
)

/** Returns, for each datacenter, the maximum number of its token owners that one of its forwarders cannot reach. */
const countForwarderMisses = memoizeWithKey(
  (topology: ClusterTopology, groups: readonly CoordinatorClass[]): Int32Array => {
    const forwarderReach = groups[0]!.forwarderReach
    return Int32Array.from(topology.ownersByDatacenter, owners =>
      owners.reduce((max, forwarder) => {
        const reach = forwarderReach?.get(forwarder)
        return reach
          ? Math.max(
              max,
              owners.reduce((sum, node) => sum + 1 - reach[node]!, 0),
            )
          : max
      }, 0),
    )
  },
  (_shape, groups) => [groups],
)

/** Lists the maximum number of replicas of one range that each rack or datacenter can hold. */
function listUnitCapacities(
  {
    topology,
    replication,
    clientDatacenter,
  }: Pick<LowerBoundQuery, 'replication' | 'clientDatacenter'> & { readonly topology: ClusterTopology },
  threshold: ReplicaThreshold,
  kind: 'racks' | 'datacenters',
): readonly number[] {
  return topology.datacenters.flatMap((name, datacenter) => {
    if (!isDatacenterCounted(threshold, name)) return []
    const rf = getDatacenterRf(replication, name)
    if (kind === 'datacenters')
      return name === clientDatacenter ? [] : [Math.min(rf, countOwners(topology, datacenter))]
    const racks = topology.racksByDatacenter[datacenter]!
    return boundReplicasPerRack(
      rf,
      racks.map(owners => owners.length),
    ).map(({ max }) => max)
  })
}

/** Returns the minimum number of units that hold `replicaCount` replicas, or Infinity if all together hold fewer. */
function countUnitsHolding(capacities: readonly number[], replicaCount: number): number {
  let remaining = replicaCount
  const sorted = [...capacities].sort((a, b) => b - a)
  const index = sorted.findIndex(capacity => {
    remaining -= capacity
    return remaining <= 0
  })
  return index < 0 ? Number.POSITIVE_INFINITY : index + 1
}
