/** What applies a change to a running cluster. `diff` prints it in a line, and `plan` puts the actions in order. */

/** A nodetool command with its value. */
export interface NodeCommand {
  readonly run: string
  /** Prints the value. */
  readonly check: string | undefined
  /** Sets the old value again. */
  readonly undo: string | undefined
}

export type ChangeAction =
  /** The cluster ignores it. */
  | { readonly kind: 'none' }
  /** A schema change that moves no replicas. */
  | { readonly kind: 'statement' }
  /** A setting has its `command`, and a tunnel the steps of its change. Anything else only has to be deployed. */
  | { readonly kind: 'command'; readonly command?: NodeCommand; readonly before?: string | undefined }
  | RestartAction
  /** The application is deployed. */
  | { readonly kind: 'release' }
  /** The procedure orders it among its steps. If none of them makes it, `otherwise` follows them. */
  | { readonly kind: 'procedure'; readonly name: string; readonly otherwise: ChangeAction }
  /** A node with data cannot take it. */
  | { readonly kind: 'refused'; readonly why?: string }
  /** Foretell knows no safe way. */
  | { readonly kind: 'manual'; readonly why: string }

/** Each text is whole sentences. */
export interface RestartAction {
  readonly kind: 'restart'
  readonly before?: string | undefined
  /** What to do between the stop and the start of each node. */
  readonly work?: string
  readonly after?: string | undefined
  /** Why the node would not start with the old value again. */
  readonly oneWay?: string | undefined
}
