/**
 * Who gets a write in another datacenter. A coordinator sends it to one replica there, which passes it on to the others
 * of that datacenter; each of them answers the coordinator itself (StorageProxy.sendToHintedReplicas, measured by
 * test/lab). So a replica counts if the coordinator reaches it and the one that passes the write on does, too. Which
 * one that is, the server leaves to chance; here it is the best. Reads and the commits of conditional updates go to
 * every replica directly (StorageProxy.commitPaxos, PaxosCommit.isSelfOrSend).
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import { type CoordinatorGroup, groupCoordinators } from './reach-after-loss.ts'
import type { Failure, Network } from './reachability.ts'

/**
 * By node: 1 for each node that it reaches. Only of datacenters whose live nodes do not all reach each other: in any
 * other a write gets to every replica that the coordinator reaches.
 */
export type ForwarderReach = ReadonlyMap<number, Uint8Array>

/** What a coordinator reaches, and what others reach that pass its writes on. */
export interface CoordinatorReach {
  readonly reaches: Uint8Array
  /** Missing where no other datacenter is parted. */
  readonly forwarderReach?: ForwarderReach
}

/** For the coordinators of a datacenter: the nodes of all others that are parted; undefined where none is. */
export function getForwarderReach(
  { topology, network }: { readonly topology: ClusterTopology; readonly network?: Network | undefined },
  failure: Failure,
  clientDatacenter: number,
): ForwarderReach | undefined {
  if (!network) return undefined
  const forwarderReach = new Map<number, Uint8Array>()
  for (let datacenter = 0; datacenter < topology.datacenters.length; datacenter++) {
    if (datacenter === clientDatacenter) continue
    for (const { coordinators, reaches } of findPartitionGroups(topology, network, failure, datacenter) ?? [])
      for (const node of coordinators) forwarderReach.set(node, reaches)
  }
  return forwarderReach.size > 0 ? forwarderReach : undefined
}

const findPartitionGroups = memoizeWithKey(
  (
    topology: ClusterTopology,
    network: Network,
    failure: Failure,
    datacenter: number,
  ): readonly CoordinatorGroup[] | undefined => {
    const live = topology.ownersByDatacenter[datacenter]!.filter(node => !failure.hosts.has(node))
    const groups = groupCoordinators(topology, network, failure, datacenter)
    return groups.some(({ reaches }) => live.some(node => !reaches[node])) ? groups : undefined
  },
  (_shape, network, failure, datacenter) => [network, failure, datacenter],
)

/** How many of these replicas, of any datacenters, take a write from the coordinator. */
export function countReceivingReplicas(
  replicas: readonly number[],
  reachability: CoordinatorReach,
  datacenterByNode: Int32Array,
): number {
  const datacenters = reachability.forwarderReach ? new Set(replicas.map(node => datacenterByNode[node]!)) : []
  let receiving = 0
  for (const node of replicas) receiving += reachability.reaches[node]!
  for (const datacenter of datacenters)
    receiving -= countMissedReplicas(datacenter, replicas, reachability, datacenterByNode)
  return receiving
}

/** Of those that the coordinator reaches in one datacenter: how many miss a write although the best passes it on. */
export function countMissedReplicas(
  datacenter: number,
  replicas: Iterable<number>,
  { reaches, forwarderReach }: CoordinatorReach,
  datacenterByNode: Int32Array,
): number {
  let minMissed = Number.POSITIVE_INFINITY
  for (const forwarder of replicas) {
    if (!reaches[forwarder] || datacenterByNode[forwarder] !== datacenter) continue
    const reach = forwarderReach?.get(forwarder)
    if (!reach) return 0
    let missed = 0
    for (const node of replicas) if (reaches[node] && datacenterByNode[node] === datacenter && !reach[node]) missed++
    minMissed = Math.min(minMissed, missed)
  }
  return minMissed === Number.POSITIVE_INFINITY ? 0 : minMissed
}
