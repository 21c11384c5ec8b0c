/**
 * Which batch a node may join, on a known ring: one where no range that the node holds loses too many. Looks at the
 * node's own ranges only, and only at the conditions that others do not imply.
 */

import type { TokenRing } from '../ring/token-ring.ts'
import type { FatalRows, UnitRows, UnitSource } from './cut-set-rows.ts'
import { rowsWith } from './node-co-occurrence.ts'

interface Condition {
  readonly fatal: FatalRows
  readonly width: number
  /**
   * How many replicas of a row may be lost together; where only some of its elements count, that is told row by row.
   */
  readonly spare: number | undefined
}

export interface RestartConflicts {
  /** The first of so many batches that the node fits, or -1. */
  readonly firstFit: (node: number, batches: number) => number
  readonly add: (node: number, batch: number) => void
}

/** Batches that a node might join; those that it does not fit are ruled out one by one. */
interface OpenBatches {
  /** 1: ruled out. */
  readonly isOut: Uint8Array
  left: number
}

function ruleOut(open: OpenBatches, batch: number): void {
  open.left -= 1 - open.isOut[batch]!
  open.isOut[batch] = 1
}

/** `clients`: datacenters that must keep a coordinator. */
export function restartConflicts(
  { shape }: TokenRing,
  conditions: readonly FatalRows[],
  clients: ReadonlySet<number>,
  batches: readonly (readonly number[])[],
): RestartConflicts {
  const strictest = withoutImplied(conditions.map(conditionOf))
  const batchOf = new Int32Array(shape.nodes.length).fill(-1)
  const sizes: number[] = []
  const add = (node: number, batch: number) => {
    batchOf[node] = batch
    sizes[batch] = (sizes[batch] ?? 0) + 1
  }
  batches.forEach((batch, index) => {
    for (const node of batch) add(node, index)
  })
  /** The one batch that holds all other coordinators of the node's datacenter; -1: there are others. */
  const batchOfOthers = (node: number): number => {
    const others = shape.nodesOfDatacenter[shape.datacenterOf[node]!]!.filter(other => other !== node)
    const found = new Set(others.map(other => batchOf[other]!))
    return found.size === 1 ? [...found][0]! : -1
  }
  const met = new Int32Array(Math.max(1, ...strictest.map(each => each.width)))
  const firstFit = (node: number, count: number): number => {
    const open: OpenBatches = { isOut: new Uint8Array(count), left: count }
    const lastOne = clients.has(shape.datacenterOf[node]!) ? batchOfOthers(node) : -1
    if (lastOne >= 0) ruleOut(open, lastOne)
    for (const condition of strictest) {
      const { spare } = condition
      if (spare !== undefined && !sizes.some((size, batch) => open.isOut[batch] === 0 && size >= spare)) continue
      for (const row of rowsWith(condition.fatal.rows, shape.nameRank[node]!)) {
        if (open.left === 0) return -1
        ruleOutByRow(condition, row, { node, batchOf, met, open })
      }
    }
    return open.isOut.indexOf(0)
  }
  return { firstFit, add }
}

interface JoiningNode {
  readonly node: number
  readonly batchOf: Int32Array
  /** Room for the batches of a row's other replicas. */
  readonly met: Int32Array
  readonly open: OpenBatches
}

/** Rules out batches that would take too many replicas of one range together with the node. */
function ruleOutByRow({ fatal, spare: always }: Condition, row: number, joining: JoiningNode): void {
  const { met, open } = joining
  const { placed, others } = batchesOfRow(fatal.rows, row, joining)
  const spare = always ?? placed - fatal.needed(placed)
  if (others < spare) return
  for (let i = 0; i < others; i++) {
    let lost = 1
    for (let k = 0; k < others; k++) if (met[k] === met[i]) lost++
    if (lost > spare) ruleOut(open, met[i]!)
  }
}

/** Notes in `met` the open batches of a row's other replicas: how many, and how many replicas the row has. */
function batchesOfRow(
  { sources, inScope }: UnitRows,
  row: number,
  { node, batchOf, met, open }: JoiningNode,
): { readonly placed: number; readonly others: number } {
  let placed = 0
  let others = 0
  for (const source of sources) {
    const from = (source.index ? source.index[row]! : row) * source.width
    const until = from + (source.until ?? source.width)
    for (let at = from; at < until; at++) {
      const member = source.elements[at]!
      if (inScope && !inScope(member)) continue
      placed++
      const batch = batchOf[member]!
      if (batch >= 0 && open.isOut[batch] === 0 && member !== node) met[others++] = batch
    }
  }
  return { placed, others }
}

function conditionOf(fatal: FatalRows): Condition {
  const width = fatal.rows.sources.reduce((sum, source) => sum + (source.until ?? source.width), 0)
  return { fatal, width, spare: fatal.rows.inScope ? undefined : width - fatal.needed(width) }
}

/**
 * Drops conditions that others imply: replicas among another's that spare no more; and a sum over datacenters that the
 * single ones keep anyway (QUORUM next to LOCAL_QUORUM of each). Those that spare the fewest come first, for they rule
 * out the most.
 */
function withoutImplied(conditions: readonly Condition[]): readonly Condition[] {
  const sorted = [...conditions].sort((a, b) => (a.spare ?? 0) - (b.spare ?? 0) || b.width - a.width)
  const kept: Condition[] = []
  const comparable = ({ fatal, spare }: Condition) =>
    spare !== undefined && fatal.rows.sources.every(source => source.until === undefined)
  const within = containment()
  for (const each of sorted) {
    const { sources } = each.fatal.rows
    const implied = (by: readonly Condition[]) =>
      by.some(other => sources.every(source => other.fatal.rows.sources.some(wider => within(source, wider)))) ||
      sources.reduce(
        (sum, source) =>
          sum +
          Math.min(
            source.width,
            ...by
              .filter(other => other.fatal.rows.sources.length === 1 && within(source, other.fatal.rows.sources[0]!))
              .map(other => other.spare!),
          ),
        0,
      ) <= each.spare!
    // Sorted by what they spare, so that whatever implies another comes before it.
    if (!comparable(each) || !implied(kept.filter(comparable))) kept.push(each)
  }
  return kept
}

/** Whether every row of a source lies within the same row of another; each pair is compared once. */
function containment(): (a: UnitSource, b: UnitSource) => boolean {
  const known = new Map<Int32Array, Map<Int32Array, boolean>>()
  return (a, b) => {
    if (a.elements === b.elements) return true
    if (a.at === undefined || a.at !== b.at || a.width > b.width) return false
    const ofA = known.get(a.elements) ?? new Map<Int32Array, boolean>()
    known.set(a.elements, ofA)
    const answer = ofA.get(b.elements) ?? rowsWithin(a, b)
    ofA.set(b.elements, answer)
    return answer
  }
}

function rowsWithin(a: UnitSource, b: UnitSource): boolean {
  for (let i = 0, row = 0; i < a.elements.length; i += a.width, row += b.width) {
    for (let c = 0; c < a.width; c++) {
      let found = false
      for (let k = 0; k < b.width && !found; k++) found = b.elements[row + k] === a.elements[i + c]
      if (!found) return false
    }
  }
  return true
}
