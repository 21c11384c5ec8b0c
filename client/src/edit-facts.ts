/** Writes what the user says about a cluster to foretell.yaml, as one edit that can be undone. */

import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { StatedText, StateRequest } from '../../server/src/core/reports/what-if/state-facts.ts'
import type { TrialAnswer } from '../../server/src/core/reports/what-if/trial-answer.ts'
import { renameDatacenters } from '../panel/change-values.ts'
import { askServer } from './server-requests.ts'

/** Values are saved, unless the file has other unsaved edits. Lines with placeholders never are. */
export async function editFacts(
  client: BaseLanguageClient,
  request: StateRequest,
  viewColumn = vscode.ViewColumn.Active,
): Promise<StatedText['rest']> {
  const { edit: response, problem = '', folder } = await askServer(client, 'foretell/stateFacts', request)
  if (!response) return void showProblem(problem, folder)

  const { text, before, selection, rest, notice } = response
  const uri = vscode.Uri.parse(response.uri)
  const existing = before === null ? undefined : await vscode.workspace.openTextDocument(uri)
  const wasDirty = existing?.isDirty

  const edit = new vscode.WorkspaceEdit()
  if (!existing) edit.createFile(uri, { overwrite: false })
  edit.replace(uri, new vscode.Range(0, 0, existing?.lineCount ?? 0, 0), text)
  const isCurrent = !existing || existing.getText() === before
  if (text !== before && !(isCurrent && (await vscode.workspace.applyEdit(edit))))
    return void vscode.window.showErrorMessage(
      'foretell.yaml was not edited: it has just changed, or cannot be written.',
    )

  const document = await vscode.workspace.openTextDocument(uri)
  if (request.subject === 'values' && rest && !wasDirty) await document.save()
  const range = selection && new vscode.Range(document.positionAt(selection.start), document.positionAt(selection.end))
  await vscode.window.showTextDocument(document, {
    preview: false,
    viewColumn,
    preserveFocus: !range,
    ...(range && { selection: range }),
  })
  if (notice) void vscode.window.showInformationMessage(notice)
  return rest
}

async function showProblem(problem: string, folder: string | undefined): Promise<void> {
  if (folder === undefined) return void vscode.window.showWarningMessage(problem.replaceAll('`', ''))
  if ((await vscode.window.showInformationMessage(problem, 'Open Folder')) === undefined) return

  // Another folder would replace the one that is open.
  const forceNewWindow = vscode.workspace.workspaceFolders !== undefined
  await vscode.commands.executeCommand('vscode.openFolder', vscode.Uri.parse(folder), { forceNewWindow })
}

/** A link in a hover runs this, so it must never save values. */
export async function openFactLines(client: BaseLanguageClient, request: StateRequest): Promise<void> {
  if (request.subject !== 'values') await editFacts(client, request)
}

/** Asks for the names that the trial has only assumed. Returns undefined if the user cancels. */
export async function askForNames(
  request: StateRequest,
  { unnamedDatacenters, needsKeyspaceName }: TrialAnswer,
): Promise<StateRequest | undefined> {
  const ask = (prompt: string, findProblem: (text: string) => string | undefined): Thenable<string | undefined> =>
    vscode.window.showInputBox({
      title: 'This Is My Cluster',
      prompt,
      ignoreFocusOut: true,
      validateInput: findProblem,
    })

  const names = new Map<string, string>()
  for (const assumed of unnamedDatacenters) {
    const subject = unnamedDatacenters.length > 1 ? `datacenter ${assumed}` : 'the datacenter'
    const name = await ask(`Enter the real name of ${subject}, as nodetool status shows it.`, text => {
      if ([...names.values()].includes(text)) return 'Another datacenter has this name.'
      return /^[^\s,:]+$/.test(text) ? undefined : 'Enter a name without spaces, commas and colons.'
    })
    if (name === undefined) return undefined
    names.set(assumed, name)
  }

  const keyspace = needsKeyspaceName
    ? await ask('Enter the name of the keyspace.', text =>
        /^\w+$/.test(text) ? undefined : 'Use letters, digits and underscores.',
      )
    : undefined
  if (needsKeyspaceName && keyspace === undefined) return undefined
  return { ...request, ...renameDatacenters(request, names), keyspace }
}
