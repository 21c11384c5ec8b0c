/** The command that fixes a cluster which has never run. It shows a diff, and makes one edit that can be undone. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { applyEdit } from './apply-edit.ts'
import { askServer } from './server-requests.ts'
import type { UndeployedAnswer } from './undeployed-answer.ts'

export async function fixUndeployedCluster(client: BaseLanguageClient, answer: UndeployedAnswer): Promise<void> {
  const stated = await answer.ask()
  if (!stated) return
  const preview = await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Window, title: 'Foretell: looking for fixes' },
    () => askServer(client, 'foretell/fixUndeployed', { cluster: stated.cluster }),
  )
  if (preview.problem !== undefined) return void vscode.window.showWarningMessage(preview.problem)

  const { lines, summary = '' } = preview
  if (!preview.edit) return void vscode.window.showInformationMessage(`${lines[0]} ${summary}`)

  // VS Code would save a refactoring and close its files, after which Undo takes back only the edit of the open one.
  const edit = await client.protocol2CodeConverter.asWorkspaceEdit(preview.edit)
  const documents = await Promise.all(edit.entries().map(([uri]) => vscode.workspace.openTextDocument(uri)))
  const diff = await showDiff(edit, documents)
  const isAccepted = await askToApply(summary).finally(diff.close)
  if (isAccepted) await applyEdit(client, preview.edit)
}

/** A dialog would cover the diff, and a notification would disappear while the user reads it. */
async function askToApply(summary: string): Promise<boolean> {
  const apply = { label: 'Apply the fixes', detail: summary }
  const options = { title: 'Apply the fixes in this diff?', ignoreFocusOut: true }
  return (await vscode.window.showQuickPick<vscode.QuickPickItem>([apply, { label: 'Cancel' }], options)) === apply
}

const title = 'Fixes for a cluster that has never run'
/** Each diff has its own scheme, because the editor keeps the texts of an earlier one. */
let diffCount = 0

async function showDiff(edit: vscode.WorkspaceEdit, documents: readonly vscode.TextDocument[]) {
  const scheme = `foretell-fixes-${++diffCount}`
  // The server would read a document with the name of a configuration file as a further node.
  const toUri = ({ uri }: vscode.TextDocument, side: string) =>
    uri.with({ scheme, path: `${uri.path} (preview)`, query: side })
  const texts = new Map(
    documents.flatMap(document => [
      [toUri(document, 'now').toString(), document.getText()],
      [toUri(document, 'fixed').toString(), applyToText(document, edit.get(document.uri))],
    ]),
  )
  const provider = vscode.workspace.registerTextDocumentContentProvider(scheme, {
    provideTextDocumentContent: uri => texts.get(uri.toString()),
  })

  const pairs = documents.map(document => [document.uri, toUri(document, 'now'), toUri(document, 'fixed')])
  await vscode.commands.executeCommand('vscode.changes', title, pairs)
  return {
    async close() {
      const { tabGroups } = vscode.window
      await tabGroups.close(tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ label }) => label.startsWith(title))))
      provider.dispose()
    },
  }
}

function applyToText(document: vscode.TextDocument, edits: readonly vscode.TextEdit[]): string {
  return edits
    .toSorted((a, b) => b.range.start.compareTo(a.range.start))
    .reduce(
      (text, { range, newText }) =>
        text.slice(0, document.offsetAt(range.start)) + newText + text.slice(document.offsetAt(range.end)),
      document.getText(),
    )
}
