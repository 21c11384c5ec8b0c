/** Tests renames over LSP: the response is an edit of every affected file, or a readable error. */
import { expect, test } from 'vitest'
import { LSPErrorCodes, type WorkspaceEdit } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

const schema = createTwoDcFiles()['schema.cql']!

function rename({ request, uri }: LspSession, word: string, newName: string, more = {}): Promise<WorkspaceEdit> {
  const params = { textDocument: { uri: uri('schema.cql') }, position: getPosition(schema, word, 1) }
  return request('textDocument/rename', { ...params, newName, ...more })
}

test('renames a datacenter in every file', async () => {
  const lsp = await startLspSession(createTwoDcFiles())
  const { changes } = await rename(lsp, 'dc1', 'east')
  const files = Object.keys(changes!).map(uri => uri.slice(lsp.uri('').length))
  expect(files.sort()).toEqual([
    'dc1/db11/cassandra-rackdc.properties',
    'dc1/db12/cassandra-rackdc.properties',
    'dc1/db13/cassandra-rackdc.properties',
    'schema.cql',
  ])
  await lsp.end()
})

test('warns about running nodes and asks for confirmation if the client supports change annotations', async () => {
  const workspaceEdit = { documentChanges: true, changeAnnotationSupport: {} }
  const lsp = await startLspSession(createTwoDcFiles(), { capabilities: { workspace: { workspaceEdit } } })
  const messages: string[] = []
  lsp.client.onNotification('window/showMessage', ({ message }: { message: string }) => {
    messages.push(message)
  })
  const { documentChanges, changeAnnotations } = await rename(lsp, 'dc1', 'east')
  expect(documentChanges).toHaveLength(4)
  expect(messages).toEqual(['Nodes that already have data will not start with a different datacenter name.'])
  expect(changeAnnotations).toEqual({
    foretell: {
      label: 'datacenter dc1 → east',
      needsConfirmation: true,
      description: 'Nodes that already have data will not start with a different datacenter name.',
    },
  })
  await lsp.end()
})

test.each([
  ['is sent as a message', {}, 1],
  ['is left to a client that confirms it', { clientConfirms: true }, 0],
])('the warning for a keyspace %s, and no edit needs a tick', async (_, params, messageCount) => {
  const workspaceEdit = { documentChanges: true, changeAnnotationSupport: {} }
  const lsp = await startLspSession(createTwoDcFiles(), { capabilities: { workspace: { workspaceEdit } } })
  const messages: string[] = []
  lsp.client.onNotification('window/showMessage', ({ message }: { message: string }) => {
    messages.push(message)
  })

  const { changeAnnotations } = await rename(lsp, 'shop', 'store', params)
  const description = expect.stringContaining('Cassandra cannot rename a live keyspace')
  expect(changeAnnotations).toEqual({
    foretell: { label: 'keyspace shop → store', needsConfirmation: false, description },
  })
  expect(messages).toEqual(Array(messageCount).fill(description))
  await lsp.end()
})

test.each([
  ['dc1', 'dc2', 'A datacenter named dc2 already exists. The rename would merge the two.'],
  [
    'dc1',
    'a b',
    'Use only letters, digits, underscores, hyphens and periods. ' +
      'Other characters have a special meaning in some of the files.',
  ],
  ['shop', 'my-store', 'Cassandra will reject this name. Use at most 48 letters, digits and underscores.'],
  ['shop', 'system_auth', 'The name `system_auth` is reserved for a system keyspace.'],
  ['CREATE', 'x', 'There is nothing to rename at this position.'],
])('rejects %s → %s with a reason', async (word, newName, message) => {
  const lsp = await startLspSession(createTwoDcFiles())
  await expect(rename(lsp, word, newName)).rejects.toMatchObject({ code: LSPErrorCodes.RequestFailed, message })
  await lsp.end()
})

test('prepareRename rejects a system keyspace', async () => {
  const text = 'USE system_auth;\n'
  const lsp = await startLspSession({ ...createTwoDcFiles(), 'schema.cql': text })
  const response = lsp.request('textDocument/prepareRename', {
    textDocument: { uri: lsp.uri('schema.cql') },
    position: getPosition(text, 'system_auth', 2),
  })
  await expect(response).rejects.toMatchObject({
    message: 'Keyspace `system_auth` is a system keyspace and cannot be renamed.',
  })
  await lsp.end()
})

test("updates foretell.yaml when a node's folder is renamed", async () => {
  const config = `nodes:
  db11: { memory: 64GiB, tokens: dc1/db11/ring.txt }
exclude: [dc1/db11/old/**]
assertions:
  - shop survives node db11
`
  const lsp = await startLspSession({ ...createTwoDcFiles(), 'foretell.yaml': config })
  const { disk, uri, request, client } = lsp
  const files = [{ oldUri: uri('dc1/db11'), newUri: uri('dc1/ams1') }]
  const { changes } = await request<WorkspaceEdit>('workspace/willRenameFiles', { files })
  expect(Object.keys(changes!)).toEqual([uri('foretell.yaml')])
  const updatedConfig = TextDocument.applyEdits(TextDocument.create('', '', 1, config), changes![uri('foretell.yaml')]!)
  expect(updatedConfig).toBe(config.replaceAll('db11', 'ams1'))
  const movedFiles = [...disk].filter(([path]) => path.startsWith('dc1/db11/'))
  for (const [path, text] of movedFiles) {
    disk.delete(path)
    disk.set(path.replace('db11', 'ams1'), text)
  }
  disk.set('foretell.yaml', updatedConfig)
  const status = await lsp.runAndWait(() => client.sendNotification('workspace/didRenameFiles', { files }))
  expect(status.nodes).toBe(6)
  expect(await request('workspace/willRenameFiles', { files: [{ oldUri: uri('notes'), newUri: uri('a') }] })).toBeNull()
  await lsp.end()
})
