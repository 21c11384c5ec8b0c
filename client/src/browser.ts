/** The extension in the browser's host: the server is a web worker. */
import * as vscode from 'vscode'
import { BrowserMessageReader, BrowserMessageWriter, LanguageClient } from 'vscode-languageclient/browser'
import { activateExtension, clientOptions } from './extension.ts'

export function activate(context: vscode.ExtensionContext): void {
  let workerUrl: string | undefined
  let worker: Worker | undefined
  const connect = async () => {
    worker?.terminate()
    workerUrl ??= await createWorkerUrl(context.extensionUri)
    worker = new Worker(workerUrl)
    // Said in full: the editor's host has workers of its own, which the client does not know as such.
    return { reader: new BrowserMessageReader(worker), writer: new BrowserMessageWriter(worker) }
  }
  activateExtension(context, new LanguageClient('foretell', 'Foretell', connect, clientOptions))
}

/** A worker is started from one address of the web: the texts of the core and of the server are given one together. */
async function createWorkerUrl(extensionUri: vscode.Uri): Promise<string> {
  const readBundle = async (path: string) =>
    new Uint8Array(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extensionUri, path)))
  const bundles = await Promise.all(['dist/core.cjs', 'dist/web/server.js'].map(readBundle))
  return URL.createObjectURL(new Blob(bundles, { type: 'text/javascript' }))
}
