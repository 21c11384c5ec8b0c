/**
 * Branch-and-bound search with iterative deepening for the minimal cut sets of a network.
 *
 * A cut set must stop every coordinator that can still serve the request, so the search picks one such coordinator and
 * branches on the units that it depends on. Each set of the smallest size is found exactly once. Sizes are tried in
 * ascending order, and a branch is pruned as soon as a lower bound shows that it cannot finish within the current size.
 */

/**
 * A coordinator must reach `needed` of these replicas. The path to a replica is the list of units whose failure cuts it
 * off. An empty path never fails.
 */
export interface ReplicaReachabilityRequirement {
  readonly paths: readonly (readonly number[])[]
  readonly needed: number
}

export interface CutSetCoordinator {
  /** The unit that the coordinator fails with, or -1 if it never fails. */
  readonly ownUnit: number
  /** The coordinator can serve the request while all of these are met. */
  readonly thresholds: readonly ReplicaReachabilityRequirement[]
  /** The coordinator is used only when all other coordinators are down. */
  readonly isFallback?: boolean
}

/** The remaining number of steps, shared by all searches that contribute to one result. */
export interface CutSetSearchBudget {
  remaining: number
}

export type CutSetSearchResult =
  | { readonly kind: 'found'; readonly size: number; readonly sets: readonly (readonly number[])[] }
  /** The request still succeeds when every unit is down. */
  | { readonly kind: 'never' }
  /** The search stopped without a result. No cut set is smaller than `atLeast`. */
  | { readonly kind: 'unfinished'; readonly atLeast: number }

interface SearchState {
  readonly coordinators: readonly CutSetCoordinator[]
  /** For each threshold, the result of `computeMaxCuts`. */
  readonly maxCuts: ReadonlyMap<ReplicaReachabilityRequirement, readonly number[]>
  readonly failed: Set<number>
  /** Units that this branch skips, because an earlier branch already visited all sets that contain them. */
  readonly excluded: Set<number>
  readonly sets: number[][]
  readonly budget: CutSetSearchBudget
}

/** Finds all cut sets of the smallest size, if that size is at most `limit`. */
export function searchCutSets(
  coordinators: readonly CutSetCoordinator[],
  limit: number,
  budget: CutSetSearchBudget,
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

function collectUnits(coordinators: readonly CutSetCoordinator[]): ReadonlySet<number> {
  const units = new Set<number>()
  for (const { ownUnit, thresholds } of coordinators) {
    if (ownUnit >= 0) units.add(ownUnit)
    for (const { paths } of thresholds) for (const path of paths) for (const unit of path) units.add(unit)
  }
  return units
}

/**
 * Returns whether it is certain that no cut set exists. A coordinator that can fail itself is no proof on its own,
 * because the other coordinators decide once it is down.
 */
function isUncuttable(search: SearchState, units: ReadonlySet<number>): boolean {
  const canServe = (coordinator: CutSetCoordinator) =>
    coordinator.thresholds.every(({ paths, needed }) => countIntactPaths(paths, units) >= needed)
  const permanent = search.coordinators.filter(({ ownUnit, isFallback }) => ownUnit < 0 && !isFallback)
  return permanent.some(canServe) || (search.coordinators.length > 0 && search.coordinators.every(canServe))
}

function countIntactPaths(paths: ReplicaReachabilityRequirement['paths'], failed: ReadonlySet<number>): number {
  let intact = 0
  for (const path of paths) if (!isCut(path, failed)) intact++
  return intact
}

function isCut(path: readonly number[], failed: ReadonlySet<number>): boolean {
  for (const unit of path) if (failed.has(unit)) return true
  return false
}

/** Returns prefix sums: entry k is an upper bound on the number of paths that any k units can cut. */
function computeMaxCuts({ paths }: ReplicaReachabilityRequirement): readonly number[] {
  const weights = new Map<number, number>()
  for (const path of paths) for (const unit of path) weights.set(unit, (weights.get(unit) ?? 0) + 1)
  const sums = [0]
  for (const weight of [...weights.values()].sort((a, b) => b - a)) sums.push(sums.at(-1)! + weight)
  return sums
}

/**
 * Returns a lower bound on the number of additional units that must fail. At least one coordinator must miss a
 * threshold, and so must every coordinator that cannot fail itself.
 */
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

function boundThresholdCut(
  { failed, excluded, maxCuts, budget }: SearchState,
  threshold: ReplicaReachabilityRequirement,
): number {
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

/**
 * Finds the first coordinator that can serve the request. If all coordinators are down, all are considered, because
 * having no coordinator does not count as a cut here.
 */
function findServingCoordinator({ coordinators, failed, budget }: SearchState): CutSetCoordinator | undefined {
  const canServe = ({ thresholds }: CutSetCoordinator) =>
    thresholds.every(({ paths, needed }) => {
      budget.remaining -= paths.length
      return countIntactPaths(paths, failed) >= needed
    })
  const live = coordinators.filter(({ ownUnit }) => ownUnit < 0 || !failed.has(ownUnit))
  const isMatch = live.some(({ isFallback }) => !isFallback)
    ? (coordinator: CutSetCoordinator) => !coordinator.isFallback && canServe(coordinator)
    : canServe
  return (live.length > 0 ? live : coordinators).find(isMatch)
}

/** Lists the coordinator's own unit and the units on its intact paths. Every cut set contains one of them. */
function listBranchUnits({ ownUnit, thresholds }: CutSetCoordinator, failed: ReadonlySet<number>): ReadonlySet<number> {
  const candidates = new Set(ownUnit >= 0 ? [ownUnit] : [])
  const intactPaths = thresholds.flatMap(({ paths }) => paths.filter(path => !isCut(path, failed)))
  for (const path of intactPaths) for (const unit of path) candidates.add(unit)
  return candidates
}

/** Records every cut set that adds exactly `depth` units to the failed ones. Returns false if the budget runs out. */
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
