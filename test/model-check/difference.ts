/** A result on which Foretell and the reference model disagree. */
export interface Difference {
  /** The category of the difference. The fuzzer reports each category once. */
  readonly kind: string
  /** The query and both results. */
  readonly detail: string
}
