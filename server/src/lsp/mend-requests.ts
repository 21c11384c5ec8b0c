/** The request that fixes a cluster which has never run. */

import type { WorkspaceEdit } from 'vscode-languageserver'

export const mendRequest = 'foretell/fixUndeployed'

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
  readonly edit?: WorkspaceEdit
}
