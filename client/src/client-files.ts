/**
 * Provides files to a server that has no disk access, as in the browser and in virtual workspaces. Only files that the
 * editor can read are served.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { detectEncoding } from '../../server/src/core/source/file-encoding.ts'
import { describeLimit, inputLimits } from '../../server/src/core/source/limits.ts'
import { shouldReadFile } from '../../server/src/core/syntax/workspace-evidence.ts'
import type { FileText } from '../../server/src/lsp/host.ts'
import type { ListFilesParams, ReadFileParams } from '../../server/src/lsp/protocol/custom-requests.ts'
import { listFilesMethod, readFileMethod } from './server-requests.ts'

export function registerFileRequestHandlers(client: BaseLanguageClient): vscode.Disposable {
  return vscode.Disposable.from(
    client.onRequest(listFilesMethod, async ({ folder, include, exclude }: ListFilesParams) => {
      const base = vscode.Uri.parse(folder)
      const uris = await vscode.workspace.findFiles(
        new vscode.RelativePattern(base, include),
        new vscode.RelativePattern(base, exclude),
      )
      return uris.filter(({ path }) => shouldReadFile(path)).map(uri => uri.toString())
    }),
    client.onRequest<FileText | string | null, unknown>(readFileMethod, async ({ uri, isNamed }: ReadFileParams) => {
      try {
        const fileUri = vscode.Uri.parse(uri)
        const stat = await vscode.workspace.fs.stat(fileUri)
        if (isNamed && stat.type !== vscode.FileType.File) return null
        if (stat.size > inputLimits.fileSize.max * 2 ** 20)
          return { text: '', readError: `it has ${describeLimit(inputLimits.fileSize)}` }
        const bytes = await vscode.workspace.fs.readFile(fileUri)
        const detected = detectEncoding(bytes)
        const text = new TextDecoder(detected?.charset).decode(bytes)
        return detected ? { text, encoding: detected.encoding } : text
      } catch (error) {
        const isMissing = /^File(?:NotFound|IsADirectory|NotADirectory)$/.test((error as { code?: string }).code ?? '')
        return isMissing ? null : { text: '', readError: 'the editor could not read it' }
      }
    }),
  )
}
