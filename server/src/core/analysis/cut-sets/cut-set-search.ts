/**
 * Branch-and-bound search with iterative deepening for the smallest sets of units that cut enough paths.
 *
 * Each set of the smallest size is found exactly once. Sizes are tried in ascending order, and a branch is pruned as
 * soon as a lower bound shows that it cannot finish within the current size.
 */
import { unique } from '../../collections/lists.ts'

/** A request fails unless `needed` of these paths are intact. A path lists the units whose failure cuts it. */
export interface PathThreshold {
  readonly paths: readonly (readonly number[])[]
  readonly needed: number
  /** Rules out a set that cuts too many paths. It must then rule out every larger set, too. */
  readonly isPossible?: ((failed: ReadonlySet<number>) => boolean) | undefined
}

/** The remaining number of steps, shared by all searches that contribute to one result. */
export interface CutSetSearchBudget {
  remaining: number
}

export type CutSetSearchResult =
  | { readonly kind: 'found'; readonly size: number; readonly sets: readonly (readonly number[])[] }
  /** No set is a cut set. */
  | { readonly kind: 'never' }
  /** The search stopped without a result. No cut set is smaller than `atLeast`. */
  | { readonly kind: 'unfinished'; readonly atLeast: number }

interface SearchState extends PathThreshold {
  /** Entry k is an upper bound on the number of paths that any k units can cut. */
  readonly maxCuts: readonly number[]
  readonly failed: Set<number>
  /** Units that this branch skips, because an earlier branch already visited all sets that contain them. */
  readonly excluded: Set<number>
  readonly sets: number[][]
  readonly budget: CutSetSearchBudget
  /** Some branch was pruned that a larger size could finish. */
  needsMore: boolean
}

/** Finds all cut sets of the smallest size, if that size is at most `limit`. */
export function searchCutSets(threshold: PathThreshold, limit: number, budget: CutSetSearchBudget): CutSetSearchResult {
  const search: SearchState = {
    paths: threshold.paths,
    needed: threshold.needed,
    isPossible: threshold.isPossible,
    maxCuts: computeMaxCuts(threshold),
    failed: new Set(),
    excluded: new Set(),
    sets: [],
    budget,
    needsMore: false,
  }
  let size = countMissingUnits(search, threshold.paths)
  if (size === Number.POSITIVE_INFINITY) return { kind: 'never' }
  for (; size <= limit; size++) {
    search.needsMore = false
    visit(search, size)
    if (size > 0 && budget.remaining <= 0) break
    if (search.sets.length > 0) return { kind: 'found', size, sets: search.sets }
    if (!search.needsMore) return { kind: 'never' }
  }
  return { kind: 'unfinished', atLeast: size }
}

function computeMaxCuts({ paths }: PathThreshold): readonly number[] {
  const weights = new Map<number, number>()
  for (const path of paths) for (const unit of path) weights.set(unit, (weights.get(unit) ?? 0) + 1)
  const sums = [0]
  for (const weight of [...weights.values()].sort((a, b) => b - a)) sums.push(sums.at(-1)! + weight)
  return sums
}

/** Returns a lower bound on the number of further units that must fail. */
function countMissingUnits({ needed, excluded, maxCuts }: SearchState, intact: PathThreshold['paths']): number {
  const pathsToCut = intact.length - needed + 1
  if (pathsToCut <= 0) return 0
  const cuttable = intact.filter(path => path.some(unit => !excluded.has(unit)))
  return cuttable.length < pathsToCut ? Number.POSITIVE_INFINITY : maxCuts.findIndex(sum => sum >= pathsToCut)
}

/** Records every cut set that adds exactly `depth` units to the failed ones. */
function visit(search: SearchState, depth: number): void {
  const { failed, excluded, budget, paths, isPossible } = search
  budget.remaining -= paths.length
  const intact = paths.filter(path => !path.some(unit => failed.has(unit)))
  const missing = countMissingUnits(search, intact)
  if (missing > depth) {
    search.needsMore ||= missing !== Number.POSITIVE_INFINITY
    return
  }
  if (missing === 0) {
    if (depth === 0 && isPossible?.(failed) !== false) search.sets.push([...failed].sort((a, b) => a - b))
    return
  }
  const units = unique(intact.flat()).filter(unit => !excluded.has(unit))
  for (const unit of units) {
    if (budget.remaining <= 0) break
    failed.add(unit)
    visit(search, depth - 1)
    failed.delete(unit)
    excluded.add(unit)
  }
  for (const unit of units) excluded.delete(unit)
}
