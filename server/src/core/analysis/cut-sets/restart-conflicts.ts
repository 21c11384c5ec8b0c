/**
 * First-fit assignment of nodes to restart batches on a known ring.
 *
 * A node fits a batch if none of its token ranges would have too many replicas down. Only the node's own ranges are
 * checked, and only against conditions that no other condition implies.
 */

import { sumBy } from '../../collections/lists.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { findMatrixRowsWithFailureUnit } from './node-cut-sets.ts'
import type { CutCondition, ReplicaMatrix, ReplicaMatrixBlock } from './replica-matrix.ts'

interface BatchCondition {
  readonly cut: CutCondition
  readonly width: number
  /**
   * The number of replicas of a row that may be down together. Undefined if only some nodes count, in which case it is
   * computed per row.
   */
  readonly tolerance: number | undefined
}

export interface RestartConflicts {
  /** Returns the first of `batchCount` batches that the node fits, or -1. */
  readonly findFirstFit: (node: number, batchCount: number) => number
  readonly add: (node: number, batch: number) => void
}

/** The batches that a node might join. Those that it does not fit are ruled out one by one. */
interface CandidateBatches {
  /** 1 for each batch that is ruled out. */
  readonly isRuledOut: Uint8Array
  remaining: number
}

function ruleOut(candidates: CandidateBatches, batch: number): void {
  candidates.remaining -= 1 - candidates.isRuledOut[batch]!
  candidates.isRuledOut[batch] = 1
}

/** Creates the tracker for the initial `batches`. Each of `clientDatacenters` must always keep a live coordinator. */
export function createRestartConflicts(
  { topology }: TokenRing,
  conditions: readonly CutCondition[],
  clientDatacenters: ReadonlySet<number>,
  batches: readonly (readonly number[])[],
): RestartConflicts {
  const strictest = removeImplied(conditions.map(toBatchCondition))

  const batchByNode = new Int32Array(topology.nodes.length).fill(-1)
  const sizes: number[] = []
  const add = (node: number, batch: number) => {
    batchByNode[node] = batch
    sizes[batch] = (sizes[batch] ?? 0) + 1
  }
  batches.forEach((batch, index) => {
    for (const node of batch) add(node, index)
  })

  /** Returns the batch that contains all other coordinators in the node's datacenter, or -1 if there is none. */
  const findBatchOfPeers = (node: number): number => {
    const peers = topology.nodesByDatacenter[topology.datacenterByNode[node]!]!.filter(peer => peer !== node)
    const peerBatches = new Set(peers.map(peer => batchByNode[peer]!))
    return peerBatches.size === 1 ? [...peerBatches][0]! : -1
  }

  const rowBatches = new Int32Array(Math.max(1, ...strictest.map(condition => condition.width)))
  const findFirstFit = (node: number, batchCount: number): number => {
    const candidates: CandidateBatches = { isRuledOut: new Uint8Array(batchCount), remaining: batchCount }
    const peerBatch = clientDatacenters.has(topology.datacenterByNode[node]!) ? findBatchOfPeers(node) : -1
    if (peerBatch >= 0) ruleOut(candidates, peerBatch)

    for (const condition of strictest) {
      const { tolerance } = condition
      if (
        tolerance !== undefined &&
        !sizes.some((size, batch) => candidates.isRuledOut[batch] === 0 && size >= tolerance)
      )
        continue
      for (const row of findMatrixRowsWithFailureUnit(condition.cut.matrix, topology.nameRank[node]!)) {
        if (candidates.remaining === 0) return -1
        ruleOutByRow(condition, row, { node, batchByNode, rowBatches, candidates })
      }
    }
    return candidates.isRuledOut.indexOf(0)
  }

  return { findFirstFit, add }
}

interface FitContext {
  readonly node: number
  readonly batchByNode: Int32Array
  /** Scratch buffer for the batches of a row's other replicas. */
  readonly rowBatches: Int32Array
  readonly candidates: CandidateBatches
}

/** Rules out the batches that, together with the node, would take down too many replicas of one range. */
function ruleOutByRow({ cut, tolerance: fixedTolerance }: BatchCondition, row: number, context: FitContext): void {
  const { rowBatches, candidates } = context
  const { placed, otherCount } = collectRowBatches(cut.matrix, row, context)
  const tolerance = fixedTolerance ?? placed - cut.needed(placed)
  if (otherCount < tolerance) return
  for (let i = 0; i < otherCount; i++) {
    let failed = 1
    for (let k = 0; k < otherCount; k++) if (rowBatches[k] === rowBatches[i]) failed++
    if (failed > tolerance) ruleOut(candidates, rowBatches[i]!)
  }
}

/**
 * Writes the candidate batches of the row's other replicas to `rowBatches`. Returns their number and the number of
 * replicas in the row.
 */
function collectRowBatches(
  { blocks, inScope }: ReplicaMatrix,
  row: number,
  { node, batchByNode, rowBatches, candidates }: FitContext,
): { readonly placed: number; readonly otherCount: number } {
  let placed = 0
  let otherCount = 0
  for (const block of blocks) {
    const start = (block.rowIndex ? block.rowIndex[row]! : row) * block.width
    const end = start + (block.columnLimit ?? block.width)
    for (let index = start; index < end; index++) {
      const replica = block.nodes[index]!
      if (inScope && !inScope(replica)) continue
      placed++
      const batch = batchByNode[replica]!
      if (batch >= 0 && candidates.isRuledOut[batch] === 0 && replica !== node) rowBatches[otherCount++] = batch
    }
  }
  return { placed, otherCount }
}

function toBatchCondition(cut: CutCondition): BatchCondition {
  const width = sumBy(cut.matrix.blocks, block => block.columnLimit ?? block.width)
  return { cut, width, tolerance: cut.matrix.inScope ? undefined : width - cut.needed(width) }
}

/**
 * Removes the conditions that others imply. A condition is implied if its replicas are a subset of those of a condition
 * with no higher tolerance, or if it sums over datacenters whose own conditions already guarantee it (QUORUM, given
 * LOCAL_QUORUM in each). The result is sorted by tolerance, because the strictest conditions rule out the most batches.
 */
function removeImplied(conditions: readonly BatchCondition[]): readonly BatchCondition[] {
  const sorted = [...conditions].sort((a, b) => (a.tolerance ?? 0) - (b.tolerance ?? 0) || b.width - a.width)
  const kept: BatchCondition[] = []
  const isComparable = ({ cut, tolerance }: BatchCondition) =>
    tolerance !== undefined && cut.matrix.blocks.every(block => block.columnLimit === undefined)
  const isContainedIn = createContainmentTest()
  for (const condition of sorted) {
    const { blocks } = condition.cut.matrix
    const isImpliedBy = (stricter: readonly BatchCondition[]) =>
      stricter.some(other =>
        blocks.every(block => other.cut.matrix.blocks.some(wider => isContainedIn(block, wider))),
      ) ||
      sumBy(blocks, block =>
        Math.min(
          block.width,
          ...stricter
            .filter(other => other.cut.matrix.blocks.length === 1 && isContainedIn(block, other.cut.matrix.blocks[0]!))
            .map(other => other.tolerance!),
        ),
      ) <= condition.tolerance!
    // The conditions are sorted by tolerance, so a condition comes before those that it implies.
    if (!isComparable(condition) || !isImpliedBy(kept.filter(isComparable))) kept.push(condition)
  }
  return kept
}

/** Returns a memoized test for whether every row of one block is a subset of the same row of another block. */
function createContainmentTest(): (a: ReplicaMatrixBlock, b: ReplicaMatrixBlock) => boolean {
  const cache = new Map<Int32Array, Map<Int32Array, boolean>>()
  return (a, b) => {
    if (a.nodes === b.nodes) return true
    if (a.lastRows === undefined || a.lastRows !== b.lastRows || a.width > b.width) return false
    const results = cache.get(a.nodes) ?? new Map<Int32Array, boolean>()
    cache.set(a.nodes, results)
    const isContained = results.get(b.nodes) ?? areRowsContained(a, b)
    results.set(b.nodes, isContained)
    return isContained
  }
}

function areRowsContained(a: ReplicaMatrixBlock, b: ReplicaMatrixBlock): boolean {
  for (let i = 0, row = 0; i < a.nodes.length; i += a.width, row += b.width) {
    for (let column = 0; column < a.width; column++) {
      let isFound = false
      for (let k = 0; k < b.width && !isFound; k++) isFound = b.nodes[row + k] === a.nodes[i + column]
      if (!isFound) return false
    }
  }
  return true
}
