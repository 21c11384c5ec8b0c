/** Entry point of the extension in the desktop extension host, where the server runs as a separate process. */
import type * as vscode from 'vscode'
import { LanguageClient, TransportKind } from 'vscode-languageclient/node'
import { activateExtension, languageClientOptions } from './extension.ts'

export function activate(context: vscode.ExtensionContext): void {
  const module = context.asAbsolutePath('dist/server.cjs')
  const server = { module, transport: TransportKind.ipc }
  const client = new LanguageClient('foretell', 'Foretell', { run: server, debug: server }, languageClientOptions)
  activateExtension(context, client)
}
