/** Applies the fix that the what-if panel shows, as one unsaved edit that can be undone. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { computeChecksum } from '../../server/src/core/strings/checksum.ts'
import type { FaultFix } from '../../server/src/lsp/what-if-handler.ts'

export async function applyFaultFix(
  client: BaseLanguageClient,
  fix: FaultFix | undefined,
  viewColumn: vscode.ViewColumn,
): Promise<void> {
  const edit = fix && (await convertIfCurrent(client, fix))
  if (!edit || !(await vscode.workspace.applyEdit(edit)))
    return void vscode.window.showWarningMessage('Nothing was fixed, because the file has changed or cannot be edited.')

  const [uri, [first]] = edit.entries()[0]!
  const selection = new vscode.Range(first!.range.start, first!.range.start)
  await vscode.window.showTextDocument(uri, { selection, viewColumn, preview: false })
}

/** The positions of the edit only fit the texts that the server has analyzed. */
async function convertIfCurrent(
  client: BaseLanguageClient,
  { edit, files }: FaultFix,
): Promise<vscode.WorkspaceEdit | undefined> {
  const converted = await client.protocol2CodeConverter.asWorkspaceEdit(edit)
  const opened = await Promise.allSettled(
    files.map(({ uri }) => vscode.workspace.openTextDocument(vscode.Uri.parse(uri))),
  )
  const isCurrent = opened.every(
    (result, index) =>
      result.status === 'fulfilled' && computeChecksum(result.value.getText()) === files[index]!.checksum,
  )
  return isCurrent ? converted : undefined
}
