/** The open file during the first pass, with a host that holds back the other files. */
import { expect, test, vi } from 'vitest'
import { CancellationTokenSource, type CompletionList, type Hover, LSPErrorCodes } from 'vscode-languageserver'
import type { LanguageServerHost } from '../../../../server/src/lsp/host.ts'
import { longPass } from '../../../../server/src/lsp/passes/first-pass.ts'
import { getPosition, type LspSession, type LspSessionOptions, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

const path = 'dc1/db11/cassandra.yaml'
const smallFiles: Readonly<Record<string, string>> = {
  ...createTwoDcFiles(),
  [path]: `${createTwoDcFiles()[path]}concurrent_reads: many\n`,
}
const largeFiles: Readonly<Record<string, string>> = {
  ...smallFiles,
  ...Object.fromEntries(Array.from({ length: longPass.files }, (_, i) => [`queries/${i}.cql`, '-- Empty\n'])),
}
const capabilities = { window: { workDoneProgress: true } }
const waitFor = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 })

/** Opens a file while all others but foretell.yaml are unreadable, until `release` is called. */
async function openEarly(files: Readonly<Record<string, string>>, opened = path, options: LspSessionOptions = {}) {
  let release = (): void => undefined
  const released = new Promise<void>(resolve => {
    release = resolve
  })
  const readFile: LanguageServerHost['readFile'] = async uri => {
    const read = uri.replace('file:///workspace/', '')
    if (read !== opened && !read.endsWith('foretell.yaml')) await released
    return files[read] === undefined ? undefined : { text: files[read] }
  }
  const host = { readFile, ...options.host }
  const lsp = await startLspSession(files, { capabilities, ...options, host, returnsAtOnce: true })
  void lsp.open(opened)
  return { lsp, release }
}

async function hoverOn(lsp: LspSession, file: string, word: string): Promise<string> {
  const params = { textDocument: { uri: lsp.uri(file) }, position: getPosition(lsp.disk.get(file)!, word, 1) }
  return JSON.stringify((await lsp.request<Hover | null>('textDocument/hover', params))?.contents)
}

test('the open file gets its errors and hovers first, and in the end the same results as without them', async () => {
  const { lsp, release } = await openEarly(largeFiles)
  const onStatus = vi.fn()
  void lsp.firstPass.then(onStatus)
  await waitFor(() => expect(lsp.log).toContain(`${path}: settings/wrong-type`))
  const hover = await hoverOn(lsp, path, 'cluster_name')
  expect(hover).toMatch(/\*\*cluster_name\*\*.*still reading/)
  expect(hover).not.toMatch(/Current value|other node|Default in/)
  expect(await hoverOn(lsp, path, 'many')).toContain('**Help:**')
  expect(lsp.log).toHaveLength(1)
  expect(onStatus).not.toHaveBeenCalled()
  await waitFor(() => expect(lsp.progress[0]).toMatch(/^begin: /))
  expect(lsp.progress).not.toContain('end: ')

  release()
  const plain = await startLspSession(largeFiles)
  expect(await lsp.firstPass).toEqual(await plain.firstPass)
  expect(lsp.published).toEqual(plain.published)
  expect(await hoverOn(lsp, path, 'cluster_name')).toContain('other nodes')
  await waitFor(() => expect(lsp.progress.slice(-2)).toEqual(['report: checking 6 nodes', 'end: ']))
  expect(lsp.errors).toEqual([])
})

test('a long list of files holds back no hover, but the errors that a deployment could excuse', async () => {
  const listFiles: LanguageServerHost['listFiles'] = (_folder, _scope, _tables, onListed) => {
    onListed?.(longPass.files)
    return new Promise(() => undefined)
  }
  const { lsp } = await openEarly(largeFiles, path, { host: { listFiles } })
  expect(await hoverOn(lsp, path, 'cluster_name')).toMatch(/\*\*cluster_name\*\*.*still reading/)
  expect(lsp.log).toEqual([])
  await lsp.end()
})

test('a misspelled key and completion do not wait for the list of files', async () => {
  const listFiles: LanguageServerHost['listFiles'] = (_folder, _scope, _tables, onListed) => {
    onListed?.(longPass.files)
    return new Promise(() => undefined)
  }
  const files = { ...largeFiles, [path]: `concurent_writes: 8\n${largeFiles[path]}` }
  const { lsp } = await openEarly(files, path, { host: { listFiles } })
  await waitFor(() => expect(lsp.log).toEqual([`${path}: settings/unknown-key`]))

  const params = { textDocument: { uri: lsp.uri(path) }, position: { line: 0, character: 6 } }
  const { items, isIncomplete } = await lsp.request<CompletionList>('textDocument/completion', params)
  expect(items.map(({ label }) => label)).toContain('concurrent_writes')
  expect(isIncomplete).toBe(true)
  expect(await lsp.request('completionItem/resolve', items[0])).toMatchObject({ label: items[0]!.label })
  await lsp.end()
})

test('an edit revises the early diagnostics', async () => {
  const { lsp } = await openEarly(largeFiles)
  await waitFor(() => expect(lsp.published.get(path)).toHaveLength(1))
  void lsp.edit(path, createTwoDcFiles()[path]!)
  await waitFor(() => expect(lsp.published.get(path)).toEqual([]))
  await lsp.end()
})

test('a keyspace gets no verdict from a part of the workspace', async () => {
  const { lsp, release } = await openEarly(largeFiles, 'schema.cql')
  const lenses = lsp.request<unknown[]>('textDocument/codeLens', { textDocument: { uri: lsp.uri('schema.cql') } })
  const tree = lsp.request<{ clusters: unknown[] }>('foretell/clusterTree', {})
  const name = /KEYSPACE (\w+)/.exec(largeFiles['schema.cql']!)![1]!
  expect(await hoverOn(lsp, 'schema.cql', name)).toContain('"_Foretell is still reading the workspace._"')
  release()
  expect((await tree).clusters).toHaveLength(1)
  expect(await lenses).toEqual(
    await lsp.request('textDocument/codeLens', { textDocument: { uri: lsp.uri('schema.cql') } }),
  )
})

test('a waiting request ends when it is canceled or its document is edited', async () => {
  const { lsp } = await openEarly(largeFiles)
  const params = { textDocument: { uri: lsp.uri(path) }, position: { line: 0, character: 0 } }
  const cancellation = new CancellationTokenSource()
  const canceled = lsp.client.sendRequest('foretell/clusterTree', {}, cancellation.token)
  const outdated = lsp.request('textDocument/rename', { ...params, newName: 'x' })
  await hoverOn(lsp, path, 'cluster_name')
  cancellation.cancel()
  await expect(canceled).rejects.toMatchObject({ code: LSPErrorCodes.RequestCancelled })
  void lsp.edit(path, `\n${largeFiles[path]}`)
  await expect(outdated).rejects.toMatchObject({ code: LSPErrorCodes.ContentModified })
  await lsp.end()
})

test('hovers and symbols use the model before the rules have run', async () => {
  const steps: (() => void)[] = []
  const schedule: LanguageServerHost['schedule'] = (_, run) => {
    let isCanceled = false
    steps.push(() => isCanceled || run())
    return () => {
      isCanceled = true
    }
  }
  const schema = "CREATE KEYSPACE weak WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"
  const { lsp, release } = await openEarly({ ...largeFiles, 'weak.cql': schema }, 'weak.cql', { host: { schedule } })
  release()
  while (!lsp.progress.includes('report: checking 6 nodes')) {
    steps.shift()?.()
    await hoverOn(lsp, 'weak.cql', 'weak')
  }
  const hover = await hoverOn(lsp, 'weak.cql', 'weak')
  expect(hover).toContain('only 1 is left')
  expect(hover).not.toContain('**Help')
  const params = { textDocument: { uri: lsp.uri('weak.cql') } }
  expect(await lsp.request('textDocument/documentSymbol', params)).toHaveLength(1)
  expect(lsp.log).toEqual([])
  await lsp.end()
})

test('a small workspace shows no progress, and its first hover is complete', async () => {
  const { lsp, release } = await openEarly(smallFiles)
  const hover = hoverOn(lsp, path, 'cluster_name')
  await lsp.request('foretell/explainRule', {})
  release()
  expect(await hover).toContain('other nodes')
  expect(lsp.serverRequests.map(({ method }) => method)).not.toContain('window/workDoneProgress/create')
})

test('a small workspace that is slow to read counts as a large one', async () => {
  const schedule: LanguageServerHost['schedule'] = (_, run) => {
    const immediate = setImmediate(run)
    return () => clearImmediate(immediate)
  }
  const { lsp } = await openEarly(smallFiles, path, { host: { schedule } })
  expect(await hoverOn(lsp, path, 'cluster_name')).toContain('still reading')
  await waitFor(() => expect(lsp.progress[0]).toMatch(/^begin: /))
  await lsp.end()
})
