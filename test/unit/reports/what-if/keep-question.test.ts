/** A question is kept as assertions only if `check` will then check what the panel shows. */

import { expect, test } from 'vitest'
import { keepQuestion } from '../../../../server/src/core/reports/what-if/keep-question.ts'
import { load } from '../../../support/ask-panel.ts'
import { formatProductionStatus, ordersFiles, productionStatusPath } from '../../../support/question-workspaces.ts'
import { createCluster, createKeyspace, type Files } from '../../simulation/simulation-fixtures.ts'

function keep(texts: Files, lose: readonly string[], forSeconds?: number) {
  const snapshot = load(Object.entries(texts).map(([path, text]) => ({ path, text })))
  const result = keepQuestion({ snapshot, files: snapshot }, snapshot.clusters[0]!, 'foretell.yaml', {
    lose,
    forSeconds,
  })
  if (!result.ok) return { problem: result.error }
  const { text, selection, notice } = result.value
  return { text, notice, selected: text.slice(selection!.start, selection!.end) }
}

const shop = { ...createCluster({ east: 'abc' }), 'schema.cql': createKeyspace('shop', { east: 3 }) }

test('the duration is kept only if no repair is needed after it', () => {
  expect(keep(shop, ['node:east1'], 7200)).toMatchObject({
    selected: 'shop survives node east1 for 2h',
    notice: undefined,
  })
  expect(keep(shop, ['node:east1'], 21_600)).toMatchObject({
    selected: 'shop survives node east1',
    notice: 'Kept without "for 6h", which would also demand that no repair is needed.',
  })
})

test('with several clusters, the line binds only one', () => {
  expect(keep(ordersFiles, ['rack:dc1/b']).text).toBe(
    'clusters:\n  orders-production:\n    assertions:\n      - orders survives rack dc1/b\n',
  )
})

test.each([
  [3, 'a survives node east1\n  - b survives node east1\n  - c survives node east1'],
  [4, 'every keyspace survives node east1'],
])('%i keyspaces get %j', (count, selected) => {
  const schema = [...'abcd'.slice(0, count)].map(name => createKeyspace(name, { east: 3 })).join('')
  expect(keep({ ...shop, 'schema.cql': schema }, ['node:east1'])).toMatchObject({ selected })
})

test('comments, CRLF and a line that starts alike stay', () => {
  const before = '# Ours\r\nassertions:\r\n  - shop survives node east1 for 1h # short\r\n'
  expect(keep({ ...shop, 'foretell.yaml': before }, ['node:east1']).text).toBe(
    `${before}  - shop survives node east1\r\n`,
  )
})

test('keywords and names with spaces are quoted', () => {
  const files = { ...createCluster({ 'US East': 'abc' }), 'schema.cql': createKeyspace('hints', { 'US East': 3 }) }
  expect(keep(files, ['rack:US East/b']).text).toContain(`  - '"hints" survives rack "US East/b"'\n`)
})

const twoSites = {
  ...createCluster({ east: 'abc', west: 'abc' }),
  'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
}
const workload = 'workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [east, west] }]\n'

test.each([
  ['starts with all nodes up', { ...ordersFiles, [productionStatusPath]: formatProductionStatus(2) }, 'node:cass4'],
  ['Add `failover`', { ...twoSites, 'foretell.yaml': workload }, 'dc:east'],
  ['only assumed', { 'schema.cql': shop['schema.cql'] }, 'node:db1'],
  ['No file defines a keyspace', createCluster({ east: 'abc' }), 'node:east1'],
  ['turns assertions/failed off', { ...shop, 'foretell.yaml': 'rules:\n  assertions/failed: off\n' }, 'node:east1'],
  [
    'is committed',
    { 'schema.cql': ordersFiles['production/schema.cql']!, 'status.txt': formatProductionStatus() },
    'rack:dc1/b',
  ],
  [
    'result is unknown',
    { ...createCluster({ east: 'abc' }, 'authenticator: PasswordAuthenticator'), 'schema.cql': shop['schema.cql'] },
    'node:east1',
  ],
  ['Unknown node', shop, 'node:west1'],
])('a refusal says "%s"', (reason, files, target) => {
  expect(keep(files, [target])).toEqual({ problem: expect.stringContaining(reason) })
})
