/** Tests pasted output, alone and beside the files of the same cluster. */

import { afterEach, describe, expect, test } from 'vitest'
import type { CodeAction, CodeLens } from 'vscode-languageserver'
import type { FailureReport } from '../../../../server/src/core/reports/failure/failure-report.ts'
import type {
  ClusterMapsResponse,
  ClusterTreeResponse,
  PasteResponse,
  SimulateResponse,
  SmallestFailureResponse,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import type { PlanResponse } from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { createRunningNodes, formatRing, formatStatus } from '../../../support/saved-outputs.ts'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'

let lsp: LspSession
afterEach(() => lsp.end())

/** Has the addresses of the fixture `cluster: 1x3`. */
function formatOutput(...states: readonly string[]): string {
  const nodes = createRunningNodes(states).map((node, i) => ({ ...node, address: `10.20.1.1${i + 1}` }))
  return formatStatus(nodes) + formatRing(nodes)
}
const output = formatOutput('UN', 'DN', 'UN')

const cluster = `#- cluster: 1x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }]
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`
const createFiles = (folder = '') =>
  Object.fromEntries(parseFixture(cluster).files.map(({ path, text }) => [folder + path, text]))
const uri = 'foretell-paste:/Pasted%20output'
const sendPaste = (text?: string) => lsp.request<PasteResponse>('foretell/paste', { output: text, uri })
async function requestMaps(pasted?: string): Promise<ClusterMapsResponse> {
  if (pasted !== undefined) await sendPaste(pasted)
  return lsp.request<ClusterMapsResponse>('foretell/clusterMaps', {})
}
const listDownNodes = async (pasted?: string) => (await requestMaps(pasted)).clusters.map(map => map.snapshot?.down)

test('in an empty window, the pasted text is the cluster', async () => {
  lsp = await startLspSession({}, { folders: [] })
  const { clusters } = await requestMaps(output)
  expect(clusters.map(({ snapshot }) => snapshot)).toEqual([
    {
      source: 'The saved output in the pasted text may be out of date.',
      down: ['10.20.1.12'],
      isPasted: true,
      startAdvice: 'Start 10.20.1.12 again, unless it has been down for more than 10 days (gc_grace_seconds).',
      isReplaceable: true,
    },
  ])
  const params = { cluster: clusters[0]!.cluster, lose: ['node:10.20.1.13'] }
  const report = (await lsp.request<SimulateResponse>('foretell/simulate', params)).report as FailureReport
  expect(report.clusters[0]!.lost.nodes.toSorted()).toEqual(['10.20.1.12', '10.20.1.13'])
})

test.each(['', 'deploy/prod/'])('the text joins the files in "%s" until it is discarded', async folder => {
  lsp = await startLspSession(createFiles(folder))
  const [map] = (await requestMaps(output)).clusters
  expect(map!.snapshot!.down).toEqual(['db2'])
  const params = { cluster: map!.cluster }
  const { markdown } = await lsp.request<SimulateResponse>('foretell/simulate', { ...params, lose: ['node:db3'] })
  expect(markdown).toMatch(/FAIL.*shop/)
  const cell = { keyspace: 'shop', operation: 'read', level: 'LOCAL_QUORUM', clientDatacenter: 'dc1' }
  const { says } = await lsp.request<SmallestFailureResponse>('foretell/smallestLoss', { ...params, ...cell })
  expect(says).toMatch(/^It takes 1 more node/)
  await sendPaste()
  expect(await listDownNodes()).toEqual([undefined])
})

test('the text of another cluster stays apart from the cluster of the files', async () => {
  lsp = await startLspSession(createFiles())
  expect(await listDownNodes(formatStatus(createRunningNodes(['DN', 'UN'])))).toEqual([undefined, ['10.1.0.1']])
})

test('the text replaces an older status of the same cluster', async () => {
  lsp = await startLspSession({ ...createFiles(), 'status.txt': formatOutput('DN', 'UN', 'UN') })
  expect(await listDownNodes(output)).toEqual([['db2']])
  await sendPaste()
  expect(await listDownNodes()).toEqual([['db1']])
})

test.each([
  ['', 'is not output of nodetool'],
  ['my password is hunter2', 'is not output of nodetool'],
  ["$ nodetool -pw hunter2 status\nnodetool: Failed to connect to '127.0.0.1:7199'", 'could not connect'],
  ['ReleaseVersion: 5.0.9\n', 'lists no Cassandra nodes'],
])('%j gets a message that says what to paste', async (text, reason) => {
  lsp = await startLspSession(createFiles())
  const { clusters, problem } = await sendPaste(text)
  expect(clusters).toEqual([])
  expect(problem).toContain(reason)
  expect(problem).toContain('nodetool status; nodetool describecluster; nodetool ring')
  expect(problem).not.toContain('hunter2')
})

test('no response has a password from the text', async () => {
  lsp = await startLspSession({})
  const text = `ops@db1:~$ nodetool -u ops -pw hunter2 status\n${output}`
  const responses = JSON.stringify([await requestMaps(text), await lsp.request('foretell/simulate', { lose: [] })])
  expect(responses).toContain('10.20.1.12')
  expect(responses).not.toContain('hunter2')
})

describe('a paste for the session', () => {
  const paste = (text: string) => lsp.runAndWait(() => lsp.request('foretell/paste', { output: text, uri }))
  const listRules = (path = decodeURIComponent(uri)) => (lsp.published.get(path) ?? []).map(({ code }) => code)
  const requestTree = async () => (await lsp.request<ClusterTreeResponse>('foretell/clusterTree', {})).clusters

  test('is a cluster in the tree, with findings in its document, until it is discarded', async () => {
    lsp = await startLspSession({}, { folders: [] })
    expect(await paste(output)).toMatchObject({ clusters: 1, nodes: 3 })
    const [item] = await requestTree()
    expect(item).toMatchObject({ name: 'unnamed', isPasted: true, detail: expect.stringContaining('1 down') })
    expect(JSON.stringify(item)).toContain(`"uri":"${uri}"`)
    const down = lsp.published.get(decodeURIComponent(uri))!.find(({ code }) => code === 'live/nodes-down')
    expect(down!.range.start).toEqual(getPosition(output, 'DN'))
    expect(await lsp.runAndWait(() => lsp.request('foretell/paste', {}))).toMatchObject({ clusters: 0, files: 0 })
    expect([await requestTree(), listRules(), lsp.errors]).toEqual([[], [], []])
  })

  test('can be simulated and planned for', async () => {
    lsp = await startLspSession({})
    const { clusters } = await lsp.request<PasteResponse>('foretell/paste', { output, uri })
    expect(JSON.stringify(await lsp.request('foretell/losableThings', {}))).toContain('node:10.20.1.13')
    const { markdown } = await lsp.request<SimulateResponse>('foretell/simulate', { lose: ['node:10.20.1.13'] })
    expect(markdown).toContain('FAIL')
    const plan = (name: string, answers: object) =>
      lsp.request<PlanResponse>('foretell/plan', { name, cluster: clusters[0], answers })
    const { question } = await plan('replace-node', { node: '10.20.1.12' })
    const replacement = await plan('replace-node', { node: '10.20.1.12', [question!.id]: question!.choices![0]!.value })
    expect(replacement.markdown).toContain('replace_address_first_boot=10.20.1.12')
    expect(replacement.page!.steps.filter(({ isEditable }) => isEditable)).toEqual([])
    expect((await plan('rolling-restart', { dc: '', node: '' })).markdown).toContain('10.20.1.12 is down')
  })

  test('has hovers, lenses and highlighting in its document, and no action that would edit it', async () => {
    lsp = await startLspSession({})
    await paste(output)
    const position = getPosition(output, 'DN')
    const params = { textDocument: { uri }, position, range: { start: position, end: position } }
    expect(JSON.stringify(await lsp.request('textDocument/hover', params))).toContain('10.20.1.12')
    expect(await lsp.request<CodeLens[]>('textDocument/codeLens', params)).not.toEqual([])
    expect((await lsp.request<{ data: number[] }>('textDocument/semanticTokens/full', params)).data).not.toEqual([])
    const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', {
      ...params,
      context: { diagnostics: [] },
    })
    expect(actions.map(({ title }) => title)).toContain('Explain this finding')
    expect(actions.filter(({ edit }) => edit)).toEqual([])
  })

  test('puts the plan for a weak RF before the edit, which is only right for a new cluster', async () => {
    const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"
    lsp = await startLspSession({ ...createFiles(), 'schema.cql': schema })
    await lsp.open('schema.cql', schema)
    const position = getPosition(schema, '2}')
    const listTitles = async () => {
      const params = { textDocument: { uri: lsp.uri('schema.cql') }, range: { start: position, end: position } }
      const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', {
        ...params,
        context: { diagnostics: [] },
      })
      const own = actions.filter(({ diagnostics }) => diagnostics?.[0]?.code === 'failure/lost-with-one-node')
      return own.map(({ title }) => title)
    }
    const titles = [
      'Change 2 to 3 (moves replicas; only if not deployed yet)',
      expect.stringMatching(/^Plan: Raise the RF/),
    ]
    expect(await listTitles()).toEqual(titles)
    await paste(formatOutput('UN', 'UN', 'UN'))
    expect(await listTitles()).toEqual(titles.toReversed())
  })

  test('joins its files, follows their edits, and outlasts a text that is no output', async () => {
    lsp = await startLspSession({ ...createFiles(), 'status.txt': formatOutput('DN', 'UN', 'UN') })
    expect(listRules('status.txt')).toContain('live/nodes-down')
    await paste(output)
    expect(listRules('status.txt')).toEqual([])
    const { problem } = await lsp.request<PasteResponse>('foretell/paste', { output: 'a shopping list', uri })
    expect(problem).toContain('is not output of nodetool')
    await lsp.open('schema.cql', lsp.disk.get('schema.cql')!.replace(': 3', ': 2'))
    expect(await listDownNodes()).toEqual([['db2']])
    const keyspace = (await requestTree())[0]!.children.find(({ kind }) => kind === 'keyspace')
    expect(keyspace).toMatchObject({ result: 'fails', detail: 'fails already' })
  })

  test('leaves the other clusters in place, even if it fits two of them', async () => {
    lsp = await startLspSession({ ...createFiles(), ...createFiles('staging/') })
    await paste(output)
    expect((await listDownNodes()).map(String).toSorted()).toEqual(['10.20.1.12', 'undefined', 'undefined'])
    expect((await requestTree()).filter(({ isPasted }) => isPasted)).toHaveLength(1)
    expect(listRules()).toContain('live/nodes-down')
  })
})

test('a pasted error message is explained with the findings of the workspace', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 5};"
  lsp = await startLspSession({ ...createFiles(), 'schema.cql': schema })
  const params = { output: 'Cannot achieve consistency level ALL', uri: 'foretell-paste:/Pasted' }
  const { explanation } = await lsp.request<PasteResponse>('foretell/paste', params)
  expect(explanation).not.toMatch(/foretell (?:explain|plan)|\([a-z]+\/[a-z-]+\\?\)/)
  expect(explanation).toMatch(/^ALL on keyspace shop needs 5 of 5[\s\S]*\[schema\.cql:1\]\(<command:.*schema\.cql/)
})

test('an error message is diagnosed with the previous paste and the entered replication', async () => {
  lsp = await startLspSession({})
  const status = formatStatus(createRunningNodes(['UN', 'DN', 'UN']))
  await lsp.request('foretell/paste', { output: status, uri: 'foretell-paste:/Pasted' })
  const diagnose = async (replication: string) => {
    const params = { output: 'Cannot achieve consistency level QUORUM', uri: 'foretell-paste:/Pasted', replication }
    return (await lsp.request<PasteResponse>('foretell/paste', params)).explanation
  }
  expect(await diagnose('dc1:2')).toContain('because 10.1.0.2 is down (Pasted output)')
  expect(await diagnose('dc1:3')).toContain('shows no such outage')
  expect(await diagnose('gone:3')).not.toContain('you entered')
})

test('output and an error in one text give one answer, and no OK', async () => {
  lsp = await startLspSession(createFiles())
  const error = 'Not enough replicas available for query at consistency LOCAL_QUORUM (2 required but only 1 alive)'
  const params = { output: `${output}\n${error}\n`, uri: 'foretell-paste:/Pasted' }
  const { clusters, explanation } = await lsp.request<PasteResponse>('foretell/paste', params)
  expect(explanation).toContain('The error contradicts the saved output')
  const { report } = await lsp.request<SimulateResponse>('foretell/simulate', { cluster: clusters[0], lose: [] })
  expect((report as FailureReport).clusters[0]).toMatchObject({ result: 'unknown', lost: { nodes: ['db2'] } })
})

test('the map offers no replacement for a node that has the only copy', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};"
  lsp = await startLspSession({ 'schema.cql': schema })
  const [map] = (await requestMaps(output)).clusters
  expect(map!.snapshot).toMatchObject({ isReplaceable: false, startAdvice: expect.stringContaining('Do not replace') })
})
