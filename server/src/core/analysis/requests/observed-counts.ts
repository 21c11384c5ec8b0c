/**
 * Lists the distinct counts of live replicas that the coordinators see for one token range. The counts of all
 * datacenters are encoded in one number, so that ranges can be compared without allocating anything.
 */

import { sum, sumBy } from '../../collections/lists.ts'
import { countReplicasMissingWrite, type ForwarderReach } from '../network/forwarded-writes.ts'
import type { ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import type { ReachabilityDeviations } from './deviating-coordinators.ts'
import type { CoordinatorClass } from './range-evaluation.ts'

export interface CountEncoder {
  /** Returns the replicas of a position. Reuses one array. */
  getReplicas(position: number): Int32Array
  readonly isFull: readonly boolean[]
  /** Returns what a live replica adds to the encoded counts, given its index in the replica set and its node. */
  getWeight(index: number, node: number): number
  /** Returns what one live replica in a datacenter adds, not counting the digit for full replicas. */
  getDatacenterWeight(datacenter: number): number
}

/**
 * Encodes the live and the full live replicas of each datacenter as the digits of one number. Returns undefined if that
 * number would be too large.
 */
export function createCountEncoder(
  { topology }: RingLayout,
  parts: readonly ReplicaPlacementPart[],
): CountEncoder | undefined {
  const replicaCount = sumBy(parts, part => part.replicaCount)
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

/** The counts that all groups see for one range. The object is reused, so it is only valid until the next call. */
export interface Observation {
  /** The total weight of all replicas. */
  placed: number
  /** The distinct encoded counts, in ascending order. Each is doubled, plus 1 if the group can store a batchlog. */
  readonly counts: Float64Array
  length: number
  /** Returns one group for each of the counts. */
  listExamples(): readonly number[]
}

/** Returns the total weight of the replicas that a coordinator reaches but that miss its forwarded write. */
type MissedWeight = (replicas: Int32Array, reaches: Uint8Array, encoder: CountEncoder) => number

export function createMissedWeight(
  { datacenters, datacenterByNode }: ClusterTopology,
  forwarderReach: ForwarderReach,
): MissedWeight {
  return (replicas, reaches, encoder) => {
    let weight = 0
    for (let datacenter = 0; datacenter < datacenters.length; datacenter++)
      weight +=
        encoder.getDatacenterWeight(datacenter) *
        countReplicasMissingWrite(datacenter, replicas, { reaches, forwarderReach }, datacenterByNode)
    return weight
  }
}

/**
 * Returns a function that lists the distinct counts of live replicas that the coordinator groups see for one range. It
 * visits only the groups that differ from the majority on one of the replicas, and allocates nothing.
 */
export function createObserver(
  views: ReachabilityDeviations,
  groups: readonly CoordinatorClass[],
  getMissed: MissedWeight | undefined,
): (replicas: Int32Array, encoder: CountEncoder) => Observation {
  const { hasBatchlog, majority } = views
  const batchlogGroups = sum(hasBatchlog)
  const counter = createDeviationCounter(views, groups.length)
  const { deviating, delta, hits } = counter

  /** A group that sees each count. -1 and -2 mean any group with the majority view, without and with a batchlog. */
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

  // Inserts a count into the sorted array unless it is there already, and notes the group as its example.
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
      // If only one replica is reachable, it is the forwarder and cannot miss the write.
      const misses =
        getMissed && (base > 0 || hits[group]! > 1) ? getMissed(replicas, groups[group]!.reaches, encoder) : 0
      record((base + delta[group]! - misses) * 2 + hasBatchlog[group]!, group)
    }

    // All other groups have the majority view.
    const majorityCount = base - (getMissed && base > 0 ? getMissed(replicas, majority, encoder) : 0)
    if (groups.length - batchlogGroups > length - deviatingWithBatchlog) record(majorityCount * 2, -1)
    if (batchlogGroups > deviatingWithBatchlog) record(majorityCount * 2 + 1, -2)
    return observation
  }
}

/** Computes how each group's counts differ from the majority view. The arrays are reused for each range. */
interface DeviationCounter {
  count(replicas: Int32Array, encoder: CountEncoder): void
  /** The total weight of all replicas, and of those that the majority of groups reach. */
  placed: number
  base: number
  /** The number of groups that deviate on some replica. They are the first entries of `deviating`. */
  length: number
  readonly deviating: Int32Array
  /** For each group, the difference in total weight and the number of replicas on which it deviates. */
  readonly delta: Float64Array
  readonly hits: Uint8Array
}

function createDeviationCounter(
  { majority, deviants, starts }: ReachabilityDeviations,
  size: number,
): DeviationCounter {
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
