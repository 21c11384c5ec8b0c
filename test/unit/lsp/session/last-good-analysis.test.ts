/** Tests that an open document that does not parse keeps its last good analysis, at shifted positions. */
import fc from 'fast-check'
import { afterEach, describe, expect, test } from 'vitest'
import type { CodeAction, CodeLens, CompletionList, Diagnostic, Hover, Location } from 'vscode-languageserver'
import { getLineMap } from '../../../../server/src/core/editor/line-map.ts'
import type { ClusterTreeResponse, SimulateResponse } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import type { PlanResponse } from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'

const formatService = (index: number) => `  db${index}:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: shop
      CASSANDRA_SEEDS: db1,db2
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
      CASSANDRA_DC: dc1
      CASSANDRA_RACK: r${index}
    volumes: [./data/db${index}:/var/lib/cassandra]
`
const path = 'compose.yaml'
const compose = `services:\n${[1, 2, 3].map(formatService).join('')}`.replace(
  'RACK: r3\n',
  'RACK: r3\n      CASSANDRA_NUM_TOKEN: 16\n',
)
const manifest = `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
        num_tokens: 16
        concurrent_reeds: 64
    datacenters:
      - metadata: { name: dc1 }
        size: 3
`
const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"
const insertAfter = (text: string, word: string, line: string) => text.replace(`${word}\n`, `${word}\n${line}\n`)
const broken = insertAfter(compose, 'CASSANDRA_DC: dc1', '      CASSANDRA_NUM')
const brokenLine = getPosition(broken, 'CASSANDRA_NUM').line

let lsp: LspSession
async function open(name: string, files: Readonly<Record<string, string>>) {
  lsp = await startLspSession({ 'schema.cql': schema, ...files })
  await lsp.open(name)
}
const listMarks = (name: string, diagnostics: readonly Diagnostic[] = lsp.published.get(name) ?? []) =>
  diagnostics.map(({ code, range }) => `${range.start.line} ${code}`).toSorted()
const requestTree = async () => (await lsp.request<ClusterTreeResponse>('foretell/clusterTree', {})).clusters
function requestAt<A>(feature: string, text: string, word: string, name = path): Promise<A> {
  const position = getPosition(text, word, word.length)
  const params = { textDocument: { uri: lsp.uri(name) }, position, range: { start: position, end: position } }
  return lsp.request<A>(`textDocument/${feature}`, { ...params, context: { diagnostics: [] } })
}
async function listLensLines(name: string): Promise<readonly number[]> {
  const lenses = await lsp.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: lsp.uri(name) } })
  return lenses.map(({ range }) => range.start.line)
}

describe('in a session', () => {
  afterEach(async () => {
    expect(lsp.errors).toEqual([])
    await lsp.end()
  })

  test.each([
    { name: path, text: compose, after: 'CASSANDRA_DC: dc1', key: '      MAX_HEAP_SIZE' },
    { name: 'cluster.yaml', text: manifest, after: 'num_tokens: 16', key: '        concurrent_writes' },
  ])('typing a key in $name keeps the cluster, its findings and its lenses', async ({ name, text, after, key }) => {
    await open(name, { [name]: text })
    const line = getPosition(text, after).line + 1
    const shift = (number: number) => (number < line ? number : number + 1)
    const marks = lsp.published.get(name)!.map(({ code, range }) => `${shift(range.start.line)} ${code}`)
    const [lenses, schemaMarks] = [await listLensLines(name), listMarks('schema.cql')]
    expect(Math.min(marks.length, lenses.length, schemaMarks.length)).toBeGreaterThan(0)
    for (let length = key.search(/\S/) + 1; length <= key.length; length++) {
      const status = await lsp.edit(name, insertAfter(text, after, key.slice(0, length)))
      expect(status).toMatchObject({ nodes: 3, staleFiles: [{ file: name, line: line + 1 }] })
      expect(listMarks(name)).toEqual([...marks, `${line} syntax/deployment-unreadable`].toSorted())
      expect(listMarks('schema.cql')).toEqual(schemaMarks)
      expect(await listLensLines(name)).toEqual(lenses.map(shift))
    }
    for (const rest of [':', ': ', ': 1']) {
      const { nodes, staleFiles } = await lsp.edit(name, insertAfter(text, after, key + rest))
      expect([nodes, staleFiles]).toEqual([3, undefined])
    }
  })

  test('hovers, the tree and references from other files are at the current lines', async () => {
    await open(path, { [path]: compose })
    await lsp.edit(path, broken)
    const hover = await requestAt<Hover>('hover', broken, 'CASSANDRA_NUM_TOKE')
    expect(JSON.stringify(hover.contents)).toContain('CASSANDRA_NUM_TOKENS')
    expect(hover.range!.start.line).toBe(getPosition(broken, 'CASSANDRA_NUM_TOKEN').line)
    const racks = (await requestTree())[0]!.children.find(({ kind }) => kind === 'datacenter')!.children
    expect(racks[2]!.children[0]!.at!.range.start).toEqual(getPosition(broken, 'db3:'))
    const references = await requestAt<Location[]>('references', schema, "'dc", 'schema.cql')
    const lines = references.flatMap(({ uri, range }) => (uri === lsp.uri(path) ? range.start.line : []))
    expect(lines.map(line => broken.split('\n')[line]!.trim())).toEqual(Array(3).fill('CASSANDRA_DC: dc1'))
  })

  test('the broken line has completion, and nothing offers to edit the file from its old text', async () => {
    await open(path, { [path]: compose })
    const listEdits = async (text: string) =>
      (await requestAt<CodeAction[]>('codeAction', text, 'CASSANDRA_NUM_TOKE')).filter(({ edit }) => edit)
    expect(await listEdits(compose)).not.toEqual([])
    await lsp.edit(path, broken)
    expect(await listEdits(broken)).toEqual([])
    const { items } = await requestAt<CompletionList>('completion', broken, 'CASSANDRA_NUM')
    const item = items.find(({ label }) => label === 'CASSANDRA_NUM_TOKENS')
    expect(item!.textEdit).toMatchObject({ range: { start: { line: brokenLine, character: 6 } } })
    const problem = `Fix the syntax error in compose.yaml:${brokenLine + 1} first.`
    expect((await lsp.request<PlanResponse>('foretell/plan', { name: 'rolling-restart' })).problem).toBe(problem)
    const rename = { textDocument: { uri: lsp.uri('schema.cql') }, position: getPosition(schema, 'shop'), newName: 'x' }
    await expect(lsp.request('textDocument/rename', rename)).rejects.toThrow(problem)
    const { markdown } = await lsp.request<SimulateResponse>('foretell/simulate', { lose: ['node:db1'] })
    expect(markdown).toMatch(/^\*\*These results are from before the syntax error/)
  })

  test('deleted and edited lines lose their findings, and the others move up', async () => {
    await open(path, { [path]: compose })
    const withoutKey = compose.replace('    environment:\n', '')
    await lsp.edit(path, withoutKey)
    const line = getPosition(withoutKey, 'CASSANDRA_NUM_TOKEN').line
    const findRule = () => listMarks(path).filter(mark => mark.startsWith(`${line} `))
    expect(findRule()).toHaveLength(1)
    await lsp.edit(path, withoutKey.replace('NUM_TOKEN:', 'NUM_TOKENS:'))
    expect(findRule()).toEqual([])
  })

  test('edits of other files are still analyzed', async () => {
    await open(path, { [path]: compose })
    await lsp.edit(path, broken)
    await lsp.open('schema.cql', schema.replace("'dc1'", "'dc9'"))
    expect(lsp.published.get('schema.cql')!.some(({ message }) => String(message).includes('dc9'))).toBe(true)
    expect(await requestTree()).toHaveLength(1)
  })

  test('nothing is concluded from a file that is closed, or that was broken when it was opened', async () => {
    await open(path, { [path]: compose })
    await lsp.edit(path, broken)
    lsp.disk.set(path, broken)
    const changes = [{ uri: lsp.uri(path), type: 2 }]
    const saved = await lsp.runAndWait(() =>
      lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes }),
    )
    expect(saved.nodes).toBe(3)
    for (const { nodes, staleFiles, coverage } of [await lsp.close(path), await lsp.open(path)])
      expect([nodes, staleFiles, coverage.complete]).toEqual([0, undefined, false])
  })

  test('a client that pulls diagnostics gets the same ones', async () => {
    await open(path, { [path]: compose })
    await lsp.edit(path, broken)
    const { items } = await requestAt<{ items: Diagnostic[] }>('diagnostic', broken, 'services')
    expect(items).toEqual(lsp.published.get(path))
  })

  const cluster = `#- cluster: 1x3
#- foretell.yaml
cassandra: '5.0'
workloads: [{ keyspace: shop, read: ALL, write: ALL }]
#- app/application.yml
spring:
  cassandra:
    local-datacenter: dc1
    keyspace-name: shop
`
  const files = Object.fromEntries(parseFixture(cluster).files.map(file => [file.path, file.text]))

  test.each(['dc1/db1/cassandra.yaml', 'foretell.yaml', 'app/application.yml'])(
    'a half-typed line in %s is marked, and no other result changes or flickers',
    async name => {
      await open(name, files)
      const summarizeTree = async () =>
        JSON.stringify(await requestTree(), (key, value) => (key === 'at' ? undefined : value))
      const [tree, marks, logLength] = [await summarizeTree(), listMarks(name), lsp.log.length]
      const { staleFiles } = await lsp.edit(name, `${files[name]!.trimEnd()}\nconc`)
      expect(staleFiles).toHaveLength(1)
      expect(await summarizeTree()).toBe(tree)
      expect(listMarks(name).filter(mark => !marks.includes(mark))).toEqual([
        expect.stringMatching(`^${staleFiles![0]!.line - 1} `),
      ])
      expect(listMarks(name)).toHaveLength(marks.length + 1)
      expect(lsp.log).toHaveLength(logLength + 1)
    },
  )
})

test('a line map keeps the text of unedited lines, and the order of all positions', () => {
  const lines = fc.array(fc.constantFrom('a', 'bb', 'ccc', ''), { minLength: 1 })
  fc.assert(
    fc.property(lines, lines, fc.constantFrom('\n', '\r\n'), (before, after, lineBreak) => {
      const map = getLineMap({ path, text: before.join('\n') })({ path, text: after.join(lineBreak) })
      let previous = 0
      for (const [line, text] of before.entries()) {
        const shifted = map.shiftPosition({ line, column: text.length })
        expect(shifted.column).toBeLessThanOrEqual(after[shifted.line]!.length)
        expect(shifted.line * 10 + shifted.column).toBeGreaterThanOrEqual(previous)
        previous = shifted.line * 10 + shifted.column
        if (!map.isEdited(line)) expect([after[shifted.line], map.findOldLine(shifted.line)]).toEqual([text, line])
      }
    }),
  )
})
