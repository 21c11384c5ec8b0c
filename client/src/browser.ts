/** Entry point of the extension in the web extension host, where the server runs as a web worker. */
import * as vscode from 'vscode'
import { BrowserMessageReader, BrowserMessageWriter, LanguageClient } from 'vscode-languageclient/browser'
import { activateExtension, languageClientOptions } from './extension.ts'

export function activate(context: vscode.ExtensionContext): void {
  let workerUrl: string | undefined
  let worker: Worker | undefined
  const connect = async () => {
    worker?.terminate()
    workerUrl ??= await createWorkerUrl(context.extensionUri)
    worker = new Worker(workerUrl)
    // Pass the reader and writer explicitly, because the extension host has its own kind of worker, which the language
    // client does not recognize.
    return { reader: new BrowserMessageReader(worker), writer: new BrowserMessageWriter(worker) }
  }
  activateExtension(context, new LanguageClient('foretell', 'Foretell', connect, languageClientOptions))
}

/** Returns a blob URL that concatenates the core and server bundles, because a worker starts from a single URL. */
async function createWorkerUrl(extensionUri: vscode.Uri): Promise<string> {
  const readBundle = async (path: string) =>
    new Uint8Array(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extensionUri, path)))
  const bundles = await Promise.all(['dist/core.cjs', 'dist/web/server.js'].map(readBundle))
  return URL.createObjectURL(new Blob(bundles, { type: 'text/javascript' }))
}
