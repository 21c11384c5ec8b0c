/**
 * Replica placement for NetworkTopologyStrategy and SimpleStrategy, in Cassandra's order. It is the same in all
 * versions.
 *
 * In each datacenter, Cassandra walks clockwise from the end of a range until it has min(RF, nodes) replicas. It
 * accepts a node from a new rack, and at most RF - racks nodes from repeated racks. This code instead makes one
 * backward pass with a move-to-front list of the racks that come next, so that a distant rack costs nothing.
 */

import { memoizeByKey, memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import {
  type ClusterTopology,
  getReplicationKey,
  type ReplicationFactor,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import { findRingPosition, type RingLayout, type TokenRing } from '../ring/token-ring.ts'

export interface ReplicaPlacement {
  readonly ring: TokenRing
  readonly replication: RingReplication
  /** The number of replicas, which is the same for every range. */
  readonly replicaCount: number
  /** Node indexes, `replicaCount` per ring position, in replica order. The first is the primary replica. */
  readonly replicas: Int32Array
  /** 1 where the replica with the same index is transient. Undefined if none is. */
  readonly transient: Uint8Array | undefined
}

/**
 * The replica placement in one datacenter or, with SimpleStrategy, on the whole ring. Keyspaces with the same RF there
 * share it, which makes many keyspaces on a large ring cheap. Everything except display works on parts.
 */
export interface ReplicaPlacementPart {
  /** The index of the datacenter. Undefined with SimpleStrategy. */
  readonly datacenter: number | undefined
  /** The ring positions whose owners are in this part, in ascending order. */
  readonly at: Int32Array
  /** Maps each position of the whole ring to the index in `at` that has the replicas of its range. */
  readonly indexOf: Int32Array
  readonly replicaCount: number
  /** The number of full replicas. They come before the transient ones. */
  readonly fullCount: number
  /** Node indexes, `replicaCount` per position of the part, in replica order. */
  readonly replicas: Int32Array
  /** The ring position of the token at which each replica was found. */
  readonly foundAt: Int32Array
}

interface PartPositions {
  readonly at: Int32Array
  readonly indexOf: Int32Array
}

/**
 * Places the replicas of every range. An RF above a datacenter's node count selects all of its nodes, if it has any.
 */
export function placeReplicas(ring: TokenRing, replication: RingReplication): ReplicaPlacement {
  return mergeParts(ring, replication, getPlacementParts(ring, replication))
}

/** Returns one part for each datacenter that has replicas. The same ring and replication give the same array. */
export const getPlacementParts = memoizeWithKey(
  (ring: RingLayout, replication: RingReplication): readonly ReplicaPlacementPart[] => {
    const { topology } = ring
    const parts: ReplicaPlacementPart[] = []
    if (replication.kind === 'simple') {
      const part = getPart(ring, undefined, replication.rf)
      if (part) parts.push(part)
    } else {
      topology.datacenters.forEach((name, datacenter) => {
        const rf = replication.rfByDatacenter.get(name)
        const part = rf && getPart(ring, datacenter, rf)
        if (part) parts.push(part)
      })
    }
    return parts
  },
  (ring, replication) => [ring, getReplicationKey(replication)],
)

/** Returns replicas for a datacenter in which it makes no difference which nodes they are. */
export function pickArbitraryReplicas(
  topology: ClusterTopology,
  datacenter: number,
  rf: ReplicationFactor,
): { readonly replicas: readonly number[]; readonly isFull: readonly boolean[] } {
  const replicas = topology.ownersByDatacenter[datacenter]!.slice(0, Math.max(0, rf.total))
  return { replicas, isFull: replicas.map((_, index) => index < countFullReplicas(rf, replicas.length)) }
}

/** If there are fewer nodes than the RF, Cassandra drops transient replicas first. */
const countFullReplicas = ({ total, transient }: ReplicationFactor, replicaCount: number) =>
  replicaCount - Math.max(transient - (total - replicaCount), 0)

/** Cached for the lifetime of the ring. */
const getPart = memoizeWithKey(walkRing, (ring, datacenter, { total, transient }) => [
  ring,
  `${datacenter}:${total}/${transient}`,
])

/** The input of the ring walk: the positions of one part, each with its owner and the owner's group (rack or node). */
interface WalkInput {
  readonly at: Int32Array
  readonly owner: Int32Array
  readonly group: Int32Array
  readonly groupsInUse: number
  readonly replicaCount: number
  /** The number of replicas that may come from groups that already have one. */
  readonly repeats: number
}

function walkRing(
  ring: RingLayout,
  datacenter: number | undefined,
  rf: ReplicationFactor,
): ReplicaPlacementPart | undefined {
  const { at, indexOf } = getPositions(ring, datacenter)
  const { topology, owners } = ring
  const nodeCount = datacenter === undefined ? countOwners(topology) : topology.ownersByDatacenter[datacenter]!.length
  const replicaCount = Math.min(rf.total, nodeCount)
  if (at.length === 0 || replicaCount <= 0) return undefined

  // If every node is a replica or racks are ignored, each node is its own group, so nothing counts as a repeat.
  const byNode = datacenter === undefined || rf.total >= nodeCount
  const racks = topology.racks.filter(
    (rack, i) => rack.datacenter === datacenter && topology.ownersByRack[i]!.length > 0,
  )
  const owner = gather(owners, at)
  const part: WalkInput = {
    at,
    owner,
    group: byNode ? owner : gather(topology.rackByNode, owner),
    groupsInUse: byNode ? nodeCount : racks.length,
    replicaCount,
    repeats: byNode ? 0 : Math.max(0, replicaCount - racks.length),
  }

  const foundAt = findReplicaPositions(part, byNode ? topology.nodes.length : topology.racks.length)
  return {
    datacenter,
    at,
    indexOf,
    replicaCount,
    fullCount: countFullReplicas(rf, replicaCount),
    replicas: gather(owners, foundAt),
    foundAt,
  }
}

/** Looks up each index in `values`. A typed array's `map` is several times slower. */
export function gather(values: Int32Array, indexes: Int32Array): Int32Array {
  const result = new Int32Array(indexes.length)
  for (let i = 0; i < indexes.length; i++) result[i] = values[indexes[i]!]!
  return result
}

/** A move-to-front list of groups, in the order in which they come next on the ring. -1 ends the list. */
interface GroupList {
  head: number
  readonly next: Int32Array
  readonly previous: Int32Array
  /** The position at which each group comes next, or -1 if it has not been seen yet. */
  readonly nearest: Int32Array
}

/** Returns the ring positions of each position's replicas, in replica order. Starts past the end, as the ring wraps. */
function findReplicaPositions(part: WalkInput, groupCount: number): Int32Array {
  const { at, group, replicaCount, repeats } = part
  const size = at.length
  const empty = () => new Int32Array(groupCount).fill(-1)
  const list: GroupList = { head: -1, next: empty(), previous: empty(), nearest: empty() }
  const foundAt = new Int32Array(size * replicaCount)
  const state: WalkState = { list, seenAt: empty(), foundAt, taken: new Int32Array(replicaCount) }

  for (let step = size + findLastNewGroup(group, part.groupsInUse); step >= 0; step--) {
    const i = step >= size ? step - size : step
    moveToFront(list, group[i]!, i)
    if (step >= size) continue
    if (repeats > 0) {
      takeWithRepeats(part, i, state)
      continue
    }
    const { next, nearest } = list
    let slot = i * replicaCount
    for (let g = list.head, end = slot + replicaCount; slot < end; g = next[g]!) foundAt[slot++] = at[nearest[g]!]!
  }
  return foundAt
}

/** Finds the position by which every group has appeared. No walk that wraps around needs a later one. */
function findLastNewGroup(group: Int32Array, count: number): number {
  const seen = new Set<number>()
  let position = 0
  while (seen.add(group[position]!).size < count && position < group.length - 1) position++
  return position
}

function moveToFront(list: GroupList, group: number, position: number): void {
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

interface WalkState {
  readonly list: GroupList
  /** For each group, the last position that has a replica in it. */
  readonly seenAt: Int32Array
  readonly foundAt: Int32Array
  /** Scratch buffer for the replicas of one range. */
  readonly taken: Int32Array
}

/** With fewer racks than replicas, takes nodes in ring order while repeats remain, and then the missing racks. */
function takeWithRepeats(part: WalkInput, i: number, { list, seenAt, foundAt, taken }: WalkState): void {
  const { at, owner, group, replicaCount } = part
  const size = at.length
  const base = i * replicaCount
  let repeatsLeft = part.repeats
  let count = 0
  for (
    let j = i, steps = 0;
    repeatsLeft > 0 && count < replicaCount && steps < size;
    steps++, j = j + 1 === size ? 0 : j + 1
  ) {
    const g = group[j]!
    const node = owner[j]!
    if (seenAt[g] !== i) seenAt[g] = i
    else if (isAmong(taken, count, node)) continue
    else repeatsLeft--
    taken[count] = node
    foundAt[base + count++] = at[j]!
  }
  for (let g = list.head; count < replicaCount && g !== -1; g = list.next[g]!)
    if (seenAt[g] !== i) foundAt[base + count++] = at[list.nearest[g]!]!
}
function countOwners(topology: ClusterTopology): number {
  return sumBy(topology.ownersByDatacenter, nodes => nodes.length)
}

/** Cached, because the positions are the same for every RF in a datacenter. */
const getPositions = memoizeByKey(computePositions)

function computePositions(ring: RingLayout, datacenter: number | undefined): PartPositions {
  const { owners, topology } = ring
  const at = new Int32Array(owners.length)
  const indexOf = new Int32Array(owners.length)
  let size = 0
  for (let i = 0; i < owners.length; i++) {
    indexOf[i] = size
    if (datacenter === undefined || topology.datacenterByNode[owners[i]!] === datacenter) at[size++] = i
  }
  for (let i = owners.length - 1; i >= 0 && indexOf[i] === size; i--) indexOf[i] = 0
  return { at: at.slice(0, size), indexOf }
}

/** Merges the replicas of all parts in the order in which a clockwise walk finds them. */
function mergeParts(
  ring: TokenRing,
  replication: RingReplication,
  parts: readonly ReplicaPlacementPart[],
): ReplicaPlacement {
  const size = ring.owners.length
  const replicaCount = sumBy(parts, part => part.replicaCount)
  const replicas = new Int32Array(size * replicaCount)
  const transient = parts.some(part => part.fullCount < part.replicaCount)
    ? new Uint8Array(size * replicaCount)
    : undefined
  const distances = new Int32Array(replicaCount)
  for (let i = 0; i < size; i++) {
    const base = i * replicaCount
    let count = 0
    for (const part of parts) {
      const offset = part.indexOf[i]! * part.replicaCount
      for (let c = 0; c < part.replicaCount; c++) {
        const position = part.foundAt[offset + c]!
        const index = insertSorted(distances, count++, position >= i ? position - i : position - i + size)
        insertValue(replicas, base + index, base + count - 1, ring.owners[position]!)
        if (transient) insertValue(transient, base + index, base + count - 1, c >= part.fullCount ? 1 : 0)
      }
    }
  }
  return { ring, replication, replicaCount, replicas, transient }
}

/** Inserts a value at `index`, shifting the following values up to `end`. */
function insertValue(values: Int32Array | Uint8Array, index: number, end: number, value: number): void {
  for (let k = end; k > index; k--) values[k] = values[k - 1]!
  values[index] = value
}

/** Inserts a distance among the first `count`, which are sorted, and returns its index. */
function insertSorted(distances: Int32Array, count: number, distance: number): number {
  let index = count
  while (index > 0 && distances[index - 1]! > distance) {
    distances[index] = distances[index - 1]!
    index--
  }
  distances[index] = distance
  return index
}

/** Returns the indexes of the nodes that store the key with this token, in replica order. */
export function getTokenReplicas(placement: ReplicaPlacement, token: bigint): readonly number[] {
  const position = findRingPosition(placement.ring, token)
  return position < 0 ? [] : getReplicasAtRingPosition(placement, position)
}

export function getReplicasAtRingPosition(placement: ReplicaPlacement, position: number): readonly number[] {
  return [...placement.replicas.subarray(position * placement.replicaCount, (position + 1) * placement.replicaCount)]
}

export interface ReplicatedRange {
  /** The exclusive start. For the first range it is the ring's last token, because that range wraps around. */
  readonly after: bigint
  readonly upTo: bigint
  /** Node names, in replica order. */
  readonly replicas: readonly string[]
}

/** Yields every range of the ring with the names of its replicas, in ascending token order. */
export function* listReplicatedRanges(placement: ReplicaPlacement): Generator<ReplicatedRange> {
  const { ring, replicaCount, replicas } = placement
  const { tokens, topology } = ring
  for (let i = 0; i < tokens.length; i++) {
    const names: string[] = []
    for (let c = 0; c < replicaCount; c++) names.push(topology.nodes[replicas[i * replicaCount + c]!]!.name)
    yield { after: tokens[i === 0 ? tokens.length - 1 : i - 1]!, upTo: tokens[i]!, replicas: names }
  }
}

/**
 * Returns the share of the ring, 0 to 1, that each node replicates, including transient replicas. Returns undefined if
 * the ring's width is unknown.
 */
export function computeEffectiveOwnership(placement: ReplicaPlacement): Float64Array | undefined {
  const { ring, replicaCount, replicas } = placement
  if (!ring.shares) return undefined
  const ownership = new Float64Array(ring.topology.nodes.length)
  for (let i = 0; i < replicas.length; i++) ownership[replicas[i]!]! += ring.shares[Math.floor(i / replicaCount)]!
  return ownership
}

function isAmong(nodes: Int32Array, count: number, node: number): boolean {
  for (let k = 0; k < count; k++) if (nodes[k] === node) return true
  return false
}
