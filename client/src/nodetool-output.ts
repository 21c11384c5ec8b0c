/** The command *Analyze nodetool Output*, which opens the what-if panel on the selected text or the clipboard. */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { requestClusterMaps } from './server-requests.ts'
import type { WhatIfPanel } from './what-if-panel.ts'

const captureCommand = 'nodetool status; nodetool describecluster; nodetool ring'

export async function analyzeNodetoolOutput(client: BaseLanguageClient, whatIf: WhatIfPanel): Promise<void> {
  const editor = vscode.window.activeTextEditor
  // A selection within one line is usually a leftover, and cannot be a whole output.
  const selected = editor && !editor.selection.isSingleLine ? editor.document.getText(editor.selection) : undefined
  const output = selected ?? (await vscode.env.clipboard.readText())
  const { problem } = await requestClusterMaps(client, { output })
  if (problem === undefined) {
    whatIf.show({ lose: [] }, output)
    return
  }
  const message = `Cannot analyze the ${selected === undefined ? 'clipboard' : 'selection'}. ${problem}`
  void vscode.window.showWarningMessage(message, 'Copy Command').then(async action => {
    if (action !== undefined) await vscode.env.clipboard.writeText(captureCommand)
  })
}
