/** While the answer holds that a cluster has never run, the editor agrees with `check --not-deployed`. */

import { afterEach, expect, test } from 'vitest'
import type { CodeAction } from 'vscode-languageserver'
import { ok } from '../../../../server/src/core/control-flow/result.ts'
import { describeFirstStart } from '../../../../server/src/core/new-cluster/first-start.ts'
import type { WhatIfEditorResponse } from '../../../../server/src/lsp/commands/what-if-handler.ts'
import {
  type CompareResponse,
  compareRequest,
  whatIfRequest,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import {
  type StatementResponse,
  setStatementRequest,
  statementRequest,
} from '../../../../server/src/lsp/protocol/mend-requests.ts'
import { type PlanResponse, planRequest } from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { type Files, healthy, spoil } from '../../../scenarios/mending/first-draft.ts'
import { load } from '../../../support/ask-panel.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))
const withoutTunnels = Object.fromEntries(Object.entries(healthy).filter(([path]) => !path.endsWith('wg0.conf')))
const buses = spoil(
  [
    ['cassandra.yaml', 'Trams', 'Buses'],
    ['', /10\.44\./g, '10.45.'],
  ],
  withoutTunnels,
)
const both = { ...inFolder('trams', healthy), ...inFolder('buses', buses) }
/** In each cluster, the commit has a node in another rack than the files have now. */
const committed = spoil([['graz3/cassandra-rackdc', 'rack3', 'rack9']], both)
const rackdc = (folder: string) => `${folder}/graz3/cassandra-rackdc.properties`

async function start(files: Files, base: Files): Promise<void> {
  const readRevision = async (folder: string) =>
    ok(Object.entries(base).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
  lsp = await startLspSession(files, { host: { readRevision } })
}

async function answer(cluster?: string) {
  const { statement } = await lsp.request<StatementResponse>(statementRequest, { cluster })
  return lsp.runAndWait(() => lsp.request(setStatementRequest, { statement }))
}

async function listCompared(): Promise<readonly string[]> {
  const { files } = await lsp.request<CompareResponse>(compareRequest, { base: 'HEAD' })
  return files.flatMap(({ uri, diagnostics }) => (diagnostics.some(({ severity }) => severity === 1) ? uri : [])).sort()
}

const readBadge = async (cluster: string) =>
  (await lsp.request<WhatIfEditorResponse>(whatIfRequest, { cluster, lose: [] })).answer!.banner.status

test('the comparison leaves out that cluster alone, until the answer is withdrawn', async () => {
  await start(both, committed)
  const [ofBuses, ofTrams] = [lsp.uri(rackdc('buses')), lsp.uri(rackdc('trams'))]
  expect(await listCompared()).toEqual([ofBuses, ofTrams])
  expect((await lsp.request<StatementResponse>(statementRequest, {})).clusters).toEqual(['Buses', 'Trams'])

  expect((await answer('Trams')).undeployed).toMatchObject({ state: 'holds', cluster: 'Trams' })
  expect(await listCompared()).toEqual([ofBuses])
  expect([await readBadge('Trams'), await readBadge('Buses')]).toEqual(['OK', 'AT RISK'])

  expect((await lsp.runAndWait(() => lsp.request(setStatementRequest, {}))).undeployed).toBeUndefined()
  expect(await listCompared()).toEqual([ofBuses, ofTrams])
  expect(await readBadge('Trams')).toBe('AT RISK')
})

test('an error of the comparison offers the question for its cluster', async () => {
  await start(both, committed)
  await lsp.open(rackdc('trams'))
  await listCompared()
  const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: lsp.uri(rackdc('trams')) },
    range: { start: { line: 1, character: 6 }, end: { line: 1, character: 6 } },
    context: { diagnostics: [] },
  })
  expect(actions.map(({ command }) => command)).toContainEqual(
    expect.objectContaining({ command: 'foretell.markUndeployed', arguments: ['Trams'] }),
  )
})

test('Problems has the errors of the first start, until a sign shows that the cluster has run', async () => {
  const draft = spoil([['cassandra.yaml', /$/, 'authenticator: PasswordAuthenticator\n']])
  await start(draft, draft)
  expect((await answer()).errors).toBe(1)

  const options = 'graz3/jvm-server.options'
  await lsp.open(options)
  const status = await lsp.edit(options, `${draft[options]}-Dcassandra.replace_address_first_boot=10.44.2.9\n`)
  expect(status).toMatchObject({ undeployed: { state: 'has-run' }, errors: 0 })
})

test('the answer follows a cluster that gets another name, and covers no cluster that takes its place', async () => {
  await start(both, both)
  await answer('Trams')
  let status = await lsp.open('trams/schema.cql')
  for (const [path, text] of Object.entries(both).filter(([path]) => path.endsWith('cassandra.yaml')))
    status = await lsp.open(path, text.replace('Trams', 'Metro').replace('Buses', 'Trams'))
  expect(status.undeployed).toMatchObject({ state: 'holds', cluster: 'Metro' })
})

test('a remedy of the panel is only its edit while the answer holds', async () => {
  const weak = spoil([['schema', "'graz': 3", "'graz': 2"]])
  const readRemedy = async () => {
    const question = { cluster: 'Trams', lose: ['node:graz1'] }
    return (await lsp.request<WhatIfEditorResponse>(whatIfRequest, question)).answer!.remedies![0]!
  }
  await start(weak, weak)
  expect(await readRemedy()).toMatchObject({ condition: expect.stringContaining('nodetool repair'), plan: {} })

  await answer()
  const remedy = await readRemedy()
  expect([remedy.title, remedy.condition, remedy.plan]).toEqual([expect.stringContaining('RF 3'), undefined, undefined])
})

test('without an error, the page has the lines of the command line, in their order', async () => {
  await start(healthy, healthy)
  const requestPage = () => lsp.request<PlanResponse>(planRequest, { name: 'first-start' })
  expect((await requestPage()).page).toBeUndefined()

  expect((await answer()).undeployed).toMatchObject({ readiness: 'needs-endpoints' })
  const { statement } = await lsp.request<StatementResponse>(statementRequest, {})
  const snapshot = load(Object.entries(healthy).map(([path, text]) => ({ path, text })))
  const { checklist, steps } = describeFirstStart(snapshot, statement, String)!
  const shown = (await requestPage()).page!.steps.flatMap(({ lines }) =>
    lines.flatMap(({ kind, text }) => (kind === 'text' ? text : [])),
  )
  expect(shown).toEqual([...checklist, ...steps, expect.stringContaining('to end "has never run"')])

  const path = 'graz3/cassandra.yaml'
  expect((await lsp.open(path, `${healthy[path]}num_tokenz: 4\n`)).undeployed).not.toHaveProperty('readiness')
  expect((await requestPage()).problem).toContain('not ready to start')
})

test.each([
  ['its name', [['cassandra.yaml', 'Trams', 'Buses']], 'holds'],
  ['its addresses', [['', /10\.44\./g, '10.45.']], 'holds'],
  [
    'both',
    [
      ['cassandra.yaml', 'Trams', 'Buses'],
      ['', /10\.44\./g, '10.45.'],
    ],
    'has-run',
  ],
] as const)('the answer after a change of %s', async (_, mistakes, state) => {
  await start(withoutTunnels, withoutTunnels)
  let status = await answer()
  for (const [path, text] of Object.entries(spoil(mistakes, withoutTunnels))) status = await lsp.open(path, text)
  expect(status.undeployed?.state).toBe(state)
})
