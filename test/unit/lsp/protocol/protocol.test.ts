/** Tests the behavior that LSP requires before initialization and after shutdown. */
import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import {
  createConnection,
  createProtocolConnection,
  ErrorCodes,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node'
import type { LanguageServerHost } from '../../../../server/src/lsp/host.ts'
import { serveLsp } from '../../../../server/src/lsp/serve.ts'
import { startLspSession } from '../lsp-session.ts'

const hoverParams = { textDocument: { uri: 'file:///workspace/a.cql' }, position: { line: 0, character: 0 } }

test('rejects requests before initialize', async () => {
  const [toServer, toClient] = [new PassThrough(), new PassThrough()]
  serveLsp(
    options => createConnection(new StreamMessageReader(toServer), new StreamMessageWriter(toClient), options),
    () => ({}) as LanguageServerHost,
  )
  const client = createProtocolConnection(new StreamMessageReader(toClient), new StreamMessageWriter(toServer))
  client.listen()
  await expect(client.sendRequest('textDocument/hover', hoverParams)).rejects.toMatchObject({
    code: ErrorCodes.ServerNotInitialized,
  })
  client.dispose()
})

test('rejects a second initialize and requests after shutdown', async () => {
  const { client } = await startLspSession({ 'a.cql': 'USE a;\n' })
  const secondInitialize = client.sendRequest('initialize', { processId: null, rootUri: null, capabilities: {} })
  await expect(secondInitialize).rejects.toMatchObject({ code: ErrorCodes.InvalidRequest })
  await client.sendRequest('shutdown')
  const invalidRequest = { code: ErrorCodes.InvalidRequest }
  await expect(client.sendRequest('textDocument/hover', hoverParams)).rejects.toMatchObject(invalidRequest)
  await expect(client.sendRequest('workspace/symbol', { query: '' })).rejects.toMatchObject(invalidRequest)
  client.dispose()
})
