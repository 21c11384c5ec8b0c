/**
 * All ranges of a ring as many different coordinators see them. In a sparse mesh every coordinator reaches other nodes,
 * and no two ranges look alike to all of them; but what is asked is only which counts of live replicas some coordinator
 * sees. So ranges with the same set of counts are one state, and a few coordinators stand for all.
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import { countMissedReplicas, type ForwarderReach } from '../network/passed-on-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import type { PlacementPart } from '../replicas/replica-placement.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { createRangeClassifier, getReachDeviations, type ReachDeviations } from './deviating-coordinators.ts'
import { isForwardedWrite } from './request-checks.ts'
import { type AffectedNodes, getAffectedNodes } from './touched-nodes.ts'
import type { CoordinatorClass, RangeRequest } from './verdict-of-ranges.ts'

export interface CondensedRanges {
  readonly states: readonly RangeState[]
  /** The state of each ring position. */
  readonly stateByPosition: Int32Array
  /** For every state, whatever some coordinator of all sees one of these sees. */
  readonly groups: readonly CoordinatorClass[]
}

/** As many coordinators as this are asked one by one. */
export const maxUncondensedGroups = 12

/**
 * Undefined where it gains nothing, and where one coordinator must serve the whole ring: then each is asked by itself.
 */
export function condenseRanges(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  { groups, healthyGroups }: CoordinatorSets,
  request: RangeRequest,
): CondensedRanges | undefined {
  const { operation, requirements } = request
  if (groups.length <= maxUncondensedGroups || operation === 'scan' || operation === 'truncate') return undefined
  const forwarderReach = isForwardedWrite(requirements) ? groups[0]!.forwarderReach : undefined
  return condenseAfterFailure(ring, parts, { groups, healthyGroups, forwarderReach }, request)
}

/** Keyed by the coordinators or, for forwarded writes, by their forwarders. `atRest` only saves time. */
const condenseAfterFailure = memoizeWithKey(
  (
    ring: TokenRing,
    parts: readonly PlacementPart[],
    { groups, healthyGroups, forwarderReach }: CoordinatorSets & Pick<CondenseOptions, 'forwarderReach'>,
    request: RangeRequest,
  ): CondensedRanges | undefined => {
    const healthy =
      healthyGroups && healthyGroups !== groups
        ? condenseRanges(ring, parts, { groups: healthyGroups }, request)
        : undefined
    const affected = healthy && findAffectedNodes(ring, parts, groups, healthyGroups!)
    return buildCondensedRanges(ring, parts, groups, { forwarderReach, ...(affected ? { healthy, affected } : {}) })
  },
  (_ring, parts, { groups, forwarderReach }) => [parts, forwarderReach ?? groups],
)

/** Who is left to coordinate, and who does with nothing lost, where that is known. */
export interface CoordinatorSets {
  readonly groups: readonly CoordinatorClass[]
  readonly healthyGroups?: readonly CoordinatorClass[] | undefined
}

/** Undefined where some range may have no coordinator that sees its replicas as most do: then any may matter. */
function findAffectedNodes(
  { topology }: TokenRing,
  parts: readonly PlacementPart[],
  groups: readonly CoordinatorClass[],
  healthyGroups: readonly CoordinatorClass[],
): AffectedNodes | undefined {
  const views = [
    getReachDeviations(topology.nodes.length, healthyGroups),
    getReachDeviations(topology.nodes.length, groups),
  ]
  const replicaCount = parts.reduce((sum, part) => sum + part.replicaCount, 0)
  const maxDeviations = Math.max(...views.map(({ maxDeviants }) => maxDeviants))
  return replicaCount * maxDeviations < Math.min(groups.length, healthyGroups.length)
    ? getAffectedNodes(healthyGroups, groups, views[0]!.majority)
    : undefined
}

interface CondenseOptions {
  readonly forwarderReach: ForwarderReach | undefined
  /** With nothing lost; ranges without a touched node are seen as they were. */
  readonly healthy?: CondensedRanges | undefined
  readonly affected?: AffectedNodes
}

function buildCondensedRanges(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  groups: readonly CoordinatorClass[],
  { forwarderReach, ...previous }: CondenseOptions,
): CondensedRanges | undefined {
  const encoder = createCountEncoder(ring, parts)
  if (!encoder) return undefined
  const views = getReachDeviations(ring.topology.nodes.length, groups)
  const table = createStateTable()
  const representatives = new Set<number>()
  const observe = createObserver(views, groups, forwarderReach && createMissedWeight(ring.topology, forwarderReach))
  const getKind = createRangeClassifier(ring.topology, views, forwarderReach !== undefined)
  const stateByKind = new Map<number, number>()
  const getState = (replicas: Int32Array, position: number) => {
    const kind = getKind(replicas)
    const cached = stateByKind.get(kind)
    if (cached !== undefined) return cached
    const observation = observe(replicas, encoder)
    const state = table.intern(observation, position)
    if (table.states[state]!.position === position)
      for (const group of observation.listExamples()) representatives.add(group)
    if (kind >= 0) stateByKind.set(kind, state)
    return state
  }
  const stateByPosition = assignStates(encoder.getReplicas, getState, previous, ring.owners.length)
  for (let position = 0; position < stateByPosition.length; position++)
    table.states[stateByPosition[position]!]!.share += ring.shares ? ring.shares[position]! : 1 / ring.owners.length
  const states = table.states.map(({ share, position }): RangeState => {
    const replicas = [...encoder.getReplicas(position)]
    return { share, position, replicas, isFull: replicas.map((_, i) => encoder.isFull[i]!) }
  })
  return { states, stateByPosition, groups: [...representatives].sort((a, b) => a - b).map(group => groups[group]!) }
}

/** Looks only at ranges that may not be seen as they were with nothing lost, and once at each state that is kept. */
function assignStates(
  getReplicas: CountEncoder['getReplicas'],
  getState: (replicas: Int32Array, position: number) => number,
  { healthy, affected }: Omit<CondenseOptions, 'forwarderReach'>,
  size: number,
): Int32Array {
  const stateByPosition = new Int32Array(size)
  /** States by those that they were. */
  const newStates = new Int32Array(healthy ? healthy.states.length : 0).fill(-1)
  for (let position = 0; position < size; position++) {
    const replicas = getReplicas(position)
    const oldState = healthy && affected && !hasMarkedNode(affected, replicas) ? healthy.stateByPosition[position]! : -1
    const reused = oldState < 0 ? -1 : newStates[oldState]!
    const state = reused < 0 ? getState(replicas, position) : reused
    if (oldState >= 0) newStates[oldState] = state
    stateByPosition[position] = state
  }
  return stateByPosition
}

function hasMarkedNode(marked: Uint8Array, nodes: Int32Array): boolean {
  for (let i = 0; i < nodes.length; i++) if (marked[nodes[i]!]) return true
  return false
}

interface InternedState {
  readonly placed: number
  readonly counts: Float64Array
  /** The first one. */
  readonly position: number
  readonly id: number
  share: number
}

/** Ranges by what is seen of them. Hundreds of thousands are asked for: a text for each would be most of the work. */
function createStateTable() {
  const states: InternedState[] = []
  const byHash = new Map<number, InternedState[]>()
  return {
    states: states as readonly InternedState[],
    intern({ placed, counts, length }: Observation, position: number): number {
      let hash = placed | 0
      for (let i = 0; i < length; i++) hash = (Math.imul(hash, 31) + counts[i]!) | 0
      const bucket = byHash.get(hash)
      const existing = bucket?.find(candidate => {
        if (candidate.placed !== placed || candidate.counts.length !== length) return false
        for (let i = 0; i < length; i++) if (candidate.counts[i] !== counts[i]) return false
        return true
      })
      if (existing) return existing.id
      const state = { placed, counts: counts.slice(0, length), position, share: 0, id: states.length }
      states.push(state)
      if (bucket) bucket.push(state)
      else byHash.set(hash, [state])
      return state.id
    },
  }
}

interface CountEncoder {
  /** The same array each time. */
  getReplicas(position: number): Int32Array
  readonly isFull: readonly boolean[]
  /** What a live replica adds to the number that stands for all counts, by its place among the members and its node. */
  getWeight(index: number, node: number): number
  /** What one live replica of a datacenter adds, full or not. */
  getDatacenterWeight(datacenter: number): number
}

/** Counts of live and of full live replicas for each datacenter as one number; undefined where that gets too large. */
function createCountEncoder({ topology }: TokenRing, parts: readonly PlacementPart[]): CountEncoder | undefined {
  const replicaCount = parts.reduce((sum, part) => sum + part.replicaCount, 0)
  const isFull = parts.flatMap(part =>
    Array.from({ length: part.replicaCount }, (_, replica) => replica < part.fullCount),
  )
  const hasTransient = isFull.includes(false)
  const digits = hasTransient ? 2 * topology.datacenters.length : topology.datacenters.length
  if ((replicaCount + 1) ** digits > 2 ** 50) return undefined
  const powers = Array.from({ length: digits }, (_, digit) => (replicaCount + 1) ** digit)
  const replicas = new Int32Array(replicaCount)
  return {
    isFull,
    getReplicas(position) {
      let index = 0
      for (const part of parts) {
        const offset = part.indexOf[position]! * part.replicaCount
        for (let replica = 0; replica < part.replicaCount; replica++)
          replicas[index++] = part.replicas[offset + replica]!
      }
      return replicas
    },
    getDatacenterWeight: datacenter => powers[datacenter]!,
    getWeight(index, node) {
      const datacenter = topology.datacenterByNode[node]!
      const alive = powers[datacenter]!
      return hasTransient && isFull[index] ? alive + powers[topology.datacenters.length + datacenter]! : alive
    },
  }
}

/** What all groups see of one range. The same object each time: good until the next question. */
interface Observation {
  /** All replicas, as their weights add up. */
  placed: number
  /** The different counts that some group sees, ascending, twice each and one more for groups with the trait. */
  readonly counts: Float64Array
  length: number
  /** One group for each of the counts. */
  listExamples(): readonly number[]
}

/** What those replicas weigh that a coordinator reaches, and that miss its write as others pass it on. */
type MissedWeight = (replicas: Int32Array, reaches: Uint8Array, encoder: CountEncoder) => number

function createMissedWeight(
  { datacenters, datacenterByNode }: ClusterTopology,
  forwarderReach: ForwarderReach,
): MissedWeight {
  return (replicas, reaches, encoder) => {
    let weight = 0
    for (let datacenter = 0; datacenter < datacenters.length; datacenter++)
      weight +=
        encoder.getDatacenterWeight(datacenter) *
        countMissedReplicas(datacenter, replicas, { reaches, forwarderReach }, datacenterByNode)
    return weight
  }
}

function createObserver(
  views: ReachDeviations,
  groups: readonly CoordinatorClass[],
  getMissed: MissedWeight | undefined,
): (replicas: Int32Array, encoder: CountEncoder) => Observation {
  const { hasBatchlog, majority } = views
  const batchlogGroups = hasBatchlog.reduce((sum, flag) => sum + flag, 0)
  const counter = createDeviationCounter(views, groups.length)
  const { deviating, delta, hits } = counter
  /** A group that sees the count; -1 and -2 stand for the rest, without the trait and with it. */
  const example = new Int32Array(groups.length + 2)
  const observation: Observation = {
    placed: 0,
    counts: new Float64Array(groups.length + 2),
    length: 0,
    listExamples() {
      const taken = new Set(deviating.subarray(0, counter.length))
      return Array.from(example.subarray(0, observation.length), group =>
        group >= 0 ? group : hasBatchlog.findIndex((value, other) => value === -1 - group && !taken.has(other)),
      )
    },
  }
  const { counts } = observation
  const record = (count: number, group: number) => {
    let slot = observation.length
    while (slot > 0 && counts[slot - 1]! > count) slot--
    if (slot === 0 || counts[slot - 1] !== count) {
      for (let i = observation.length; i > slot; i--) {
        counts[i] = counts[i - 1]!
        example[i] = example[i - 1]!
      }
      counts[slot] = count
      observation.length++
    } else slot--
    example[slot] = group
  }
  return (replicas, encoder) => {
    counter.count(replicas, encoder)
    const { base, length } = counter
    observation.placed = counter.placed
    observation.length = 0
    let deviatingWithBatchlog = 0
    for (let i = 0; i < length; i++) {
      const group = deviating[i]!
      deviatingWithBatchlog += hasBatchlog[group]!
      // The only replica that is reached passes the write on to itself.
      const misses =
        getMissed && (base > 0 || hits[group]! > 1) ? getMissed(replicas, groups[group]!.reaches, encoder) : 0
      record((base + delta[group]! - misses) * 2 + hasBatchlog[group]!, group)
    }
    // The rest sees what most see.
    const majorityCount = base - (getMissed && base > 0 ? getMissed(replicas, majority, encoder) : 0)
    if (groups.length - batchlogGroups > length - deviatingWithBatchlog) record(majorityCount * 2, -1)
    if (batchlogGroups > deviatingWithBatchlog) record(majorityCount * 2 + 1, -2)
    return observation
  }
}

/** Counts for one range after the other, in the same arrays. */
interface DeviationCounter {
  count(replicas: Int32Array, encoder: CountEncoder): void
  /** All replicas, and those that most groups reach, as their weights add up. */
  placed: number
  base: number
  /** So many groups see some replica otherwise: the first of `touched`. */
  length: number
  readonly deviating: Int32Array
  /** By group: by how much its sum differs, and how many replicas it sees otherwise. */
  readonly delta: Float64Array
  readonly hits: Uint8Array
}

function createDeviationCounter({ majority, deviants, starts }: ReachDeviations, size: number): DeviationCounter {
  const deviating = new Int32Array(size)
  const delta = new Float64Array(size)
  const hits = new Uint8Array(size)
  const counter: DeviationCounter = {
    placed: 0,
    base: 0,
    length: 0,
    deviating,
    delta,
    hits,
    count(replicas, encoder) {
      for (let i = 0; i < counter.length; i++) hits[deviating[i]!] = 0
      let placed = 0
      let base = 0
      let length = 0
      for (let index = 0; index < replicas.length; index++) {
        const node = replicas[index]!
        const weight = encoder.getWeight(index, node)
        placed += weight
        if (majority[node]) base += weight
        const difference = majority[node] ? -weight : weight
        for (let entry = starts[node]!; entry < starts[node + 1]!; entry++) {
          const group = deviants[entry]!
          if (hits[group] === 0) {
            deviating[length++] = group
            delta[group] = 0
          }
          hits[group]!++
          delta[group]! += difference
        }
      }
      counter.placed = placed
      counter.base = base
      counter.length = length
    },
  }
  return counter
}
