/** Applies the edits of the server, which first compares each file with the text that the edit was computed for. */

import {
  type ApplyWorkspaceEditResult,
  type BaseLanguageClient,
  CancellationToken,
  type CodeAction,
  CodeActionResolveRequest,
  ExecuteCommandRequest,
  type Middleware,
  TextDocumentEdit,
  type WorkspaceEdit,
} from 'vscode-languageclient'
import type { ComputedEdit } from '../../server/src/lsp/edits/compute-edit.ts'
import type { applyEditCommand } from '../../server/src/lsp/protocol/client-fallbacks.ts'

const command: typeof applyEditCommand = 'foretell.applyEdit'

/** Resolves to whether the edit was applied. If a file has changed, the server tells the user. */
export async function applyEdit(client: BaseLanguageClient, edit: ComputedEdit): Promise<boolean> {
  const result = await client.sendRequest(ExecuteCommandRequest.type, { command, arguments: [edit] })
  return result?.applied === true
}

export const previewMiddleware: Pick<Middleware, 'sendRequest' | 'workspace'> = {
  async sendRequest(type, params, token, next) {
    const result = await next(type, params, token)
    const edit = type === CodeActionResolveRequest.type ? (result as CodeAction).edit : undefined
    return edit ? { ...result, edit: preselect(edit) } : result
  },
  workspace: {
    handleApplyEdit: async (params, next) =>
      (await next({ ...params, edit: preselect(params.edit) }, CancellationToken.None)) as ApplyWorkspaceEditResult,
  },
}

/**
 * VS Code previews an edit if any part needs confirmation, and leaves those parts unselected. The deletion of a file
 * that does not exist takes that role, because the preview has no row for it. The real edits stay selected, so that
 * the user does not have to select the same edit for every node.
 */
function preselect(edit: WorkspaceEdit): WorkspaceEdit {
  const { documentChanges = [], changeAnnotations = {} } = edit
  const [id, annotation] = Object.entries(changeAnnotations).find(([, other]) => other.needsConfirmation) ?? []
  const [uri] = documentChanges.flatMap(change => {
    if (TextDocumentEdit.is(change)) return change.textDocument.uri
    return 'uri' in change ? change.uri : []
  })
  if (id === undefined || !annotation || uri === undefined) return edit

  const options = { ignoreIfNotExists: true }
  return {
    documentChanges: [
      ...documentChanges,
      { kind: 'delete', uri: `${uri}.foretell-preview`, options, annotationId: 'ask' },
    ],
    changeAnnotations: { [id]: { ...annotation, needsConfirmation: false }, ask: annotation },
  }
}
