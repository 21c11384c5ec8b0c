/**
 * Rings drawn from a seed for nodes whose tokens are not known, as their release would give them out. The same seed
 * draws the same rings.
 */
import { memoizeWithKey } from '../../cache/memo.ts'
import { type ClusterShape, interchangeableRacks, type RingNode } from './cluster-shape.ts'
import { allocateTokens } from './token-allocation.ts'
import { type ClaimedTokens, type Halves, halvesOf, ringOf, type TokenRing } from './token-ring.ts'

export type RingAllocation =
  | { readonly kind: 'random' }
  /** `allocate_tokens_for_local_replication_factor`. */
  | { readonly kind: 'replicationAware'; readonly localReplicationFactor: number }

const usualNumberOfRings = 200
/**
 * Fewer rings are drawn where 200 would take more positions than this, and nodes get fewer tokens where one ring would
 * have more than the second.
 */
const mostPositions = 200_000
const mostPositionsOfRing = 10_000

/**
 * Larger rings are drawn at random even where nodes allocate: allocating for each joining node takes the square of the
 * positions.
 */
const mostAllocatedPositions = 1_000

export const drawnRings = memoizeWithKey(
  (shape: ClusterShape, allocation: RingAllocation | undefined, seed: number): readonly TokenRing[] => {
    const all = shape.nodes.reduce((sum, node) => sum + (node.tokens?.length ?? node.tokenCount), 0)
    // Fewer tokens make uneven rings: intervals come out wider than they are, never narrower.
    const share = Math.min(1, mostPositionsOfRing / Math.max(1, all))
    const positions = Math.ceil(all * share)
    const count = Math.max(20, Math.min(usualNumberOfRings, Math.floor(mostPositions / Math.max(1, positions))))
    const next = splitMix64(BigInt(seed))
    const aware =
      allocation?.kind === 'replicationAware' &&
      shape.nodes.every(node => !node.tokens) &&
      positions <= mostAllocatedPositions
    const draw = aware
      ? allocatedRings(shape, allocation.localReplicationFactor, next)
      : randomTokens(shape.nodes, share, splitMix64Halves(seed))
    return Array.from({ length: count }, () => ringOf(shape, 'murmur3', draw()))
  },
  (shape, allocation, seed) => [shape, `${JSON.stringify(allocation ?? null)} ${seed}`],
)

/**
 * Rings from the replication-aware allocator, for an unknown join order. A few orders are allocated in full. Any node
 * of a rack, and any of several equal racks, may have joined first, so their tokens are then shuffled. Nodes for which
 * the allocator would fail get random tokens.
 */
function allocatedRings(shape: ClusterShape, localReplicationFactor: number, next: () => bigint): () => ClaimedTokens {
  const bases: (readonly (readonly bigint[])[])[] = []
  const orders = 4
  const { nodes } = shape
  const rackGroups = interchangeableRacks(shape)
  return () => {
    if (bases.length < orders)
      bases.push(allocatedOnce(shape, localReplicationFactor, next).map(({ tokens = [] }) => tokens))
    const tokens = [...bases[below(next, bases.length)]!]
    for (const owners of shape.ownersOfRack) {
      for (let i = owners.length - 1; i > 0; i--) {
        const [a, b] = [owners[i]!, owners[below(next, i + 1)]!]
        if (nodes[a]!.tokenCount === nodes[b]!.tokenCount) [tokens[a], tokens[b]] = [tokens[b]!, tokens[a]!]
      }
    }
    for (const racks of rackGroups)
      for (let i = racks.length - 1; i > 0; i--) {
        const other = racks[below(next, i + 1)]!
        for (const [position, a] of racks[i]!.entries()) {
          const b = other[position]!
          ;[tokens[a], tokens[b]] = [tokens[b]!, tokens[a]!]
        }
      }
    return { claimed: BigInt64Array.from(tokens.flat()), claimants: claimantsOf(tokens.map(({ length }) => length)) }
  }
}

/** The node of each token, where they are node by node. */
function claimantsOf(counts: readonly number[]): Int32Array {
  const claimants = new Int32Array(counts.reduce((sum, count) => sum + count, 0))
  let at = 0
  for (const [node, count] of counts.entries()) {
    claimants.fill(node, at, at + count)
    at += count
  }
  return claimants
}

function allocatedOnce(shape: ClusterShape, localReplicationFactor: number, next: () => bigint): readonly RingNode[] {
  const order = shape.nodes.map((_, i) => i)
  for (let i = order.length - 1; i > 0; i--) {
    const j = below(next, i + 1)
    ;[order[i], order[j]] = [order[j]!, order[i]!]
  }
  // In turn by rack, as rings are built that want to be even.
  const turn = new Map<number, number>()
  const round = new Map(
    order.map(node => {
      const before = turn.get(shape.rackOf[node]!) ?? 0
      turn.set(shape.rackOf[node]!, before + 1)
      return [node, before] as const
    }),
  )
  order.sort((a, b) => round.get(a)! - round.get(b)!)
  const nodes: RingNode[] = shape.nodes.map(node => ({ ...node }))
  const existing: RingNode[] = []
  for (const index of order) {
    const node = shape.nodes[index]!
    if (node.tokenCount === 0) continue
    const options = {
      localReplicationFactor,
      numTokens: node.tokenCount,
      starts: [next()],
      existing,
      mode: 'bootstrap',
    } as const
    const [made] = allocateTokens([node], options).nodes
    const tokens = made?.kind === 'allocated' ? made.tokens : Array.from({ length: node.tokenCount }, next)
    nodes[index] = { ...node, tokens }
    existing.push(nodes[index]!)
  }
  return nodes
}

function below(next: () => bigint, bound: number): number {
  return Number(BigInt.asUintN(64, next()) % BigInt(bound))
}

/** Tokens that are known stay; the others are drawn from the whole Murmur3 range. */
function randomTokens(nodes: readonly RingNode[], share: number, next: NextHalves): () => ClaimedTokens {
  const drawn = ({ tokenCount }: RingNode) => (tokenCount === 0 ? 0 : Math.max(1, Math.round(tokenCount * share)))
  const claimants = claimantsOf(nodes.map(node => node.tokens?.length ?? drawn(node)))
  return () => {
    const claimed = new BigInt64Array(claimants.length)
    const halves = halvesOf(claimed)
    let at = 0
    for (const node of nodes) {
      if (node.tokens) for (const token of node.tokens) claimed[at++] = token
      else for (let left = drawn(node); left > 0; left--) next(halves, at++)
    }
    return { claimed, claimants }
  }
}

/** splitmix64: signed 64-bit numbers, evenly spread. */
export function splitMix64(seed: bigint): () => bigint {
  let state = BigInt.asUintN(64, seed)
  return () => {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n)
    let z = state
    z = BigInt.asUintN(64, (z ^ (z >> 30n)) * 0xbf58476d1ce4e5b9n)
    z = BigInt.asUintN(64, (z ^ (z >> 27n)) * 0x94d049bb133111ebn)
    return BigInt.asIntN(64, z ^ (z >> 31n))
  }
}

/** Writes the next number into its place. */
type NextHalves = (halves: Halves, at: number) => void

/** As `splitMix64`, in halves of 32 bits: rings are drawn by the hundred, and their BigInts weigh more than they do. */
export function splitMix64Halves(seed: number): NextHalves {
  const state = new Uint32Array(2)
  const start = BigInt.asUintN(64, BigInt(seed))
  state[0] = Number(start & 0xffffffffn)
  state[1] = Number(start >> 32n)
  return ({ words, low, high }, at) => {
    const sum = state[0]! + 0x7f4a7c15
    state[0] = sum
    state[1]! += 0x9e3779b9 + (sum > 0xffffffff ? 1 : 0)
    // Shifted into itself, times a constant, and again: as above.
    let [x, y] = [state[0]! | 0, state[1]! | 0]
    x ^= (x >>> 30) | (y << 2)
    y ^= y >>> 30
    y = (upperHalf(x, 0x1ce4e5b9) + Math.imul(y, 0x1ce4e5b9) + Math.imul(x, 0xbf58476d)) | 0
    x = Math.imul(x, 0x1ce4e5b9)
    x ^= (x >>> 27) | (y << 5)
    y ^= y >>> 27
    y = (upperHalf(x, 0x133111eb) + Math.imul(y, 0x133111eb) + Math.imul(x, 0x94d049bb)) | 0
    x = Math.imul(x, 0x133111eb)
    words[2 * at + low] = x ^ ((x >>> 31) | (y << 1))
    words[2 * at + high] = y ^ (y >>> 31)
  }
}

/** The upper 32 bits of the product of two numbers of 32 bits. */
function upperHalf(a: number, b: number): number {
  const [aHigh, bHigh] = [a >>> 16, b >>> 16]
  const [aLow, bLow] = [a & 0xffff, b & 0xffff]
  const middle = aHigh * bLow + ((aLow * bLow) >>> 16)
  const other = aLow * bHigh + (middle & 0xffff)
  return aHigh * bHigh + (middle >>> 16) + (other >>> 16)
}
