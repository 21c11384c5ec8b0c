/**
 * Asks once before a rename that affects a running cluster. VS Code's own confirmation opens a preview with every box
 * unticked, in which "Apply" does nothing, and ticking some boxes leaves half a rename.
 */

import * as vscode from 'vscode'
import type { BaseLanguageClient, WorkspaceEdit } from 'vscode-languageclient'
import type { ConfirmedRenameParams } from '../../server/src/lsp/features/rename-handlers.ts'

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

  // Files may change while the question is open, so the edit is computed again after it.
  for (let accepted: string | undefined; ; ) {
    const edit = await client.sendRequest<WorkspaceEdit | null>('textDocument/rename', params, token)
    if (!edit) return undefined

    const { label, description } = Object.values(edit.changeAnnotations ?? {})[0] ?? {}
    if (!description || description === accepted) return client.protocol2CodeConverter.asWorkspaceEdit(edit, token)

    const answer = await vscode.window.showWarningMessage(
      `Rename ${label}?`,
      { modal: true, detail: description },
      'Rename',
    )
    // Without any edit, VS Code would say "No result".
    if (!answer) return new vscode.WorkspaceEdit()
    accepted = description
  }
}
