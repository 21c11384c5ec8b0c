/**
 * The search for smallest fatal sets where paths matter: whichever coordinator can still serve must lose something, so
 * one of the units that it depends on is lost next. Every set of the smallest size is found once. Sizes are tried in
 * ascending order, and a loss that cannot end within its size is left at once.
 */

/** Replicas of which so many must be reached. A member is the units any of which cuts it off; none: it always stays. */
export interface PathNeed {
  readonly members: readonly (readonly number[])[]
  readonly needed: number
}

export interface PathCoordinator {
  /** The unit that it is lost with; -1: it stays. */
  readonly own: number
  /** It serves as long as all of them are met. */
  readonly needs: readonly PathNeed[]
  /** It is asked only when all others are lost. */
  readonly standsIn?: boolean
}

/** Steps that are left, shared by searches that belong to one answer. */
export interface SearchBudget {
  left: number
}

export type SearchResult =
  | { readonly kind: 'found'; readonly size: number; readonly sets: readonly (readonly number[])[] }
  /** Losing every unit leaves it served. */
  | { readonly kind: 'never' }
  /** The search ended before an answer: no smaller set is fatal. */
  | { readonly kind: 'unfinished'; readonly atLeast: number }

interface Search {
  readonly coordinators: readonly PathCoordinator[]
  /** By need: how many members so many units cut off at most. */
  readonly cutByMost: ReadonlyMap<PathNeed, readonly number[]>
  readonly lost: Set<number>
  /** Units whose sets were all seen. */
  readonly excluded: Set<number>
  readonly sets: number[][]
  readonly budget: SearchBudget
}

/** All smallest fatal sets of at most `limit` units. */
export function searchFatalSets(
  coordinators: readonly PathCoordinator[],
  limit: number,
  budget: SearchBudget,
): SearchResult {
  const search: Search = {
    coordinators,
    cutByMost: new Map(coordinators.flatMap(({ needs }) => needs.map(need => [need, cutByMost(need)] as const))),
    lost: new Set(),
    excluded: new Set(),
    sets: [],
    budget,
  }
  const units = unitsOf(coordinators)
  if (staysServed(search, units)) return { kind: 'never' }
  if (!firstServing(search)) return { kind: 'found', size: 0, sets: [[]] }
  const most = Math.min(limit, units.size)
  let size = Math.min(most + 1, fewestMore(search))
  for (; size <= most; size++) {
    if (!visit(search, size)) return { kind: 'unfinished', atLeast: size }
    if (search.sets.length > 0) return { kind: 'found', size, sets: search.sets }
  }
  return size > units.size ? { kind: 'never' } : { kind: 'unfinished', atLeast: size }
}

function unitsOf(coordinators: readonly PathCoordinator[]): ReadonlySet<number> {
  const units = new Set<number>()
  for (const { own, needs } of coordinators) {
    if (own >= 0) units.add(own)
    for (const { members } of needs) for (const cutters of members) for (const unit of cutters) units.add(unit)
  }
  return units
}

/**
 * Whether nothing that can be lost is fatal. A coordinator that may be lost itself does not show it: once it is lost,
 * others decide.
 */
function staysServed(search: Search, units: ReadonlySet<number>): boolean {
  const serves = (coordinator: PathCoordinator) =>
    coordinator.needs.every(({ members, needed }) => countAlive(members, units) >= needed)
  const lasting = search.coordinators.filter(({ own, standsIn }) => own < 0 && !standsIn)
  return lasting.some(serves) || (search.coordinators.length > 0 && search.coordinators.every(serves))
}

function countAlive(members: PathNeed['members'], lost: ReadonlySet<number>): number {
  let alive = 0
  for (const cutters of members) if (!isCut(cutters, lost)) alive++
  return alive
}

function isCut(cutters: readonly number[], lost: ReadonlySet<number>): boolean {
  for (const unit of cutters) if (lost.has(unit)) return true
  return false
}

/** Index 0 and up: members that no unit, the heaviest one, the two heaviest … cut off at most. */
function cutByMost({ members }: PathNeed): readonly number[] {
  const weights = new Map<number, number>()
  for (const cutters of members) for (const unit of cutters) weights.set(unit, (weights.get(unit) ?? 0) + 1)
  const sums = [0]
  for (const weight of [...weights.values()].sort((a, b) => b - a)) sums.push(sums.at(-1)! + weight)
  return sums
}

/** A lower bound of the units that must still be lost: some coordinator, and each that stays, must come short. */
function fewestMore(search: Search): number {
  let least = Number.POSITIVE_INFINITY
  let forced = 0
  for (const coordinator of search.coordinators) {
    const { own, standsIn } = coordinator
    const cost = Math.min(...coordinator.needs.map(need => fewestForNeed(search, need)))
    least = Math.min(least, cost)
    if (standsIn) continue
    if (own < 0 || (search.excluded.has(own) && !search.lost.has(own))) forced = Math.max(forced, cost)
  }
  return Math.max(least, forced)
}

function fewestForNeed({ lost, excluded, cutByMost, budget }: Search, need: PathNeed): number {
  let alive = 0
  let losable = 0
  budget.left -= need.members.length
  for (const cutters of need.members) {
    if (isCut(cutters, lost)) continue
    alive++
    if (cutters.some(unit => !excluded.has(unit))) losable++
  }
  const enough = alive - need.needed + 1
  if (enough <= 0) return 0
  if (losable < enough) return Number.POSITIVE_INFINITY
  return cutByMost.get(need)!.findIndex(sum => sum >= enough)
}

/** The first coordinator that serves. That none is left is not what is asked: then all of them are looked at. */
function firstServing({ coordinators, lost, budget }: Search): PathCoordinator | undefined {
  const serves = ({ needs }: PathCoordinator) =>
    needs.every(({ members, needed }) => {
      budget.left -= members.length
      return countAlive(members, lost) >= needed
    })
  const live = coordinators.filter(({ own }) => own < 0 || !lost.has(own))
  const isAsked = live.some(({ standsIn }) => !standsIn)
    ? (coordinator: PathCoordinator) => !coordinator.standsIn && serves(coordinator)
    : serves
  return (live.length > 0 ? live : coordinators).find(isAsked)
}

/** Units that are lost with a coordinator, or cut off what it still reaches: a fatal loss has one of them. */
function candidatesOf({ own, needs }: PathCoordinator, lost: ReadonlySet<number>): ReadonlySet<number> {
  const candidates = new Set(own >= 0 ? [own] : [])
  const reached = needs.flatMap(({ members }) => members.filter(cutters => !isCut(cutters, lost)))
  for (const cutters of reached) for (const unit of cutters) candidates.add(unit)
  return candidates
}

/** Notes every fatal set that has so many units more than are lost; false when the budget is used up. */
function visit(search: Search, more: number): boolean {
  if (search.budget.left <= 0) return false
  const serving = firstServing(search)
  if (!serving) {
    if (more === 0) search.sets.push([...search.lost].sort((a, b) => a - b))
    return true
  }
  if (more === 0 || fewestMore(search) > more) return true
  const { lost, excluded } = search
  const seen: number[] = []
  let finished = true
  for (const unit of candidatesOf(serving, lost)) {
    if (excluded.has(unit) || lost.has(unit)) continue
    lost.add(unit)
    finished = visit(search, more - 1)
    lost.delete(unit)
    if (!finished) break
    excluded.add(unit)
    seen.push(unit)
  }
  for (const unit of seen) excluded.delete(unit)
  return finished
}
