/**
 * Replica patterns: equivalence classes of replica sets whose nodes belong to the same route classes.
 *
 * A result for one replica set holds for all sets with the same pattern. For a known ring, this file lists the patterns
 * that occur. For unknown tokens, it lists the patterns that some token assignment could produce.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import { boundReplicasPerRack } from '../failure/token-free-bounds.ts'
import { refinePartition } from '../replicas/range-states.ts'
import type { ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import {
  type ClusterTopology,
  getDatacenterRf,
  getReplicationKey,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import type { RingLayout } from '../ring/token-ring.ts'

export interface PatternReplica {
  readonly node: number
  readonly isFull: boolean
}

/** A pattern, represented by one replica set that has it. */
export interface ReplicaPattern {
  readonly replicas: readonly PatternReplica[]
  /** The ring positions that have this pattern. Undefined without a ring, or if all positions have it. */
  readonly positions?: readonly number[]
}

/** The class of each node, and the number of classes. */
export interface NodeEquivalenceClasses {
  readonly classByNode: Int32Array
  readonly classCount: number
}

/** A ring with more patterns has hardly any interchangeable nodes, and its patterns are not searched one by one. */
const maxRingPatterns = 3_000

/**
 * Lists the patterns that occur on a ring, or returns undefined if there are too many. Cached for the lifetime of the
 * placement, because every request needs the same patterns.
 */
export const listRingReplicaPatterns = memoizeWithKey(collectRingPatterns, (_ring, parts, { classByNode }) => [
  parts,
  classByNode,
])

function collectRingPatterns(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  { classByNode, classCount }: NodeEquivalenceClasses,
): readonly ReplicaPattern[] | undefined {
  const { topology } = ring
  const hasOneClassPerDatacenter = topology.ownersByDatacenter.every(owners =>
    owners.every(node => classByNode[node] === classByNode[owners[0]!]),
  )
  if (hasOneClassPerDatacenter && parts.every(part => part.datacenter !== undefined) && ring.owners.length > 0) {
    return [{ replicas: getPatternReplicas(parts, 0) }]
  }
  const patterns = new Map<string, { replicas: readonly PatternReplica[]; positions: number[] }>()
  for (const positions of groupPositionsByClasses(ring, parts, { classByNode, classCount })) {
    if (positions.length === 0) continue
    const replicas = getPatternReplicas(parts, positions[0]!)
    const key = replicas
      .map(({ node, isFull }) => classByNode[node]! * 2 + Number(isFull))
      .sort((a, b) => a - b)
      .join()
    const existing = patterns.get(key)
    if (existing) for (const position of positions) existing.positions.push(position)
    else patterns.set(key, { replicas, positions })
    if (patterns.size > maxRingPatterns) return undefined
  }
  return [...patterns.values()]
}

/** Groups the ring positions whose replicas have the same classes in the same order. */
function groupPositionsByClasses(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  { classByNode, classCount }: NodeEquivalenceClasses,
): readonly number[][] {
  let codes: Int32Array = new Int32Array(ring.owners.length)
  let count = 1
  for (const part of parts) {
    for (let replica = 0; replica < part.replicaCount; replica++) {
      const values = new Int32Array(ring.owners.length)
      for (let i = 0; i < values.length; i++)
        values[i] = classByNode[part.replicas[part.indexOf[i]! * part.replicaCount + replica]!]!
      const next = refinePartition(codes, count, values, classCount)
      codes = next.codes
      count = next.count
    }
  }
  const positions: number[][] = Array.from({ length: count }, () => [])
  for (let i = 0; i < codes.length; i++) positions[codes[i]!]!.push(i)
  return positions
}

export function getPatternReplicas(parts: readonly ReplicaPlacementPart[], position: number): PatternReplica[] {
  return parts.flatMap(part => {
    const offset = part.indexOf[position]! * part.replicaCount
    return Array.from({ length: part.replicaCount }, (_, replica) => ({
      node: part.replicas[offset + replica]!,
      isFull: replica < part.fullCount,
    }))
  })
}

// Unknown tokens

const maxPossiblePatterns = 300

/**
 * Lists every pattern that some token assignment produces. Returns undefined if there are too many, or if transient
 * replication leaves undecided which replicas are full. Cached for the lifetime of the classes, because every request
 * needs the same patterns.
 */
export const listPossibleReplicaPatterns = memoizeWithKey(enumeratePatterns, (_shape, replication, classByNode) => [
  classByNode,
  getReplicationKey(replication),
])

function enumeratePatterns(
  topology: ClusterTopology,
  replication: RingReplication,
  classByNode: Int32Array,
): readonly ReplicaPattern[] | undefined {
  if (replication.kind === 'simple') {
    const owners = topology.ownersByDatacenter.flat()
    const replicaCount = Math.min(replication.rf.total, owners.length)
    if (replication.rf.transient > 0) return undefined
    return enumerateChoices([{ owners, min: replicaCount, max: replicaCount }], replicaCount, classByNode)?.map(
      toPattern,
    )
  }

  if ([...replication.rfByDatacenter.values()].some(rf => rf.transient > 0)) return undefined
  let replicaSets: readonly (readonly number[])[] = [[]]
  for (const [datacenter, name] of topology.datacenters.entries()) {
    const rf = getDatacenterRf(replication, name)
    const racks = topology.racksByDatacenter[datacenter]!
    const bounds = boundReplicasPerRack(
      rf,
      racks.map(owners => owners.length),
    )

    const replicaCount = Math.min(rf, topology.ownersByDatacenter[datacenter]!.length)
    const localChoices = enumerateChoices(
      racks.map((owners, rack) => ({ owners, ...bounds[rack]! })),
      replicaCount,
      classByNode,
    )
    if (!localChoices || replicaSets.length * localChoices.length > maxPossiblePatterns) return undefined
    replicaSets = replicaSets.flatMap(prefix => localChoices.map(suffix => [...prefix, ...suffix]))
  }

  return replicaSets.map(toPattern)
}

function toPattern(nodes: readonly number[]): ReplicaPattern {
  return { replicas: nodes.map(node => ({ node, isFull: true })) }
}

/** Nodes of which at least `min` and at most `max` are replicas of a range. */
interface NodePool {
  readonly owners: readonly number[]
  readonly min: number
  readonly max: number
}

/**
 * Lists one choice of `replicaCount` nodes for each distinct multiset of classes. Returns undefined above the limit.
 */
function enumerateChoices(
  pools: readonly NodePool[],
  replicaCount: number,
  classByNode: Int32Array,
): readonly (readonly number[])[] | undefined {
  if (boundChoiceCount(pools, classByNode) > maxPossiblePatterns) return undefined
  let choices: readonly (readonly number[])[] = [[]]
  for (const pool of pools) {
    const poolChoices = enumeratePoolChoices(pool, classByNode)
    if (poolChoices.length * choices.length > 100 * maxPossiblePatterns) return undefined
    const next = new Map<string, readonly number[]>()
    for (const prefix of choices) {
      for (const suffix of poolChoices) {
        const nodes = [...prefix, ...suffix]
        if (nodes.length <= replicaCount) next.set(getPatternKey(nodes, classByNode), nodes)
      }
    }
    choices = [...next.values()]
  }
  const complete = choices.filter(nodes => nodes.length === replicaCount)
  return complete.length > maxPossiblePatterns ? undefined : complete
}

/**
 * Returns a lower bound on the number of choices without enumerating them. A pool that must contribute nodes can
 * contribute one of any of its classes, independently of the other pools.
 */
function boundChoiceCount(pools: readonly NodePool[], classByNode: Int32Array): number {
  const classesByPool = pools.map(({ owners }) => new Set(owners.map(node => classByNode[node]!)))
  const allClasses = new Set(classesByPool.flatMap(classes => [...classes]))
  // If pools share classes, different choices can have the same pattern.
  if (sumBy(classesByPool, ({ size }) => size) > allClasses.size) return 0
  return pools.reduce(
    (product, { min, max }, pool) => (min > 0 ? product * Math.ceil(classesByPool[pool]!.size / max) : product),
    1,
  )
}

function enumeratePoolChoices({ owners, min, max }: NodePool, classByNode: Int32Array): readonly (readonly number[])[] {
  const byClass = new Map<number, number[]>()
  for (const node of owners) byClass.set(classByNode[node]!, [...(byClass.get(classByNode[node]!) ?? []), node])
  let choices: readonly (readonly number[])[] = [[]]
  for (const classMembers of byClass.values()) {
    choices = choices.flatMap(prefix => {
      const maxCount = Math.min(classMembers.length, max - prefix.length)
      return Array.from({ length: maxCount + 1 }, (_, count) => [...prefix, ...classMembers.slice(0, count)])
    })
    // Stop early. The caller also gives up at this many choices.
    if (choices.length > 100 * maxPossiblePatterns) break
  }
  return choices.length > 100 * maxPossiblePatterns ? choices : choices.filter(nodes => nodes.length >= min)
}

function getPatternKey(nodes: readonly number[], classByNode: Int32Array): string {
  return nodes
    .map(node => classByNode[node]!)
    .sort((a, b) => a - b)
    .join()
}
