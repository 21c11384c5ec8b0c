/** Input and result types of the searches for minimal cut sets. */

/**
 * The replicas of a ring, with one row per token range (or per distinct range). A row joins the columns of one or more
 * blocks.
 */
export interface ReplicaMatrix {
  readonly rowCount: number
  readonly blocks: readonly ReplicaMatrixBlock[]
  /** The unit number of each node, or -1 if no unit fails with the node. Unit numbers ascend with unit names. */
  readonly unitByNode: Int32Array
  readonly unitCount: number
  /** Selects the nodes that count. If missing, all nodes count. */
  readonly inScope?: (node: number) => boolean
}

/** Some columns of a `ReplicaMatrix`, such as the replicas in one datacenter. `nodes` has `width` entries per row. */
export interface ReplicaMatrixBlock {
  readonly nodes: Int32Array
  readonly width: number
  /** Maps each matrix row to a row of `nodes`. If missing, the row numbers are the same. */
  readonly rowIndex?: Int32Array
  /**
   * For each row of `nodes`, the last of the consecutive matrix rows that map to it. Required together with `rowIndex`
   * when the units are nodes.
   */
  readonly lastRows?: Int32Array
  /** Columns from this index on are ignored, which excludes transient replicas. */
  readonly columnLimit?: number
}

/** A k-out-of-n condition: a failure is a cut set if it leaves fewer than `needed` replicas in some row. */
export interface CutCondition {
  readonly matrix: ReplicaMatrix
  readonly needed: (replicaCount: number) => number
}

export interface UnitCutSets {
  /** Null if no set of these units is a cut set. */
  readonly size: number | null
  /** The number of distinct sets of that size, or null if it exceeds the counting limit. */
  readonly count: number | null
  /** The first ten sets at most, in lexicographic order of unit numbers. */
  readonly sets: readonly (readonly number[])[]
}

export const maxListedSets = 10
