/**
 * Range states: equivalence classes of token ranges in which every coordinator group reaches the same number of
 * replicas.
 *
 * Partition refinement reduces 256,000 ranges to a handful of states, on which every consistency level is then
 * evaluated.
 */
import { type CoordinatorReach, countReplicasMissingWrite } from '../network/forwarded-writes.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import { gather, type ReplicaPlacementPart } from './replica-placement.ts'

/** The replicas of each range in one placement part. */
export type ReplicaSets = Omit<ReplicaPlacementPart, 'at' | 'foundAt'>

export interface RangeState {
  /** The share of the ring in this state, 0 to 1. If the ring's width is unknown, all ranges count equally. */
  readonly share: number
  /** The first ring position in this state. */
  readonly position: number
  /** The replicas of the range at `position`, ordered by placement part. */
  readonly replicas: readonly number[]
  /** For each replica, whether it is full rather than transient. */
  readonly isFull: readonly boolean[]
}

/**
 * Work that is shared by keyspaces with the same ring and views. A caller that evaluates several keyspaces keeps it.
 */
export interface TokenRangeStateCache {
  /** The state of each position of a part. Parts are numbered in the order of their first use. */
  readonly parts: Map<ReplicaSets, PartStates>
  /**
   * The combined states, keyed by the parts that have more than one state. If a node fails in one datacenter, the RFs
   * of all other datacenters make no difference.
   */
  readonly combined: Map<string, CombinedStates>
}

interface PartStates {
  readonly id: number
  readonly stateByPosition: Int32Array
  readonly count: number
}

interface CombinedStates {
  readonly share: readonly number[]
  readonly first: readonly number[]
}

export function createRangeStateCache(): TokenRangeStateCache {
  return { parts: new Map(), combined: new Map() }
}

/** Groups all ranges into states, as seen by each of `views`. For reads, the views have no `forwarderReach`. */
export function computeRangeStates(
  ring: RingLayout,
  parts: readonly ReplicaSets[],
  views: readonly CoordinatorReach[],
  cache = createRangeStateCache(),
): readonly RangeState[] {
  const varying = listVaryingParts(ring, parts, views, cache)
  const key = varying.map(entry => entry.id).join()
  const { share, first } = cache.combined.get(key) ?? combineStates(ring, varying)
  cache.combined.set(key, { share, first })
  return first.map((position, code) => ({ share: share[code]!, ...getRangeReplicas(parts, position) }))
}

export function getRangeReplicas(parts: readonly ReplicaSets[], position: number): Omit<RangeState, 'share'> {
  const replicas: number[] = []
  const isFull: boolean[] = []
  for (const part of parts) {
    const offset = part.indexOf[position]! * part.replicaCount
    for (let c = 0; c < part.replicaCount; c++) {
      replicas.push(part.replicas[offset + c]!)
      isFull.push(c < part.fullCount)
    }
  }
  return { position, replicas, isFull }
}

/** Returns, for each ring position, the index of its state in the result of `computeRangeStates`. */
export function mapPositionsToStates(
  ring: RingLayout,
  parts: readonly ReplicaSets[],
  views: readonly CoordinatorReach[],
): Int32Array {
  const { codes, first } = encodeStates(ring, parts, views)
  if (!first.includes(-1)) return codes
  let next = 0
  const indexByCode = first.map(position => (position === -1 ? -1 : next++))
  return codes.map(code => indexByCode[code]!)
}

/** Returns a code for the state of each ring position, and the first position of each code, or -1 if it is unused. */
export function encodeStates(
  ring: RingLayout,
  parts: readonly ReplicaSets[],
  views: readonly CoordinatorReach[],
): { readonly codes: Int32Array; readonly first: Int32Array } {
  const { codes, count } = combineCodes(
    ring.owners.length,
    listVaryingParts(ring, parts, views, createRangeStateCache()),
  )
  return { codes, first: findFirstPositions(codes, count) }
}

/** Lists the parts that have several states. */
function listVaryingParts(
  ring: RingLayout,
  parts: readonly ReplicaSets[],
  views: readonly CoordinatorReach[],
  cache: TokenRangeStateCache,
): readonly (CodedPart & PartStates)[] {
  return parts.flatMap(part => {
    const states = cache.parts.get(part) ?? { id: cache.parts.size, ...computePartStates(ring.topology, part, views) }
    cache.parts.set(part, states)
    return states.count > 1 ? { part, ...states } : []
  })
}

type CodedPart = { readonly part: ReplicaSets; readonly stateByPosition: Int32Array; readonly count: number }

/** Returns the share and the first position of each combination of states that occurs. Each part has several states. */
function combineStates(ring: RingLayout, varying: readonly CodedPart[]): CombinedStates {
  const { codes, count } = combineCodes(ring.owners.length, varying)
  const share = sumSharesByState(ring.shares ?? new Float64Array(codes.length).fill(1 / codes.length), codes, count)
  const first = findFirstPositions(codes, count)
  const occurring = [...first.keys()].filter(code => first[code] !== -1)
  return { share: occurring.map(code => share[code]!), first: occurring.map(code => first[code]!) }
}

export function sumSharesByState(shares: Float64Array, stateByPosition: Int32Array, count: number): Float64Array {
  const sums = new Float64Array(count)
  for (let i = 0; i < shares.length; i++) sums[stateByPosition[i]!]! += shares[i]!
  return sums
}

/** Returns the first position of each code, or -1. */
function findFirstPositions(codes: Int32Array, count: number): Int32Array {
  const first = new Int32Array(count).fill(-1)
  for (let i = 0, missing = count; i < codes.length && missing > 0; i++) {
    if (first[codes[i]!] !== -1) continue
    first[codes[i]!] = i
    missing--
  }
  return first
}

/** Assigns each ring position a code below `count` for its combination of states. */
function combineCodes(
  size: number,
  varying: readonly CodedPart[],
): { readonly codes: Int32Array; readonly count: number } {
  const combinations = varying.reduce((product, entry) => product * entry.count, 1)
  let codes: Int32Array | undefined
  let count = 1
  for (const { part, stateByPosition, count: bound } of varying) {
    const { indexOf } = part
    const values = gather(stateByPosition, indexOf)
    if (!codes) [codes, count] = [values, bound]
    else if (combinations <= 1 << 16) codes = codes.map((code, i) => code * bound + values[i]!)
    else {
      const next = refinePartition(codes, count, values, bound)
      codes = next.codes
      count = next.count
    }
  }
  return { codes: codes ?? new Int32Array(size), count: combinations <= 1 << 16 ? combinations : count }
}

function computePartStates(
  topology: ClusterTopology,
  part: ReplicaSets,
  views: readonly CoordinatorReach[],
): { stateByPosition: Int32Array; count: number } {
  const { replicaCount, replicas, fullCount } = part
  const size = replicas.length / replicaCount
  let codes: Int32Array | undefined
  let count = 1
  const add = (values: Int32Array, bound: number) => {
    const next = refinePartition(codes, count, values, bound)
    codes = next.codes
    count = next.count
  }

  const wholeRing = part.datacenter === undefined
  const scopes = wholeRing ? topology.datacenters.map((_, index) => index) : [part.datacenter]
  const relevantViews = wholeRing
    ? views
    : findDistinguishingViews(topology.ownersByDatacenter[part.datacenter!]!, views)

  for (const scope of scopes) {
    const addLiveCounts = (view: CoordinatorReach | undefined, limit: number) => {
      const isCounted = Uint8Array.from(topology.datacenterByNode, (datacenter, node) =>
        Number(datacenter === scope && view?.reaches[node] !== 0),
      )
      add(countReplicas(replicas, replicaCount, limit, isCounted), replicaCount + 1)
    }
    if (wholeRing) addLiveCounts(undefined, replicaCount)
    for (const view of relevantViews) {
      if (view.forwarderReach && scope !== undefined)
        add(countReceiversByRange(topology, part, scope, view), replicaCount + 1)
      else addLiveCounts(view, replicaCount)
      if (fullCount < replicaCount) addLiveCounts(view, fullCount)
    }
  }

  return { stateByPosition: codes ?? new Int32Array(size), count }
}

/** Counts the marked nodes among the first `limit` replicas of each replica set. */
function countReplicas(replicas: Int32Array, replicaCount: number, limit: number, isCounted: Uint8Array): Int32Array {
  const counts = new Int32Array(replicas.length / replicaCount)
  for (let i = 0; i < counts.length; i++) {
    let count = 0
    for (let c = i * replicaCount, end = c + limit; c < end; c++) count += isCounted[replicas[c]!]!
    counts[i] = count
  }
  return counts
}

/** Counts, for each replica set of a part, the replicas in one datacenter that receive a forwarded write. */
function countReceiversByRange(
  { datacenterByNode }: ClusterTopology,
  { replicaCount, replicas }: ReplicaSets,
  datacenter: number,
  view: CoordinatorReach,
): Int32Array {
  const receiving = new Int32Array(replicas.length / replicaCount)
  for (let i = 0; i < receiving.length; i++) {
    for (let c = i * replicaCount; c < (i + 1) * replicaCount; c++)
      if (view.reaches[replicas[c]!] && datacenterByNode[replicas[c]!] === datacenter) receiving[i]!++
    if (receiving[i]! > 1)
      receiving[i]! -= countReplicasMissingWrite(
        datacenter,
        replicas.subarray(i * replicaCount, (i + 1) * replicaCount),
        view,
        datacenterByNode,
      )
  }
  return receiving
}

/** Returns whether it makes a difference which nodes of a datacenter are the replicas of a range. */
export function doesReplicaChoiceMatter(
  topology: ClusterTopology,
  datacenter: number,
  views: readonly CoordinatorReach[],
): boolean {
  return findDistinguishingViews(topology.ownersByDatacenter[datacenter]!, views).length > 0
}

/** Returns the views that distinguish between the nodes, without duplicates. */
function findDistinguishingViews(
  nodes: readonly number[],
  views: readonly CoordinatorReach[],
): readonly CoordinatorReach[] {
  const distinct: CoordinatorReach[] = []
  for (const view of views) {
    const { reaches, forwarderReach } = view
    const isPartitioned = forwarderReach !== undefined && nodes.some(node => forwarderReach.has(node))
    if (!isPartitioned && nodes.every(node => reaches[node] === reaches[nodes[0]!])) continue
    if (!distinct.some(other => nodes.every(node => reaches[node] === other.reaches[node]))) distinct.push(view)
  }
  return distinct
}

/**
 * Performs one step of partition refinement: numbers the distinct (code, value) pairs in order of appearance. Codes
 * must be below `count`, and values below `bound`.
 */
export function refinePartition(
  codes: Int32Array | undefined,
  count: number,
  values: Int32Array,
  bound: number,
): { codes: Int32Array; count: number } {
  const size = values.length
  const next = new Int32Array(size)
  let nextCount = 0

  if (count * bound <= 1 << 20) {
    const table = new Int32Array(count * bound).fill(-1)
    for (let i = 0; i < size; i++) {
      const key = (codes ? codes[i]! * bound : 0) + values[i]!
      if (table[key] === -1) table[key] = nextCount++
      next[i] = table[key]!
    }
  } else {
    const table = new Map<number, number>()
    for (let i = 0; i < size; i++) {
      const key = (codes ? codes[i]! * bound : 0) + values[i]!
      let code = table.get(key)
      if (code === undefined) {
        code = nextCount++
        table.set(key, code)
      }
      next[i] = code
    }
  }

  return { codes: next, count: nextCount }
}
