/** A closed interval: the lower and upper bound of a count. */

export interface Interval {
  readonly min: number
  readonly max: number
}
