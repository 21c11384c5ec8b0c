/** Tests the responses to a client that announces none of the newer forms of the protocol. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Command, Hover, SignatureHelp, SymbolInformation } from 'vscode-languageserver'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'

const yaml = 'cluster_name: shop\nnum_tokens: 16\nconcurrent_reeds: 32\nclient_encryption_options:\n  enabled: false\n'
const cql = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};\n"
let lsp: LspSession
beforeAll(async () => {
  lsp = await startLspSession(
    { 'db1/cassandra.yaml': yaml, 'schema.cql': cql },
    {
      isLegacyClient: true,
      initializationOptions: {},
      capabilities: { textDocument: { hover: { contentFormat: ['plaintext'] } } },
    },
  )
})
afterAll(() => lsp.end())
const yamlDocument = () => ({ textDocument: { uri: lsp.uri('db1/cassandra.yaml') } })

test('announces code actions and rename without options', () => {
  expect(lsp.initialized.capabilities).toMatchObject({ codeActionProvider: true, renameProvider: true })
})

test('offers a quick fix as a command that applies its edit', async () => {
  const position = getPosition(yaml, 'concurrent_reeds', 1)
  const params = { ...yamlDocument(), range: { start: position, end: position }, context: { diagnostics: [] } }
  const [command] = await lsp.request<Command[]>('textDocument/codeAction', params)
  expect(command).toEqual({ title: expect.any(String), command: 'foretell.applyEdit', arguments: [expect.anything()] })
  await lsp.request('workspace/executeCommand', command!)
  const applied = lsp.serverRequests.find(({ method }) => method === 'workspace/applyEdit')
  expect(JSON.stringify(applied?.params)).toContain('concurrent_reads')
})

test('lists symbols flat, with the kinds of the first protocol version', async () => {
  const symbols = await lsp.request<SymbolInformation[]>('textDocument/documentSymbol', yamlDocument())
  expect(symbols).toContainEqual(
    expect.objectContaining({
      name: 'enabled',
      containerName: 'client_encryption_options',
      location: expect.anything(),
    }),
  )
  const inWorkspace = await lsp.request<SymbolInformation[]>('workspace/symbol', { query: 'db1' })
  expect(inWorkspace).not.toEqual([])
  expect([...symbols, ...inWorkspace].filter(({ kind }) => kind > 18)).toEqual([])
})

test('sends a hover as plain text', async () => {
  const params = { ...yamlDocument(), position: getPosition(yaml, 'num_tokens', 1) }
  expect((await lsp.request<Hover>('textDocument/hover', params)).contents).toMatchObject({ kind: 'plaintext' })
})

test('labels the parameters of a signature with their text', async () => {
  const params = { textDocument: { uri: lsp.uri('schema.cql') }, position: getPosition(cql, "'dc1'", 1) }
  const { signatures } = await lsp.request<SignatureHelp>('textDocument/signatureHelp', params)
  expect(signatures[0]!.parameters).not.toEqual([])
  for (const { label } of signatures[0]!.parameters!) expect(signatures[0]!.label).toContain(label)
})
