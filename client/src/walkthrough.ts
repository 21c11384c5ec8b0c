/** The walkthrough, whose first steps show the three jobs on one sample. */

import * as vscode from 'vscode'
import { formatFolderName, openSample } from './example-picker.ts'
import type { LanguageServerController } from './server-lifecycle.ts'

export type SampleStep = 'warning' | 'hover' | 'simulate'

const sample = 'one-host'

/** Opening a folder starts the extension anew, so the window that copied the sample leaves the step for the next. */
const pendingStepKey = 'foretell.walkthroughStep'

/** A command also ends if it fails or is canceled, so the steps wait for this context instead. */
export const markDone = (step: SampleStep | 'sketch' | 'lesson'): Thenable<unknown> =>
  vscode.commands.executeCommand('setContext', `foretell.done.${step}`, true)

export async function openWalkthrough(step?: SampleStep): Promise<void> {
  if (!step) await vscode.commands.executeCommand('foretell.clusters.focus')
  await vscode.commands.executeCommand('workbench.action.openWalkthrough', {
    category: 'foretell.foretell#start',
    step,
  })

  // VS Code ignores a context that was set before it loaded the walkthrough.
  const isExample = vscode.workspace.workspaceFolders?.some(({ name }) => name.startsWith(formatFolderName('')))
  await vscode.commands.executeCommand('setContext', 'foretell.ownFiles', !isExample)
}

const findSample = (): vscode.Uri | undefined =>
  vscode.workspace.workspaceFolders?.find(({ name }) => name === formatFolderName(sample))?.uri

/** Carries out a step in the sample. In any other window, it first copies the sample and opens it. */
export async function runSampleStep(
  server: LanguageServerController,
  { extensionUri, storage }: { readonly extensionUri: vscode.Uri; readonly storage: vscode.Memento },
  step: SampleStep,
): Promise<void> {
  const folder = findSample()
  if (!folder) return openSample(extensionUri, sample, () => storage.update(pendingStepKey, step))

  await server.whenAnalyzed()

  // The hover has the help of the warning, and the Problems view its headline. The later steps need that room.
  await vscode.commands.executeCommand(`workbench.action.${step === 'warning' ? 'problems.focus' : 'closePanel'}`)

  const document = await vscode.workspace.openTextDocument(vscode.Uri.joinPath(folder, 'schema.cql'))
  const match = (step === 'warning' ? /'dublin': / : /KEYSPACE \w/).exec(document.getText())
  const position = document.positionAt(match ? match.index + match[0].length : 0)
  const selection = new vscode.Selection(position, position)
  await vscode.window.showTextDocument(document, { selection, viewColumn: vscode.ViewColumn.Two })

  // The map opens over the schema. Beside it, the hover of the previous step would cover the verdict.
  if (step === 'simulate') return vscode.commands.executeCommand('foretell.simulate')

  await vscode.commands.executeCommand('editor.action.showHover')
  if (match) await markDone(step)
}

export async function resumeWalkthrough(storage: vscode.Memento): Promise<void> {
  const step = storage.get<SampleStep>(pendingStepKey)
  if (!step || !findSample()) return
  await storage.update(pendingStepKey, undefined)
  await vscode.commands.executeCommand('setContext', 'foretell.used', true)
  await openWalkthrough(step)
  await vscode.commands.executeCommand('foretell.openSample', step)
}
