/** Input and result types of the co-occurrence searches for minimal cut sets. */

export interface ReplicaMatrix {
  readonly rowCount: number
  readonly blocks: readonly ReplicaBlock[]
  /** Unit number of each element that the sources hold; -1: no unit can take it away. Numbers ascend with names. */
  readonly unitByNode: Int32Array
  readonly unitCount: number
  /** Keeps an element in the row; all are kept when missing. */
  readonly inScope?: (node: number) => boolean
}

export interface ReplicaBlock {
  readonly nodes: Int32Array
  readonly width: number
  /** For each row, the row of `elements`; the same number when missing. */
  readonly rowIndex?: Int32Array
  /**
   * For each row of `elements` the last of the rows that have it (they follow each other); needed with `index` for
   * nodes.
   */
  readonly lastRows?: Int32Array
  /** Leave out columns from this on (transient replicas). */
  readonly columnLimit?: number
}

/** Taking away so many elements of a row that fewer than `needed` are left is fatal. */
export interface CutCondition {
  readonly matrix: ReplicaMatrix
  readonly needed: (replicaCount: number) => number
}

export interface UnitCutSets {
  /** null: no set of these units is fatal. */
  readonly size: number | null
  /** Different sets of that size; null above the limit. */
  readonly count: number | null
  /** The first by unit number, at most ten. */
  readonly sets: readonly (readonly number[])[]
}

export const maxListedSets = 10
