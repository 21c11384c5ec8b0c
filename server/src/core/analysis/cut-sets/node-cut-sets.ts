/**
 * Fast path for the minimal cut sets of nodes on large rings.
 *
 * When every replica is its own failure unit, any k replicas of a range form a cut set, where k follows from the
 * consistency level. Only counting the distinct k-subsets and listing the first ones by name takes work. The results
 * equal those of unit-cut-sets.ts, but this code scales to hundreds of thousands of ranges.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import {
  countSetsByWeight,
  createCutSetEncoder,
  createDistinctCutSetCounter,
  maxCountedSets,
} from './distinct-set-counter.ts'
import {
  type CutCondition,
  maxListedSets,
  type ReplicaMatrix,
  type ReplicaMatrixBlock,
  type UnitCutSets,
} from './replica-matrix.ts'

/**
 * Finds the smallest cut sets when the units are nodes and every replica counts. A row must not repeat a node, and all
 * rows must have the same number of nodes.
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

/** Returns only the size that `findNodeCutSets` would report. */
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
      rows.blocks.map(block => `${getReplicaMatrixBlockId(rows, block)}/${countColumns(block)}`).join('+')
    return [matrices[0]!.unitByNode, `${size}: ${matrices.map(getMatrixKey).join()}`]
  },
)

const createSourceNumbering = memoize((_unitOf: Int32Array) => {
  let count = 0
  return memoize((_elements: Int32Array) => count++)
})

/** Returns an id that distinguishes the blocks of one cluster. It is stable for the lifetime of `unitByNode`. */
export function getReplicaMatrixBlockId(
  { unitByNode }: Pick<ReplicaMatrix, 'unitByNode'>,
  { nodes }: ReplicaMatrixBlock,
): number {
  return createSourceNumbering(unitByNode)(nodes)
}

const countColumns = (block: ReplicaMatrixBlock) => block.columnLimit ?? block.width

function countNodesToCut({ matrix, needed }: CutCondition): number {
  const placed = matrix.rowCount === 0 ? 0 : sumBy(matrix.blocks, block => countColumns(block))
  const replicasToFail = placed - needed(placed) + 1
  return replicasToFail > placed ? Number.POSITIVE_INFINITY : Math.max(0, replicasToFail)
}

/** Removes each matrix whose blocks are all part of another matrix, because the other one has all of its cut sets. */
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
    sumBy(matrices, matrix => matrix.blocks.length)
  // Matrices of different datacenters have no node in common, so their counts can be added.
  if (sharesBlocks) count = countDistinctSubsets(matrices, size)
  else for (const matrix of matrices) count = Math.min(maxCountedSets + 1, count + countMatrixSubsets(matrix, size))
  return count > maxCountedSets ? null : count
}

function countMatrixSubsets(matrix: ReplicaMatrix, size: number): number {
  if (matrix.blocks.length === 1) return countBlockSubsets(matrix, matrix.blocks[0]!, size)
  if (size === 1) return sumBy(matrix.blocks, block => countBlockSubsets(matrix, block, 1))
  const width = sumBy(matrix.blocks, block => countColumns(block))
  for (const block of matrix.blocks) {
    // Each subset of one datacenter's replicas extends to a cut set, so these subsets are a lower bound on the count.
    const blockSize = Math.min(size, countColumns(block))
    if (size - blockSize <= width - countColumns(block) && countBlockSubsets(matrix, block, blockSize) > maxCountedSets)
      return maxCountedSets + 1
  }
  return countDistinctSubsets([matrix], size)
}

/**
 * Counts the distinct subsets of `size` nodes in the rows of one block, and stops above the limit. Cached for the
 * lifetime of the replica placement.
 */
const countBlockSubsets = memoizeWithKey(
  (matrix: ReplicaMatrix, block: ReplicaMatrixBlock, size: number): number => {
    const plainBlock: ReplicaMatrixBlock = { nodes: block.nodes, width: block.width, columnLimit: countColumns(block) }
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

/** Counts the distinct subsets of `size` nodes in all rows, and stops above the limit. */
function countDistinctSubsets(matrices: readonly ReplicaMatrix[], size: number): number {
  if (size === 1) return countDistinctNodes(matrices)

  const unitCount = Math.max(1, ...matrices.map(matrix => matrix.unitCount))
  const encoder = createCutSetEncoder(unitCount, size)
  const add = createDistinctCutSetCounter(encoder.keyCount)
  let count = 0
  const subset = new Int32Array(size)
  const indexes = new Int32Array(size - 1)

  /**
   * Adds all subsets of a row. Encodes each choice of all but the last unit once, then tries every possible last unit.
   */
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
    const rowUnits = new Int32Array(sumBy(matrix.blocks, block => countColumns(block)))
    if (rowUnits.length < size || matrix.rowCount === 0) continue
    if (
      countSetsByWeight(
        rowUnits.map(() => 1),
        size,
        0,
      ) > maxCountedSets
    )
      return maxCountedSets + 1

    for (let row = 0; row < matrix.rowCount; row++) {
      readSortedRow(matrix, row, rowUnits)
      addSubsets(rowUnits)
      if (count > maxCountedSets) return count
    }
  }
  return count
}

/** Counts the distinct nodes. Blocks can be read directly, because each of their rows belongs to some range. */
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

/**
 * Advances to the next combination of indexes below `width`, in lexicographic order. Returns false after the last one.
 */
function nextCombination(indexes: Int32Array, width: number): boolean {
  const size = indexes.length
  let i = size - 1
  while (i >= 0 && indexes[i] === width - size + i) i--
  if (i < 0) return false
  indexes[i]!++
  for (let k = i + 1; k < size; k++) indexes[k] = indexes[k - 1]! + 1
  return true
}

/** Reads the units of one row into `result`, in ascending order (insertion sort). */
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

// Listing the first sets by name

/**
 * Lists the first ten cut sets in lexicographic order: those that start with the first node, then the second, and so
 * on.
 */
function listFirstSets(matrices: readonly ReplicaMatrix[], size: number): readonly (readonly number[])[] {
  const sets: (readonly number[])[] = []
  const unitCount = Math.max(0, ...matrices.map(matrix => matrix.unitCount))
  for (let unit = 0; unit < unitCount && sets.length < maxListedSets; unit++)
    sets.push(...listSetsStartingWith(matrices, size, unit).slice(0, maxListedSets - sets.length))
  return sets
}

/** Lists the first ten cut sets whose lowest node is `unit`, in lexicographic order. */
function listSetsStartingWith(
  matrices: readonly ReplicaMatrix[],
  size: number,
  unit: number,
): readonly (readonly number[])[] {
  const sets = new Map<string, readonly number[]>()
  let cutoff: readonly number[] | undefined
  for (const matrix of matrices) {
    const rowUnits = new Int32Array(sumBy(matrix.blocks, block => countColumns(block)))
    for (const row of findMatrixRowsWithFailureUnit(matrix, unit)) {
      if (size === 1 && sets.size > 0) break
      readSortedRow(matrix, row, rowUnits)
      for (const indexes of enumerateSubsets(rowUnits, size, unit)) {
        if (cutoff && isAtOrAfter(indexes, rowUnits, cutoff)) break
        const set = Array.from(indexes, i => rowUnits[i]!)
        sets.set(set.join(), set)
        if (sets.size > maxListedSets * 3) cutoff = keepFirstCutSets(sets)
      }
    }
  }
  keepFirstCutSets(sets)
  return [...sets.values()]
}

/** Yields the indexes of each subset that starts with `unit`, in lexicographic order. Reuses one array. */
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

/** Trims the map to its first ten sets, in order. Returns the tenth set, or undefined if there are fewer. */
export function keepFirstCutSets(sets: Map<string, readonly number[]>): readonly number[] | undefined {
  const kept = [...sets.values()].sort(compareFailureUnitSets).slice(0, maxListedSets)
  sets.clear()
  for (const set of kept) sets.set(set.join(), set)
  return kept.length === maxListedSets ? kept[maxListedSets - 1] : undefined
}

export function compareFailureUnitSets(a: ArrayLike<number>, b: ArrayLike<number>): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!
  return 0
}

/** An inverted index from units to the rows of a block, in compressed sparse row (CSR) format. */
interface InvertedIndex {
  /**
   * The rows that contain a unit are the entries of `rows` from `starts[unit]` up to, but excluding, `starts[unit +
   * 1]`.
   */
  readonly starts: Int32Array
  readonly rows: Int32Array
}

const getInvertedIndex = memoizeWithKey(
  (matrix: ReplicaMatrix, block: ReplicaMatrixBlock): InvertedIndex => {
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

/** Yields the matrix rows in which some block contains the unit. */
export function* findMatrixRowsWithFailureUnit(matrix: ReplicaMatrix, unit: number): Generator<number> {
  for (const block of matrix.blocks) {
    const { starts, rows: blockRows } = getInvertedIndex(matrix, block)
    for (let i = starts[unit]!; i < starts[unit + 1]!; i++) {
      if (block.rowIndex) yield* listRingPositions(block.lastRows!, blockRows[i]!, matrix.rowCount)
      else yield blockRows[i]!
    }
  }
}

/**
 * Yields the ring positions between the datacenter's previous token and its token number `blockRow`. The first token
 * also gets the positions after the last token, where the ring wraps around.
 */
function* listRingPositions(lastRows: Int32Array, blockRow: number, rowCount: number): Generator<number> {
  for (let row = blockRow === 0 ? 0 : lastRows[blockRow - 1]! + 1; row <= lastRows[blockRow]!; row++) yield row
  if (blockRow === 0) for (let row = lastRows[lastRows.length - 1]! + 1; row < rowCount; row++) yield row
}
