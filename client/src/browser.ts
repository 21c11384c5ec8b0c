/** The extension in the browser's host: the server is a web worker. */
import * as vscode from 'vscode'
import { BrowserMessageReader, BrowserMessageWriter, LanguageClient } from 'vscode-languageclient/browser'
import { clientOptions, start } from './extension.ts'

export function activate(context: vscode.ExtensionContext): void {
  let address: string | undefined
  let worker: Worker | undefined
  const connect = async () => {
    worker?.terminate()
    address ??= await workerAddress(context.extensionUri)
    worker = new Worker(address)
    // Said in full: the editor's host has workers of its own, which the client does not know as such.
    return { reader: new BrowserMessageReader(worker), writer: new BrowserMessageWriter(worker) }
  }
  start(context, new LanguageClient('foretell', 'Foretell', connect, clientOptions))
}

/** A worker is started from one address of the web: the texts of the core and of the server are given one together. */
async function workerAddress(extension: vscode.Uri): Promise<string> {
  const read = async (path: string) =>
    new Uint8Array(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, path)))
  const texts = await Promise.all(['dist/core.cjs', 'dist/web/server.js'].map(read))
  return URL.createObjectURL(new Blob(texts, { type: 'text/javascript' }))
}
