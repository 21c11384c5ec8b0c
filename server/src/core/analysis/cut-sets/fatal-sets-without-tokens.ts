/** Smallest fatal sets when tokens are not known: what racks and factors alone decide. */

import type { Interval } from '../failure/interval.ts'
import { copiesByRack } from '../failure/token-free-bounds.ts'
import { neededOf } from '../requests/request-answer.ts'
import { type ClusterShape, factorIn, type PlacedReplication, type ReplicationFactor } from '../ring/cluster-shape.ts'
import { smallestSets } from './co-occurrence.ts'
import type { FatalRows } from './cut-set-rows.ts'
import {
  countsIn,
  type FatalSets,
  type HostUnitKind,
  type Need,
  named,
  type UnitQuestion,
  unitsOf,
} from './unit-rows.ts'

/**
 * Sizes from the racks alone. Nodes: each holds at most one replica of a range, so the size is exact and only the sets
 * are unknown. Racks: exact where every assignment puts as many copies on each rack. Datacenters: exact with
 * NetworkTopologyStrategy.
 */
export function fatalSetsWithoutTokens(question: UnitQuestion, needs: readonly Need[]): FatalSets {
  const byCopies = fatalToCopies(question, needs)
  const full = needs.find(need => need.fullOnly)
  if (!full || byCopies.size === 0) return byCopies
  const { kind, client, replication } = question
  if (kind === 'datacenters' && full.datacenter === client && replication.kind !== 'simple') return byCopies
  const isLocalSimple = replication.kind === 'simple' && full.datacenter !== null
  // Which copies are the full ones is the tokens' matter: one unit may hold all of them, and each node holds one.
  const fewest = kind === 'nodes' ? fullCopies(question, full) : 1
  const atLeast = isLocalSimple ? 0 : Math.min(fewest, byCopies.size ?? byCopies.atLeast ?? fewest)
  if (atLeast === byCopies.size) return byCopies
  const isExact = kind === 'nodes' && !isLocalSimple
  return isExact
    ? { size: atLeast, count: null, sets: [], basis: 'exact' }
    : { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}

/** Full copies of every range that count. */
function fullCopies({ shape, replication }: UnitQuestion, need: Need): number {
  const full = ({ all, transient }: ReplicationFactor, nodes: number) => {
    const placed = Math.min(all, nodes)
    // With fewer nodes than copies there are fewer transient ones.
    return placed - Math.max(0, transient - (all - placed))
  }
  if (replication.kind === 'simple') return full(replication.factor, shape.ownersOfDatacenter.flat().length)
  return [...replication.factors]
    .filter(([name]) => countsIn(need, name))
    .reduce(
      (sum, [name, factor]) =>
        sum + full(factor, shape.ownersOfDatacenter[shape.datacenters.indexOf(name)]?.length ?? 0),
      0,
    )
}

function fatalToCopies(question: UnitQuestion, needs: readonly Need[]): FatalSets {
  const { shape, replication, kind } = question
  const copies = shape.datacenters.map((name, d) =>
    Math.min(factorIn(replication, name), shape.ownersOfDatacenter[d]!.length),
  )
  if (replication.kind === 'simple') return simpleWithoutTokens(question, needs)
  const forced = forcedRow(shape, replication, copies, kind)
  if (forced) return fatalToRow(question, forced, needs)
  let least = Number.POSITIVE_INFINITY
  let most = Number.POSITIVE_INFINITY
  for (const need of needs) {
    if (need.fullOnly) continue
    const inScope = shape.datacenters.flatMap((name, d) => (countsIn(need, name) ? [d] : []))
    const placed = inScope.reduce((sum, d) => sum + copies[d]!, 0)
    const enough = placed - neededOf(need.needed, placed) + 1
    if (enough <= 0) return { size: 0, count: 1, sets: [[]], basis: 'exact' }
    if (enough > placed) continue
    const sizes = kind === 'nodes' ? { least: enough, most: enough } : racksFor(shape, replication, inScope, enough)
    least = Math.min(least, sizes.least)
    most = Math.min(most, sizes.most)
  }
  if (least === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  return { size: least, count: null, sets: [], basis: least === most ? 'exact' : 'bounds' }
}

/** Every range has its replicas on as many of each unit as the row says. */
function fatalToRow(question: UnitQuestion, row: readonly number[], needs: readonly Need[]): FatalSets {
  const { shape, kind, client } = question
  const units = unitsOf(shape, kind, client)
  const fatal = needs.map((need): FatalRows => {
    const elements = row.filter(node => countsIn(need, shape.nodes[node]!.datacenter))
    const rows = {
      rows: elements.length > 0 ? 1 : 0,
      sources: [{ elements: Int32Array.from(elements), width: elements.length }],
      unitOf: units.of,
      units: units.names.length,
    }
    return { rows, needed: count => (need.fullOnly ? 0 : neededOf(need.needed, count)) }
  })
  const sets = named(question, smallestSets(fatal))
  // The sets are sure; how many there are is said for known tokens only.
  return sets.size ? { ...sets, count: null } : sets
}

/**
 * The racks that hold `enough` copies of some range: the fewest when copies lie as close together as some assignment of
 * tokens puts them, and when they are spread as evenly as they can be, which no assignment undercuts.
 */
function racksFor(
  shape: ClusterShape,
  replication: PlacedReplication,
  datacenters: readonly number[],
  enough: number,
): { readonly least: number; readonly most: number } {
  const close: number[] = []
  const even: number[] = []
  for (const datacenter of datacenters) {
    const racks = shape.ownersOfRack.flatMap((owners, rack) =>
      shape.racks[rack]!.datacenter === datacenter ? [owners.length] : [],
    )
    const factor = factorIn(replication, shape.datacenters[datacenter]!)
    const bounds = copiesByRack(factor, racks)
    const copies = Math.min(factor, shape.ownersOfDatacenter[datacenter]!.length)
    close.push(...copiesCloseTogether(bounds, copies))
    even.push(...copiesSpread(bounds, copies))
  }
  return { least: fewestThatHold(close, enough), most: fewestThatHold(even, enough) }
}

function copiesCloseTogether(bounds: readonly Interval[], copies: number): readonly number[] {
  let left = copies - bounds.reduce((sum, { least }) => sum + least, 0)
  return [...bounds]
    .sort((a, b) => b.most - a.most)
    .map(({ least, most }) => {
      const more = Math.min(left, most - least)
      left -= more
      return least + more
    })
}

function copiesSpread(bounds: readonly Interval[], copies: number): readonly number[] {
  const held = bounds.map(({ least }) => least)
  for (let left = copies - held.reduce((sum, each) => sum + each, 0); left > 0; left--) {
    const open = [...held.keys()].filter(rack => held[rack]! < bounds[rack]!.most)
    const emptiest = open.reduce((a, b) => (held[b]! < held[a]! ? b : a))
    held[emptiest]!++
  }
  return held
}

function fewestThatHold(held: readonly number[], enough: number): number {
  let left = enough
  let racks = 0
  for (const copies of [...held].sort((a, b) => b - a)) {
    if (left <= 0) break
    left -= copies
    racks++
  }
  return racks
}

/**
 * One node for each replica, standing for its unit, where tokens decide nothing: every assignment places as many copies
 * on each unit.
 */
function forcedRow(
  shape: ClusterShape,
  replication: PlacedReplication,
  copies: readonly number[],
  kind: HostUnitKind,
): readonly number[] | undefined {
  const row: number[] = []
  for (let d = 0; d < shape.datacenters.length; d++) {
    const owners = shape.ownersOfDatacenter[d]!
    if (copies[d] === 0) continue
    if (copies[d] === owners.length) row.push(...owners)
    else if (kind === 'datacenters') row.push(...owners.slice(0, copies[d]))
    else if (kind === 'nodes') return undefined
    else {
      const racks = shape.ownersOfRack.filter((_, rack) => shape.racks[rack]!.datacenter === d)
      const bounds = copiesByRack(
        factorIn(replication, shape.datacenters[d]!),
        racks.map(each => each.length),
      )
      if (bounds.some(bound => bound.least !== bound.most)) return undefined
      bounds.forEach((bound, rack) => {
        row.push(...racks[rack]!.slice(0, bound.most))
      })
    }
  }
  return row
}

/** SimpleStrategy ignores places: any nodes may hold a range together. */
function simpleWithoutTokens(question: UnitQuestion, needs: readonly Need[]): FatalSets {
  const { shape, replication, kind } = question
  const nodes = shape.ownersOfDatacenter.flat().length
  const copies = Math.min(factorIn(replication, ''), nodes)
  let least = Number.POSITIVE_INFINITY
  let certain = true
  for (const need of needs) {
    if (need.fullOnly) continue
    const scope = need.datacenter === null ? undefined : shape.datacenters.indexOf(need.datacenter)
    // A range may have none of its replicas in the datacenter, unless there are too few nodes elsewhere.
    const local =
      scope === undefined ? copies : Math.max(0, copies - (nodes - (shape.ownersOfDatacenter[scope]?.length ?? 0)))
    const enough = Math.max(0, local - neededOf(need.needed, local) + 1)
    if (enough > local) continue
    const units = fewestUnitsWith(question, scope, enough)
    if (units < least) {
      least = units
      certain = scope === undefined && (kind === 'nodes' || copies === nodes)
    }
  }
  if (least === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  const already = least === 0 && certain
  return { size: least, count: already ? 1 : null, sets: already ? [[]] : [], basis: certain ? 'exact' : 'bounds' }
}

/** The fewest units that have so many nodes (of one datacenter, where it is given) together. */
function fewestUnitsWith({ shape, kind, client }: UnitQuestion, scope: number | undefined, nodes: number): number {
  const units = unitsOf(shape, kind, client)
  const sizes = new Map<number, number>()
  for (const [datacenter, owners] of shape.ownersOfDatacenter.entries()) {
    if (scope !== undefined && datacenter !== scope) continue
    for (const node of owners) {
      const unit = units.of[node]!
      if (unit >= 0) sizes.set(unit, (sizes.get(unit) ?? 0) + 1)
    }
  }
  const all = [...sizes.values()]
  return all.reduce((sum, size) => sum + size, 0) < nodes ? Number.POSITIVE_INFINITY : fewestThatHold(all, nodes)
}
