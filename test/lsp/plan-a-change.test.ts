/** Plan a Change: procedures are listed, one is planned, and the files of its next step come as one edit. */
import { afterEach, expect, test } from 'vitest'
import type { TextDocumentEdit, TextEdit } from 'vscode-languageserver'
import { type PlanAnswer, planRequest } from '../../server/src/lsp/custom-requests.ts'
import { type Conversation, converse } from './conversation.ts'
import { twoDatacenters } from './two-datacenters.ts'

let it: Conversation
afterEach(async () => {
  expect(it.errors).toEqual([])
  await it.end()
})

const ask = (params: object) => it.request<PlanAnswer>(planRequest, params)

test('lists procedures, says what is missing, and edits the files of the next step', async () => {
  it = await converse(twoDatacenters())
  const { procedures, clusters, next } = await ask({})
  expect(procedures.find(({ name }) => name === 'internode-encryption')?.usage).toContain('--to')
  expect([clusters.length, next]).toEqual([1, undefined])
  expect((await ask({ name: 'change-factor', options: '' })).problem).toContain('--keyspace')
  expect((await ask({ name: 'change-factor', options: '--keyspace' })).problem).toContain('needs a value')
  expect((await ask({ name: 'nothing' })).problem).toContain('nothing')

  const answer = await ask({ name: 'internode-encryption', options: '--to all' })
  expect(answer.problem).toBeUndefined()
  expect(answer.markdown).toContain('## 1. Give every node its keystore')
  const changes = answer.next!.edit.documentChanges as TextDocumentEdit[]
  expect(changes).toHaveLength(answer.next!.files)
  for (const { textDocument, edits } of changes) {
    expect(textDocument.uri).toMatch(/cassandra\.yaml$/)
    expect((edits as TextEdit[]).map(({ newText }) => newText).join('')).toContain('keystore: conf/internode.keystore')
  }
})

test('new files are created before they are written', async () => {
  it = await converse(twoDatacenters())
  const hosts = [1, 2].map(at => `--new db3${at}=10.20.3.1${at},r${at}`).join(' ')
  const { next, problem } = await ask({ name: 'add-datacenter', options: `--dc dc3 ${hosts}` })
  expect(problem).toBeUndefined()
  const kinds = next!.edit.documentChanges!.map(change => ('kind' in change ? change.kind : 'edit'))
  expect(kinds.slice(0, 2)).toEqual(['create', 'edit'])
})
