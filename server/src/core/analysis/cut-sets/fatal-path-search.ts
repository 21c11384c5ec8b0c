/**
 * The search for smallest fatal sets where paths matter: whichever coordinator can still serve must lose something, so
 * one of the units that it depends on is lost next. Every set of the smallest size is found once. Sizes are tried in
 * ascending order, and a loss that cannot end within its size is left at once.
 */

/** Replicas of which so many must be reached. A member is the units any of which cuts it off; none: it always stays. */
export interface PathThreshold {
  readonly paths: readonly (readonly number[])[]
  readonly needed: number
}

export interface PathCoordinator {
  /** The unit that it is lost with; -1: it stays. */
  readonly ownUnit: number
  /** It serves as long as all of them are met. */
  readonly thresholds: readonly PathThreshold[]
  /** It is asked only when all others are lost. */
  readonly isFallback?: boolean
}

/** Steps that are left, shared by searches that belong to one answer. */
export interface SearchBudget {
  remaining: number
}

export type CutSetSearchResult =
  | { readonly kind: 'found'; readonly size: number; readonly sets: readonly (readonly number[])[] }
  /** Losing every unit leaves it served. */
  | { readonly kind: 'never' }
  /** The search ended before an answer: no smaller set is fatal. */
  | { readonly kind: 'unfinished'; readonly atLeast: number }

interface SearchState {
  readonly coordinators: readonly PathCoordinator[]
  /** By need: how many members so many units cut off at most. */
  readonly maxCuts: ReadonlyMap<PathThreshold, readonly number[]>
  readonly failed: Set<number>
  /** Units whose sets were all seen. */
  readonly excluded: Set<number>
  readonly sets: number[][]
  readonly budget: SearchBudget
}

/** All smallest fatal sets of at most `limit` units. */
export function searchCutSets(
  coordinators: readonly PathCoordinator[],
  limit: number,
  budget: SearchBudget,
): CutSetSearchResult {
  const search: SearchState = {
    coordinators,
    maxCuts: new Map(
      coordinators.flatMap(({ thresholds }) =>
        thresholds.map(threshold => [threshold, computeMaxCuts(threshold)] as const),
      ),
    ),
    failed: new Set(),
    excluded: new Set(),
    sets: [],
    budget,
  }
  const units = collectUnits(coordinators)
  if (isUncuttable(search, units)) return { kind: 'never' }
  if (!findServingCoordinator(search)) return { kind: 'found', size: 0, sets: [[]] }
  const maxSize = Math.min(limit, units.size)
  let size = Math.min(maxSize + 1, computeLowerBound(search))
  for (; size <= maxSize; size++) {
    if (!visit(search, size)) return { kind: 'unfinished', atLeast: size }
    if (search.sets.length > 0) return { kind: 'found', size, sets: search.sets }
  }
  return size > units.size ? { kind: 'never' } : { kind: 'unfinished', atLeast: size }
}

function collectUnits(coordinators: readonly PathCoordinator[]): ReadonlySet<number> {
  const units = new Set<number>()
  for (const { ownUnit, thresholds } of coordinators) {
    if (ownUnit >= 0) units.add(ownUnit)
    for (const { paths } of thresholds) for (const path of paths) for (const unit of path) units.add(unit)
  }
  return units
}

/**
 * Whether nothing that can be lost is fatal. A coordinator that may be lost itself does not show it: once it is lost,
 * others decide.
 */
function isUncuttable(search: SearchState, units: ReadonlySet<number>): boolean {
  const canServe = (coordinator: PathCoordinator) =>
    coordinator.thresholds.every(({ paths, needed }) => countIntactPaths(paths, units) >= needed)
  const permanent = search.coordinators.filter(({ ownUnit, isFallback }) => ownUnit < 0 && !isFallback)
  return permanent.some(canServe) || (search.coordinators.length > 0 && search.coordinators.every(canServe))
}

function countIntactPaths(paths: PathThreshold['paths'], failed: ReadonlySet<number>): number {
  let intact = 0
  for (const path of paths) if (!isCut(path, failed)) intact++
  return intact
}

function isCut(path: readonly number[], failed: ReadonlySet<number>): boolean {
  for (const unit of path) if (failed.has(unit)) return true
  return false
}

/** Index 0 and up: members that no unit, the heaviest one, the two heaviest … cut off at most. */
function computeMaxCuts({ paths }: PathThreshold): readonly number[] {
  const weights = new Map<number, number>()
  for (const path of paths) for (const unit of path) weights.set(unit, (weights.get(unit) ?? 0) + 1)
  const sums = [0]
  for (const weight of [...weights.values()].sort((a, b) => b - a)) sums.push(sums.at(-1)! + weight)
  return sums
}

/** A lower bound of the units that must still be lost: some coordinator, and each that stays, must come short. */
function computeLowerBound(search: SearchState): number {
  let minCost = Number.POSITIVE_INFINITY
  let forcedCost = 0
  for (const coordinator of search.coordinators) {
    const { ownUnit, isFallback } = coordinator
    const cost = Math.min(...coordinator.thresholds.map(threshold => boundThresholdCut(search, threshold)))
    minCost = Math.min(minCost, cost)
    if (isFallback) continue
    if (ownUnit < 0 || (search.excluded.has(ownUnit) && !search.failed.has(ownUnit)))
      forcedCost = Math.max(forcedCost, cost)
  }
  return Math.max(minCost, forcedCost)
}

function boundThresholdCut({ failed, excluded, maxCuts, budget }: SearchState, threshold: PathThreshold): number {
  let intact = 0
  let cuttable = 0
  budget.remaining -= threshold.paths.length
  for (const path of threshold.paths) {
    if (isCut(path, failed)) continue
    intact++
    if (path.some(unit => !excluded.has(unit))) cuttable++
  }
  const pathsToCut = intact - threshold.needed + 1
  if (pathsToCut <= 0) return 0
  if (cuttable < pathsToCut) return Number.POSITIVE_INFINITY
  return maxCuts.get(threshold)!.findIndex(sum => sum >= pathsToCut)
}

/** The first coordinator that serves. That none is left is not what is asked: then all of them are looked at. */
function findServingCoordinator({ coordinators, failed, budget }: SearchState): PathCoordinator | undefined {
  const canServe = ({ thresholds }: PathCoordinator) =>
    thresholds.every(({ paths, needed }) => {
      budget.remaining -= paths.length
      return countIntactPaths(paths, failed) >= needed
    })
  const live = coordinators.filter(({ ownUnit }) => ownUnit < 0 || !failed.has(ownUnit))
  const isMatch = live.some(({ isFallback }) => !isFallback)
    ? (coordinator: PathCoordinator) => !coordinator.isFallback && canServe(coordinator)
    : canServe
  return (live.length > 0 ? live : coordinators).find(isMatch)
}

/** Units that are lost with a coordinator, or cut off what it still reaches: a fatal loss has one of them. */
function listBranchUnits({ ownUnit, thresholds }: PathCoordinator, failed: ReadonlySet<number>): ReadonlySet<number> {
  const candidates = new Set(ownUnit >= 0 ? [ownUnit] : [])
  const intactPaths = thresholds.flatMap(({ paths }) => paths.filter(path => !isCut(path, failed)))
  for (const path of intactPaths) for (const unit of path) candidates.add(unit)
  return candidates
}

/** Notes every fatal set that has so many units more than are lost; false when the budget is used up. */
function visit(search: SearchState, depth: number): boolean {
  if (search.budget.remaining <= 0) return false
  const serving = findServingCoordinator(search)
  if (!serving) {
    if (depth === 0) search.sets.push([...search.failed].sort((a, b) => a - b))
    return true
  }
  if (depth === 0 || computeLowerBound(search) > depth) return true
  const { failed, excluded } = search
  const visited: number[] = []
  let finished = true
  for (const unit of listBranchUnits(serving, failed)) {
    if (excluded.has(unit) || failed.has(unit)) continue
    failed.add(unit)
    finished = visit(search, depth - 1)
    failed.delete(unit)
    if (!finished) break
    excluded.add(unit)
    visited.push(unit)
  }
  for (const unit of visited) excluded.delete(unit)
  return finished
}
