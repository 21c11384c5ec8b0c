/**
 * All ranges of a ring, gathered by what each group of coordinators sees of their replicas: 256,000 ranges become a
 * handful of states, on which every level is then judged at once.
 */
import { type CoordinatorReach, countMissedReplicas } from '../network/passed-on-writes.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import type { PlacementPart } from './replica-placement.ts'

export interface RangeState {
  /** Share of the ring in this state, 0 to 1; counts ranges when the ring's width is unknown. */
  readonly share: number
  /** A ring position in this state: the first. */
  readonly position: number
  /** The replicas of that range, part by part. */
  readonly replicas: readonly number[]
  /** Of each member, whether it is a full replica. */
  readonly isFull: readonly boolean[]
}

/** What keyspaces share that are judged on the same ring and views: whoever asks for several keeps it. */
export interface RangeStateCache {
  /** Numbers of states by position of a part; parts in the order in which they were met. */
  readonly parts: Map<PlacementPart, PartStates>
  /**
   * Combinations by the parts that the views tell apart: a lost node of one datacenter leaves the factors of all others
   * without meaning.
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

export function createRangeStateCache(): RangeStateCache {
  return { parts: new Map(), combined: new Map() }
}

/** The states of all ranges, as seen by each of `views`: for reads, these are without `passesOn`. */
export function computeRangeStates(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  views: readonly CoordinatorReach[],
  cache = createRangeStateCache(),
): readonly RangeState[] {
  const codedParts = parts.map(part => {
    let states = cache.parts.get(part)
    if (!states) {
      states = { id: cache.parts.size, ...computePartStates(ring.topology, part, views) }
      cache.parts.set(part, states)
    }
    return { part, ...states }
  })
  const varying = codedParts.filter(entry => entry.count > 1)
  const key = varying.map(entry => entry.id).join()
  const { share, first } = cache.combined.get(key) ?? combineStates(ring, varying)
  cache.combined.set(key, { share, first })
  return first.map((position, code) => {
    const replicas: number[] = []
    const isFull: boolean[] = []
    for (const part of parts) {
      const offset = part.indexOf[position]! * part.replicaCount
      for (let c = 0; c < part.replicaCount; c++) {
        replicas.push(part.replicas[offset + c]!)
        isFull.push(c < part.fullCount)
      }
    }
    return { share: share[code]!, position, replicas, isFull }
  })
}

type CodedPart = { readonly part: PlacementPart; readonly stateByPosition: Int32Array; readonly count: number }

/** Share and first position of every combination of states that occurs, of parts that have more than one. */
function combineStates(ring: TokenRing, varying: readonly CodedPart[]): CombinedStates {
  const size = ring.owners.length
  const { shares } = ring
  const { codes, count } = combineCodes(size, varying)
  const share = new Float64Array(count)
  const first = new Int32Array(count).fill(-1)
  for (let i = 0; i < size; i++) {
    const code = codes[i]!
    share[code]! += shares ? shares[i]! : 1 / size
    if (first[code] === -1) first[code] = i
  }
  const occurring = [...first.keys()].filter(code => first[code] !== -1)
  return { share: occurring.map(code => share[code]!), first: occurring.map(code => first[code]!) }
}

/** A number for the combination of states at each ring position, below `count`. */
function combineCodes(
  size: number,
  varying: readonly CodedPart[],
): { readonly codes: Int32Array; readonly count: number } {
  const combinations = varying.reduce((product, entry) => product * entry.count, 1)
  let codes = new Int32Array(size)
  let count = 1
  for (const { part, stateByPosition, count: bound } of varying) {
    const { indexOf } = part
    if (combinations <= 1 << 16)
      for (let i = 0; i < size; i++) codes[i] = codes[i]! * bound + stateByPosition[indexOf[i]!]!
    else {
      const values = new Int32Array(size)
      for (let i = 0; i < size; i++) values[i] = stateByPosition[indexOf[i]!]!
      const next = refinePartition(codes, count, values, bound)
      codes = next.codes as typeof codes
      count = next.count
    }
  }
  return { codes, count: combinations <= 1 << 16 ? combinations : count }
}

function computePartStates(
  topology: ClusterTopology,
  part: PlacementPart,
  views: readonly CoordinatorReach[],
): { stateByPosition: Int32Array; count: number } {
  const { replicaCount, replicas, fullCount } = part
  const size = part.at.length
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
      const values = new Int32Array(size)
      for (let i = 0; i < size; i++) {
        let alive = 0
        for (let c = 0; c < limit; c++) {
          const node = replicas[i * replicaCount + c]!
          if ((!view || view.reaches[node]) && (!wholeRing || topology.datacenterByNode[node] === scope)) alive++
        }
        values[i] = alive
      }
      add(values, replicaCount + 1)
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

/** Of each replica set of a part, how many of a datacenter take a write that one of them passes on. */
function countReceiversByRange(
  { datacenterByNode }: ClusterTopology,
  { at, replicaCount, replicas }: PlacementPart,
  datacenter: number,
  view: CoordinatorReach,
): Int32Array {
  const receiving = new Int32Array(at.length)
  for (let i = 0; i < at.length; i++) {
    for (let c = i * replicaCount; c < (i + 1) * replicaCount; c++)
      if (view.reaches[replicas[c]!] && datacenterByNode[replicas[c]!] === datacenter) receiving[i]!++
    if (receiving[i]! > 1)
      receiving[i]! -= countMissedReplicas(
        datacenter,
        replicas.subarray(i * replicaCount, (i + 1) * replicaCount),
        view,
        datacenterByNode,
      )
  }
  return receiving
}

/** Whether it makes a difference which nodes of a datacenter hold a range. */
export function canDistinguishNodes(
  topology: ClusterTopology,
  datacenter: number,
  views: readonly CoordinatorReach[],
): boolean {
  return findDistinguishingViews(topology.ownersByDatacenter[datacenter]!, views).length > 0
}

/** The views that tell the nodes apart, those that are alike once. */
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

/** Numbers the pairs (code, value) that occur, in order of appearance. */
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
