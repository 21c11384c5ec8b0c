/**
 * Natural replicas of every range of a ring, in the server's order, for NetworkTopologyStrategy and SimpleStrategy (all
 * releases place alike).
 *
 * Per datacenter, clockwise from the range's end: a node whose rack is unseen is taken; another only while fewer than
 * factor - racks repeats were taken; until min(factor, nodes) are taken. Rings are walked once, backwards, keeping
 * racks in the order in which they come next (move to front), so that a far-away rack costs nothing.
 */
import { memoByKey, memoizeWithKey } from '../../cache/memo.ts'
import {
  type ClusterShape,
  type PlacedReplication,
  type ReplicationFactor,
  replicationKey,
} from '../ring/cluster-shape.ts'
import { positionOfToken, type TokenRing } from '../ring/token-ring.ts'

export interface Placement {
  readonly ring: TokenRing
  readonly replication: PlacedReplication
  /** Replicas of each range: the same number for all. */
  readonly copies: number
  /** Node indexes, `copies` for each position of the ring, in replica order: the first is the primary. */
  readonly replicas: Int32Array
  /** 1 where the replica of the same index is transient; undefined when none is. */
  readonly transient: Uint8Array | undefined
}

/**
 * The replicas that one datacenter (with SimpleStrategy: the whole ring) holds. Keyspaces with the same factor there
 * share it, which is what makes many keyspaces on a large ring cheap: everything but display works on parts.
 */
export interface PlacementPart {
  /** Index of the datacenter; undefined with SimpleStrategy. */
  readonly datacenter: number | undefined
  /** Ring positions whose owners are in this part, ascending. */
  readonly at: Int32Array
  /** For each position of the whole ring, the position within the part whose replicas its range has. */
  readonly indexOf: Int32Array
  readonly copies: number
  /** How many of the copies, from the first on, are full replicas. */
  readonly full: number
  /** Node indexes, `copies` for each position of the part, in replica order. */
  readonly members: Int32Array
  /** The ring positions of the tokens at which they were met. */
  readonly met: Int32Array
}

interface PartPositions {
  readonly at: Int32Array
  readonly indexOf: Int32Array
}

/**
 * Places the replicas of every range. A datacenter without nodes adds nothing; a factor above the number of nodes takes
 * every node.
 */
export function placeReplicas(ring: TokenRing, replication: PlacedReplication): Placement {
  return merged(ring, replication, placementParts(ring, replication))
}

/**
 * The parts of a placement, one for each datacenter that holds replicas. The same array for the same ring and
 * replication.
 */
export const placementParts = memoizeWithKey(
  (ring: TokenRing, replication: PlacedReplication): readonly PlacementPart[] => {
    const { shape } = ring
    const parts: PlacementPart[] = []
    if (replication.kind === 'simple') {
      const part = partPlacement(ring, undefined, replication.factor)
      if (part) parts.push(part)
    } else {
      shape.datacenters.forEach((name, datacenter) => {
        const factor = replication.factors.get(name)
        const part = factor && partPlacement(ring, datacenter, factor)
        if (part) parts.push(part)
      })
    }
    return parts
  },
  (ring, replication) => [ring, replicationKey(replication)],
)

/**
 * As `placementParts`, for who asks hundreds of rings and needs no names. Any nodes of a datacenter stand for its
 * replicas where `tellsApart` says that it makes no difference which of them they are. Nothing is kept: what is placed
 * on drawn rings weighs more than all else.
 */
export function partsToldApart(
  ring: TokenRing,
  replication: PlacedReplication,
  tellsApart: (datacenter: number) => boolean,
): readonly PlacementPart[] {
  if (replication.kind === 'simple') return [walk(ring, undefined, replication.factor) ?? []].flat()
  const first = new Int32Array(ring.owners.length)
  return ring.shape.datacenters.flatMap((name, datacenter) => {
    const factor = replication.factors.get(name)
    if (!factor) return []
    const part = tellsApart(datacenter)
      ? walk(ring, datacenter, factor)
      : standIn(ring.shape, datacenter, factor, first)
    return part ?? []
  })
}

/** One set of replicas for all ranges; `indexOf`: zeros, as many as there are ranges. */
function standIn(
  shape: ClusterShape,
  datacenter: number,
  factor: ReplicationFactor,
  indexOf: Int32Array,
): PlacementPart | undefined {
  const nodes = shape.ownersOfDatacenter[datacenter]!
  const copies = Math.min(factor.all, nodes.length)
  if (copies <= 0) return undefined
  return {
    datacenter,
    at: new Int32Array(1),
    indexOf,
    copies,
    full: fullCopies(factor, copies),
    members: Int32Array.from(nodes.slice(0, copies)),
    met: new Int32Array(copies),
  }
}

/** Cassandra takes what is missing of the factor from the transient copies. */
const fullCopies = ({ all, transient }: ReplicationFactor, copies: number) =>
  copies - Math.max(transient - (all - copies), 0)

/** Kept for the life of the ring. */
const partPlacement = memoizeWithKey(
  (ring: TokenRing, datacenter: number | undefined, factor: ReplicationFactor): PlacementPart | undefined =>
    walk(ring, datacenter, factor, knownPositions(ring, datacenter)),
  (ring, datacenter, { all, transient }) => [ring, `${datacenter}:${all}/${transient}`],
)

/** Positions of one part, as the walk needs them: who owns each, and of which group that is. */
interface WalkedPart {
  readonly at: Int32Array
  readonly owner: Int32Array
  readonly group: Int32Array
  readonly copies: number
  /** How many nodes may be taken of groups that have one already. */
  readonly repeats: number
}

function walk(
  ring: TokenRing,
  datacenter: number | undefined,
  factor: ReplicationFactor,
  { at, indexOf } = positionsOf(ring, datacenter),
): PlacementPart | undefined {
  const { shape, owners } = ring
  const nodes = datacenter === undefined ? countOwners(shape) : shape.ownersOfDatacenter[datacenter]!.length
  const copies = Math.min(factor.all, nodes)
  if (at.length === 0 || copies <= 0) return undefined
  // When every node is taken, or racks do not count, each node is its own group: then nothing is ever a repeat.
  const byNode = datacenter === undefined || factor.all >= nodes
  const racks = shape.racks.filter((rack, i) => rack.datacenter === datacenter && shape.ownersOfRack[i]!.length > 0)
  const owner = at.map(position => owners[position]!)
  const part: WalkedPart = {
    at,
    owner,
    group: byNode ? owner : owner.map(node => shape.rackOf[node]!),
    copies,
    repeats: byNode ? 0 : Math.max(0, copies - racks.length),
  }
  const met = metReplicas(part, byNode ? shape.nodes.length : shape.racks.length)
  return {
    datacenter,
    at,
    indexOf,
    copies,
    full: fullCopies(factor, copies),
    members: met.map(position => owners[position]!),
    met,
  }
}

/** Groups in the order in which they come next on the ring, as a linked list; -1 ends it. */
interface NextGroups {
  head: number
  readonly next: Int32Array
  readonly previous: Int32Array
  /** The position at which each group comes next; -1: not met yet. */
  readonly nearest: Int32Array
}

/** Ring positions of the replicas of every position, in replica order. Twice round, for the ring has no end. */
function metReplicas(part: WalkedPart, groups: number): Int32Array {
  const { at, group, copies, repeats } = part
  const size = at.length
  const empty = () => new Int32Array(groups).fill(-1)
  const list: NextGroups = { head: -1, next: empty(), previous: empty(), nearest: empty() }
  const met = new Int32Array(size * copies)
  const walked: Walk = { list, seenAt: empty(), met, taken: new Int32Array(copies) }
  for (let step = 2 * size - 1; step >= 0; step--) {
    const i = step >= size ? step - size : step
    bringToFront(list, group[i]!, i)
    if (step >= size) continue
    if (repeats > 0) {
      takeWithRepeats(part, i, walked)
      continue
    }
    const { next, nearest } = list
    let from = i * copies
    for (let g = list.head, end = from + copies; from < end; g = next[g]!) met[from++] = at[nearest[g]!]!
  }
  return met
}

function bringToFront(list: NextGroups, group: number, position: number): void {
  const { next, previous, nearest, head } = list
  if (head !== group) {
    if (nearest[group] !== -1) {
      const before = previous[group]!
      const after = next[group]!
      next[before] = after
      if (after !== -1) previous[after] = before
    }
    if (head !== -1) previous[head] = group
    next[group] = head
    previous[group] = -1
    list.head = group
  }
  nearest[group] = position
}

interface Walk {
  readonly list: NextGroups
  /** The last position whose replicas have a node of the group. */
  readonly seenAt: Int32Array
  readonly met: Int32Array
  /** Room for the nodes of one range. */
  readonly taken: Int32Array
}

/** With fewer racks than copies: nodes as they come while repeats are left, then the racks that are still missing. */
function takeWithRepeats(part: WalkedPart, i: number, { list, seenAt, met, taken }: Walk): void {
  const { at, owner, group, copies } = part
  const size = at.length
  const base = i * copies
  let left = part.repeats
  let count = 0
  for (let j = i, steps = 0; left > 0 && count < copies && steps < size; steps++, j = j + 1 === size ? 0 : j + 1) {
    const g = group[j]!
    const node = owner[j]!
    if (seenAt[g] !== i) seenAt[g] = i
    else if (isAmong(taken, count, node)) continue
    else left--
    taken[count] = node
    met[base + count++] = at[j]!
  }
  for (let g = list.head; count < copies && g !== -1; g = list.next[g]!)
    if (seenAt[g] !== i) met[base + count++] = at[list.nearest[g]!]!
}
function countOwners(shape: ClusterShape): number {
  return shape.ownersOfDatacenter.reduce((sum, nodes) => sum + nodes.length, 0)
}

/** The same for all factors of a datacenter. */
const knownPositions = memoByKey(positionsOf)

function positionsOf(ring: TokenRing, datacenter: number | undefined): PartPositions {
  const { owners, shape } = ring
  const at = new Int32Array(owners.length)
  const indexOf = new Int32Array(owners.length)
  let size = 0
  for (let i = 0; i < owners.length; i++) {
    indexOf[i] = size
    if (datacenter === undefined || shape.datacenterOf[owners[i]!] === datacenter) at[size++] = i
  }
  for (let i = owners.length - 1; i >= 0 && indexOf[i] === size; i--) indexOf[i] = 0
  return { at: at.slice(0, size), indexOf }
}

/** Replicas of all parts, interleaved in the order in which the walk meets them. */
function merged(ring: TokenRing, replication: PlacedReplication, parts: readonly PlacementPart[]): Placement {
  const size = ring.owners.length
  const copies = parts.reduce((sum, part) => sum + part.copies, 0)
  const replicas = new Int32Array(size * copies)
  const transient = parts.some(part => part.full < part.copies) ? new Uint8Array(size * copies) : undefined
  const distances = new Int32Array(copies)
  for (let i = 0; i < size; i++) {
    const base = i * copies
    let count = 0
    for (const part of parts) {
      const from = part.indexOf[i]! * part.copies
      for (let c = 0; c < part.copies; c++) {
        const position = part.met[from + c]!
        const place = makeRoom(distances, count++, position >= i ? position - i : position - i + size)
        insertAt(replicas, base + place, base + count - 1, ring.owners[position]!)
        if (transient) insertAt(transient, base + place, base + count - 1, c >= part.full ? 1 : 0)
      }
    }
  }
  return { ring, replication, copies, replicas, transient }
}

/** Values from `at` on move by one, the last of them to `end`. */
function insertAt(values: Int32Array | Uint8Array, at: number, end: number, value: number): void {
  for (let k = end; k > at; k--) values[k] = values[k - 1]!
  values[at] = value
}

/** Puts a distance in its place among the first `count`, which are ascending; the place. */
function makeRoom(distances: Int32Array, count: number, distance: number): number {
  let place = count
  while (place > 0 && distances[place - 1]! > distance) {
    distances[place] = distances[place - 1]!
    place--
  }
  distances[place] = distance
  return place
}

/** Node indexes that hold the key with this token, in replica order. */
export function replicasOfToken(placement: Placement, token: bigint): readonly number[] {
  const position = positionOfToken(placement.ring, token)
  return position < 0 ? [] : replicasOfPosition(placement, position)
}

export function replicasOfPosition(placement: Placement, position: number): readonly number[] {
  return [...placement.replicas.subarray(position * placement.copies, (position + 1) * placement.copies)]
}

export interface PlacedRange {
  /** Exclusive; the first range's lies at the end of the ring and wraps. */
  readonly after: bigint
  readonly upTo: bigint
  /** Names, in replica order. */
  readonly replicas: readonly string[]
}

/** Every range of the ring with the names of its replicas, ascending by token. */
export function* placedRanges(placement: Placement): Generator<PlacedRange> {
  const { ring, copies, replicas } = placement
  const { tokens, shape } = ring
  for (let i = 0; i < tokens.length; i++) {
    const names: string[] = []
    for (let c = 0; c < copies; c++) names.push(shape.nodes[replicas[i * copies + c]!]!.name)
    yield { after: tokens[i === 0 ? tokens.length - 1 : i - 1]!, upTo: tokens[i]!, replicas: names }
  }
}

/**
 * Share of the ring, 0 to 1, that each node replicates (transient copies too); undefined without a known ring width.
 */
export function replicatedOwnership(placement: Placement): Float64Array | undefined {
  const { ring, copies, replicas } = placement
  if (!ring.shares) return undefined
  const owned = new Float64Array(ring.shape.nodes.length)
  for (let i = 0; i < replicas.length; i++) owned[replicas[i]!]! += ring.shares[Math.floor(i / copies)]!
  return owned
}

function isAmong(nodes: Int32Array, count: number, node: number): boolean {
  for (let k = 0; k < count; k++) if (nodes[k] === node) return true
  return false
}
