/** Requests after an edit, with a host whose timers run only when the test lets them. */
import { expect, test, vi } from 'vitest'
import {
  CancellationTokenSource,
  type CodeAction,
  type CodeLens,
  type CompletionList,
  LSPErrorCodes,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { LanguageServerHost } from '../../../../server/src/lsp/host.ts'
import { longPass } from '../../../../server/src/lsp/passes/first-pass.ts'
import { largeWorkspaceSize } from '../../../../server/src/lsp/passes/late-analysis.ts'
import { getPosition, type LspSessionOptions, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

const yamlPath = 'dc1/db11/cassandra.yaml'
const smallFiles = createTwoDcFiles()
const [yaml, schema] = [smallFiles[yamlPath]!, smallFiles['schema.cql']!]
const largeFiles = { ...smallFiles, 'notes.cql': '-- A remark\n'.repeat(50 * largeWorkspaceSize) }
const weakSchema = schema.replace("'dc2': 3", "'dc2': 2")

async function start(files: Readonly<Record<string, string>> = largeFiles, options: LspSessionOptions = {}) {
  const timers = new Set<() => void>()
  let isHeld = false
  const runNext = (): void => {
    const [run] = timers
    if (run && timers.delete(run)) run()
  }
  const runUnlessHeld = () => void setImmediate(() => isHeld || runNext())
  const schedule: LanguageServerHost['schedule'] = (milliseconds, run) => {
    if (milliseconds === longPass.milliseconds) return () => undefined
    const timer = () => run()
    timers.add(timer)
    runUnlessHeld()
    return () => timers.delete(timer)
  }

  const lsp = await startLspSession(files, { ...options, host: { schedule } })
  for (const path of [yamlPath, 'schema.cql']) await lsp.open(path)
  isHeld = true

  /** Tracks whether the request has its response. */
  const ask = <A>(method: string, path: string, params: object = {}) => {
    const response = lsp.request<A>(`textDocument/${method}`, { textDocument: { uri: lsp.uri(path) }, ...params })
    const onAnswer = vi.fn()
    void response.then(onAnswer, onAnswer)
    return Object.assign(response, { isAnswered: () => onAnswer.mock.calls.length > 0 })
  }
  /** Waits until the server has seen all earlier messages. */
  const sync = () => lsp.request('foretell/explainRule', { rule: '' })
  const resume = (): void => {
    isHeld = false
    for (const _ of timers) runUnlessHeld()
  }
  return { lsp, ask, sync, runNext, resume }
}

const at = (text: string, word: string, offset = 1) => ({ position: getPosition(text, word, offset) })
const around = (text: string, word: string) => {
  const { position } = at(text, word)
  return { range: { start: position, end: position }, context: { diagnostics: [] } }
}
const refusal = { code: LSPErrorCodes.ContentModified }

test('completion and signature help do not wait', async () => {
  const { lsp, ask } = await start(largeFiles)
  const text = `# A new line\n${yaml}key_ca`
  void lsp.edit(yamlPath, text)
  const list = await ask<CompletionList>('completion', yamlPath, at(text, 'key_ca', 6))
  const range = { start: getPosition(text, 'key_ca'), end: getPosition(text, 'key_ca', 6) }
  expect(list.items.find(({ label }) => label === 'key_cache_size')?.textEdit).toMatchObject({ range })
  expect(list.isIncomplete).toBe(true)

  void lsp.edit('schema.cql', `\n${schema}`)
  expect(JSON.stringify(await ask('signatureHelp', 'schema.cql', at(`\n${schema}`, "'dc2'")))).toContain('dc1')
  expect(await ask('hover', 'schema.cql', at(`\n${schema}`, 'shop'))).not.toBeNull()
  expect(lsp.errors).toEqual([])
})

test('a hover has the documentation but no verdict until the pass has ended', async () => {
  const { lsp, ask, resume } = await start()
  const hover = async (path: string, text: string, word: string) =>
    JSON.stringify(await ask('hover', path, at(text, word)))
  const pass = lsp.edit('schema.cql', weakSchema)
  const details = ask('hover', 'schema.cql', { ...at(weakSchema, 'shop'), isWhole: true })

  expect(await hover('schema.cql', weakSchema, 'shop')).toMatch(/"_The quorum math .* still being computed._"/)
  expect(await hover(yamlPath, yaml, 'cluster_name')).toMatch(/\*\*cluster_name\*\*.*still being computed/)
  expect(details.isAnswered()).toBe(false)

  resume()
  await pass
  expect(await hover('schema.cql', weakSchema, 'shop')).toContain('only 1 is left')
  expect(JSON.stringify(await details)).toContain('only 1 is left')
})

test('in a small workspace, no request waits and a hover has its verdict', async () => {
  const { lsp, ask } = await start(smallFiles)
  void lsp.edit('schema.cql', weakSchema)
  expect(JSON.stringify(await ask('hover', 'schema.cql', at(weakSchema, 'shop')))).toContain('only 1 is left')
  expect(await ask('codeAction', 'schema.cql', around(weakSchema, ' 2}'))).not.toEqual([])
})

test('a fix and a rename wait without holding up completion, and then edit the current text', async () => {
  const { lsp, ask, resume } = await start()
  const [text, moved] = [`\n\n${yaml}concurrent_readz: 32\n`, `\n\n${schema}`]
  void lsp.edit(yamlPath, text)
  const fixes = ask<CodeAction[]>('codeAction', yamlPath, around(text, 'concurrent_readz'))
  // An edit of another document leaves the fix waiting.
  void lsp.edit('schema.cql', moved)
  const rename = ask<WorkspaceEdit>('rename', 'schema.cql', { ...at(moved, 'shop'), newName: 'store' })

  await ask('completion', yamlPath, at(text, 'concurrent_readz'))
  expect([fixes.isAnswered(), rename.isAnswered()]).toEqual([false, false])

  resume()
  expect((await fixes)[0]!.edit!.changes![lsp.uri(yamlPath)]).toMatchObject([
    { newText: 'concurrent_reads', range: { start: getPosition(text, 'concurrent_readz') } },
  ])
  expect((await rename).changes![lsp.uri('schema.cql')]).toMatchObject([
    { newText: 'store', range: { start: getPosition(moved, 'shop') } },
  ])
})

test('an edit of their document refuses a waiting fix and a waiting rename, and so does closing it', async () => {
  const { lsp, ask } = await start()
  void lsp.edit('schema.cql', weakSchema)
  const fixes = ask('codeAction', 'schema.cql', around(weakSchema, "'dc2': 2"))
  const rename = ask('rename', 'schema.cql', { ...at(weakSchema, 'shop'), newName: 'store' })
  const formatting = ask('formatting', yamlPath, { options: { tabSize: 2, insertSpaces: true } })

  void lsp.edit('schema.cql', `\n${weakSchema}`)
  await expect(fixes).rejects.toMatchObject(refusal)
  await expect(rename).rejects.toMatchObject(refusal)
  expect(formatting.isAnswered()).toBe(false)

  void lsp.close(yamlPath)
  await expect(formatting).rejects.toMatchObject(refusal)
})

test('an edit refuses a fix that is being tried', async () => {
  // At this size, the pass itself tries only the first two fixes.
  const text = `${yaml}concurrent_readz: 32\nconcurrent_writez: 32\nauto_snapshop: true\n`
  const notes = largeFiles['notes.cql'].repeat(6)
  const { lsp, ask, sync, runNext } = await start({ ...largeFiles, 'notes.cql': notes, [yamlPath]: text })
  const fixes = ask('codeAction', yamlPath, around(text, 'auto_snapshop'))
  await sync()
  expect(fixes.isAnswered()).toBe(false)

  void lsp.edit(yamlPath, yaml)
  for (await sync(); !fixes.isAnswered(); await sync()) runNext()
  await expect(fixes).rejects.toMatchObject(refusal)
})

test('a request that needs only the model is answered before the rules have run', async () => {
  const { lsp, ask, sync, runNext } = await start()
  void lsp.edit('schema.cql', weakSchema)
  const [lenses, symbols] = [ask('codeLens', 'schema.cql'), ask<unknown[]>('documentSymbol', 'schema.cql')]
  for (await sync(); !symbols.isAnswered(); await sync()) runNext()
  expect(await symbols).toHaveLength(1)
  expect(lenses.isAnswered()).toBe(false)
})

test('a waiting command ends when it is canceled, or when the server shuts down', async () => {
  const { lsp, sync } = await start()
  void lsp.edit('schema.cql', weakSchema)
  const cancellation = new CancellationTokenSource()
  const canceled = lsp.client.sendRequest('foretell/simulate', { lose: ['dc:dc1'] }, cancellation.token)
  const tree = lsp.request('foretell/clusterTree', {})
  await sync()

  cancellation.cancel()
  await expect(canceled).rejects.toMatchObject({ code: LSPErrorCodes.RequestCancelled })
  const shutdown = lsp.client.sendRequest('shutdown')
  await expect(tree).rejects.toThrow('shut down')
  await shutdown
})

test('the cluster tree lets an edit in, and then has the verdict of the new text', async () => {
  const { lsp, sync, resume } = await start()
  const tree = lsp.request('foretell/clusterTree', {})
  await sync()

  void lsp.edit('schema.cql', weakSchema)
  await sync()
  resume()
  expect(JSON.stringify(await tree)).toContain('"name":"shop","detail":"would fail with 1 node down"')
})

test('a lens of the earlier analysis gets no title', async () => {
  const capabilities = { textDocument: { codeLens: { resolveSupport: { properties: ['command'] } } } }
  const { lsp, ask, sync, runNext } = await start(largeFiles, { capabilities })
  const lenses = ask<CodeLens[]>('codeLens', 'schema.cql')
  for (await sync(); !lenses.isAnswered(); await sync()) runNext()
  const unresolved = (await lenses).find(({ command }) => !command)!

  void lsp.edit('schema.cql', weakSchema)
  await expect(lsp.request('codeLens/resolve', unresolved)).rejects.toMatchObject(refusal)
})
