/**
 * Acts as an editor that renames a file, and prints the rules that are reported before and after. It runs in node.exe,
 * because Wine has pipes only between Windows programs. The arguments are the server and the two paths.
 */
import { spawn } from 'node:child_process'
import { readFileSync, renameSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { createProtocolConnection, type PublishDiagnosticsParams } from 'vscode-languageserver/node'
import { statusNotification } from '../../server/src/lsp/protocol/custom-requests.ts'

const toUri = (path: string): string => pathToFileURL(path).href.replace('/C:', '/c%3A')

async function rename([serverPath = '', from = '', to = '']: readonly string[]): Promise<void> {
  const server = spawn(process.execPath, [serverPath, '--stdio'])
  const client = createProtocolConnection(server.stdout, server.stdin)
  const rules = new Map<string, readonly unknown[]>()
  client.onNotification('textDocument/publishDiagnostics', ({ uri, diagnostics }: PublishDiagnosticsParams) => {
    rules.set(
      uri,
      diagnostics.map(({ code }) => code),
    )
  })
  client.listen()
  const notify = async (method: string, params: object): Promise<readonly unknown[]> => {
    const pass = new Promise(resolve => client.onNotification(statusNotification, resolve))
    await client.sendNotification(method, params)
    await pass
    return [...rules.values()].flat()
  }
  const open = (path: string) =>
    notify('textDocument/didOpen', {
      textDocument: { uri: toUri(path), languageId: 'cql', version: 1, text: readFileSync(path, 'utf8') },
    })
  await client.sendRequest('initialize', { processId: null, rootUri: toUri('.'), capabilities: {} })
  await notify('initialized', {})
  const before = await open(from)
  // Wine ignores a rename that only changes case.
  renameSync(from, 'moving')
  renameSync('moving', to)
  await notify('workspace/didRenameFiles', { files: [{ oldUri: toUri(from), newUri: toUri(to) }] })
  await open(to)
  const after = await notify('textDocument/didClose', { textDocument: { uri: toUri(from) } })
  console.log(JSON.stringify({ before, after }))
  server.kill()
}

void rename(process.argv.slice(2))
