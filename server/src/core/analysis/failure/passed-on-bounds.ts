/**
 * How many replicas take a write that one of them passes on, whatever the tokens are: of those that a coordinator
 * reaches in another datacenter, whose nodes do not all reach each other.
 */

import { type CoordinatorReach, countReceivingReplicas } from '../network/passed-on-writes.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import type { Interval } from './interval.ts'

interface PartitionSummary {
  /** Nodes that miss others. */
  readonly partitionedNodes: number
  /** Of those one misses so many at most, and one so many at least. */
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

/** `live`: copies of any one range in the datacenter that the coordinator reaches; `placed`: all of them. */
export function boundForwardedWrite(
  { ownersByDatacenter, datacenterByNode }: ClusterTopology,
  datacenter: number,
  reachability: CoordinatorReach,
  { live, placed }: { readonly live: Interval; readonly placed: number },
): Interval {
  const owners = ownersByDatacenter[datacenter]!
  if (!owners.some(node => reachability.forwarderReach?.has(node))) return live
  if (placed === owners.length) {
    const receiving = countReceivingReplicas(owners, reachability, datacenterByNode)
    return { min: receiving, max: receiving }
  }
  const reachableNodes = owners.filter(node => reachability.reaches[node])
  const { partitionedNodes, maxUnreachable, minUnreachable } = summarizePartition(reachableNodes, reachability)
  return {
    // More copies than there are parted nodes: one lies on a node that misses none.
    min: live.min > partitionedNodes ? live.min : Math.max(Math.min(1, live.min), live.min - maxUnreachable),
    max: Math.min(live.max, reachableNodes.length - minUnreachable),
  }
}

/** Of `live` copies anywhere outside of the coordinator's datacenter, so many take the write at least. */
export function countMinReceivers(
  { ownersByDatacenter }: ClusterTopology,
  reachability: CoordinatorReach,
  live: number,
): number {
  if (!reachability.forwarderReach) return live
  const unreachable = ownersByDatacenter.reduce((sum, owners) => {
    const reachableNodes = owners.filter(node => reachability.reaches[node])
    return sum + summarizePartition(reachableNodes, reachability).maxUnreachable
  }, 0)
  return Math.max(Math.min(1, live), live - unreachable)
}
