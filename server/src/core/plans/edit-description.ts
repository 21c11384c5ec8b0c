/** An edit of a step as the operator reads it. Files or nodes with the same edit share one description. */
export interface EditDescription {
  /** A sentence that says where to edit. It ends with a colon if `changes` follow. */
  readonly where: string
  /** Lines of the form `key: old → new`, or lines of a diff. They contain no secrets. */
  readonly changes: readonly string[]
  /** Whether Foretell has no text edit for it, so that the editor cannot apply it. */
  readonly isManual: boolean
}
