/** Tests where diagnostics are underlined, and where their related locations point. */
import { expect, onTestFinished, test } from 'vitest'
import { type LspSession, startLspSession } from './lsp-session.ts'
import { createNodeYaml } from './two-datacenters.ts'

async function connect(files: Readonly<Record<string, string>>): Promise<LspSession> {
  const lsp = await startLspSession(files)
  onTestFinished(async () => {
    await lsp.end()
  })
  return lsp
}

test('diagnostics link to the node and line of other occurrences, and an edit resends only a few of them', async () => {
  const createYaml = (index: number) => `${createNodeYaml(1, index + 1)}concurrent_reeds: 32\n`
  const paths = Array.from({ length: 9 }, (_, index) => `dc1/db${index + 1}/cassandra.yaml`)
  const lsp = await connect(Object.fromEntries(paths.map((path, index) => [path, createYaml(index)])))
  const getRelated = (path: string) =>
    lsp.published.get(path)!.find(({ code }) => code === 'settings/unknown-key')!.relatedInformation!
  const line = createYaml(0).split('\n').length - 2
  expect(getRelated(paths[7]!).map(({ message, location }) => [message, location.range.start.line])).toEqual([
    ['Same problem on node db9', line],
    ['Same problem on node db1', line],
    ['Same problem on node db2', line],
    ['Same problem on node db3', line],
    ['Same problem on node db4, and in more locations', line],
  ])
  const before = paths.map(path => JSON.stringify(getRelated(path)))
  await lsp.open(paths[0]!)
  await lsp.edit(paths[0]!, `\n${createYaml(0)}`)
  expect(paths.filter((path, index) => JSON.stringify(getRelated(path)) !== before[index])).toEqual(paths.slice(4))
  expect(getRelated(paths[8]!)[0]!.location.range.start.line).toBe(line + 1)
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
