/**
 * Computes how reads and data shift to the remaining nodes during a failure. Shares are 0 to 1.
 *
 * Failed nodes keep their token ranges, so the other nodes get no additional writes. They get more reads, and they get
 * more data only when the failed nodes are removed.
 */
import { computeEffectiveOwnership, getPlacementParts, placeReplicas } from '../replicas/replica-placement.ts'
import { type ConsistencyLevel, computeQuorum, getLiveReplicaConditions } from '../requests/consistency-level.ts'
import { createTopology, getDatacenterRf, getTotalRf, type RingReplication } from '../ring/cluster-topology.ts'
import { buildTokenRing, type TokenRing } from '../ring/token-ring.ts'

export interface ReadLoad {
  /** The available share of the ring. */
  readonly availableShare: number
  /** The reads that each node serves, by node index, as a share of all reads from the clients of one datacenter. */
  readonly reads: Float64Array
}

/**
 * Computes each node's reads, assuming that the reads of a range are spread evenly over the live replicas that the
 * level can use. A range with too few of them is not read. Returns undefined if the ring's width is unknown.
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
  const clauses = getLiveReplicaConditions(level, replication, clientDatacenter).map(({ datacenter, needed }) => {
    const placed = datacenter === null ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
    return {
      needed: needed === 'majority of placed' ? computeQuorum(placed) : needed,
      datacenter: datacenter === null ? undefined : topology.datacenters.indexOf(datacenter),
    }
  })

  /** Lists the live replicas of the range that ends at a position, in one datacenter or in all. */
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

/** Returns each node's effective ownership, by node index, before and after the failed nodes are removed. */
export function computeOwnershipAfterRemoval(
  ring: TokenRing,
  replication: RingReplication,
  failedNodes: ReadonlySet<number>,
): { readonly before: Float64Array; readonly after: Float64Array } | undefined {
  const { topology, partitioner } = ring
  const before = computeEffectiveOwnership(placeReplicas(ring, replication))
  if (!before) return undefined
  // Clearing the tokens keeps the node indexes and leaves these nodes with no ranges.
  const nodes = topology.nodes.map((node, index) => (failedNodes.has(index) ? { ...node, tokens: [] } : node))
  const after = computeEffectiveOwnership(
    placeReplicas(buildTokenRing(createTopology(nodes), partitioner), replication),
  )
  return after && { before, after }
}
