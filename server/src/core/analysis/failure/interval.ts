/** A closed interval: the lower and upper bound of a count. */

export interface Interval {
  readonly least: number
  readonly most: number
}
