/**
 * Bounds for cross-datacenter writes when tokens are unknown.
 *
 * A coordinator sends a write to one replica per remote datacenter, which forwards it to the others. If that datacenter
 * is partitioned, replicas that the forwarder cannot reach miss the write, even though the coordinator reaches them.
 */

import { type CoordinatorReach, countReceivingReplicas } from '../network/forwarded-writes.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { Interval } from './interval.ts'

interface PartitionSummary {
  /** The number of nodes that cannot reach all the others. */
  readonly partitionedNodes: number
  /** The largest and the smallest number of nodes that any one node cannot reach. */
  readonly maxUnreachable: number
  readonly minUnreachable: number
}

function summarizePartition(reachableNodes: readonly number[], { forwarderReach }: CoordinatorReach): PartitionSummary {
  const unreachable = reachableNodes.map(forwarder => {
    const reach = forwarderReach?.get(forwarder)
    return reach ? reachableNodes.reduce((sum, node) => sum + 1 - reach[node]!, 0) : 0
  })
  return {
    partitionedNodes: unreachable.filter(count => count > 0).length,
    maxUnreachable: unreachable.reduce((a, b) => Math.max(a, b), 0),
    minUnreachable: unreachable.reduce((a, b) => Math.min(a, b), reachableNodes.length),
  }
}

/**
 * Bounds the number of replicas in a datacenter that receive a forwarded write, for any range. `live` bounds the
 * replicas there that the coordinator reaches, and `placed` counts all replicas there.
 */
export function boundForwardedWrite(
  { ownersByDatacenter, datacenterByNode }: ClusterTopology,
  datacenter: number,
  reachability: CoordinatorReach,
  { live, placed }: { readonly live: Interval; readonly placed: number },
): Interval {
  const owners = ownersByDatacenter[datacenter]!
  const { forwarderReach } = reachability
  if (!forwarderReach || !owners.some(node => forwarderReach.has(node))) return live
  if (placed === owners.length) {
    const receiving = countReceivingReplicas(owners, reachability, datacenterByNode)
    return { min: receiving, max: receiving }
  }
  const reachableNodes = owners.filter(node => reachability.reaches[node])
  const { partitionedNodes, maxUnreachable, minUnreachable } = summarizePartition(reachableNodes, reachability)
  return {
    // With more live replicas than partitioned nodes, one replica is on a node that reaches all the others.
    min: live.min > partitionedNodes ? live.min : Math.max(Math.min(1, live.min), live.min - maxUnreachable),
    max: Math.min(live.max, reachableNodes.length - minUnreachable),
  }
}

/** Returns the minimum number of replicas that receive the write, out of `live` replicas in any remote datacenters. */
export function countMinWriteReceivers(
  { ownersByDatacenter }: ClusterTopology,
  reachability: CoordinatorReach,
  live: number,
): number {
  const unreachable = ownersByDatacenter.reduce((sum, owners) => {
    const reachableNodes = owners.filter(node => reachability.reaches[node])
    return sum + summarizePartition(reachableNodes, reachability).maxUnreachable
  }, 0)
  return Math.max(Math.min(1, live), live - unreachable)
}
