/**
 * A cassandra.yaml that is opened outside the workspace under another name, such as `db1.yaml`. No selector can match
 * it by its content, so it is sent once from here. The server then asks for its changes, as for any file that it reads.
 */
import * as vscode from 'vscode'
import { type BaseLanguageClient, DidOpenTextDocumentNotification, State } from 'vscode-languageclient'
import { hasSeedProvider } from '../../server/src/core/syntax/workspace-evidence.ts'

export function sendSingleYamlFiles(client: BaseLanguageClient): vscode.Disposable {
  let sent = new WeakSet<vscode.TextDocument>()
  const send = (document: vscode.TextDocument) => {
    const { uri } = document
    const isSingle = uri.scheme === 'file' && !vscode.workspace.getWorkspaceFolder(uri)
    if (!client.isRunning() || !isSingle || sent.has(document)) return
    if (!hasSeedProvider({ path: uri.path, text: document.getText() })) return

    sent.add(document)
    const params = client.code2ProtocolConverter.asOpenTextDocumentParams(document)
    void client.sendNotification(DidOpenTextDocumentNotification.type, params).catch(() => sent.delete(document))
  }

  return vscode.Disposable.from(
    client.onDidChangeState(({ newState }) => {
      sent = new WeakSet()
      if (newState === State.Running) vscode.workspace.textDocuments.forEach(send)
    }),
    vscode.workspace.onDidOpenTextDocument(send),
    vscode.workspace.onDidChangeTextDocument(({ document }) => send(document)),
    vscode.workspace.onDidCloseTextDocument(document => sent.delete(document)),
  )
}
