/** The command that fixes a cluster which has never run. It asks first, and makes one edit that can be undone. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { requestMending } from './server-requests.ts'

const confirmation = 'It Has Never Run'

export async function fixUndeployedCluster(client: BaseLanguageClient, cluster?: string): Promise<void> {
  const preview = await vscode.window.withProgress(
    { location: vscode.ProgressLocation.Window, title: 'Foretell: looking for fixes' },
    () => requestMending(client, cluster),
  )
  if (preview.clusters) {
    const picked = await vscode.window.showQuickPick([...preview.clusters], { title: 'Which cluster has never run?' })
    return picked === undefined ? undefined : fixUndeployedCluster(client, picked)
  }
  if (preview.problem !== undefined) return void vscode.window.showWarningMessage(preview.problem)

  const [first = '', ...others] = preview.lines
  if (!preview.edit)
    return void vscode.window.showInformationMessage(first, { modal: others.length > 0, detail: others.join('\n') })

  // The edit is for the files as they were listed, and other programs can change them while the question is open.
  let isStale = false
  const edited = new Set(Object.keys(preview.edit.changes ?? {}).map(uri => vscode.Uri.parse(uri).toString()))
  const noteChange = (uri: vscode.Uri) => {
    isStale ||= edited.has(uri.toString())
  }
  const watcher = vscode.workspace.createFileSystemWatcher('**/*', true, false, true)
  const listeners = vscode.Disposable.from(
    watcher,
    watcher.onDidChange(noteChange),
    vscode.workspace.onDidChangeTextDocument(
      ({ document, contentChanges }) => contentChanges.length > 0 && noteChange(document.uri),
    ),
  )
  const detail = ['These fixes can harm nodes that have data.', '', ...preview.lines].join('\n')
  const answer = await vscode.window.showWarningMessage(
    'Has this cluster never run?',
    { modal: true, detail },
    confirmation,
  )
  listeners.dispose()
  if (answer !== confirmation) return

  // VS Code would save a refactoring and close its files, after which Undo takes back only the edit of the open one.
  const edit = await client.protocol2CodeConverter.asWorkspaceEdit(preview.edit)
  if (isStale || !(await vscode.workspace.applyEdit(edit)))
    return void vscode.window.showWarningMessage(
      'Nothing was fixed, because the files have changed or cannot be edited. Run the command again.',
    )

  // The comparison with HEAD cannot know that the committed files were never deployed.
  void vscode.window.showInformationMessage(
    'Review the fixes, and then save and commit them. In a Git repository, uncommitted fixes are reported as edits of a running cluster.',
  )
}
