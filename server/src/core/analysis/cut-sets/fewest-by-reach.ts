/**
 * How many units it takes at least to break a request, by counting alone: where a search ends before an answer, for
 * the nodes of a mesh with gaps differ too much. A coordinator that misses so many nodes misses no more copies of any
 * range, and each lost unit takes no more than it can hold.
 */
import { memoizeWithKey } from '../../cache/memo.ts'
import type { SimulatedCluster } from '../failure/cluster-view.ts'
import { getLiveCoordinators } from '../failure/coordinators-after-loss.ts'
import { boundReplicasPerRack } from '../failure/token-free-bounds.ts'
import { noFailure } from '../network/reachability.ts'
import { countNeededReplicas } from '../requests/request-answer.ts'
import { isForwardedWrite, type Requirement } from '../requests/request-checks.ts'
import type { CoordinatorClass } from '../requests/verdict-of-ranges.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-shape.ts'
import { type FailureUnitKind, isDatacenterCounted, listReplicaThresholds, type ReplicaThreshold } from './unit-rows.ts'

interface LowerBoundQuery {
  readonly cluster: SimulatedCluster
  readonly replication: RingReplication
  readonly clientDatacenter: string
  readonly requirements: readonly Requirement[]
}

/** 0: nothing is proven. Only where no host routes on for others. */
export function computeCutSizeLowerBound(
  { cluster, replication, clientDatacenter, requirements }: LowerBoundQuery,
  kind: FailureUnitKind,
): number {
  const { topology, network } = cluster
  const isSupported =
    replication.kind === 'networkTopology' && requirements.every(requirement => requirement.kind === 'replicas')
  if (!network || network.chains.length > 0 || !isSupported) return 0
  const groups = getLiveCoordinators(cluster, noFailure, clientDatacenter)
  if (groups.length === 0) return 0
  const unreachable = countUnreachableOwners(topology, groups)
  const forwarderMisses = isForwardedWrite(requirements) ? countForwarderMisses(topology, groups) : undefined
  /** So many copies more than a need asks for stay within a group's reach. */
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
    return Math.max(0, reached - countNeededReplicas(threshold.needed, placed) + 1)
  }
  const thresholds = listReplicaThresholds(requirements)
  if (kind === 'tunnels') {
    // A tunnel between others takes copies of those writes only that others pass on.
    if (isForwardedWrite(requirements)) return 0
    const margins = groups.map((_, group) => findMin(thresholds.map(threshold => getMargin(threshold, group))))
    if (findMin(margins) === 0) return 0
    // Every coordinator must lose so many of its own, and one between two of them counts for both.
    return Math.ceil(
      groups.reduce((sum, { coordinators }, group) => sum + coordinators.length * margins[group]!, 0) / 2,
    )
  }
  return findMin(
    thresholds.map(threshold => {
      const margin = findMin(groups.map((_, group) => getMargin(threshold, group)))
      if (margin === 0 || kind === 'nodes') return margin
      // No host routes on, so that there is no gateway.
      if (kind === 'gateways') return Number.POSITIVE_INFINITY
      return countUnitsHolding(listUnitCapacities({ topology, replication, clientDatacenter }, threshold, kind), margin)
    }),
  )
}

const findMin = (numbers: readonly number[]) => numbers.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)

const countOwners = ({ ownersByDatacenter }: ClusterTopology, datacenter: number) =>
  ownersByDatacenter[datacenter]!.length

/** By group and datacenter: token owners that the coordinators do not reach. */
const countUnreachableOwners = memoizeWithKey(
  (topology: ClusterTopology, groups: readonly CoordinatorClass[]): readonly Int32Array[] => {
    return groups.map(({ reaches }) =>
      Int32Array.from(topology.ownersByDatacenter, owners => owners.reduce((sum, node) => sum + 1 - reaches[node]!, 0)),
    )
  },
  (_shape, groups) => [groups],
)

/** By datacenter: how many of it a node there misses at most that passes a write on. */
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

/** Copies of one range that each rack or datacenter can hold at most. */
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
    const racks = topology.ownersByRack.filter((_, rack) => topology.racks[rack]!.datacenter === datacenter)
    return boundReplicasPerRack(
      rf,
      racks.map(owners => owners.length),
    ).map(({ max }) => max)
  })
}

/** Infinity: all of them together hold fewer. */
function countUnitsHolding(capacities: readonly number[], replicaCount: number): number {
  let remaining = replicaCount
  const sorted = [...capacities].sort((a, b) => b - a)
  const index = sorted.findIndex(capacity => {
    remaining -= capacity
    return remaining <= 0
  })
  return index < 0 ? Number.POSITIVE_INFINITY : index + 1
}
