/**
 * Tells the server which documents have unsaved edits. One without them leaves the model when its file is deleted. A
 * server that has just started could not tell that from a new file.
 */
import type * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { DirtyStateParams, dirtyStateNotification } from '../../server/src/lsp/protocol/custom-requests.ts'

const method: typeof dirtyStateNotification = 'foretell/dirtyState'

/** The documents that the server has got, with the state that it was told last. */
const sentStates = new WeakMap<vscode.TextDocument, boolean>()

/** Call it after the server has got the document. */
export async function sendDirtyState(client: BaseLanguageClient, document: vscode.TextDocument): Promise<void> {
  const isDirty = document.isDirty || document.isUntitled
  sentStates.set(document, isDirty)
  const params: DirtyStateParams = { uri: client.code2ProtocolConverter.asUri(document.uri), isDirty }
  await client.sendNotification(method, params).catch(() => undefined)
}

export function updateDirtyState(client: BaseLanguageClient, document: vscode.TextDocument): void {
  const isOutdated = !document.isUntitled && sentStates.get(document) === !document.isDirty
  if (isOutdated && client.isRunning()) void sendDirtyState(client, document)
}
