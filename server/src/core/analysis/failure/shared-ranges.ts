/** Groups the nodes whose failure has the same effect beside the nodes that are already down. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { classifyNodes } from '../cut-sets/restart-batches.ts'
import type { PendingRange } from '../replicas/pending-ranges.ts'
import { listPendingRanges } from '../replicas/pending-ranges.ts'
import type { RangeState } from '../replicas/range-states.ts'
import { getReplicasAtRingPosition, placeReplicas } from '../replicas/replica-placement.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import { getReplicationKey } from '../ring/cluster-topology.ts'
import { negligibleShare } from '../ring/narrow-ranges.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'

/**
 * Returns the same key for two nodes if they have the same rack and routes, and share ranges with the same down nodes.
 * Pending replicas count as sharing their ranges.
 */
export const classifyBesideDownNodes = memoizeWithKey(
  (cluster: SimulatedCluster, replication: RingReplication, down: ReadonlySet<number>): readonly string[] => {
    const { topology } = cluster
    const shared = topology.nodes.map(() => new Set<string>())
    for (const { share, replicas, isFull, pending = [] } of listRangesOfDownNodes(cluster, replication, down)) {
      const members = [...replicas, ...pending]
      const datacenters = replicas.map(node => topology.datacenterByNode[node]!).sort()
      const range = [
        members.filter(node => down.has(node)).sort(),
        pending.length,
        datacenters,
        share < negligibleShare,
      ]
      const key = range.join(' ')
      for (const [slot, node] of members.entries()) shared[node]!.add(`${key} ${isFull[slot]}`)
    }
    const classes = classifyNodes(cluster)
    const changing = new Set(cluster.topologyChanges?.map(({ node }) => node))
    return shared.map((ranges, node) =>
      changing.has(node) ? `node ${node}` : `${classes[node]} ${[...ranges].sort()}`,
    )
  },
  (cluster, replication, down) => [cluster, down, getReplicationKey(replication)],
)

function* listRangesOfDownNodes(
  { ring, topologyChanges }: SimulatedCluster,
  replication: RingReplication,
  down: ReadonlySet<number>,
): Generator<RangeState & Partial<PendingRange>> {
  if (!ring) return
  const placement = placeReplicas(ring, replication)
  const { replicas, replicaCount, transient } = placement
  for (let slot = 0; slot < replicas.length; slot++) {
    if (!down.has(replicas[slot]!)) continue
    const position = Math.floor(slot / replicaCount)
    const nodes = getReplicasAtRingPosition(placement, position)
    const isFull = nodes.map((_, index) => !transient?.[position * replicaCount + index])
    yield { position, share: ring.shares?.[position] ?? 1, replicas: nodes, isFull }
  }
  for (const range of (topologyChanges && listPendingRanges(ring, replication, topologyChanges)) ?? [])
    if ([...range.replicas, ...range.pending].some(node => down.has(node))) yield range
}
