/**
 * Asks once before a rename that affects a running cluster. VS Code's own confirmation opens a preview with every box
 * unticked, in which "Apply" does nothing, and ticking some boxes leaves half a rename.
 */

import * as vscode from 'vscode'
import type { BaseLanguageClient, WorkspaceEdit } from 'vscode-languageclient'
import type { ConfirmedRenameParams } from '../../server/src/lsp/rename-handlers.ts'

export async function renameWithConfirmation(
  client: BaseLanguageClient,
  request: { readonly document: vscode.TextDocument; readonly position: vscode.Position; readonly newName: string },
  token: vscode.CancellationToken,
): Promise<vscode.WorkspaceEdit | undefined> {
  const { document, position, newName } = request
  const params: ConfirmedRenameParams = {
    ...client.code2ProtocolConverter.asTextDocumentPositionParams(document, position),
    newName,
    clientConfirms: true,
  }
  const edit = await client.sendRequest<WorkspaceEdit | null>('textDocument/rename', params, token)
  if (!edit) return undefined

  const [annotation] = Object.values(edit.changeAnnotations ?? {})
  if (annotation?.description) {
    const options = { modal: true, detail: annotation.description }
    const answer = await vscode.window.showWarningMessage(`Rename ${annotation.label}?`, options, 'Rename')
    // Without any edit, VS Code would say "No result".
    if (!answer) return new vscode.WorkspaceEdit()
  }
  return client.protocol2CodeConverter.asWorkspaceEdit(edit, token)
}
