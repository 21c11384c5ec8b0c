/**
 * Tests Compare with Branch, which reports the effects of the edits since a revision separately from the regular
 * diagnostics.
 */

import { afterEach, expect, test } from 'vitest'
import { err, ok } from '../../../../server/src/core/control-flow/result.ts'
import type { ClusterMap } from '../../../../server/src/core/reports/map/cluster-map.ts'
import type { WhatIfEditorResponse } from '../../../../server/src/lsp/commands/what-if-handler.ts'
import {
  type ClusterMapsResponse,
  type CompareResponse,
  clusterMapsRequest,
  compareRequest,
  whatIfRequest,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const rackdcPath = 'dc1/db13/cassandra-rackdc.properties'
const baseFiles = createTwoDcFiles()
const filesAt = async (folder: string, revision: string) =>
  revision === 'main'
    ? ok(Object.entries(baseFiles).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
    : err('no such folder or revision')

test('compares unsaved edits', async () => {
  lsp = await startLspSession(baseFiles, { host: { readRevision: filesAt } })
  const unchanged = await lsp.request<CompareResponse>(compareRequest, { base: 'main' })
  expect(unchanged).toEqual({
    markdown: '### Foretell: No changes to cluster configuration.\n',
    verdict: 'No changes to cluster configuration.',
    files: [],
    groups: [],
    lenses: [],
  })
  await lsp.open(rackdcPath)
  await lsp.edit(rackdcPath, 'dc=dc1\nrack=r9\n')
  const { markdown, files } = await lsp.request<CompareResponse>(compareRequest, { base: 'main' })
  expect(markdown).toContain('Node db13 will not start after this edit.')
  expect(files.map(({ uri }) => uri)).toEqual([lsp.uri(rackdcPath)])
  expect(files[0]!.diagnostics).toMatchObject([
    {
      code: 'change/immutable-setting',
      source: 'Foretell: changes since main',
      range: { start: { line: 1, character: 5 }, end: { line: 1, character: 7 } },
    },
  ])
  expect(lsp.published.get(rackdcPath) ?? []).not.toContainEqual(
    expect.objectContaining({ code: 'change/immutable-setting' }),
  )
})

test('responds to other requests during a comparison, and includes an edit in the next one', async () => {
  lsp = await startLspSession(baseFiles, { host: { readRevision: filesAt } })
  await lsp.request(compareRequest, { base: 'main' })
  await lsp.open(rackdcPath, 'dc=dc1\nrack=r9\n')
  const compare = () => lsp.request<CompareResponse>(compareRequest, { base: 'main', again: true })
  const comparison = compare()
  const edit = lsp.edit(rackdcPath, baseFiles[rackdcPath]!)
  const symbols = lsp.request('workspace/symbol', { query: 'db13' })
  expect(await Promise.race([comparison.then(() => 'comparison'), symbols.then(() => 'symbols')])).toBe('symbols')
  expect((await comparison).verdict).toBe('Node db13 will not start after this edit.')
  await edit
  expect((await compare()).verdict).toBe('No changes to cluster configuration.')
})

test('reports why the base cannot be read', async () => {
  lsp = await startLspSession(baseFiles, { host: { readRevision: filesAt } })
  const { problem } = await lsp.request<CompareResponse>(compareRequest, { base: 'nowhere' })
  expect(problem).toBe('Cannot compare with nowhere: no such folder or revision.')
})

test('a window without a folder has nothing to compare with', async () => {
  lsp = await startLspSession({}, { folders: [], host: { readRevision: filesAt } })
  const { problem } = await lsp.request<CompareResponse>(compareRequest, { base: 'main' })
  expect(problem).toBe('Cannot compare with main: no Git repository is open.')
})

test('reports that revisions are unavailable without a file system', async () => {
  lsp = await startLspSession(baseFiles)
  expect((await lsp.request<CompareResponse>(compareRequest, { base: 'main' })).problem).toContain(
    'cannot be read in the browser',
  )
})

test('lists a rejected change in the tree and offers a code lens that reverts it', async () => {
  lsp = await startLspSession({ ...baseFiles, [rackdcPath]: 'dc=dc1\nrack=r9\n' }, { host: { readRevision: filesAt } })
  const { groups, lenses } = await lsp.request<CompareResponse>(compareRequest, { base: 'main' })
  const range = { start: { line: 1, character: 5 }, end: { line: 1, character: 7 } }
  const [uri, newText] = [lsp.uri(rackdcPath), /rack=(.*)/.exec(baseFiles[rackdcPath]!)![1]]
  expect(groups[0]).toMatchObject({ kind: 'refused', rows: [{ at: { uri, range } }] })
  expect(lenses).toMatchObject([
    {
      uri,
      range,
      title: 'Node db13 will not start',
      fixes: [{ title: `Change the rack back to ${newText}`, edit: { changes: { [uri]: [{ range, newText }] } } }],
    },
  ])
})

test('simulations include the verdict on the base until the comparison ends', async () => {
  const schemaPath = Object.keys(baseFiles).find(path => path.endsWith('.cql'))!
  lsp = await startLspSession(
    { ...baseFiles, [schemaPath]: baseFiles[schemaPath]!.replace("'dc1': 3", "'dc1': 1") },
    { host: { readRevision: filesAt } },
  )
  const [{ cluster }] = (await lsp.request<ClusterMapsResponse>(clusterMapsRequest, {})).clusters as [ClusterMap]
  const getChangedOutcomes = async () => {
    const { answer } = await lsp.request<WhatIfEditorResponse>(whatIfRequest, { lose: ['node:db13'], cluster })
    return JSON.stringify(answer).match(/"onBase":"\w+"/g) ?? []
  }
  await lsp.request(compareRequest, { base: 'main' })
  expect(await getChangedOutcomes()).toContain('"onBase":"survives"')
  await lsp.request(compareRequest, {})
  expect(await getChangedOutcomes()).toEqual([])
})

test('does not read the base again for a refresh', async () => {
  let readCount = 0
  const countingReader: typeof filesAt = (...args) => {
    readCount++
    return filesAt(...args)
  }
  lsp = await startLspSession(baseFiles, { host: { readRevision: countingReader } })
  for (const again of [false, true, true]) await lsp.request(compareRequest, { base: 'main', again })
  expect(readCount).toBe(1)
})

test('reads HEAD again only after it has moved', async () => {
  const edited = { ...baseFiles, [rackdcPath]: 'dc=dc1\nrack=r9\n' }
  const commits = { first: baseFiles, second: edited }
  let head: keyof typeof commits = 'first'
  const reads: string[] = []
  lsp = await startLspSession(edited, {
    host: {
      resolveRevision: folder => ({ gitFolder: `${folder}/.git`, commit: head }),
      async readRevision(folder) {
        reads.push(head)
        return ok(Object.entries(commits[head]).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
      },
    },
  })
  const compare = () => lsp.request<CompareResponse>(compareRequest, { base: 'HEAD', ifMoved: true })
  await compare()
  expect(await compare()).toMatchObject({ gitFolders: [lsp.uri('.git')], groups: [{ kind: 'refused' }] })
  head = 'second'
  expect((await compare()).groups).toEqual([])
  expect(reads).toEqual(['first', 'second'])
})

test('names the folder to watch in a repository without a commit', async () => {
  const resolveRevision = (folder: string) => ({ gitFolder: `${folder}/.git` })
  lsp = await startLspSession(baseFiles, { host: { readRevision: filesAt, resolveRevision } })
  expect(await lsp.request(compareRequest, { base: 'HEAD', ifMoved: true })).toMatchObject({
    problem: expect.stringContaining('Cannot compare with HEAD'),
    gitFolders: [lsp.uri('.git')],
  })
})

test('publishes diagnostics for an edit while the base is still being read', async () => {
  let finishRead = () => {}
  const gate = new Promise<void>(resolve => {
    finishRead = resolve
  })
  lsp = await startLspSession(baseFiles, { host: { readRevision: folder => gate.then(() => filesAt(folder, 'main')) } })
  const comparison = lsp.request<CompareResponse>(compareRequest, { base: 'HEAD' })
  await lsp.open(rackdcPath)
  await lsp.edit(rackdcPath, 'rack=r9\n')
  expect(lsp.published.get(rackdcPath)).not.toEqual([])
  await lsp.edit(rackdcPath, 'dc=dc1\nrack=r9\n')
  finishRead()
  expect((await comparison).groups[0]?.kind).toBe('refused')
})

test('only what the comparison alone shows raises an alarm', async () => {
  lsp = await startLspSession(baseFiles, { host: { readRevision: filesAt } })
  const yamlPath = 'dc1/db13/cassandra.yaml'
  const compareWith = async (path: string, text: string) => {
    await lsp.open(path, text)
    const response = await lsp.request<CompareResponse>(compareRequest, { base: 'main' })
    await lsp.close(path)
    return response
  }

  const { alarm } = await compareWith(rackdcPath, 'dc=dc1\nrack=r9\n')
  expect(alarm).toEqual({ title: 'Rejected at the next start', edits: 1, isEarly: false })

  const yaml = baseFiles[yamlPath]!
  for (const text of [`${yaml}phi_conv`, `${yaml}phi_conv: 1\n`, yaml.replace(/(?<=endpoint_snitch: ).*/, 'Goss')]) {
    const response = await compareWith(yamlPath, text)
    expect([response.groups[0]?.kind, response.alarm], text).toEqual(['refused', undefined])
  }
})
