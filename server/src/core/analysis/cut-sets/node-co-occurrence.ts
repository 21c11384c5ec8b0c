/**
 * Smallest fatal sets of nodes on large rings, where every replica is a unit of its own: then any `enough` of a range's
 * replicas are fatal, and only counting them and finding the first by name takes thought. Same answers as
 * co-occurrence.ts, for hundreds of thousands of ranges.
 */
import { memoize, memoizeWithKey } from '../../cache/memo.ts'
import {
  type CutCondition,
  maxListedSets,
  type ReplicaBlock,
  type ReplicaMatrix,
  type UnitCutSets,
} from './cut-set-rows.ts'
import { createDistinctCounter, createSetEncoder, maxCountedSets } from './distinct-sets.ts'

/**
 * For rows whose elements are units (nodes), all of which count: each node at most once in a row, and as many in each.
 */
export function findNodeCutSets(conditions: readonly CutCondition[]): UnitCutSets {
  const sized = conditions.map(condition => ({ ...condition, size: countNodesToCut(condition) }))
  const size = Math.min(Number.POSITIVE_INFINITY, ...sized.map(condition => condition.size))
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [] }
  if (size === 0) return { size: 0, count: 1, sets: [[]] }
  const matrices = removeContained(
    sized.filter(condition => condition.size === size).map(condition => condition.matrix),
  )
  return listSets(matrices, size)
}

/** The size alone, of the same rows. */
export function findNodeCutSize(conditions: readonly CutCondition[]): number | null {
  const size = Math.min(Number.POSITIVE_INFINITY, ...conditions.map(countNodesToCut))
  return size === Number.POSITIVE_INFINITY ? null : size
}

/** Memoized by the rows that count: QUORUM is the same from every datacenter, and many keyspaces are placed alike. */
const listSets = memoizeWithKey(
  (matrices: readonly ReplicaMatrix[], size: number): UnitCutSets => ({
    size,
    count: countCutSets(matrices, size),
    sets: listFirstSets(matrices, size),
  }),
  (matrices, size) => {
    const getMatrixKey = (rows: ReplicaMatrix) =>
      rows.blocks.map(block => `${getBlockId(rows, block)}/${countColumns(block)}`).join('+')
    return [matrices[0]!.unitByNode, `${size}: ${matrices.map(getMatrixKey).join()}`]
  },
)

const createSourceNumbering = memoize((_unitOf: Int32Array) => {
  let count = 0
  return memoize((_elements: Int32Array) => count++)
})

/** Tells the sources of one cluster's units apart, for as long as the units are known. */
export function getBlockId({ unitByNode }: Pick<ReplicaMatrix, 'unitByNode'>, { nodes }: ReplicaBlock): number {
  return createSourceNumbering(unitByNode)(nodes)
}

const countColumns = (block: ReplicaBlock) => block.columnLimit ?? block.width

function countNodesToCut({ matrix, needed }: CutCondition): number {
  const placed = matrix.rowCount === 0 ? 0 : matrix.blocks.reduce((sum, block) => sum + countColumns(block), 0)
  const replicasToFail = placed - needed(placed) + 1
  return replicasToFail > placed ? Number.POSITIVE_INFINITY : Math.max(0, replicasToFail)
}

/** Drops rows whose every source is among another's: what is fatal there is fatal here. */
function removeContained(matrices: readonly ReplicaMatrix[]): readonly ReplicaMatrix[] {
  const isContainedIn = (a: ReplicaMatrix, b: ReplicaMatrix) =>
    a.blocks.every(x => b.blocks.some(y => y.nodes === x.nodes && countColumns(x) <= countColumns(y)))
  return matrices.filter(
    (matrix, i) =>
      !matrices.some((other, j) => i !== j && isContainedIn(matrix, other) && (!isContainedIn(other, matrix) || j < i)),
  )
}

// Counting

function countCutSets(matrices: readonly ReplicaMatrix[], size: number): number | null {
  let count = 0
  const sharesBlocks =
    new Set(matrices.flatMap(matrix => matrix.blocks.map(block => block.nodes))).size <
    matrices.reduce((sum, matrix) => sum + matrix.blocks.length, 0)
  // Rows of different datacenters have no node in common, so their sets are different ones.
  if (sharesBlocks) count = countDistinctSubsets(matrices, size)
  else for (const matrix of matrices) count = Math.min(maxCountedSets + 1, count + countMatrixSubsets(matrix, size))
  return count > maxCountedSets ? null : count
}

function countMatrixSubsets(matrix: ReplicaMatrix, size: number): number {
  if (matrix.blocks.length === 1) return countBlockSubsets(matrix, matrix.blocks[0]!, size)
  if (size === 1) return matrix.blocks.reduce((sum, block) => sum + countBlockSubsets(matrix, block, 1), 0)
  const width = matrix.blocks.reduce((sum, block) => sum + countColumns(block), 0)
  for (const block of matrix.blocks) {
    // Every subset of one datacenter's replicas is completed by some subset of the others'.
    const blockSize = Math.min(size, countColumns(block))
    if (size - blockSize <= width - countColumns(block) && countBlockSubsets(matrix, block, blockSize) > maxCountedSets)
      return maxCountedSets + 1
  }
  return countDistinctSubsets([matrix], size)
}

/**
 * Different subsets of so many nodes in the rows of one source; counting stops above the limit. Kept for the life of
 * the placement.
 */
const countBlockSubsets = memoizeWithKey(
  (matrix: ReplicaMatrix, block: ReplicaBlock, size: number): number => {
    const plainBlock: ReplicaBlock = { nodes: block.nodes, width: block.width, columnLimit: countColumns(block) }
    return countDistinctSubsets(
      [
        {
          rowCount: block.nodes.length / block.width,
          blocks: [plainBlock],
          unitByNode: matrix.unitByNode,
          unitCount: matrix.unitCount,
        },
      ],
      size,
    )
  },
  (_rows, block, size) => [block.nodes, `${size} ${countColumns(block)}`],
)

/** Different subsets in all rows; stops above the limit. */
function countDistinctSubsets(matrices: readonly ReplicaMatrix[], size: number): number {
  if (size === 1) return countDistinctNodes(matrices)
  const unitCount = Math.max(1, ...matrices.map(matrix => matrix.unitCount))
  const encoder = createSetEncoder(unitCount, size)
  const add = createDistinctCounter(encoder.keyCount)
  let count = 0
  const subset = new Int32Array(size)
  const indexes = new Int32Array(size - 1)
  /** Subsets of a line: every choice of all but the last, and each that may follow. */
  const addSubsets = (rowUnits: Int32Array) => {
    for (let i = 0; i < indexes.length; i++) indexes[i] = i
    do {
      for (let i = 0; i < indexes.length; i++) subset[i] = rowUnits[indexes[i]!]!
      const prefix = encoder.encodePrefix(subset)
      for (let last = indexes[indexes.length - 1]! + 1; last < rowUnits.length; last++)
        count = add(prefix + rowUnits[last]!)
    } while (count <= maxCountedSets && nextCombination(indexes, rowUnits.length - 1))
  }
  for (const matrix of matrices) {
    const rowUnits = new Int32Array(matrix.blocks.reduce((sum, block) => sum + countColumns(block), 0))
    if (rowUnits.length < size) continue
    for (let row = 0; row < matrix.rowCount; row++) {
      readSortedRow(matrix, row, rowUnits)
      addSubsets(rowUnits)
      if (count > maxCountedSets) return count
    }
  }
  return count
}

/** How many nodes occur; every row of a source is the row of some range. */
function countDistinctNodes(matrices: readonly ReplicaMatrix[]): number {
  let count = 0
  const seen = new Uint8Array(Math.max(0, ...matrices.map(matrix => matrix.unitByNode.length)))
  for (const { blocks } of matrices) {
    for (const block of blocks) {
      const { nodes, width } = block
      const columnCount = countColumns(block)
      for (let row = 0; row < nodes.length; row += width) {
        for (let column = 0; column < columnCount; column++) {
          const node = nodes[row + column]!
          count += 1 - seen[node]!
          seen[node] = 1
        }
      }
    }
  }
  return count
}

/** The next combination of positions below `width`, in ascending order; false after the last. */
function nextCombination(indexes: Int32Array, width: number): boolean {
  const size = indexes.length
  let i = size - 1
  while (i >= 0 && indexes[i] === width - size + i) i--
  if (i < 0) return false
  indexes[i]!++
  for (let k = i + 1; k < size; k++) indexes[k] = indexes[k - 1]! + 1
  return true
}

/** The units of one row, ascending. */
function readSortedRow({ blocks, unitByNode }: ReplicaMatrix, row: number, result: Int32Array): void {
  let count = 0
  for (const block of blocks) {
    const offset = (block.rowIndex ? block.rowIndex[row]! : row) * block.width
    const columnCount = countColumns(block)
    for (let column = 0; column < columnCount; column++) {
      const unit = unitByNode[block.nodes[offset + column]!]!
      let index = count++
      while (index > 0 && result[index - 1]! > unit) {
        result[index] = result[index - 1]!
        index--
      }
      result[index] = unit
    }
  }
}

// The first by name

/** The first sets in order: those that begin with the first node, then with the next, until there are ten. */
function listFirstSets(matrices: readonly ReplicaMatrix[], size: number): readonly (readonly number[])[] {
  const sets: (readonly number[])[] = []
  const unitCount = Math.max(0, ...matrices.map(matrix => matrix.unitCount))
  for (let unit = 0; unit < unitCount && sets.length < maxListedSets; unit++)
    sets.push(...listSetsStartingWith(matrices, size, unit).slice(0, maxListedSets - sets.length))
  return sets
}

/** Sets whose first node is this one, the first ten in order. */
function listSetsStartingWith(
  matrices: readonly ReplicaMatrix[],
  size: number,
  unit: number,
): readonly (readonly number[])[] {
  const sets = new Map<string, readonly number[]>()
  let cutoff: readonly number[] | undefined
  for (const matrix of matrices) {
    const rowUnits = new Int32Array(matrix.blocks.reduce((sum, block) => sum + countColumns(block), 0))
    for (const row of findRowsWithUnit(matrix, unit)) {
      if (size === 1 && sets.size > 0) break
      readSortedRow(matrix, row, rowUnits)
      for (const indexes of enumerateSubsets(rowUnits, size, unit)) {
        if (cutoff && isAtOrAfter(indexes, rowUnits, cutoff)) break
        const set = Array.from(indexes, i => rowUnits[i]!)
        sets.set(set.join(), set)
        if (sets.size > maxListedSets * 3) cutoff = keepFirstSets(sets)
      }
    }
  }
  keepFirstSets(sets)
  return [...sets.values()]
}

/** Positions of each subset of a line whose first node is this one, in ascending order; always the same array. */
function* enumerateSubsets(rowUnits: Int32Array, size: number, unit: number): Generator<Int32Array> {
  const first = rowUnits.indexOf(unit)
  if (first < 0 || first > rowUnits.length - size) return
  const indexes = Int32Array.from({ length: size }, (_, i) => first + i)
  do yield indexes
  while (nextCombination(indexes, rowUnits.length) && indexes[0] === first)
}

function isAtOrAfter(indexes: Int32Array, rowUnits: Int32Array, set: readonly number[]): boolean {
  for (let i = 0; i < indexes.length; i++) {
    const unit = rowUnits[indexes[i]!]!
    if (unit !== set[i]) return unit > set[i]!
  }
  return true
}

/** Leaves the first ten in the map, in order; the last of them, when there are as many. */
export function keepFirstSets(sets: Map<string, readonly number[]>): readonly number[] | undefined {
  const kept = [...sets.values()].sort(compareUnitSets).slice(0, maxListedSets)
  sets.clear()
  for (const set of kept) sets.set(set.join(), set)
  return kept.length === maxListedSets ? kept[maxListedSets - 1] : undefined
}

export function compareUnitSets(a: ArrayLike<number>, b: ArrayLike<number>): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!
  return 0
}

interface InvertedIndex {
  /** Rows in which each unit occurs: `rows` from `starts[unit]` to before `starts[unit + 1]`. */
  readonly starts: Int32Array
  readonly rows: Int32Array
}

const getInvertedIndex = memoizeWithKey(
  (matrix: ReplicaMatrix, block: ReplicaBlock): InvertedIndex => {
    const { nodes, width } = block
    const starts = new Int32Array(matrix.unitCount + 2)
    for (let i = 0; i < nodes.length; i++) starts[matrix.unitByNode[nodes[i]!]! + 2]!++
    for (let unit = 2; unit < starts.length; unit++) starts[unit]! += starts[unit - 1]!
    const blockRows = new Int32Array(nodes.length)
    for (let i = 0; i < nodes.length; i++)
      blockRows[starts[matrix.unitByNode[nodes[i]!]! + 1]!++] = Math.floor(i / width)
    return { starts: starts.subarray(0, matrix.unitCount + 1), rows: blockRows }
  },
  (_rows, block) => [block.nodes],
)

/** Rows in which the unit occurs in some source. */
export function* findRowsWithUnit(matrix: ReplicaMatrix, unit: number): Generator<number> {
  for (const block of matrix.blocks) {
    const { starts, rows: blockRows } = getInvertedIndex(matrix, block)
    for (let i = starts[unit]!; i < starts[unit + 1]!; i++) {
      if (block.rowIndex) yield* listRingPositions(block.lastRows!, blockRows[i]!, matrix.rowCount)
      else yield blockRows[i]!
    }
  }
}

/** The ranges between the datacenter's previous token and this one; for the first also those after its last. */
function* listRingPositions(lastRows: Int32Array, blockRow: number, rowCount: number): Generator<number> {
  for (let row = blockRow === 0 ? 0 : lastRows[blockRow - 1]! + 1; row <= lastRows[blockRow]!; row++) yield row
  if (blockRow === 0) for (let row = lastRows[lastRows.length - 1]! + 1; row < rowCount; row++) yield row
}
