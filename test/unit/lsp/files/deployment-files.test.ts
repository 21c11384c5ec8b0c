/** Tests that the files that are recognized by their content are watched, synchronized and have editor features. */

import { afterEach, expect, test } from 'vitest'
import type { CodeAction, CodeLens, Connection, Hover, RegistrationParams } from 'vscode-languageserver'
import { createClientFileAccess } from '../../../../server/src/entry/client-files.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import { createRunningNodes, formatStatus } from '../../../support/saved-outputs.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'

const sessions: LspSession[] = []
async function connect(files: Readonly<Record<string, string>>): Promise<LspSession> {
  const lsp = await startLspSession(files, { initializationOptions: { clientCommands: true, registerDocuments: true } })
  sessions.push(lsp)
  return lsp
}
afterEach(async () => {
  for (const lsp of sessions.splice(0)) await lsp.end()
})

const resource = `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: prod }
spec:
  cassandra:
    serverVersion: 4.1.5
    config:
      cassandraYaml:
        num_tokens: 16
        concurrent_reeds: 64
    datacenters:
      - metadata: { name: dc1 }
        size: 3
`
const inventory = {
  hosts: '[cassandra]\ndb1\ndb2\n',
  'group_vars/all': 'snitch: SimpleSnitch\n',
  'templates/cassandra.yaml.j2': 'cluster_name: prod\nendpoint_snitch: {{ snitch }}\n',
}

const listRules = (lsp: LspSession, path: string) => (lsp.published.get(path) ?? []).map(({ code }) => code)
const save = (lsp: LspSession, path: string, text: string, type = 2) => {
  lsp.disk.set(path, text)
  return lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: lsp.uri(path), type }] })
}

function locate(lsp: LspSession, path: string, word: string) {
  const before = lsp.disk.get(path)!.split(word)[0]!.split('\n')
  const position = { line: before.length - 1, character: before.at(-1)!.length + 3 }
  return { textDocument: { uri: lsp.uri(path) }, position, range: { start: position, end: position } }
}

/** Lists the patterns that the server registered for a method, after the requests that are under way. */
async function listRegistered(lsp: LspSession, method: string): Promise<readonly string[]> {
  await lsp.request('workspace/symbol', { query: '' })
  return lsp.serverRequests
    .filter(request => request.method === 'client/registerCapability')
    .flatMap(({ params }) => (params as RegistrationParams).registrations)
    .filter(registration => registration.method === `textDocument/${method}`)
    .flatMap(({ registerOptions }) =>
      registerOptions.documentSelector.map(({ pattern }: { pattern: string }) => pattern),
    )
}

test('each file that is read by its content is registered once, without a formatter', async () => {
  const lsp = await connect({ ...inventory, 'mkdocs.yml': 'site_name: x\n', 'app.py': 'run()\n' })
  await lsp.runAndWait(() => save(lsp, 'deploy [eu]/cluster.yaml', resource, 1))
  for (const method of ['didOpen', 'didChange', 'didClose', 'hover', 'completion', 'codeLens', 'codeAction'])
    expect(await listRegistered(lsp, method)).toEqual([
      '**/workspace/group_vars/all',
      '**/workspace/hosts',
      '**/workspace/deploy ?eu?/cluster.yaml',
    ])
  expect(await listRegistered(lsp, 'formatting')).toEqual([])
})

test('source code is registered once it uses a driver, and has the hover, the lens and the fix', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
  const lsp = await connect({ ...Object.fromEntries(healthyCluster(1, 3)), 'schema.cql': schema, 'db.js': 'run()\n' })
  expect(await listRegistered(lsp, 'hover')).toEqual([])
  const code = `const { Client, types } = require('cassandra-driver')
new Client({ contactPoints: ['10.20.1.11', '10.20.1.12'], localDataCenter: 'datacenter1', keyspace: 'shop',
  queryOptions: { consistency: types.consistencies.quorum } })
`
  await lsp.runAndWait(() => save(lsp, 'db.js', code))
  for (const method of ['didChange', 'hover', 'codeLens', 'codeAction'])
    expect(await listRegistered(lsp, method)).toEqual(['**/workspace/db.js'])
  await lsp.open('db.js', code, 'javascript')
  const context = { diagnostics: lsp.published.get('db.js') }
  const [fix] = await lsp.request<CodeAction[]>('textDocument/codeAction', {
    ...locate(lsp, 'db.js', 'datacenter1'),
    context,
  })
  expect(fix!.title).toBe('Set the local datacenter to dc1')
  lsp.disk.set('db.js', code.replace('datacenter1', 'dc1'))
  await lsp.edit('db.js', lsp.disk.get('db.js')!)
  expect(listRules(lsp, 'db.js')).toEqual([])
  const level = locate(lsp, 'db.js', 'quorum')
  expect(JSON.stringify((await lsp.request<Hover>('textDocument/hover', level)).contents)).toContain(
    'Keyspace **shop**',
  )
  const lenses = await lsp.request<CodeLens[]>('textDocument/codeLens', level)
  expect(lenses.map(({ range, command }) => [range.start.line, command?.title])).toEqual([[2, 'Simulate failure…']])
})

test('saving or editing group_vars updates the findings', async () => {
  const lsp = await connect(inventory)
  await lsp.runAndWait(() => save(lsp, 'group_vars/all', 'snitch: Nope\n'))
  expect(listRules(lsp, 'group_vars/all')).toHaveLength(1)
  await lsp.open('group_vars/all')
  await lsp.edit('group_vars/all', inventory['group_vars/all'])
  expect(listRules(lsp, 'group_vars/all')).toEqual([])
})

test('saving .env updates the findings', async () => {
  const compose = 'services:\n  db:\n    image: cassandra:4.1\n    environment:\n      CASSANDRA_NUM_TOKENS: $TOKENS\n'
  const lsp = await connect({ 'stack.yml': compose, '.env': 'TOKENS=16\n' })
  expect(listRules(lsp, '.env')).toEqual([])
  await lsp.runAndWait(() => save(lsp, '.env', 'TOKENS=many\n'))
  expect(listRules(lsp, '.env')).toContain('settings/wrong-type')
})

test('a manifest has hovers, completion, lenses, fixes and suppressions', async () => {
  const lsp = await connect({ 'cluster.yaml': resource })
  await lsp.open('cluster.yaml')
  const tokens = locate(lsp, 'cluster.yaml', 'num_tokens')
  expect(JSON.stringify(await lsp.request('textDocument/hover', tokens))).toContain('num_tokens')
  expect(JSON.stringify(await lsp.request('textDocument/completion', tokens))).toContain('num_tokens')
  expect(JSON.stringify(await lsp.request('textDocument/codeLens', tokens))).toContain('Simulate outage')
  const typo = { ...locate(lsp, 'cluster.yaml', 'concurrent_reeds'), context: { diagnostics: [] } }
  const titles = (await lsp.request<CodeAction[]>('textDocument/codeAction', typo)).map(({ title }) => title)
  expect(titles).toEqual(expect.arrayContaining(['Rename to concurrent_reads', 'Suppress this finding for this line']))
})

const service = 'services:\n  db:\n    image: cassandra:4.1\n'
const pod = 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: db }\nspec:\n  template:\n    spec:\n'

test.each([
  ['stack.yml', `x-env: &env\n  CASSANDRA_SEEDS: db\n${service}    environment:\n      <<: *env\n`, {}],
  ['stack.yml', `${service}    environment:\n      - CASSANDRA_SEEDS=db\n`, {}],
  ['stack.yml', `${service}    environment:\n      CASSANDRA_SEEDS: \${SEEDS}\n`, { '.env': 'SEEDS=db\n' }],
  ['stack.yml', `${service}    environment:\n      CASSANDRA_SEEDS:\n`, {}],
  ['stack.yml', `${service}    environment:\n      - CASSANDRA_SEEDS\n`, {}],
  ['db.env', 'CASSANDRA_SEEDS=db\n', { 'stack.yml': `${service}    env_file: db.env\n` }],
  ['Dockerfile', 'FROM cassandra:4.1\nENV CASSANDRA_SEEDS db\n', { 'stack.yml': 'services:\n  db:\n    build: .\n' }],
  [
    'db.yaml',
    `${pod}      containers:\n        - image: cassandra:4.1\n          env:\n            - name: CASSANDRA_SEEDS\n              valueFrom: { secretKeyRef: { name: db, key: list } }\n`,
    {},
  ],
])('the name of a variable has a hover in %s: %j', async (path, text, others) => {
  const lsp = await connect({ ...others, [path]: text })
  const hover = await lsp.request<Hover | null>('textDocument/hover', locate(lsp, path, 'CASSANDRA_SEEDS'))
  expect(JSON.stringify(hover?.contents ?? '')).toContain('seeds')
})

test('Clinical Quality Language is left alone', async () => {
  const text = "library Asthma version '1'\nusing FHIR version '4.0.1'\n\ndefine   Adults:\n  AgeInYears() >= 18\n"
  const lsp = await connect({ 'measure.cql': text })
  await lsp.open('measure.cql', text, 'cql')
  const params = { ...locate(lsp, 'measure.cql', 'define'), options: { tabSize: 2, insertSpaces: true } }
  expect(listRules(lsp, 'measure.cql')).toEqual([])
  for (const method of ['hover', 'completion', 'codeLens', 'formatting', 'documentSymbol', 'foldingRange']) {
    const result = await lsp.request<unknown[] | { items: unknown[] } | null>(`textDocument/${method}`, params)
    expect(result && 'items' in result ? result.items : (result ?? []), method).toEqual([])
  }
})

test('a workspace without a disk lists the same files as the command line', async () => {
  const names = ['k8s/cluster.yaml', 'group_vars/all', '.env', 'logo.png', 'db.py']
  const connection = { sendRequest: async () => names.map(name => `memfs:/repo/${name}`) }
  const uris = await createClientFileAccess(connection as unknown as Connection).listFiles('memfs:/repo')
  expect(uris).toEqual(names.filter(name => name !== 'logo.png').map(name => `memfs:/repo/${name}`))
})

test('saved output is registered for highlighting, and a Spring file for rename', async () => {
  const lsp = await connect({
    'cluster.yaml': resource,
    incident: formatStatus(createRunningNodes(['UN', 'DN', 'UN'])),
    'app/application.yml': 'spring.cassandra.local-datacenter: dc1\n',
  })
  const registrations = lsp.serverRequests
    .filter(({ method }) => method === 'client/registerCapability')
    .flatMap(({ params }) => (params as RegistrationParams).registrations)
  const findSelector = (feature: string) =>
    registrations.find(({ method }) => method === `textDocument/${feature}`)?.registerOptions.documentSelector
  expect(findSelector('semanticTokens')).toEqual([{ scheme: 'file', pattern: '**/workspace/incident' }])
  expect(findSelector('rename')).toEqual([{ scheme: 'file', pattern: '**/workspace/app/application.yml' }])
  expect(lsp.published.get('incident')!.map(({ code }) => code)).toContain('live/nodes-down')
})

test.each([
  { name: 'other editors resolve only the lenses of a file with keyspaces', clientCommands: false },
  { name: 'so does the extension', clientCommands: true },
])('$name', async ({ clientCommands }) => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
  const capabilities = { textDocument: { codeLens: { resolveSupport: { properties: ['command'] } } } }
  const options = { capabilities, initializationOptions: { clientCommands } }
  const lsp = await startLspSession({ 'cluster.yaml': resource, 'schema.cql': schema }, options)
  sessions.push(lsp)
  const listCommands = async (path: string) => {
    const lenses = await lsp.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: lsp.uri(path) } })
    return lenses.map(({ command }) => command?.command)
  }
  expect(await listCommands('cluster.yaml')).toEqual(['foretell.simulate'])
  expect(await listCommands('schema.cql')).toEqual([undefined, undefined])
})

test('the tools of other languages are left alone, whatever their files are called', async () => {
  const others = {
    'cassandra.ts': "import { Client } from 'cassandra-driver'\n",
    'cassandra-dashboard.json': '{}',
    'karma.conf.js': 'run()\n',
    'nginx.conf': 'events {}\n',
    'compose.yaml': service,
  }
  const lsp = await connect({
    ...Object.fromEntries(healthyCluster(1, 3)),
    ...others,
    'site.conf': '# Oslo\n[Interface]\nListenPort = 51820\n',
  })
  for (const path of Object.keys(others)) await lsp.open(path)
  const listNames = async (method: string) => (await listRegistered(lsp, method)).map(text => text.slice(3)).sort()
  const own = ['cassandra-rackdc.properties', 'cassandra.yaml', 'site.conf']
  expect(await listNames('formatting')).toEqual(['cassandra-rackdc.properties', 'site.conf'])
  for (const method of ['semanticTokens', 'foldingRange', 'documentSymbol'])
    expect(await listNames(method)).toEqual(own)
  expect(await listNames('rename')).toEqual([...own, 'compose.yaml'].sort())
})
