/**
 * Minimal cut sets of failure units (nodes, racks or datacenters), found by enumerating the subsets of each replica
 * set.
 *
 * A cut set is a combination of units that holds enough replicas of some token range to make it unavailable. The result
 * has the smallest size, the number of distinct sets of that size, and the first sets by name. Only units that occur
 * together in a replica set are combined, never all units of the cluster.
 */

import { sumBy } from '../../collections/lists.ts'
import {
  countSetsByWeight,
  createCutSetEncoder,
  createDistinctCutSetCounter,
  maxCountedSets,
} from './distinct-set-counter.ts'
import { compareFailureUnitSets, keepFirstCutSets } from './node-cut-sets.ts'
import { type CutCondition, maxListedSets, type ReplicaMatrix, type UnitCutSets } from './replica-matrix.ts'

/** The units of one row in ascending order. The weight of a unit is the number of the row's replicas that it holds. */
interface WeightedRow {
  unitCount: number
  replicaCount: number
  readonly units: Int32Array
  readonly weights: Int32Array
}

function getMatrixWidth(matrix: ReplicaMatrix): number {
  return sumBy(matrix.blocks, block => block.width)
}

function createWeightedRow(matrix: ReplicaMatrix): WeightedRow {
  const width = getMatrixWidth(matrix)
  return { unitCount: 0, replicaCount: 0, units: new Int32Array(width), weights: new Int32Array(width) }
}

function readRow(matrix: ReplicaMatrix, row: number, result: WeightedRow): void {
  result.unitCount = 0
  result.replicaCount = 0
  for (const block of matrix.blocks) {
    const offset = (block.rowIndex ? block.rowIndex[row]! : row) * block.width
    const columnCount = block.columnLimit ?? block.width
    for (let column = 0; column < columnCount; column++) {
      const node = block.nodes[offset + column]!
      if (matrix.inScope && !matrix.inScope(node)) continue
      result.replicaCount++
      const unit = matrix.unitByNode[node]!
      if (unit >= 0) addUnit(result, unit)
    }
  }
}

/** Inserts a unit in sorted order, or increments its weight if the row already has it. */
function addUnit(row: WeightedRow, unit: number): void {
  const { units, weights } = row
  let index = row.unitCount
  while (index > 0 && units[index - 1]! > unit) index--
  if (index > 0 && units[index - 1] === unit) {
    weights[index - 1]!++
    return
  }
  for (let k = row.unitCount; k > index; k--) {
    units[k] = units[k - 1]!
    weights[k] = weights[k - 1]!
  }
  units[index] = unit
  weights[index] = 1
  row.unitCount++
}

/** Returns the minimum number of units that hold `replicasToFail` replicas, or Infinity if all together hold fewer. */
function countUnitsToCut(row: WeightedRow, replicasToFail: number): number {
  if (replicasToFail <= 0) return 0
  const sorted = [...row.weights.subarray(0, row.unitCount)].sort((a, b) => b - a)
  let sum = 0
  for (let i = 0; i < sorted.length; i++) {
    sum += sorted[i]!
    if (sum >= replicasToFail) return i + 1
  }
  return Number.POSITIVE_INFINITY
}

/** Finds the smallest cut sets over all rows of all conditions. Counting them takes most of the time. */
export function findUnitCutSets(conditions: readonly CutCondition[], { skipsCount = false } = {}): UnitCutSets {
  const sizes = conditions.map(condition => findMinCutSize(condition))
  const size = Math.min(Number.POSITIVE_INFINITY, ...sizes)
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [] }
  if (size === 0) return { size: 0, count: 1, sets: [[]] }
  const tightest = conditions.filter((_, i) => sizes[i] === size)
  const count = skipsCount ? Number.POSITIVE_INFINITY : countDistinctSets(tightest, size)
  return { size, count: count > maxCountedSets ? null : count, sets: listFirstSets(tightest, size) }
}

function findMinCutSize({ matrix, needed }: CutCondition): number {
  const width = getMatrixWidth(matrix)
  if (matrix.rowCount === 0 || width === 0) return needed(0) > 0 ? 0 : Number.POSITIVE_INFINITY
  const row = createWeightedRow(matrix)
  let minSize = Number.POSITIVE_INFINITY
  for (let i = 0; i < matrix.rowCount; i++) {
    readRow(matrix, i, row)
    minSize = Math.min(minSize, countUnitsToCut(row, row.replicaCount - needed(row.replicaCount) + 1))
    if (minSize === 0) return 0
  }
  return minSize
}

/** Describes the sets of `size` units that hold at least `replicasToFail` replicas. */
interface CutTarget {
  readonly size: number
  readonly replicasToFail: number
}

/**
 * Enumerates the row's cut sets of the given size in lexicographic order, by backtracking. Writes each set to `set` and
 * calls `visit`. Stops and returns false when `visit` returns false.
 */
function forEachCutSet(
  row: WeightedRow,
  { size, replicasToFail }: CutTarget,
  set: Int32Array,
  visit: () => boolean,
): boolean {
  const { units, weights, unitCount } = row
  let maxWeight = 0
  for (let i = 0; i < unitCount; i++) maxWeight = Math.max(maxWeight, weights[i]!)
  const extend = (start: number, depth: number, remaining: number): boolean => {
    if (depth === size) return remaining > 0 || visit()
    if (remaining > maxWeight * (size - depth)) return true
    for (let i = start; i <= unitCount - (size - depth); i++) {
      set[depth] = units[i]!
      if (!extend(i + 1, depth + 1, remaining - weights[i]!)) return false
    }
    return true
  }
  return extend(0, 0, replicasToFail)
}

function countDistinctSets(conditions: readonly CutCondition[], size: number): number {
  const unitCount = Math.max(1, ...conditions.map(condition => condition.matrix.unitCount))
  const encoder = createCutSetEncoder(unitCount, size)
  const add = createDistinctCutSetCounter(encoder.keyCount)
  const set = new Int32Array(size)
  let count = 0
  for (const { matrix, needed } of conditions) {
    const row = createWeightedRow(matrix)
    for (let i = 0; i < matrix.rowCount; i++) {
      readRow(matrix, i, row)
      const target = { size, replicasToFail: row.replicaCount - needed(row.replicaCount) + 1 }
      if (
        i === 0 &&
        countSetsByWeight(row.weights.subarray(0, row.unitCount), size, target.replicasToFail) > maxCountedSets
      )
        return maxCountedSets + 1
      const isWithinLimit = forEachCutSet(row, target, set, () => {
        count = add(encoder.encodePrefix(set) + set[size - 1]!)
        return count <= maxCountedSets
      })
      if (!isWithinLimit) return maxCountedSets + 1
    }
  }
  return count
}

/**
 * Lists the first ten cut sets in lexicographic order. Proceeds unit by unit, because the first sets come from the rows
 * that contain the first unit.
 */
function listFirstSets(conditions: readonly CutCondition[], size: number): readonly (readonly number[])[] {
  const sets = new Map<string, readonly number[]>()
  const unitCount = Math.max(0, ...conditions.map(condition => condition.matrix.unitCount))
  for (let unit = 0; unit < unitCount && sets.size < maxListedSets; unit++)
    for (const set of listSetsStartingWith(conditions, size, unit))
      if (sets.size < maxListedSets) sets.set(set.join(), set)
  return [...sets.values()]
}

/** Lists the first ten cut sets whose lowest unit is `unit`, in lexicographic order. */
function listSetsStartingWith(
  conditions: readonly CutCondition[],
  size: number,
  unit: number,
): readonly (readonly number[])[] {
  const sets = new Map<string, readonly number[]>()
  const set = new Int32Array(size)
  let cutoff: readonly number[] | undefined
  const collect = (): boolean => {
    if (set[0]! > unit) return false
    if (set[0]! < unit) return true
    if (cutoff && compareFailureUnitSets(set, cutoff) >= 0) return false
    sets.set(set.join(), [...set])
    if (sets.size >= maxListedSets * 4) cutoff = keepFirstCutSets(sets)
    return true
  }
  for (const { matrix, needed } of conditions) {
    const row = createWeightedRow(matrix)
    for (const i of scanRowsWithUnit(matrix, unit)) {
      readRow(matrix, i, row)
      forEachCutSet(row, { size, replicasToFail: row.replicaCount - needed(row.replicaCount) + 1 }, set, collect)
    }
  }
  keepFirstCutSets(sets)
  return [...sets.values()]
}

function* scanRowsWithUnit({ rowCount, blocks, unitByNode }: ReplicaMatrix, unit: number): Generator<number> {
  for (let row = 0; row < rowCount; row++) {
    const occurs = blocks.some(block => {
      const offset = (block.rowIndex ? block.rowIndex[row]! : row) * block.width
      for (let column = 0; column < block.width; column++)
        if (unitByNode[block.nodes[offset + column]!] === unit) return true
      return false
    })
    if (occurs) yield row
  }
}
