/**
 * Replica sets told apart by the classes of their members only: what holds for one holds for its like. Of a known ring
 * those that occur; without tokens those that some assignment of tokens could make.
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import { copiesByRack } from '../failure/token-free-bounds.ts'
import { refine } from '../replicas/range-states.ts'
import type { PlacementPart } from '../replicas/replica-placement.ts'
import { type ClusterShape, factorIn, type PlacedReplication, replicationKey } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import type { Member } from './path-coordinators.ts'

export interface Pattern {
  readonly members: readonly Member[]
  /** Ring positions with such a set; undefined without a ring, or where all positions have it. */
  readonly positions?: readonly number[]
}

/** Classes of nodes by node, and how many there are. */
export interface NodeClasses {
  readonly classOf: Int32Array
  readonly classes: number
}

/** More patterns than these are not looked at one by one: hardly two nodes are alike. */
const mostPatternsOfRing = 3_000

/** Undefined where they are too many. Kept for as long as the placement: every request asks for the same. */
export const patternsOfRing = memoizeWithKey(occurringPatterns, (_ring, parts, { classOf }) => [parts, classOf])

function occurringPatterns(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  { classOf, classes }: NodeClasses,
): readonly Pattern[] | undefined {
  const { shape } = ring
  const oneClass = shape.ownersOfDatacenter.every(owners => owners.every(node => classOf[node] === classOf[owners[0]!]))
  if (oneClass && parts.every(part => part.datacenter !== undefined) && ring.owners.length > 0) {
    return [{ members: membersAt(parts, 0) }]
  }
  const alike = new Map<string, { members: readonly Member[]; positions: number[] }>()
  for (const here of positionsByClasses(ring, parts, { classOf, classes })) {
    if (here.length === 0) continue
    const members = membersAt(parts, here[0]!)
    const key = members
      .map(({ node, full }) => classOf[node]! * 2 + Number(full))
      .sort((a, b) => a - b)
      .join()
    const known = alike.get(key)
    if (known) for (const position of here) known.positions.push(position)
    else alike.set(key, { members, positions: here })
    if (alike.size > mostPatternsOfRing) return undefined
  }
  return [...alike.values()]
}

/** Positions whose replicas are of the same classes in the same order. */
function positionsByClasses(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  { classOf, classes }: NodeClasses,
): readonly number[][] {
  let codes: Int32Array = new Int32Array(ring.owners.length)
  let count = 1
  for (const part of parts) {
    for (let c = 0; c < part.copies; c++) {
      const values = new Int32Array(ring.owners.length)
      for (let i = 0; i < values.length; i++) values[i] = classOf[part.members[part.indexOf[i]! * part.copies + c]!]!
      const next = refine(codes, count, values, classes)
      codes = next.codes
      count = next.count
    }
  }
  const positions: number[][] = Array.from({ length: count }, () => [])
  for (let i = 0; i < codes.length; i++) positions[codes[i]!]!.push(i)
  return positions
}

export function membersAt(parts: readonly PlacementPart[], position: number): Member[] {
  return parts.flatMap(part => {
    const from = part.indexOf[position]! * part.copies
    return Array.from({ length: part.copies }, (_, c) => ({ node: part.members[from + c]!, full: c < part.full }))
  })
}

// Without tokens

const mostPatterns = 300

/**
 * Every pattern that some assignment of tokens makes; undefined where they are too many, or transient copies leave open
 * which node is full. Kept for as long as the classes: every request asks for the same.
 */
export const possiblePatterns = memoizeWithKey(patternsWithoutTokens, (_shape, replication, classOf) => [
  classOf,
  replicationKey(replication),
])

function patternsWithoutTokens(
  shape: ClusterShape,
  replication: PlacedReplication,
  classOf: Int32Array,
): readonly Pattern[] | undefined {
  if (replication.kind === 'simple') {
    const owners = shape.ownersOfDatacenter.flat()
    const copies = Math.min(replication.factor.all, owners.length)
    if (replication.factor.transient > 0) return undefined
    return choices([{ owners, least: copies, most: copies }], copies, classOf)?.map(patternOf)
  }
  if ([...replication.factors.values()].some(factor => factor.transient > 0)) return undefined
  let all: readonly (readonly number[])[] = [[]]
  for (const [datacenter, name] of shape.datacenters.entries()) {
    const factor = factorIn(replication, name)
    const racks = shape.ownersOfRack.filter((_, rack) => shape.racks[rack]!.datacenter === datacenter)
    const bounds = copiesByRack(
      factor,
      racks.map(owners => owners.length),
    )
    const copies = Math.min(factor, shape.ownersOfDatacenter[datacenter]!.length)
    const here = choices(
      racks.map((owners, rack) => ({ owners, ...bounds[rack]! })),
      copies,
      classOf,
    )
    if (!here || all.length * here.length > mostPatterns) return undefined
    all = all.flatMap(before => here.map(more => [...before, ...more]))
  }
  return all.map(patternOf)
}

function patternOf(nodes: readonly number[]): Pattern {
  return { members: nodes.map(node => ({ node, full: true })) }
}

/** Nodes of which a range takes at least and at most so many. */
interface Pool {
  readonly owners: readonly number[]
  readonly least: number
  readonly most: number
}

/** One choice of nodes for each different way to take so many by class; undefined above the limit. */
function choices(
  pools: readonly Pool[],
  copies: number,
  classOf: Int32Array,
): readonly (readonly number[])[] | undefined {
  if (leastChoices(pools, classOf) > mostPatterns) return undefined
  let found: readonly (readonly number[])[] = [[]]
  for (const pool of pools) {
    const taken = choicesOfPool(pool, classOf)
    if (taken.length * found.length > 100 * mostPatterns) return undefined
    const next = new Map<string, readonly number[]>()
    for (const before of found) {
      for (const more of taken) {
        const nodes = [...before, ...more]
        if (nodes.length <= copies) next.set(keyOf(nodes, classOf), nodes)
      }
    }
    found = [...next.values()]
  }
  const whole = found.filter(nodes => nodes.length === copies)
  return whole.length > mostPatterns ? undefined : whole
}

/**
 * There are at least so many choices, without trying them: a pool that must give some nodes can give one of each class,
 * whatever the others give.
 */
function leastChoices(pools: readonly Pool[], classOf: Int32Array): number {
  const classesOf = pools.map(({ owners }) => new Set(owners.map(node => classOf[node]!)))
  const all = new Set(classesOf.flatMap(classes => [...classes]))
  // Where pools share classes, different choices may be alike.
  if (classesOf.reduce((sum, { size }) => sum + size, 0) > all.size) return 0
  return pools.reduce(
    (product, { least, most }, pool) => (least > 0 ? product * Math.ceil(classesOf[pool]!.size / most) : product),
    1,
  )
}

function choicesOfPool({ owners, least, most }: Pool, classOf: Int32Array): readonly (readonly number[])[] {
  const byClass = new Map<number, number[]>()
  for (const node of owners) byClass.set(classOf[node]!, [...(byClass.get(classOf[node]!) ?? []), node])
  let taken: readonly (readonly number[])[] = [[]]
  for (const alike of byClass.values()) {
    taken = taken.flatMap(before => {
      const more = Math.min(alike.length, most - before.length)
      return Array.from({ length: more + 1 }, (_, count) => [...before, ...alike.slice(0, count)])
    })
    // Far too many already: whoever asks gives up on so many, too.
    if (taken.length > 100 * mostPatterns) break
  }
  return taken.length > 100 * mostPatterns ? taken : taken.filter(nodes => nodes.length >= least)
}

function keyOf(nodes: readonly number[], classOf: Int32Array): string {
  return nodes
    .map(node => classOf[node]!)
    .sort((a, b) => a - b)
    .join()
}
