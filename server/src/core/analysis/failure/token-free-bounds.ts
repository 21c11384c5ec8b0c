/**
 * What holds for every assignment of tokens: how many replicas of any range a loss can take at least and at most, from
 * racks alone. With racks >= factor a rack holds at most one copy of a range (exactly one when equal). With fewer racks
 * than R' = min(factor, nodes), a rack with n nodes holds between max(1, R' - the other racks' nodes) and min(n, R' -
 * racks + 1).
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import type { Operation } from '../requests/consistency-level.ts'
import { answerTo, type CoordinatorView } from '../requests/request-answer.ts'
import type { Check } from '../requests/request-checks.ts'
import { type CoordinatorClass, type Requirement, requiredBy } from '../requests/verdict-of-ranges.ts'
import {
  type ClusterShape,
  factorIn,
  type PlacedReplication,
  type ReplicationFactor,
  replicationKey,
} from '../ring/cluster-shape.ts'
import type { Interval } from './interval.ts'
import type { LossReason } from './outcome.ts'
import { fewestTaking, takingWithin } from './passed-on-bounds.ts'

/** What a request needs, and where the copies lie that count for it. */
export interface BoundedRequest {
  readonly operation?: Operation
  readonly checks: readonly Check[]
  readonly copies: PlacedReplication
}

export interface BoundedVerdict {
  readonly verdict: 'survives' | 'fails'
  readonly required: readonly Requirement[]
  readonly dependsOnCoordinator: boolean
  readonly reason: Extract<LossReason, { kind: 'bounds' }>
}

/**
 * Copies of any one range that the racks of a datacenter can hold, in the order of `racks`: `nodes` token owners each.
 */
export function copiesByRack(factor: number, racks: readonly number[]): readonly Interval[] {
  const nodes = racks.reduce((sum, each) => sum + each, 0)
  const copies = Math.min(factor, nodes)
  const filled = racks.filter(each => each > 0).length
  return racks.map(each => {
    if (each === 0 || copies <= 0) return { least: 0, most: 0 }
    if (filled >= copies) return { least: filled === copies ? 1 : 0, most: 1 }
    return { least: Math.max(1, copies - (nodes - each)), most: Math.min(each, copies - filled + 1) }
  })
}

/** Live copies of any one range in a datacenter whose racks have so many token owners, of which so many are alive. */
export function liveCopies(
  factor: number,
  racks: readonly { readonly nodes: number; readonly alive: number }[],
): Interval {
  const bounds = copiesByRack(
    factor,
    racks.map(rack => rack.nodes),
  )
  const copies = Math.min(
    factor,
    racks.reduce((sum, rack) => sum + rack.nodes, 0),
  )
  return {
    least:
      copies -
      mostOf(
        copies,
        bounds,
        racks.map(rack => rack.nodes - rack.alive),
      ),
    most: mostOf(
      copies,
      bounds,
      racks.map(rack => rack.alive),
    ),
  }
}

/** The most copies that can lie on marked nodes: `marked` of each rack, within each rack's bounds. */
function mostOf(copies: number, bounds: readonly Interval[], marked: readonly number[]): number {
  let on = 0
  let left = copies
  bounds.forEach((bound, rack) => {
    on += Math.min(bound.least, marked[rack]!)
    left -= bound.least
  })
  bounds.forEach((bound, rack) => {
    const more = Math.min(left, Math.max(0, Math.min(bound.most, marked[rack]!) - bound.least))
    on += more
    left -= more
  })
  return on
}

/** `survives` or `fails` where every assignment of tokens agrees; undefined where it depends on the tokens. */
export function boundsOf(
  shape: ClusterShape,
  groups: readonly CoordinatorClass[],
  request: BoundedRequest,
): BoundedVerdict | undefined {
  const { checks, copies } = request
  const viewsOfGroups = viewsByGroup(shape, copies, groups)
  const answers = groups.map((group, at) => {
    const views = viewsOfGroups[at]!
    return { group, views, ok: views.map(view => answerTo(checks, view).kind === 'ok') }
  })
  const leads = isLedByAny(shape, groups, request)
  const serves = ({ ok }: (typeof answers)[number]) => ok.every(Boolean)
  const sure = leads && !answers.every(serves) ? undefined : answers.find(serves)
  if (!sure && answers.some(each => each.ok.some(Boolean))) return undefined
  const shown = sure ?? answers[0]
  if (!shown) return undefined
  const worst = shown.views[0]!
  const check = checks.find(each => answerTo([each], worst).kind !== 'ok') ?? checks[checks.length - 1]!
  const seenBy = { group: shown.group, datacenter: shape.nodes[shown.group.coordinators[0]!]!.datacenter }
  const required = requiredBy(check, worst, seenBy)
  const verdict = sure ? 'survives' : 'fails'
  // Some assignment of tokens leaves another coordinator short of some range.
  const short = sure && answers.find(each => !each.ok.every(Boolean))
  return {
    verdict,
    required,
    dependsOnCoordinator: short !== undefined || (leads && !isWhole(groups)),
    reason: {
      kind: 'bounds',
      verdict,
      check,
      required,
      most: requiredBy(check, shown.views.at(-1)!, seenBy),
      ...(short ? { differ: [sure.group.coordinators[0]!, short.group.coordinators[0]!] } : {}),
    },
  }
}

/** Whether some replica of the coordinators' datacenter writes a counter first, and which one is the tokens' matter. */
function isLedByAny(
  { datacenterOf, ownersOfDatacenter, datacenters }: ClusterShape,
  groups: readonly CoordinatorClass[],
  { operation, copies }: BoundedRequest,
): boolean {
  if (operation !== 'counter' || groups.length === 1) return false
  const local = datacenterOf[groups[0]!.coordinators[0]!]!
  const factor = factorIn(copies, datacenters[local]!)
  return factor > 0 && (copies.kind === 'simple' || factor < ownersOfDatacenter[local]!.length)
}

/** Whether all coordinators reach each other. */
function isWhole(groups: readonly CoordinatorClass[]): boolean {
  return groups.every(({ reaches }) => groups.every(other => reaches[other.coordinators[0]!] === 1))
}

type ViewsByGroup = readonly (readonly CoordinatorView[])[]

/** Kept where coordinators are many: every level asks for the same. */
function viewsByGroup(
  shape: ClusterShape,
  replication: PlacedReplication,
  groups: readonly CoordinatorClass[],
): ViewsByGroup {
  if (groups.length === 1) return [possibleViews(shape, replication, groups[0]!)]
  return memoizedViews(shape, replication, groups)
}

const memoizedViews = memoizeWithKey(
  (shape: ClusterShape, replication: PlacedReplication, groups: readonly CoordinatorClass[]): ViewsByGroup =>
    groups.map(group => possibleViews(shape, replication, group)),
  (_shape, replication, groups) => [groups, replicationKey(replication)],
)

/**
 * Views that some range under some assignment could give, from the worst on: with NetworkTopologyStrategy the worst and
 * the best are enough.
 */
function possibleViews(
  shape: ClusterShape,
  replication: PlacedReplication,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  if (replication.kind === 'simple') return simpleViews(shape, replication.factor, group)
  const places = shape.datacenters.map((name, datacenter) => {
    const factor = replication.factors.get(name) ?? { all: 0, transient: 0 }
    const placed = Math.min(factor.all, shape.ownersOfDatacenter[datacenter]!.length)
    const live = liveCopiesIn(shape, datacenter, { copies: factor.all, placed, group })
    const taking = takingWithin(shape, datacenter, group, { live, placed })
    return { live, taking, placed, transient: transientAmong(factor, placed) }
  })
  const sumOf = (count: (place: (typeof places)[number]) => number) => (datacenter: string | null) => {
    if (datacenter === null) return places.reduce((sum, place) => sum + count(place), 0)
    const place = places[shape.datacenters.indexOf(datacenter)]
    return place ? count(place) : 0
  }
  const local = { localNodes: group.localNodes, localAlive: group.localAlive, everyNode: group.everyNode }
  const placed = sumOf(place => place.placed)
  return [
    {
      alive: sumOf(({ live }) => live.least),
      taking: sumOf(({ taking }) => taking.least),
      fullAlive: sumOf(({ live, transient }) => Math.max(0, live.least - transient)),
      placed,
      ...local,
    },
    {
      alive: sumOf(({ live }) => live.most),
      taking: sumOf(({ taking }) => taking.most),
      fullAlive: sumOf(({ live, ...place }) => Math.min(live.most, place.placed - place.transient)),
      placed,
      ...local,
    },
  ]
}

/** Live copies of any one range in a datacenter, as the coordinators see it. */
function liveCopiesIn(
  { ownersOfDatacenter, ownersOfRack, racks }: ClusterShape,
  datacenter: number,
  { copies, placed, group }: { readonly copies: number; readonly placed: number; readonly group: CoordinatorClass },
): Interval {
  const aliveOf = (nodes: readonly number[]) => nodes.reduce((sum, node) => sum + group.reaches[node]!, 0)
  const alive = aliveOf(ownersOfDatacenter[datacenter]!)
  // Most datacenters are untouched by a loss: racks make no difference there.
  if (alive === ownersOfDatacenter[datacenter]!.length) return { least: placed, most: placed }
  if (alive === 0) return { least: 0, most: 0 }
  return liveCopies(
    copies,
    ownersOfRack.flatMap((nodes, rack) =>
      racks[rack]!.datacenter === datacenter ? [{ nodes: nodes.length, alive: aliveOf(nodes) }] : [],
    ),
  )
}

/** Copies that nobody places for want of nodes are transient ones. */
function transientAmong({ all, transient }: ReplicationFactor, placed: number): number {
  return Math.max(0, transient - (all - placed))
}

/** How the copies of a range may be split between the datacenter of the coordinators and the others. */
interface Split {
  readonly here: number
  readonly there: number
  readonly liveHere: number
  readonly liveThere: number
}

/**
 * SimpleStrategy knows no racks or datacenters: any nodes may hold a range, so every split between the local datacenter
 * and the rest may occur.
 */
function simpleViews(
  shape: ClusterShape,
  factor: ReplicationFactor,
  group: CoordinatorClass,
): readonly CoordinatorView[] {
  const local = shape.datacenterOf[group.coordinators[0]!]!
  const elsewhere = shape.ownersOfDatacenter.flatMap((owners, datacenter) => (datacenter === local ? [] : owners))
  const nodes = { here: shape.ownersOfDatacenter[local]!.length, there: elsewhere.length }
  const alive = { here: group.localAlive, there: elsewhere.reduce((sum, node) => sum + group.reaches[node]!, 0) }
  const copies = Math.min(factor.all, nodes.here + nodes.there)
  const transient = transientAmong(factor, copies)
  const live = (held: number, side: 'here' | 'there') =>
    numbers(Math.max(0, held - (nodes[side] - alive[side])), Math.min(held, alive[side]))
  const splits = numbers(Math.max(0, copies - nodes.there), Math.min(copies, nodes.here)).flatMap(here => {
    const there = copies - here
    return live(here, 'here').flatMap(liveHere =>
      live(there, 'there').map((liveThere): Split => ({ here, there, liveHere, liveThere })),
    )
  })
  const pick = (datacenter: string | null, here: number, there: number) => {
    if (datacenter === null) return here + there
    return datacenter === shape.datacenters[local] ? here : there
  }
  // Those that are lost may be full replicas or transient ones.
  const lostFull = transient === 0 ? [true] : [true, false]
  const takingThere = (live: number) => (group.passesOn ? [fewestTaking(shape, group, live), live] : [live])
  return splits
    .sort((a, b) => a.liveHere + a.liveThere - (b.liveHere + b.liveThere))
    .flatMap(({ here, there, liveHere, liveThere }) =>
      lostFull.flatMap(isFull =>
        takingThere(liveThere).map(taking => ({
          alive: (datacenter: string | null) => pick(datacenter, liveHere, liveThere),
          taking: (datacenter: string | null) => pick(datacenter, liveHere, taking),
          fullAlive: (datacenter: string | null) => {
            const live = pick(datacenter, liveHere, liveThere)
            return isFull ? Math.max(0, live - transient) : Math.min(live, copies - transient)
          },
          placed: (datacenter: string | null) => pick(datacenter, here, there),
          localNodes: group.localNodes,
          localAlive: group.localAlive,
          everyNode: group.everyNode,
        })),
      ),
    )
}

function numbers(from: number, to: number): readonly number[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i)
}
