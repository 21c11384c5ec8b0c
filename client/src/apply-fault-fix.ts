/** Applies the fix that the what-if panel shows. One that edits several files may go through the preview. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { ComputedEdit } from '../../server/src/lsp/edits/compute-edit.ts'
import { applyEdit } from './apply-edit.ts'

export async function applyFaultFix(
  client: BaseLanguageClient,
  fix: ComputedEdit | undefined,
  viewColumn: vscode.ViewColumn,
): Promise<void> {
  if (!fix) return void vscode.window.showWarningMessage('Nothing was fixed, because the file cannot be edited.')
  if (!(await applyEdit(client, fix))) return

  const { asUri, asRange } = client.protocol2CodeConverter
  const [uri, [first]] = Object.entries(fix.changes!)[0]!
  const selection = asRange({ start: first!.range.start, end: first!.range.start })
  await vscode.window.showTextDocument(asUri(uri), { selection, viewColumn, preview: false })
}
