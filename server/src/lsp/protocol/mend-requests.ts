/** The requests about a cluster that has never run. */

import type { UndeployedStatement } from '../../core/workspace/workspace-options.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'

export const mendRequest = 'foretell/fixUndeployed'
/** Takes `MendParams`, and changes nothing. */
export const statementRequest = 'foretell/prepareUndeployed'
/** Takes `{ statement }` of a `StatementResponse`. Without one, it withdraws the previous statement. */
export const setStatementRequest = 'foretell/setUndeployed'

export interface MendParams {
  /** Needed if the workspace has several clusters. */
  readonly cluster?: string | undefined
}
/** The fixes for a cluster that has never run. The request does not apply them. */
export interface MendResponse {
  readonly problem?: string
  /** Set if the request must name one of these. */
  readonly clusters?: readonly string[]
  /** Lists the fixes of the edit, and those that are left to the user. */
  readonly lines: readonly string[]
  /** What a diff of the edit does not show: a caution, and the findings that remain. */
  readonly summary?: string
  readonly edit?: ComputedEdit
}

export interface StatementResponse extends Pick<MendResponse, 'problem' | 'clusters'> {
  readonly statement?: UndeployedStatement
}

/** Of a cluster without errors. */
export type Readiness = 'ready' | 'needs-endpoints' | 'unsaved'

/** `has-run` means that the files or the pasted output now disprove the statement, so the client must forget it. */
export type UndeployedStatus =
  { readonly state: 'holds'; readonly cluster?: string; readonly readiness?: Readiness } | { readonly state: 'has-run' }
