/** Input and result types of the co-occurrence searches for minimal cut sets. */

export interface UnitRows {
  readonly rows: number
  readonly sources: readonly UnitSource[]
  /** Unit number of each element that the sources hold; -1: no unit can take it away. Numbers ascend with names. */
  readonly unitOf: Int32Array
  readonly units: number
  /** Keeps an element in the row; all are kept when missing. */
  readonly inScope?: (element: number) => boolean
}

export interface UnitSource {
  readonly elements: Int32Array
  readonly width: number
  /** For each row, the row of `elements`; the same number when missing. */
  readonly index?: Int32Array
  /**
   * For each row of `elements` the last of the rows that have it (they follow each other); needed with `index` for
   * nodes.
   */
  readonly at?: Int32Array
  /** Leave out columns from this on (transient replicas). */
  readonly until?: number
}

/** Taking away so many elements of a row that fewer than `needed` are left is fatal. */
export interface FatalRows {
  readonly rows: UnitRows
  readonly needed: (elements: number) => number
}

export interface SmallestSets {
  /** null: no set of these units is fatal. */
  readonly size: number | null
  /** Different sets of that size; null above the limit. */
  readonly count: number | null
  /** The first by unit number, at most ten. */
  readonly sets: readonly (readonly number[])[]
}

export const shownSets = 10
