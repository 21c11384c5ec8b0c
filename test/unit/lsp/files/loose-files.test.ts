/** A document outside the folders behaves like a folder with that one file. */

import { expect, onTestFinished, test } from 'vitest'
import type { CodeLens } from 'vscode-languageserver'
import type { WhatIfResponse } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import { allRules } from '../../../../server/src/core/rules/all-rules.ts'
import { baseName } from '../../../../server/src/core/source/source-file.ts'
import type { ClusterMapsResponse, StateFactsResponse } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { fiveTokenNodes } from '../../../support/token-cluster.ts'
import { startLspSession } from '../lsp-session.ts'

async function start(...args: Parameters<typeof startLspSession>) {
  const session = await startLspSession(...args)
  onTestFinished(session.end)
  return session
}

const schema = "CREATE KEYSPACE carts WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 2};\n"

test('each rule example of one file has the same findings loose as in a folder', async () => {
  const [loose, folder] = [await start({}, { folders: [] }), await start({})]
  const examples = allRules
    .flatMap(({ invalid, moreInvalid = [], valid }) => [invalid, ...moreInvalid, valid])
    .map(text => parseFixture(text).files)
    .flatMap(files => (files.length === 1 ? files : []))
  expect(examples.length).toBeGreaterThan(100)
  for (const { path, text } of examples) {
    const name = baseName(path)
    await Promise.all([loose.open(name, text), folder.open(name, text)])
    expect(loose.published.get(name) ?? [], text).toEqual(folder.published.get(name) ?? [])
    await Promise.all([loose.close(name), folder.close(name)])
  }
}, 300_000)

test('an untitled buffer has a warning, a status and a map, until it is closed', async () => {
  const session = await start({}, { folders: [] })
  expect(await session.open('untitled:Untitled-1', schema, 'cql')).toMatchObject({ keyspaces: 1, warnings: 1 })
  expect((await session.request<ClusterMapsResponse>('foretell/clusterMaps', {})).clusters).toHaveLength(1)
  expect(await session.close('untitled:Untitled-1')).toMatchObject({ files: 0 })
  expect(session.published.get('untitled:Untitled-1')).toEqual([])
})

test('saving a trial names the folder to open, which an untitled buffer does not have', async () => {
  const session = await start({}, { folders: [] })
  const save = (document: string) =>
    session.request<StateFactsResponse>('foretell/stateFacts', { cluster: 'unnamed', subject: 'values', document })
  await session.open('file:///home/ada/my%20db/schema.cql', schema)
  await session.open('untitled:Untitled-1', schema, 'cql')

  expect(await save('file:///home/ada/my%20db/schema.cql')).toMatchObject({ folder: 'file:///home/ada/my%20db/' })
  expect(await save('untitled:Untitled-1')).toEqual({ problem: expect.stringContaining('Save the file') })
})

const pastedYaml = `cluster_name: carts
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "10.0.0.1" }]
concurent_reads: 32
`

test.each([
  ['untitled:Untitled-1', { folders: [] }],
  ['file:///elsewhere/db1.yaml', { folders: [] }],
  ['db1.yaml', {}],
])('%s is a cassandra.yaml by its seed provider, also after an edit', async (uri, options) => {
  const session = await start({}, options)
  const hasTypo = () => session.published.get(uri)?.some(({ message }) => `${message}`.includes('concurent_reads'))
  await session.open(uri, pastedYaml, 'yaml')
  expect(hasTypo()).toBe(true)
  await session.edit(uri, `${pastedYaml}num_tokens: 16\n`)
  expect(hasTypo()).toBe(true)
  await session.edit(uri, 'cluster_name: search\nconcurent_reads: 32\n')
  expect(hasTypo()).toBe(false)
})

test('a copy that is opened in the folder of a cluster is no further node', async () => {
  const session = await start({ ...Object.fromEntries(fiveTokenNodes.map(({ path, text }) => [path, text])) })
  expect(await session.open('old.yaml', pastedYaml, 'yaml')).toMatchObject({ nodes: 5 })
  expect(session.published.get('old.yaml') ?? []).toEqual([])
})

test('a file outside the folder joins none of its clusters, and its lens simulates its own', async () => {
  const session = await start(Object.fromEntries(fiveTokenNodes.map(({ path, text }) => [path, text])))
  const uri = 'file:///elsewhere/tests/schema.cql'
  expect(await session.open(uri, schema, 'cql')).toMatchObject({ nodes: 5, keyspaces: 1 })
  const lenses = await session.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } })
  expect(lenses.map(({ command }) => command!.title)).toEqual([
    'LOCAL_QUORUM fails with one node down (assumed nodes)',
    'Simulate failure…',
  ])
  const { answer } = await session.request<WhatIfResponse>('foretell/whatIf', lenses[1]!.command!.arguments![0])
  expect(answer).toMatchObject({ result: 'fails', keyspaces: [{ names: ['carts'] }] })
})
