/** Tests where diagnostics are underlined, how many rows they take, and what their hover adds. */
import { expect, onTestFinished, test } from 'vitest'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createNodeYaml } from '../two-datacenters.ts'

async function connect(files: Readonly<Record<string, string>>): Promise<LspSession> {
  const lsp = await startLspSession(files)
  onTestFinished(async () => {
    await lsp.end()
  })
  return lsp
}

const position = (text: string, word: string) => {
  const lines = text.slice(0, text.lastIndexOf(word) + 1).split('\n')
  return { line: lines.length - 1, character: lines.at(-1)!.length }
}

async function requestHover(lsp: LspSession, path: string, text: string, word: string): Promise<string | undefined> {
  const params = { textDocument: { uri: lsp.uri(path) }, position: position(text, word) }
  return (await lsp.request<{ contents: { value: string } } | null>('textDocument/hover', params))?.contents.value
}

test('one finding on six nodes is marked in each file, and takes at most seven rows', async () => {
  const createYaml = (index: number) => `${createNodeYaml(1, index + 1)}auto_snapshot: false\n`
  const paths = Array.from({ length: 6 }, (_, index) => `dc1/db${index + 1}/cassandra.yaml`)
  const lsp = await connect(Object.fromEntries(paths.map((path, index) => [path, createYaml(index)])))
  const diagnostics = paths.map(path => lsp.published.get(path)!.find(({ code }) => code === 'disk/auto-snapshot-off')!)
  expect(diagnostics.map(({ message }) => message)).toEqual(
    paths.map((_, index) => `An accidental DROP or TRUNCATE cannot be undone on node db${index + 1}`),
  )
  expect(diagnostics.flatMap(({ relatedInformation = [] }) => relatedInformation)).toEqual([])
  const markdown = await requestHover(lsp, paths[0]!, createYaml(0), 'false')
  const parts = ['**Help:** Set auto_snapshot', 'takes no snapshot', '5 more locations']
  expect(markdown).not.toContain('Default in')
  const offsets = parts.map(part => markdown!.indexOf(part))
  expect(offsets[0]).toBe(0)
  expect(offsets).toEqual([...offsets].sort((a, b) => a - b))
})

test('a finding has a hover where nothing else has one', async () => {
  const path = 'dc1/db1/cassandra.yaml'
  const text = `${createNodeYaml(1, 1)}concurrent_reeds: 32\n`
  const lsp = await connect({ [path]: text })
  expect(await requestHover(lsp, path, text, 'reeds')).toMatch(/^\*\*Help:\*\* .*concurrent_reads/)
})

test('diagnostics about an absent key underline no other key, and still offer their fix', async () => {
  const path = 'dc1/db11/cassandra.yaml'
  const text = createNodeYaml(1, 1).replace(/^partitioner.*\n/m, '')
  const lsp = await connect({ [path]: text })
  const { range } = lsp.published.get(path)!.find(({ code }) => code === 'settings/missing-key')!
  expect(range.start).toEqual(range.end)
  expect(range.start.character).toBe(text.split('\n')[range.start.line]!.length)
  const params = { textDocument: { uri: lsp.uri(path) }, range, context: { diagnostics: [] } }
  const actions = await lsp.request<{ title: string }[]>('textDocument/codeAction', params)
  expect(actions.map(({ title }) => title)).toContainEqual(expect.stringContaining('Add partitioner'))
})
