/**
 * The token ring: the owner of each position and the width of each range. Ranges are (previous token, token], and the
 * first one wraps around.
 */
import { countLeading } from '../../collections/lists.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { type ClusterTopology, createTopology, type Partitioner, type RingNode } from './cluster-topology.ts'

/** The ranges of a ring in order. Replica placement and availability need no more than this. */
export interface RingLayout {
  readonly topology: ClusterTopology
  /** The index of the node that owns each position. */
  readonly owners: Int32Array
  /**
   * The share of the ring, 0 to 1, of the range that ends at each position. Undefined if the partitioner's width is
   * unknown.
   */
  readonly shares: Float64Array | undefined
}

export interface TokenRing extends RingLayout {
  readonly partitioner: Partitioner
  /** In ascending order, without duplicates. */
  readonly tokens: BigInt64Array | readonly bigint[]
  /**
   * Tokens that several nodes claim. Here the first node in index order keeps the token. Cassandra rejects the second.
   */
  readonly collisions: readonly { readonly token: bigint; readonly nodes: readonly [number, number] }[]
}

const isLittleEndian = new Uint8Array(new Uint32Array([1]).buffer)[0] === 1

export const ringWidth = { murmur3: 1n << 64n, random: 1n << 127n } as const

/** Returns the ring, or the names of the token owners whose tokens are unknown. */
export function resolveTokenRing(
  nodes: readonly RingNode[] | ClusterTopology,
  partitioner: Partitioner = 'murmur3',
):
  | { readonly kind: 'ring'; readonly ring: TokenRing }
  | { readonly kind: 'unknown'; readonly nodes: readonly string[] } {
  const topology = 'nodes' in nodes ? nodes : createTopology(nodes)
  const missing = topology.nodes.filter(node => !node.tokens && node.tokenCount > 0).map(node => node.name)
  if (missing.length > 0) return { kind: 'unknown', nodes: missing }
  return { kind: 'ring', ring: buildTokenRing(topology, partitioner) }
}

/** All tokens, listed node by node (`claimed`), and the index of the node that claims each one (`claimants`). */
export interface ClaimedTokens {
  readonly claimed: BigInt64Array | readonly bigint[]
  readonly claimants: Int32Array
}

function collectTokens({ nodes }: ClusterTopology, partitioner: Partitioner): ClaimedTokens {
  let size = 0
  for (const node of nodes) size += node.tokens?.length ?? 0
  const claimed: bigint[] | BigInt64Array =
    partitioner === 'murmur3' ? new BigInt64Array(size) : new Array<bigint>(size)
  const claimants = new Int32Array(size)
  let offset = 0
  nodes.forEach((node, index) => {
    for (const token of node.tokens ?? []) {
      claimed[offset] = token
      claimants[offset++] = index
    }
  })
  return { claimed, claimants }
}

/**
 * Builds the ring from the nodes' tokens, or from the given ones. Unlike in `resolveTokenRing`, a node without tokens
 * owns nothing.
 */
export function buildTokenRing(
  topology: ClusterTopology,
  partitioner: Partitioner = 'murmur3',
  { claimed, claimants } = collectTokens(topology, partitioner),
): TokenRing {
  const size = claimants.length
  const order =
    claimed instanceof BigInt64Array
      ? sortIndexes(claimed)
      : Uint32Array.from(claimed.keys()).sort((a, b) => compareAscending(claimed[a]!, claimed[b]!) || a - b)

  const isSame = createEqualityTest(claimed)
  const owners = new Int32Array(size)
  const collisions: { token: bigint; nodes: readonly [number, number] }[] = []
  let count = 0
  for (let i = 0; i < size; i++) {
    const claim = order[i]!
    const owner = claimants[claim]!
    if (count > 0 && isSame(order[count - 1]!, claim)) {
      const first = owners[count - 1]!
      if (first !== owner) collisions.push({ token: claimed[claim]!, nodes: [first, owner] })
      continue
    }
    order[count] = claim
    owners[count++] = owner
  }

  const distinct = selectTokens(claimed, order.subarray(0, count))
  return {
    topology,
    partitioner,
    tokens: distinct,
    owners: owners.subarray(0, count),
    shares: computeRangeShares(distinct, partitioner),
    collisions,
  }
}

/** A view of 64-bit integers as pairs of 32-bit words, because reading one as a bigint allocates an object. */
interface Int64Halves {
  readonly words: Uint32Array
  /** The offsets of the low and the high half within a pair of words. */
  readonly low: number
  readonly high: number
}

function viewAsInt64Halves(values: BigInt64Array): Int64Halves {
  const words = new Uint32Array(values.buffer, values.byteOffset, values.length * 2)
  return isLittleEndian ? { words, low: 0, high: 1 } : { words, low: 1, high: 0 }
}

/** Returns a test for whether the tokens at two indexes are equal. */
function createEqualityTest(tokens: ClaimedTokens['claimed']): (a: number, b: number) => boolean {
  if (!(tokens instanceof BigInt64Array)) return (a, b) => tokens[a] === tokens[b]
  const { words } = viewAsInt64Halves(tokens)
  return (a, b) => words[2 * a] === words[2 * b] && words[2 * a + 1] === words[2 * b + 1]
}

function selectTokens(tokens: ClaimedTokens['claimed'], indexes: Uint32Array): TokenRing['tokens'] {
  if (!(tokens instanceof BigInt64Array)) return Array.from(indexes, index => tokens[index]!)
  const selected = new BigInt64Array(indexes.length)
  const [from, to] = [viewAsInt64Halves(tokens).words, viewAsInt64Halves(selected).words]
  for (let i = 0; i < indexes.length; i++) {
    to[2 * i] = from[2 * indexes[i]!]!
    to[2 * i + 1] = from[2 * indexes[i]! + 1]!
  }
  return selected
}

/**
 * Returns the indexes in ascending order of value, with ties in index order. Comparing 256,000 bigints would be the
 * slowest step, so the upper halves are sorted natively, each paired with its index, and only ties are compared.
 */
function sortIndexes(values: BigInt64Array): Uint32Array {
  const size = values.length
  const { words, low, high } = viewAsInt64Halves(values)
  const pairs = values.slice()
  const sorted = viewAsInt64Halves(pairs).words
  for (let i = 0; i < size; i++) sorted[2 * i + low] = i
  pairs.sort()
  const order = new Uint32Array(size)
  const compareLowHalves = (a: number, b: number) => words[2 * a + low]! - words[2 * b + low]! || a - b
  for (let i = 0, start = 0; i < size; i++) {
    order[i] = sorted[2 * i + low]!
    if (i + 1 < size && sorted[2 * i + 2 + high] === sorted[2 * i + high]) continue
    if (i > start) order.subarray(start, i + 1).sort(compareLowHalves)
    start = i + 1
  }
  return order
}

/**
 * Returns the width of the range that ends at each token, divided by 2^64 (Murmur3) or 2^127 (Random). A ring with one
 * token has a single range of the full width.
 */
function computeRangeShares(
  tokens: BigInt64Array | readonly bigint[],
  partitioner: Partitioner,
): Float64Array | undefined {
  if (partitioner === 'other') return undefined
  const shares = new Float64Array(tokens.length)
  if (tokens.length === 0) return shares
  const width = ringWidth[partitioner]
  const scale = Number(width)
  if (tokens.length === 1) {
    shares[0] = 1
    return shares
  }
  shares[0] = Number(tokens[0]! - tokens[tokens.length - 1]! + width) / scale
  if (tokens instanceof BigInt64Array) {
    const { words, low, high } = viewAsInt64Halves(tokens)
    for (let i = 2; i < words.length; i += 2) {
      const upper = (words[i + high]! | 0) - (words[i - 2 + high]! | 0)
      shares[i / 2] = (upper * 2 ** 32 + (words[i + low]! - words[i - 2 + low]!)) / scale
    }
    return shares
  }
  for (let i = 1; i < tokens.length; i++) shares[i] = Number(tokens[i]! - tokens[i - 1]!) / scale
  return shares
}

/**
 * Finds the position whose range contains the token, by binary search: the first at or after the token, wrapping around
 * to 0. Returns -1 for an empty ring.
 */
export function findRingPosition(ring: TokenRing, token: bigint): number {
  const { tokens } = ring
  if (tokens.length === 0) return -1
  return countLeading(tokens, other => other < token) % tokens.length
}
