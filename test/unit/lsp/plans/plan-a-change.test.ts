/** Tests Plan a Change: listing procedures, generating a plan, and returning the files of its next step as one edit. */
import { afterEach, expect, test } from 'vitest'
import type { TextDocumentEdit, TextEdit } from 'vscode-languageserver'
import { type PlanResponse, planRequest } from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const requestPlan = (params: object) => lsp.request<PlanResponse>(planRequest, params)

test('lists procedures, reports missing options, and edits the files of the next step', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { procedures, clusters, next } = await requestPlan({})
  expect(procedures.find(({ name }) => name === 'internode-encryption')?.usage).toContain('--to')
  expect([clusters.length, next]).toEqual([1, undefined])
  expect((await requestPlan({ name: 'change-factor', options: '' })).problem).toContain('--keyspace')
  expect((await requestPlan({ name: 'change-factor', options: '--keyspace' })).problem).toContain(
    'Expected an option and its value',
  )
  expect((await requestPlan({ name: 'nothing' })).problem).toContain('nothing')

  const result = await requestPlan({ name: 'internode-encryption', options: '--to all' })
  expect(result.problem).toBeUndefined()
  expect(result.markdown).toContain('## 1. Add a keystore and truststore to every node')
  const changes = result.next!.edit.documentChanges as TextDocumentEdit[]
  expect(changes).toHaveLength(result.next!.files)
  for (const { textDocument, edits } of changes) {
    expect(textDocument.uri).toMatch(/cassandra\.yaml$/)
    expect((edits as TextEdit[]).map(({ newText }) => newText).join('')).toContain(
      'keystore: /etc/cassandra/tls/internode.keystore',
    )
  }
})

test('creates new files before it edits them', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const hostOptions = [1, 2].map(index => `--new db3${index}=10.20.3.1${index},r${index}`).join(' ')
  const { next, problem } = await requestPlan({ name: 'add-datacenter', options: `--dc dc3 ${hostOptions}` })
  expect(problem).toBeUndefined()
  const kinds = next!.edit.documentChanges!.map(change => ('kind' in change ? change.kind : 'edit'))
  expect(kinds.slice(0, 2)).toEqual(['create', 'edit'])
})
