/** The answer that a cluster has never run lowers the protection of that cluster's files, and of no others. */

import { expect, onTestFinished, test } from 'vitest'
import type { CodeAction } from 'vscode-languageserver'
import { ok } from '../../../../server/src/core/control-flow/result.ts'
import { type CompareResponse, compareRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import {
  type StatementResponse,
  setStatementRequest,
  statementRequest,
} from '../../../../server/src/lsp/protocol/mend-requests.ts'
import { type Files, type Flaw, spoil } from '../../../scenarios/mending/first-draft.ts'
import { createKeyspace, writeSmallDraft, writeTwoDrafts } from '../../../support/small-draft.ts'
import { type LspSessionOptions, startLspSession } from '../lsp-session.ts'

async function start(files: Files, base: Files = files, options: LspSessionOptions = {}) {
  const readRevision = async (folder: string) =>
    ok(Object.entries(base).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
  const lsp = await startLspSession(files, { ...options, host: { readRevision } })
  onTestFinished(() => lsp.end())

  return {
    ...lsp,
    async answer(cluster?: string) {
      const { statement } = await lsp.request<StatementResponse>(statementRequest, { cluster })
      return lsp.runAndWait(() => lsp.request(setStatementRequest, { statement }))
    },
    /** Lists the files in which the comparison has an error. */
    async compare() {
      const response = await lsp.request<CompareResponse>(compareRequest, { base: 'HEAD' })
      const faulty = response.files.filter(({ diagnostics }) => diagnostics.some(({ severity }) => severity === 1))
      return faulty.map(({ uri }) => uri.replace(lsp.uri(''), '')).sort()
    },
  }
}

const rackdc = 'dc1/db3/cassandra-rackdc.properties'
const movedNode = (folder = ''): Flaw => [folder + rackdc, '=r3', '=r9']

test.each<[string, Flaw, readonly string[]]>([
  ['its own edit', movedNode('prod/'), []],
  ['an edit of the other cluster', movedNode('other/'), [`other/${rackdc}`]],
  ['an edit of each', movedNode(), [`other/${rackdc}`]],
])('the comparison for %s', async (_, edit, faulty) => {
  const lsp = await start(writeTwoDrafts([edit]), writeTwoDrafts())
  expect((await lsp.answer('prod')).undeployed).toEqual({
    state: 'holds',
    cluster: 'prod',
    readiness: 'ready',
  })
  expect(await lsp.compare()).toEqual(faulty)
})

test('a node of the other cluster that takes its name ends the answer', async () => {
  const lsp = await start(writeTwoDrafts([movedNode('prod/')]), writeTwoDrafts())
  await lsp.answer('prod')
  const path = 'other/dc1/db1/cassandra.yaml'
  const joined = writeTwoDrafts()['prod/dc1/db1/cassandra.yaml']!.replaceAll(
    '_address: 10.20.1.11',
    '_address: 10.20.1.14',
  )
  expect((await lsp.open(path, joined)).undeployed).toBeUndefined()
  expect(await lsp.compare()).toContain(`prod/${rackdc}`)
})

test('a sign that the cluster has run brings the comparison back, and is given as the reason', async () => {
  const lsp = await start(writeSmallDraft([movedNode()]), writeSmallDraft())
  await lsp.answer()
  const status = await lsp.open('dc1/db2/jvm-server.options', '-Dcassandra.replace_address=10.20.1.9\n')
  expect(status.undeployed).toEqual({ state: 'has-run' })
  expect(await lsp.compare()).toContain(rackdc)
  expect(await lsp.request(statementRequest, {})).toEqual({
    problem: expect.stringContaining('shows that this cluster has run'),
  })
})

test.each<[string, Files, object]>([
  [
    'a cluster without nodes',
    { 'schema.cql': createKeyspace('shop') },
    { state: 'holds', cluster: expect.any(String) },
  ],
  ['a tunnel without a cluster', { 'wg0.conf': '[Interface]\nListenPort = 51820\n' }, { state: 'holds' }],
])('the answer holds for %s', async (_, files, status) => {
  expect((await (await start(files)).answer()).undeployed).toEqual(status)
})

test.each<[string, Flaw, LspSessionOptions, readonly string[]]>([
  ['for the cluster of an error', movedNode(), {}, ['prod']],
  ['nowhere else', movedNode('other/'), {}, []],
  ['not to an editor without the command', movedNode(), { initializationOptions: {} }, []],
])('the question is offered %s', async (_, edit, options, clusters) => {
  const lsp = await start(spoil([edit], writeTwoDrafts()), writeTwoDrafts(), options)
  await lsp.open(`prod/${rackdc}`)
  await lsp.compare()
  const position = { line: 1, character: 6 }
  const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: lsp.uri(`prod/${rackdc}`) },
    range: { start: position, end: position },
    context: { diagnostics: [] },
  })
  const offers = actions.filter(({ command }) => command?.command === 'foretell.markUndeployed')
  expect(offers.flatMap(({ command }) => command!.arguments)).toEqual(clusters)
})
