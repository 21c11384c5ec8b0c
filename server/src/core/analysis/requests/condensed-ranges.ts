/**
 * All ranges of a ring as many different coordinators see them. In a sparse mesh every coordinator reaches other nodes,
 * and no two ranges look alike to all of them; but what is asked is only which counts of live replicas some coordinator
 * sees. So ranges with the same set of counts are one state, and a few coordinators stand for all.
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import { type ReachWithin, replicasMissed } from '../network/passed-on-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import type { PlacementPart } from '../replicas/replica-placement.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { type Deviations, deviations, kindsOfRanges } from './deviating-coordinators.ts'
import { isPassedOn } from './request-checks.ts'
import { type TouchedNodes, touchedNodes } from './touched-nodes.ts'
import type { CoordinatorClass, JudgedRequest } from './verdict-of-ranges.ts'

export interface CondensedRanges {
  readonly states: readonly RangeState[]
  /** The state of each ring position. */
  readonly stateOf: Int32Array
  /** For every state, whatever some coordinator of all sees one of these sees. */
  readonly groups: readonly CoordinatorClass[]
}

/** As many coordinators as this are asked one by one. */
export const fewCoordinators = 12

/**
 * Undefined where it gains nothing, and where one coordinator must serve the whole ring: then each is asked by itself.
 */
export function condensedRanges(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  { groups, atRest }: Coordinators,
  request: JudgedRequest,
): CondensedRanges | undefined {
  const { operation, checks } = request
  if (groups.length <= fewCoordinators || operation === 'scan' || operation === 'truncate') return undefined
  const passesOn = isPassedOn(checks) ? groups[0]!.passesOn : undefined
  return condenseAfterFailure(ring, parts, { groups, atRest, passesOn }, request)
}

/** Keyed by the coordinators or, for forwarded writes, by their forwarders. `atRest` only saves time. */
const condenseAfterFailure = memoizeWithKey(
  (
    ring: TokenRing,
    parts: readonly PlacementPart[],
    { groups, atRest, passesOn }: Coordinators & Pick<Condensing, 'passesOn'>,
    request: JudgedRequest,
  ): CondensedRanges | undefined => {
    const healthy = atRest && atRest !== groups ? condensedRanges(ring, parts, { groups: atRest }, request) : undefined
    const touched = healthy && touchedByLoss(ring, parts, groups, atRest!)
    return condense(ring, parts, groups, { passesOn, ...(touched ? { healthy, touched } : {}) })
  },
  (_ring, parts, { groups, passesOn }) => [parts, passesOn ?? groups],
)

/** Who is left to coordinate, and who does with nothing lost, where that is known. */
export interface Coordinators {
  readonly groups: readonly CoordinatorClass[]
  readonly atRest?: readonly CoordinatorClass[] | undefined
}

/** Undefined where some range may have no coordinator that sees its replicas as most do: then any may matter. */
function touchedByLoss(
  { shape }: TokenRing,
  parts: readonly PlacementPart[],
  groups: readonly CoordinatorClass[],
  atRest: readonly CoordinatorClass[],
): TouchedNodes | undefined {
  const views = [deviations(shape.nodes.length, atRest), deviations(shape.nodes.length, groups)]
  const copies = parts.reduce((sum, part) => sum + part.copies, 0)
  const most = Math.max(...views.map(({ mostOthers }) => mostOthers))
  return copies * most < Math.min(groups.length, atRest.length)
    ? touchedNodes(atRest, groups, views[0]!.usual)
    : undefined
}

interface Condensing {
  readonly passesOn: ReachWithin | undefined
  /** With nothing lost; ranges without a touched node are seen as they were. */
  readonly healthy?: CondensedRanges | undefined
  readonly touched?: TouchedNodes
}

function condense(
  ring: TokenRing,
  parts: readonly PlacementPart[],
  groups: readonly CoordinatorClass[],
  { passesOn, ...before }: Condensing,
): CondensedRanges | undefined {
  const codes = countCodes(ring, parts)
  if (!codes) return undefined
  const views = deviations(ring.shape.nodes.length, groups)
  const found = seenStates()
  const chosen = new Set<number>()
  const look = lookAt(views, groups, passesOn && missedWeight(ring.shape, passesOn))
  const kindOf = kindsOfRanges(ring.shape, views, passesOn !== undefined)
  const stateOfKind = new Map<number, number>()
  const stateAt = (members: Int32Array, position: number) => {
    const kind = kindOf(members)
    const alike = stateOfKind.get(kind)
    if (alike !== undefined) return alike
    const seen = look(members, codes)
    const state = found.numberOf(seen, position)
    if (found.all[state]!.position === position) for (const group of seen.examples()) chosen.add(group)
    if (kind >= 0) stateOfKind.set(kind, state)
    return state
  }
  const stateOf = statesByPosition(codes.membersAt, stateAt, before, ring.owners.length)
  for (let position = 0; position < stateOf.length; position++)
    found.all[stateOf[position]!]!.share += ring.shares ? ring.shares[position]! : 1 / ring.owners.length
  const states = found.all.map(({ share, position }): RangeState => {
    const members = [...codes.membersAt(position)]
    return { share, position, members, full: members.map((_, i) => codes.full[i]!) }
  })
  return { states, stateOf, groups: [...chosen].sort((a, b) => a - b).map(group => groups[group]!) }
}

/** Looks only at ranges that may not be seen as they were with nothing lost, and once at each state that is kept. */
function statesByPosition(
  membersAt: CountCodes['membersAt'],
  stateAt: (members: Int32Array, position: number) => number,
  { healthy, touched }: Omit<Condensing, 'passesOn'>,
  size: number,
): Int32Array {
  const stateOf = new Int32Array(size)
  /** States by those that they were. */
  const kept = new Int32Array(healthy ? healthy.states.length : 0).fill(-1)
  for (let position = 0; position < size; position++) {
    const members = membersAt(position)
    const was = healthy && touched && !isAnyOf(touched, members) ? healthy.stateOf[position]! : -1
    const known = was < 0 ? -1 : kept[was]!
    const state = known < 0 ? stateAt(members, position) : known
    if (was >= 0) kept[was] = state
    stateOf[position] = state
  }
  return stateOf
}

function isAnyOf(marked: Uint8Array, nodes: Int32Array): boolean {
  for (let i = 0; i < nodes.length; i++) if (marked[nodes[i]!]) return true
  return false
}

interface SeenState {
  readonly placed: number
  readonly counts: Float64Array
  /** The first one. */
  readonly position: number
  readonly number: number
  share: number
}

/** Ranges by what is seen of them. Hundreds of thousands are asked for: a text for each would be most of the work. */
function seenStates() {
  const all: SeenState[] = []
  const byHash = new Map<number, SeenState[]>()
  return {
    all: all as readonly SeenState[],
    numberOf({ placed, counts, length }: Look, position: number): number {
      let hash = placed | 0
      for (let i = 0; i < length; i++) hash = (Math.imul(hash, 31) + counts[i]!) | 0
      const alike = byHash.get(hash)
      const same = alike?.find(each => {
        if (each.placed !== placed || each.counts.length !== length) return false
        for (let i = 0; i < length; i++) if (each.counts[i] !== counts[i]) return false
        return true
      })
      if (same) return same.number
      const made = { placed, counts: counts.slice(0, length), position, share: 0, number: all.length }
      all.push(made)
      if (alike) alike.push(made)
      else byHash.set(hash, [made])
      return made.number
    },
  }
}

interface CountCodes {
  /** The same array each time. */
  membersAt(position: number): Int32Array
  readonly full: readonly boolean[]
  /** What a live replica adds to the number that stands for all counts, by its place among the members and its node. */
  weightOf(place: number, node: number): number
  /** What one live replica of a datacenter adds, full or not. */
  weightIn(datacenter: number): number
}

/** Counts of live and of full live replicas for each datacenter as one number; undefined where that gets too large. */
function countCodes({ shape }: TokenRing, parts: readonly PlacementPart[]): CountCodes | undefined {
  const copies = parts.reduce((sum, part) => sum + part.copies, 0)
  const full = parts.flatMap(part => Array.from({ length: part.copies }, (_, copy) => copy < part.full))
  const isTransient = full.includes(false)
  const digits = isTransient ? 2 * shape.datacenters.length : shape.datacenters.length
  if ((copies + 1) ** digits > 2 ** 50) return undefined
  const powers = Array.from({ length: digits }, (_, digit) => (copies + 1) ** digit)
  const members = new Int32Array(copies)
  return {
    full,
    membersAt(position) {
      let place = 0
      for (const part of parts) {
        const from = part.indexOf[position]! * part.copies
        for (let copy = 0; copy < part.copies; copy++) members[place++] = part.members[from + copy]!
      }
      return members
    },
    weightIn: datacenter => powers[datacenter]!,
    weightOf(place, node) {
      const datacenter = shape.datacenterOf[node]!
      const alive = powers[datacenter]!
      return isTransient && full[place] ? alive + powers[shape.datacenters.length + datacenter]! : alive
    },
  }
}

/** What all groups see of one range. The same object each time: good until the next question. */
interface Look {
  /** All replicas, as their weights add up. */
  placed: number
  /** The different counts that some group sees, ascending, twice each and one more for groups with the trait. */
  readonly counts: Float64Array
  length: number
  /** One group for each of the counts. */
  examples(): readonly number[]
}

/** What those replicas weigh that a coordinator reaches, and that miss its write as others pass it on. */
type MissedWeight = (members: Int32Array, reaches: Uint8Array, codes: CountCodes) => number

function missedWeight({ datacenters, datacenterOf }: ClusterShape, passesOn: ReachWithin): MissedWeight {
  return (members, reaches, codes) => {
    let weight = 0
    for (let datacenter = 0; datacenter < datacenters.length; datacenter++)
      weight += codes.weightIn(datacenter) * replicasMissed(datacenter, members, { reaches, passesOn }, datacenterOf)
    return weight
  }
}

function lookAt(
  views: Deviations,
  groups: readonly CoordinatorClass[],
  missed: MissedWeight | undefined,
): (members: Int32Array, codes: CountCodes) => Look {
  const { trait, usual } = views
  const withTrait = trait.reduce((sum, each) => sum + each, 0)
  const changes = changeCounter(views, groups.length)
  const { touched, change, times } = changes
  /** A group that sees the count; -1 and -2 stand for the rest, without the trait and with it. */
  const example = new Int32Array(groups.length + 2)
  const seen: Look = {
    placed: 0,
    counts: new Float64Array(groups.length + 2),
    length: 0,
    examples() {
      const taken = new Set(touched.subarray(0, changes.length))
      return Array.from(example.subarray(0, seen.length), group =>
        group >= 0 ? group : trait.findIndex((value, other) => value === -1 - group && !taken.has(other)),
      )
    },
  }
  const { counts } = seen
  const note = (count: number, group: number) => {
    let at = seen.length
    while (at > 0 && counts[at - 1]! > count) at--
    if (at === 0 || counts[at - 1] !== count) {
      for (let i = seen.length; i > at; i--) {
        counts[i] = counts[i - 1]!
        example[i] = example[i - 1]!
      }
      counts[at] = count
      seen.length++
    } else at--
    example[at] = group
  }
  return (members, codes) => {
    changes.count(members, codes)
    const { base, length } = changes
    seen.placed = changes.placed
    seen.length = 0
    let touchedWithTrait = 0
    for (let i = 0; i < length; i++) {
      const group = touched[i]!
      touchedWithTrait += trait[group]!
      // The only replica that is reached passes the write on to itself.
      const misses = missed && (base > 0 || times[group]! > 1) ? missed(members, groups[group]!.reaches, codes) : 0
      note((base + change[group]! - misses) * 2 + trait[group]!, group)
    }
    // The rest sees what most see.
    const takingOfRest = base - (missed && base > 0 ? missed(members, usual, codes) : 0)
    if (groups.length - withTrait > length - touchedWithTrait) note(takingOfRest * 2, -1)
    if (withTrait > touchedWithTrait) note(takingOfRest * 2 + 1, -2)
    return seen
  }
}

/** Counts for one range after the other, in the same arrays. */
interface Changes {
  count(members: Int32Array, codes: CountCodes): void
  /** All replicas, and those that most groups reach, as their weights add up. */
  placed: number
  base: number
  /** So many groups see some replica otherwise: the first of `touched`. */
  length: number
  readonly touched: Int32Array
  /** By group: by how much its sum differs, and how many replicas it sees otherwise. */
  readonly change: Float64Array
  readonly times: Uint8Array
}

function changeCounter({ usual, others, from }: Deviations, size: number): Changes {
  const touched = new Int32Array(size)
  const change = new Float64Array(size)
  const times = new Uint8Array(size)
  const changes: Changes = {
    placed: 0,
    base: 0,
    length: 0,
    touched,
    change,
    times,
    count(members, codes) {
      for (let i = 0; i < changes.length; i++) times[touched[i]!] = 0
      let placed = 0
      let base = 0
      let length = 0
      for (let place = 0; place < members.length; place++) {
        const node = members[place]!
        const weight = codes.weightOf(place, node)
        placed += weight
        if (usual[node]) base += weight
        const difference = usual[node] ? -weight : weight
        for (let at = from[node]!; at < from[node + 1]!; at++) {
          const group = others[at]!
          if (times[group] === 0) {
            touched[length++] = group
            change[group] = 0
          }
          times[group]!++
          change[group]! += difference
        }
      }
      changes.placed = placed
      changes.base = base
      changes.length = length
    },
  }
  return changes
}
