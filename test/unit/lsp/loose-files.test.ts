/** A document outside the folders behaves like a folder with that one file. */

import { expect, onTestFinished, test } from 'vitest'
import type { CodeLens } from 'vscode-languageserver'
import type { WhatIfResponse } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { baseName } from '../../../server/src/core/source/source-file.ts'
import type { ClusterMapsResponse } from '../../../server/src/lsp/custom-requests.ts'
import { parseFixture } from '../../support/fixture.ts'
import { fiveTokenNodes } from '../../support/token-cluster.ts'
import { startLspSession } from './lsp-session.ts'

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
