/**
 * Which units (nodes, racks, datacenters) occur together in replica sets: the smallest combinations that take away
 * enough replicas of some range, how many different ones there are, and the first of them by name. Counted over replica
 * sets, never by trying combinations of all units.
 */

/**
 * Rows of unit numbers, one row for each range (or each different one), put together from columns of one or more
 * sources.
 */
import { type FatalRows, type SmallestSets, shownSets, type UnitRows } from './cut-set-rows.ts'
import { countLimit, distinctCounter, setNumbers } from './distinct-sets.ts'
import { compareSets, keepFirst } from './node-co-occurrence.ts'

/** One row's units with their weights (how many of the row's elements each takes away), ascending by unit. */
interface WeighedRow {
  count: number
  elements: number
  readonly units: Int32Array
  readonly weights: Int32Array
}

function widthOf(rows: UnitRows): number {
  return rows.sources.reduce((sum, source) => sum + source.width, 0)
}

function weighedRow(rows: UnitRows): WeighedRow {
  const width = widthOf(rows)
  return { count: 0, elements: 0, units: new Int32Array(width), weights: new Int32Array(width) }
}

function readRow(rows: UnitRows, row: number, into: WeighedRow): void {
  into.count = 0
  into.elements = 0
  for (const source of rows.sources) {
    const from = (source.index ? source.index[row]! : row) * source.width
    const until = source.until ?? source.width
    for (let c = 0; c < until; c++) {
      const element = source.elements[from + c]!
      if (rows.inScope && !rows.inScope(element)) continue
      into.elements++
      const unit = rows.unitOf[element]!
      if (unit >= 0) addUnit(into, unit)
    }
  }
}

/** Keeps the units of the row ascending; one that is there already weighs more. */
function addUnit(row: WeighedRow, unit: number): void {
  const { units, weights } = row
  let place = row.count
  while (place > 0 && units[place - 1]! > unit) place--
  if (place > 0 && units[place - 1] === unit) {
    weights[place - 1]!++
    return
  }
  for (let k = row.count; k > place; k--) {
    units[k] = units[k - 1]!
    weights[k] = weights[k - 1]!
  }
  units[place] = unit
  weights[place] = 1
  row.count++
}

/** How many units it takes at least to take away `enough` elements; Infinity when all together do not. */
function sizeNeeded(row: WeighedRow, enough: number): number {
  if (enough <= 0) return 0
  const sorted = [...row.weights.subarray(0, row.count)].sort((a, b) => b - a)
  let sum = 0
  for (let i = 0; i < sorted.length; i++) {
    sum += sorted[i]!
    if (sum >= enough) return i + 1
  }
  return Number.POSITIVE_INFINITY
}

/** The smallest fatal sets over all rows of all of `fatal`. */
export function smallestSets(fatal: readonly FatalRows[]): SmallestSets {
  const sizes = fatal.map(each => smallestSizeOf(each))
  const size = Math.min(Number.POSITIVE_INFINITY, ...sizes)
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [] }
  if (size === 0) return { size: 0, count: 1, sets: [[]] }
  const chosen = fatal.filter((_, i) => sizes[i] === size)
  const count = distinctSets(chosen, size)
  return { size, count: count > countLimit ? null : count, sets: firstSets(chosen, size) }
}

function smallestSizeOf({ rows, needed }: FatalRows): number {
  const width = widthOf(rows)
  if (rows.rows === 0 || width === 0) return needed(0) > 0 ? 0 : Number.POSITIVE_INFINITY
  const row = weighedRow(rows)
  let best = Number.POSITIVE_INFINITY
  for (let i = 0; i < rows.rows; i++) {
    readRow(rows, i, row)
    best = Math.min(best, sizeNeeded(row, row.elements - needed(row.elements) + 1))
    if (best === 0) return 0
  }
  return best
}

/** Sets of so many units that take away enough elements. */
interface SetSize {
  readonly size: number
  readonly enough: number
}

/**
 * Calls back with each set of `size` units of the row that takes away `enough` elements, in ascending order, until it
 * returns false.
 */
function eachSet(row: WeighedRow, { size, enough }: SetSize, set: Int32Array, visit: () => boolean): boolean {
  const { units, weights, count } = row
  let heaviest = 0
  for (let i = 0; i < count; i++) heaviest = Math.max(heaviest, weights[i]!)
  const step = (from: number, depth: number, left: number): boolean => {
    if (depth === size) return left > 0 || visit()
    if (left > heaviest * (size - depth)) return true
    for (let i = from; i <= count - (size - depth); i++) {
      set[depth] = units[i]!
      if (!step(i + 1, depth + 1, left - weights[i]!)) return false
    }
    return true
  }
  return step(0, 0, enough)
}

function distinctSets(fatal: readonly FatalRows[], size: number): number {
  const units = Math.max(1, ...fatal.map(each => each.rows.units))
  const numbers = setNumbers(units, size)
  const add = distinctCounter(numbers.keys)
  const set = new Int32Array(size)
  let count = 0
  for (const { rows, needed } of fatal) {
    const row = weighedRow(rows)
    for (let i = 0; i < rows.rows; i++) {
      readRow(rows, i, row)
      const wanted = { size, enough: row.elements - needed(row.elements) + 1 }
      const isBelow = eachSet(row, wanted, set, () => {
        count = add(numbers.startOf(set) + set[size - 1]!)
        return count <= countLimit
      })
      if (!isBelow) return countLimit + 1
    }
  }
  return count
}

/**
 * The first ten sets in the order of unit numbers. Looks at rows unit by unit: those that hold the first unit give the
 * first sets.
 */
function firstSets(fatal: readonly FatalRows[], size: number): readonly (readonly number[])[] {
  const found = new Map<string, readonly number[]>()
  const units = Math.max(0, ...fatal.map(each => each.rows.units))
  for (let unit = 0; unit < units && found.size < shownSets; unit++)
    for (const set of firstWith(fatal, size, unit)) if (found.size < shownSets) found.set(set.join(), set)
  return [...found.values()]
}

/** Sets whose first unit is this one, the first ten in order. */
function firstWith(fatal: readonly FatalRows[], size: number, unit: number): readonly (readonly number[])[] {
  const here = new Map<string, readonly number[]>()
  const set = new Int32Array(size)
  let last: readonly number[] | undefined
  const note = (): boolean => {
    if (set[0]! > unit) return false
    if (set[0]! < unit) return true
    if (last && compareSets(set, last) >= 0) return false
    here.set(set.join(), [...set])
    if (here.size >= shownSets * 4) last = keepFirst(here)
    return true
  }
  for (const { rows, needed } of fatal) {
    const row = weighedRow(rows)
    for (const i of rowsWith(rows, unit)) {
      readRow(rows, i, row)
      eachSet(row, { size, enough: row.elements - needed(row.elements) + 1 }, set, note)
    }
  }
  keepFirst(here)
  return [...here.values()]
}

/** Rows in which the unit occurs. */
function* rowsWith({ rows, sources, unitOf }: UnitRows, unit: number): Generator<number> {
  for (let row = 0; row < rows; row++) {
    const occurs = sources.some(source => {
      const from = (source.index ? source.index[row]! : row) * source.width
      for (let c = 0; c < source.width; c++) if (unitOf[source.elements[from + c]!] === unit) return true
      return false
    })
    if (occurs) yield row
  }
}
