/**
 * Effective ownership: the share of all keys that each node replicates. It is computed from the tokens if they are
 * known, and estimated from the racks otherwise.
 */
import type { SimulatedCluster } from '../failure/simulated-cluster.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import { computeEffectiveOwnership, placeReplicas } from './replica-placement.ts'

/**
 * Returns the share, 0 to 1, by node index. With as many racks as replicas, each rack holds one replica of every key,
 * spread evenly over its nodes.
 */
export function estimateEffectiveOwnership(
  { topology, ring }: Pick<SimulatedCluster, 'topology' | 'ring'>,
  replication: RingReplication,
): Float64Array {
  const ownership = ring && computeEffectiveOwnership(placeReplicas(ring, replication))
  if (ownership) return ownership
  const shares = new Float64Array(topology.nodes.length)
  const spread = (nodes: readonly number[], replicaCount: number) => {
    for (const node of nodes) shares[node] = Math.min(1, replicaCount / nodes.length)
  }
  if (replication.kind === 'simple') {
    spread(topology.ownersByDatacenter.flat(), replication.rf.total)
    return shares
  }
  topology.datacenters.forEach((name, datacenter) => {
    const rf = replication.rfByDatacenter.get(name)?.total ?? 0
    const racks = topology.ownersByRack.filter(
      (owners, rack) => topology.racks[rack]!.datacenter === datacenter && owners.length > 0,
    )
    if (racks.length === rf) for (const owners of racks) spread(owners, 1)
    else spread(topology.ownersByDatacenter[datacenter]!, rf)
  })
  return shares
}
