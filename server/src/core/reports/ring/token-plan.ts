/**
 * Plans a token ring: the tokens that Cassandra allocates to nodes that join one after another, and how evenly the
 * ownership will be distributed.
 */
import { createSplitMix64 } from '../../analysis/ring/sampled-rings.ts'
import { allocateTokens, listAllocatedNodes, measureRingBalance } from '../../analysis/ring/token-allocation.ts'

export interface TokenPlanRequest {
  readonly nodes: number
  readonly racks: number
  readonly numTokens: number
  /** The replication factor in the datacenter, as in allocate_tokens_for_local_replication_factor. */
  readonly replicationFactor: number
  /** The random seed for the first token of each allocation. The same seed gives the same plan. */
  readonly seed: number
  readonly datacenter: string
}

export interface TokenPlan {
  readonly version: 1
  readonly datacenter: string
  readonly nodes: readonly {
    readonly node: string
    readonly rack: string
    /** Decimal tokens for initial_token. Empty if the node will not start. */
    readonly tokens: readonly string[]
    /**
     * The node's effective ownership of the ring, from 0 to 1, counting all replicas. Null if the node has no tokens.
     */
    readonly share: number | null
    /** Cassandra's error message if the node will not start. */
    readonly refused?: string
  }[]
  /** The largest (`busiest`) and smallest (`idlest`) ownership divided by the mean. A value of 1 is perfectly even. */
  readonly busiest: number | null
  readonly idlest: number | null
}

/** Allocates tokens to nodes that join the racks in round-robin order, as recommended. */
export function buildTokenPlan({
  nodes,
  racks,
  numTokens,
  replicationFactor,
  seed,
  datacenter,
}: TokenPlanRequest): TokenPlan {
  const nextRandom = createSplitMix64(BigInt(seed))
  const starts = Array.from({ length: nodes }, nextRandom)
  const joining = Array.from({ length: nodes }, (_, i) => ({
    name: `node${i + 1}`,
    datacenter,
    rack: `rack${(i % racks) + 1}`,
  }))

  const plan = allocateTokens(joining, {
    localReplicationFactor: replicationFactor,
    numTokens,
    starts,
    mode: 'bootstrap',
  })

  const allocated = listAllocatedNodes(plan)
  const balance = allocated.length > 0 ? measureRingBalance(allocated, datacenter, replicationFactor) : undefined
  const shares = new Map(balance?.shares.map(({ name, share }) => [name, share] as const))

  return {
    version: 1,
    datacenter,
    nodes: plan.nodes.map(node => ({
      node: node.name,
      rack: node.rack,
      tokens: node.kind === 'allocated' ? node.tokens.map(String) : [],
      share: shares.get(node.name) ?? null,
      ...(node.kind === 'refused' ? { refused: node.reason } : {}),
    })),
    busiest: balance?.maxRatio ?? null,
    idlest: balance?.minRatio ?? null,
  }
}
