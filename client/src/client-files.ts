/**
 * Files for a server that has no disk: the browser and virtual workspaces. Reads what the editor can read, and nothing
 * else.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import type { ListFilesParams, ReadFileParams } from '../../server/src/lsp/custom-requests.ts'
import { listFilesMethod, readFileMethod } from './server-requests.ts'

/** Bytes; a bigger file is no configuration. */
const maxFileBytes = 32 * 2 ** 20
/** More files than that are no configuration either. */
const maxFiles = 20_000

export function registerFileHandlers(client: BaseLanguageClient): vscode.Disposable {
  return vscode.Disposable.from(
    client.onRequest(listFilesMethod, async ({ folder, include, exclude }: ListFilesParams) => {
      const base = vscode.Uri.parse(folder)
      const uris = await vscode.workspace.findFiles(
        new vscode.RelativePattern(base, include),
        new vscode.RelativePattern(base, exclude),
        maxFiles,
      )
      return uris.map(uri => uri.toString())
    }),
    client.onRequest(readFileMethod, async ({ uri, isNamed }: ReadFileParams) => {
      try {
        const fileUri = vscode.Uri.parse(uri)
        const stat = await vscode.workspace.fs.stat(fileUri)
        if (stat.size > maxFileBytes || (isNamed && stat.type !== vscode.FileType.File)) return null
        return new TextDecoder().decode(await vscode.workspace.fs.readFile(fileUri))
      } catch {
        return null
      }
    }),
  )
}
