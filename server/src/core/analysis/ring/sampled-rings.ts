/**
 * Samples token rings for nodes whose tokens are unknown, assigning tokens as their Cassandra version would. The same
 * seed gives the same rings.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import { type ClusterTopology, groupInterchangeableRacks, type RingNode } from './cluster-topology.ts'
import { allocateTokens } from './token-allocation.ts'
import { buildTokenRing, type ClaimedTokens, type RingLayout } from './token-ring.ts'

export type RingAllocation =
  | { readonly kind: 'random' }
  /** `allocate_tokens_for_local_replication_factor`. */
  | { readonly kind: 'replicationAware'; readonly localReplicationFactor: number }

const defaultRingCount = 200
/**
 * Fewer than 200 rings are sampled if they would have more than `maxTotalTokens` together. Nodes get fewer tokens if
 * one ring would have more than `maxRingTokens`.
 */
const maxTotalTokens = 200_000
const maxRingTokens = 10_000

/**
 * Larger rings get random tokens even if the nodes use the allocator, because running it for each joining node takes
 * time quadratic in the number of tokens.
 */
const maxAllocatedTokens = 1_000

export const sampleRings = memoizeWithKey(
  (topology: ClusterTopology, allocation: RingAllocation | undefined, seed: number): readonly RingLayout[] => {
    const totalTokens = sumBy(topology.nodes, node => node.tokens?.length ?? node.tokenCount)
    // Fewer tokens make a ring less even, so the intervals come out wider than they really are, never narrower.
    const scale = Math.min(1, maxRingTokens / Math.max(1, totalTokens))
    const ringTokens = Math.ceil(totalTokens * scale)
    const count = Math.max(20, Math.min(defaultRingCount, Math.floor(maxTotalTokens / Math.max(1, ringTokens))))
    const counts = topology.nodes.map(
      ({ tokens, tokenCount }) =>
        tokens?.length ?? (tokenCount === 0 ? 0 : Math.max(1, Math.round(tokenCount * scale))),
    )
    const usesAllocator =
      allocation?.kind === 'replicationAware' &&
      topology.nodes.every(node => !node.tokens) &&
      ringTokens <= maxAllocatedTokens
    if (!usesAllocator && topology.nodes.every(node => !node.tokens?.length)) {
      const [claimants, random] = [listClaimants(counts), createMulberry32(seed)]
      return Array.from({ length: count }, () => ({ topology, ...drawRanges(claimants, random) }))
    }
    const next = createSplitMix64(BigInt(seed))
    const sampleTokens = usesAllocator
      ? createAllocatorSampler(topology, allocation.localReplicationFactor, next)
      : createRandomSampler(topology.nodes, counts, next)
    return Array.from({ length: count }, () => buildTokenRing(topology, 'murmur3', sampleTokens()))
  },
  (topology, allocation, seed) => [topology, `${JSON.stringify(allocation ?? null)} ${seed}`],
)

/**
 * Returns a sampler that uses the replication-aware allocator, for an unknown join order. A few orders are allocated in
 * full. Any node of a rack, and any of several equal racks, may have joined first, so their tokens are then shuffled.
 * Nodes for which the allocator would fail get random tokens.
 */
function createAllocatorSampler(
  topology: ClusterTopology,
  localReplicationFactor: number,
  next: () => bigint,
): () => ClaimedTokens {
  const allocations: (readonly (readonly bigint[])[])[] = []
  const joinOrderCount = 4
  const { nodes } = topology
  const rackGroups = groupInterchangeableRacks(topology)

  return () => {
    if (allocations.length < joinOrderCount)
      allocations.push(allocateInRandomOrder(topology, localReplicationFactor, next).map(({ tokens = [] }) => tokens))
    const tokens = [...allocations[randomBelow(next, allocations.length)]!]

    for (const owners of topology.ownersByRack) {
      for (let i = owners.length - 1; i > 0; i--) {
        const [a, b] = [owners[i]!, owners[randomBelow(next, i + 1)]!]
        if (nodes[a]!.tokenCount === nodes[b]!.tokenCount) [tokens[a], tokens[b]] = [tokens[b]!, tokens[a]!]
      }
    }

    for (const racks of rackGroups)
      for (let i = racks.length - 1; i > 0; i--) {
        const otherRack = racks[randomBelow(next, i + 1)]!
        for (const [position, a] of racks[i]!.entries()) {
          const b = otherRack[position]!
          ;[tokens[a], tokens[b]] = [tokens[b]!, tokens[a]!]
        }
      }

    return { claimed: BigInt64Array.from(tokens.flat()), claimants: listClaimants(tokens.map(({ length }) => length)) }
  }
}

/** Returns a ring for a picture, with few tokens and equal ranges. No result may rest on it. */
export const getExampleRing = memoize((topology: ClusterTopology): RingLayout => {
  const perNode = Math.ceil(12 / topology.nodes.length)
  const claimants = listClaimants(topology.nodes.map(({ tokenCount }) => Math.min(tokenCount, perNode)))
  const { owners } = drawRanges(claimants, createMulberry32(1))
  return { topology, owners, shares: new Float64Array(owners.length).fill(1 / owners.length) }
})

/** Returns the node of each token, for tokens that are listed node by node. */
function listClaimants(counts: readonly number[]): Int32Array {
  const claimants = new Int32Array(counts.reduce((sum, count) => sum + count, 0))
  let index = 0
  for (const [node, count] of counts.entries()) {
    claimants.fill(node, index, index + count)
    index += count
  }
  return claimants
}

function allocateInRandomOrder(
  topology: ClusterTopology,
  localReplicationFactor: number,
  next: () => bigint,
): readonly RingNode[] {
  const order = topology.nodes.map((_, i) => i)
  for (let i = order.length - 1; i > 0; i--) {
    const j = randomBelow(next, i + 1)
    ;[order[i], order[j]] = [order[j]!, order[i]!]
  }

  // Join the racks in round-robin order, which is how balanced rings are built.
  const joinedByRack = new Map<number, number>()
  const roundByNode = new Map(
    order.map(node => {
      const joined = joinedByRack.get(topology.rackByNode[node]!) ?? 0
      joinedByRack.set(topology.rackByNode[node]!, joined + 1)
      return [node, joined] as const
    }),
  )
  order.sort((a, b) => roundByNode.get(a)! - roundByNode.get(b)!)

  const nodes: RingNode[] = topology.nodes.map(node => ({ ...node }))
  const existing: RingNode[] = []
  for (const index of order) {
    const node = topology.nodes[index]!
    if (node.tokenCount === 0) continue
    const options = {
      localReplicationFactor,
      numTokens: node.tokenCount,
      starts: [next()],
      existing,
      mode: 'bootstrap',
    } as const
    const [allocated] = allocateTokens([node], options).nodes
    const tokens = allocated?.kind === 'allocated' ? allocated.tokens : Array.from({ length: node.tokenCount }, next)
    nodes[index] = { ...node, tokens }
    existing.push(nodes[index]!)
  }
  return nodes
}

function randomBelow(next: () => bigint, bound: number): number {
  return Number(BigInt.asUintN(64, next()) % BigInt(bound))
}

/** Returns a sampler that keeps the known tokens and draws the others uniformly from the whole Murmur3 range. */
function createRandomSampler(
  nodes: readonly RingNode[],
  counts: readonly number[],
  next: () => bigint,
): () => ClaimedTokens {
  const claimants = listClaimants(counts)
  const listTokens = ({ tokens }: RingNode, node: number) => tokens ?? Array.from({ length: counts[node]! }, next)
  return () => ({ claimed: BigInt64Array.from(nodes.flatMap(listTokens)), claimants })
}

/**
 * Draws a ring of uniformly random tokens without drawing or sorting any: their owners come in a random order, and the
 * gaps between them are exponentially distributed.
 */
function drawRanges(claimants: Int32Array, random: () => number): Omit<RingLayout, 'topology'> {
  const owners = new Int32Array(claimants.length)
  const shares = new Float64Array(claimants.length)
  let total = 0
  for (let i = 0; i < owners.length; i++) {
    const j = Math.floor(random() * (i + 1))
    owners[i] = owners[j]!
    owners[j] = claimants[i]!
    shares[i] = -Math.log(random())
    total += shares[i]!
  }
  for (let i = 0; i < shares.length; i++) shares[i]! /= total
  return { owners, shares }
}

/** Creates a Mulberry32 generator of uniformly distributed numbers strictly between 0 and 1. */
function createMulberry32(seed: number): () => number {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let z = Math.imul(state ^ (state >>> 15), state | 1)
    z ^= z + Math.imul(z ^ (z >>> 7), z | 61)
    return (((z ^ (z >>> 14)) >>> 0) + 0.5) / 2 ** 32
  }
}

/** Creates a SplitMix64 generator of uniformly distributed signed 64-bit integers. */
export function createSplitMix64(seed: bigint): () => bigint {
  let state = BigInt.asUintN(64, seed)
  return () => {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n)
    let z = state
    z = BigInt.asUintN(64, (z ^ (z >> 30n)) * 0xbf58476d1ce4e5b9n)
    z = BigInt.asUintN(64, (z ^ (z >> 27n)) * 0x94d049bb133111ebn)
    return BigInt.asIntN(64, z ^ (z >> 31n))
  }
}
