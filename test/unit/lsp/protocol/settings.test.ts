/** Tests that editor settings are read per folder and applied when they change. */
import { afterEach, expect, test } from 'vitest'
import { type LspSession, type LspSessionOptions, startLspSession } from '../lsp-session.ts'
import { createNodeYaml, createTwoDcFiles } from '../two-datacenters.ts'

let activeSession: LspSession | undefined
async function connect(files: Readonly<Record<string, string>>, options: LspSessionOptions): Promise<LspSession> {
  activeSession = await startLspSession(files, options)
  return activeSession
}
afterEach(async () => {
  expect(activeSession?.errors).toEqual([])
  await activeSession?.end()
})

test('each folder uses the Cassandra version from its own settings', async () => {
  const files = { 'old/cassandra.yaml': createNodeYaml(1, 1), 'new/cassandra.yaml': createNodeYaml(1, 2) }
  const lsp = await connect(files, {
    folders: ['old', 'new'],
    capabilities: { workspace: { configuration: true } },
    settings: folder => ({ cassandraRelease: folder?.endsWith('/old') ? '4.0' : '5.0' }),
  })
  const hasErrors = (path: string) => (lsp.published.get(path) ?? []).some(({ severity }) => severity === 1)
  expect([hasErrors('old/cassandra.yaml'), hasErrors('new/cassandra.yaml')]).toEqual([true, false])
})

test('registers for configuration changes if the client supports dynamic registration', async () => {
  const didChangeConfiguration = { dynamicRegistration: true }
  const lsp = await connect(createTwoDcFiles(), { capabilities: { workspace: { didChangeConfiguration } } })
  expect(lsp.serverRequests).toContainEqual({
    method: 'client/registerCapability',
    params: { registrations: [expect.objectContaining({ method: 'workspace/didChangeConfiguration' })] },
  })
})

test('a change of the Cassandra version setting takes effect immediately', async () => {
  let version = '5.0'
  const lsp = await connect(
    { 'db1/cassandra.yaml': createNodeYaml(1, 1) },
    { capabilities: { workspace: { configuration: true } }, settings: () => ({ cassandraRelease: version }) },
  )
  expect(lsp.published.get('db1/cassandra.yaml') ?? []).not.toContainEqual(expect.objectContaining({ severity: 1 }))
  version = '4.0'
  await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeConfiguration', { settings: null }))
  expect((lsp.published.get('db1/cassandra.yaml') ?? []).some(({ severity }) => severity === 1)).toBe(true)
})
