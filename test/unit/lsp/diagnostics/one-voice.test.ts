/** Tests what an edit looks like while it is typed and compared with HEAD: one problem, and lenses that stay. */
import { afterEach, describe, expect, test } from 'vitest'
import { type CodeAction, type CodeLens, type Diagnostic, DiagnosticSeverity, type Hover } from 'vscode-languageserver'
import { ok } from '../../../../server/src/core/control-flow/result.ts'
import { longPass } from '../../../../server/src/lsp/passes/first-pass.ts'
import { typingPause } from '../../../../server/src/lsp/passes/typing.ts'
import { type CompareResponse, compareRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const [yaml, rackdc] = ['dc2/db22/cassandra.yaml', 'dc2/db22/cassandra-rackdc.properties']
const plainFiles = createTwoDcFiles()
const files: Record<string, string> = {
  ...plainFiles,
  'schema.cql': `${plainFiles['schema.cql']!.replace('shop', 'IF NOT EXISTS shop')}CREATE TABLE IF NOT EXISTS shop.t (id int PRIMARY KEY);\n`,
  'foretell.yaml': 'assertions:\n  - every keyspace survives any 1 node\n  - every keyspace survives any 1 rack\n',
}

let pause: (() => void) | undefined

/** Starts a server in which typing pauses only when a test calls `pause`. */
async function start(head = files): Promise<void> {
  lsp = await startLspSession(head, {
    host: {
      readRevision: async folder =>
        ok(Object.entries(head).map(([path, text]) => ({ uri: `${folder}/${path}`, text }))),
      schedule(milliseconds, run) {
        if (milliseconds === typingPause) pause = run
        const immediate = [typingPause, longPass.milliseconds].includes(milliseconds) ? undefined : setImmediate(run)
        return () => clearImmediate(immediate)
      },
    },
  })
}

const compare = () => lsp.request<CompareResponse>(compareRequest, { base: 'HEAD', again: true })
const listPublished = () => [...lsp.published.values()].flat()
const listLenses = async (path: string) =>
  (await lsp.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: lsp.uri(path) } })).map(
    ({ range, command }) => `${range.start.line} ${command!.title}`,
  )

/** Makes an edit, pauses, and returns the problems that are new in either list. */
async function edit(path: string, from: string, to: string): Promise<readonly Diagnostic[]> {
  const known = new Set(listPublished().map(({ code }) => code))
  await compare()
  await lsp.open(path)
  await lsp.edit(path, lsp.disk.get(path)!.replace(from, to))
  pause!()
  const { files: changed } = await compare()
  return [...listPublished().filter(({ code }) => !known.has(code)), ...changed.flatMap(file => file.diagnostics)]
}

const listRows = ({ relatedInformation = [] }: Diagnostic) => relatedInformation.map(({ message }) => message)

describe('an edited line has one problem', () => {
  test.each([
    ['schema.cql', "'dc1': 3", "'dc1': 2"],
    ['schema.cql', "'dc1': 3", "'dc1': 4"],
    ['schema.cql', "'dc2': 3", "'dcc2': 3"],
    ['schema.cql', ", 'dc2': 3", ''],
    [rackdc, 'dc=dc2', 'dc=DC2'],
    [rackdc, 'rack=r2', 'rack=r9'],
    [yaml, 'cluster_name: prod', 'cluster_name: prodd'],
    [yaml, 'num_tokens: 16', 'num_tokens: 256'],
    [yaml, 'Murmur3Partitioner', 'RandomPartitioner'],
    [yaml, 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
    [yaml, 'listen_address: 10.20.2.2', 'listen_address: 10.20.2.3'],
  ])('%s: %s → %s', async (path, from, to) => {
    await start()
    expect((await edit(path, from, to)).map(({ message }) => message)).toEqual([expect.any(String)])
  })

  test('the comparison is listed under the ordinary finding, until it ends', async () => {
    await start()
    const [problem] = await edit(rackdc, 'dc=dc2', 'dc=DC2')
    expect(problem).toMatchObject({ source: 'foretell', severity: DiagnosticSeverity.Error })
    expect(listRows(problem!)[0]).toMatch(/^Since HEAD: Node db22 will not start/)
    await lsp.request(compareRequest, {})
    expect(JSON.stringify(listPublished())).not.toContain('Since HEAD')
  })

  test('a worse finding of the comparison gives its severity, and says so', async () => {
    await start(plainFiles)
    const [problem, ...others] = await edit(yaml, 'num_tokens: 16', 'num_tokens: 8')
    expect(others).toEqual([])
    expect(problem!.severity).toBe(DiagnosticSeverity.Error)
    expect(problem!.message).toMatch(/\. Since HEAD: Node db22 will not start/)
  })

  test('without an ordinary finding, the worst one of the comparison leads', async () => {
    const table = 'CREATE TABLE shop.t (id int PRIMARY KEY);\n'
    await start({ ...plainFiles, 'schema.cql': plainFiles['schema.cql'] + table })
    const alter =
      "ALTER TABLE shop.t WITH gc_grace_seconds = 432000 AND compaction = {'class': 'LeveledCompactionStrategy'};"
    const problems = await edit('schema.cql', table, table + alter)
    expect(problems).toMatchObject([{ source: 'Foretell: changes since HEAD' }])
    expect(listRows(problems[0]!)).toEqual([expect.stringMatching(/^Since HEAD: /)])
  })

  test.each([
    [files, 'will have no effect', 'can lose'],
    [plainFiles, 'can lose unrepaired writes', 'no effect'],
  ])('of two findings that exclude each other, the true one is shown: %#', async (head, shown, hidden) => {
    await start(head)
    const problems = await edit('schema.cql', "'dc1': 3", "'dc1': 2")
    const position = getPosition(head['schema.cql']!, "'dc1': 3", 7)
    const hover = await lsp.request<Hover>('textDocument/hover', {
      textDocument: { uri: lsp.uri('schema.cql') },
      position,
    })
    expect(JSON.stringify(problems)).toContain(shown)
    expect(JSON.stringify([problems, hover])).not.toContain(hidden)
    expect(listRows(problems[0]!).length).toBeLessThanOrEqual(2)
    expect(JSON.stringify(hover)).toMatch(/Help.*A quorum is a majority, ⌊2\/2⌋ \+ 1 = 2, so none can be down/)
  })
})

test('the lens of a keyspace stays, shows the change, and leaves room for one more', async () => {
  await start()
  await edit('schema.cql', "'dc1': 3", "'dc1': 2")
  expect(await listLenses('schema.cql')).toEqual(['0 LOCAL_QUORUM tolerates 1 node → 0', '0 Simulate failure…'])
  expect((await compare()).lenses.map(({ room }) => room)).toEqual([1])
  await lsp.request(compareRequest, {})
  expect((await listLenses('schema.cql'))[0]).toBe('0 LOCAL_QUORUM fails with one node down in dc1')
})

describe('unfinished text', () => {
  const countElsewhere = () => [...lsp.published].flatMap(([path, list]) => (path === rackdc ? [] : list)).length
  const save = () => lsp.client.sendNotification('textDocument/didSave', { textDocument: { uri: lsp.uri(rackdc) } })

  test.each([
    ['pause', () => pause!()],
    ['save', save],
  ])('blames other files only after a %s', async (_, finish) => {
    await start()
    await lsp.open(rackdc)
    const count = countElsewhere()
    await lsp.edit(rackdc, 'dc=d\nrack=r2\n')
    expect(countElsewhere()).toBe(count)
    await lsp.runAndWait(finish)
    expect(countElsewhere()).toBeGreaterThan(count)
  })

  test('a finding in another file goes at once when its cause is corrected', async () => {
    await start({ ...files, 'foretell.yaml': 'assertions:\n  - store QUORUM survives any 1 node\n' })
    await lsp.open('schema.cql')
    expect(lsp.published.get('foretell.yaml')).toHaveLength(1)
    await lsp.edit('schema.cql', files['schema.cql']!.replaceAll('shop', 'store'))
    expect(lsp.published.get('foretell.yaml')).toEqual([])
  })

  test.each([
    [rackdc, 'dc=dc2', 'dc='],
    [rackdc, 'dc=dc2', 'dc=d'],
    ['schema.cql', "'dc1': 3", "'dc1': "],
    ['schema.cql', "'dc1': 3", "'dc"],
    [yaml, 'listen_address: 10.20.2.2', 'listen_address: 10.'],
  ])('keeps the lenses of %s when %s becomes %s', async (path, from, to) => {
    await start()
    await lsp.open(path)
    const listLines = async () => [...new Set((await listLenses(path)).map(lens => Number.parseInt(lens, 10)))]
    const lines = await listLines()
    await lsp.edit(path, files[path]!.replace(from, to))
    expect(await listLines()).toEqual(lines)
    await lsp.edit(path, `\n${files[path]!.replace(from, to)}`)
    expect(await listLines()).toEqual(lines.map(line => line + 1))
  })

  test('the lens of a deleted line goes at once', async () => {
    await start()
    await lsp.open(rackdc)
    await listLenses(rackdc)
    await lsp.edit(rackdc, 'dc=dc2\n')
    expect(await listLenses(rackdc)).toHaveLength(1)
  })
})

describe('the light bulb of an edited line', () => {
  async function listTitles(path: string, { range }: Diagnostic, word: string) {
    const params = { textDocument: { uri: lsp.uri(path) }, range, context: { diagnostics: [] } }
    const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', params)
    return actions.map(({ title }) => title).filter(title => title.includes(word))
  }

  test('offers an edit once, with its condition', async () => {
    await start()
    const [problem] = await edit(rackdc, 'dc=dc2', 'dc=DC2')
    expect(await listTitles(rackdc, problem!, 'dc2')).toEqual([expect.stringContaining('only if')])
  })

  test('changes the line back, but not at the offsets of an older text', async () => {
    await start()
    const [problem] = await edit(rackdc, 'rack=r2', 'rack=r9')
    expect(await listTitles(rackdc, problem!, 'back')).toEqual(['Change the rack back to r2'])
    await lsp.edit(rackdc, files[rackdc]!.replace('rack=r2', 'rack=r99'))
    expect(await listTitles(rackdc, problem!, 'back')).toEqual([])
    await compare()
    expect(await listTitles(rackdc, problem!, 'back')).toEqual(['Change the rack back to r2'])
  })
})
