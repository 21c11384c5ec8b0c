/**
 * How reads and data move to the nodes that are left. Lost nodes keep their ranges, so writes to the others do not
 * grow; reads do, and data only once the lost are removed. Shares are 0 to 1.
 */
import { computeEffectiveOwnership, getPlacementParts, placeReplicas } from '../replicas/replica-placement.ts'
import { type ConsistencyLevel, computeQuorum, getLevelClauses } from '../requests/consistency-level.ts'
import { createTopology, getDatacenterRf, getTotalRf, type RingReplication } from '../ring/cluster-shape.ts'
import { buildTokenRing, type TokenRing } from '../ring/token-ring.ts'

export interface ReadLoad {
  /** Share of the ring that is served. */
  readonly availableShare: number
  /** Of each node, by index: reads that it answers, as a share of all that the clients of one datacenter ask. */
  readonly reads: Float64Array
}

/**
 * Reads of each node when those of a range are spread evenly over the live replicas that the level may use; undefined
 * where the ring's width is not known. A range without enough of them is not read.
 */
export function computeReadLoad(
  ring: TokenRing,
  replication: RingReplication,
  {
    level,
    clientDatacenter,
    failedNodes,
  }: { readonly level: ConsistencyLevel; readonly clientDatacenter: string; readonly failedNodes: ReadonlySet<number> },
): ReadLoad | undefined {
  const { shares, topology } = ring
  if (!shares) return undefined
  const parts = getPlacementParts(ring, replication)
  const clauses = getLevelClauses(level, replication, clientDatacenter).map(({ datacenter, needed }) => {
    const placed = datacenter === null ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
    return {
      needed: needed === 'majority of placed' ? computeQuorum(placed) : needed,
      datacenter: datacenter === null ? undefined : topology.datacenters.indexOf(datacenter),
    }
  })
  /** Live replicas of the range that ends at a position, of one datacenter or of all. */
  const listLiveReplicas = (position: number, datacenter: number | undefined): readonly number[] =>
    parts.flatMap(part => {
      const offset = part.indexOf[position]! * part.replicaCount
      const replicas = [...part.replicas.subarray(offset, offset + part.replicaCount)]
      return replicas.filter(
        node => !failedNodes.has(node) && (datacenter === undefined || topology.datacenterByNode[node] === datacenter),
      )
    })
  const reads = new Float64Array(topology.nodes.length)
  let availableShare = 0
  shares.forEach((share, position) => {
    const demands = clauses.map(({ needed, datacenter }) => ({ needed, live: listLiveReplicas(position, datacenter) }))
    if (demands.some(({ needed, live }) => live.length < needed)) return
    availableShare += share
    for (const { needed, live } of demands) for (const node of live) reads[node]! += (share * needed) / live.length
  })
  return { availableShare, reads }
}

/** Share of all keys that each node has a copy of, now and once the lost nodes are removed; by index. */
export function computeOwnershipAfterRemoval(
  ring: TokenRing,
  replication: RingReplication,
  failedNodes: ReadonlySet<number>,
): { readonly before: Float64Array; readonly after: Float64Array } | undefined {
  const { topology, partitioner } = ring
  const before = computeEffectiveOwnership(placeReplicas(ring, replication))
  if (!before) return undefined
  // Nodes without tokens keep their indexes and own nothing.
  const nodes = topology.nodes.map((node, index) => (failedNodes.has(index) ? { ...node, tokens: [] } : node))
  const after = computeEffectiveOwnership(
    placeReplicas(buildTokenRing(createTopology(nodes), partitioner), replication),
  )
  return after && { before, after }
}
