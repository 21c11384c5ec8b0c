/** What the text of the failure picker means, and what `simulate` says about one of several clusters. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { offerQuestions } from '../../../../server/src/core/reports/what-if/typed-questions.ts'
import { load } from '../../../support/ask-panel.ts'
import {
  formatProductionStatus,
  ordersFiles,
  paymentsFiles,
  productionStatusPath,
} from '../../../support/question-workspaces.ts'
import { createRunningNodes, formatStatus } from '../../../support/saved-outputs.ts'
import { createCluster, createKeyspace, runText } from '../../simulation/simulation-fixtures.ts'

const loadTexts = (files: Record<string, string>) => load(Object.entries(files).map(([path, text]) => ({ path, text })))
const [payments, orders] = [loadTexts(paymentsFiles), loadTexts(ordersFiles)]
const offer = (snapshot: typeof payments, text: string) => runToCompletion(offerQuestions(snapshot, text))

test.each([
  ['cass-fra-01 for 6h', ['node:cass-fra-01 21600']],
  ['  Datacenter dublin FOR 2 days ', ['dc:dublin 172800']],
  ['DUBLIN', ['dc:dublin']],
  ['cass-fra-01 and cass-dub-01', ['node:cass-fra-01 node:cass-dub-01']],
  ['nodes cass-fra-01, 10.40.2.11', ['node:cass-fra-01 node:cass-dub-01']],
  ['10.40.1.11 10.40.2.11', ['node:cass-fra-01 node:cass-dub-01']],
  ['rack b', ['rack:dublin/b', 'rack:frankfurt/b']],
  ['dublin rack b', ['rack:dublin/b']],
  ['dublin and rack c', ['dc:dublin rack:frankfurt/c']],
  ['cass-fra-01 dub-04', ['node:cass-fra-01 node:cass-dub-04']],
  ['link dublin/frankfurt', ['link:dublin/frankfurt']],
])('"%s" means %j', (text, meanings) => {
  const { offers } = offer(payments, text)
  expect(offers.map(({ lose, forSeconds }) => [...lose, forSeconds].filter(Boolean).join(' '))).toEqual(meanings)
})

test.each([
  ['cass-fra-9', 'Did you mean "cass-fra-01"?'],
  ['cass-fra-01 cass-ber-01', 'Unknown node, rack or datacenter "cass-ber-01"'],
  ['dublin rack c', 'Unknown rack "dublin/c"'],
  ['rack dublin', 'Known racks'],
  ['node dublin', 'Unknown node "dublin"'],
  ['cass-fra-01 for 6', 'write a duration'],
  ['cass-fra-01 for', 'write a duration'],
  ['(', 'Unknown node, rack or datacenter "("'],
])('"%s" is reported, and not replaced by something else', (text, problem) => {
  expect(offer(payments, text)).toEqual({ offers: [], problem: expect.stringContaining(problem) })
})

test('a part of a name gets eight rows, and the rest is counted', () => {
  const { offers, problem } = offer(payments, 'cass')
  expect([offers.length, problem]).toEqual([8, 'Type more of the name to see 2 more.'])
})

test('a name that only starts another number is pointed out', () => {
  expect(offer(payments, 'cass-dub-0').problem).toBe('Nothing is named "cass-dub-0".')
  expect(offer(payments, 'dub-01').problem).toBeUndefined()
})

test('a node that saved output cannot be matched to is reported', () => {
  const status = formatStatus(createRunningNodes(['UN', 'UN', 'DN'], 1, 'b'))
  const snapshot = loadTexts({ ...ordersFiles, 'staging/nodetool-status.txt': status })
  expect(offer(snapshot, 'staging/cass1').problem).toMatch(/cannot be matched.* Or click the address/)
  expect(offer(snapshot, 'cass1')).toMatchObject({
    offers: [{ status: 'OK' }],
    problem: expect.stringContaining('staging/cass1'),
  })
})

test.each([
  ['production rack b', ['OK orders-production rack:dc1/b']],
  ['orders-staging cass1', ['FAIL orders-staging node:staging/cass1']],
  ['production/cass1', ['OK orders-production node:hosts/cass1']],
  ['orders cass1', ['FAIL orders-staging node:staging/cass1', 'OK orders-production node:hosts/cass1']],
  ['production', ['OK orders-production node:hosts/cass1', 'OK orders-production rack:dc1/a']],
  ['staging cass4', []],
])('with two clusters, "%s" means %j', (text, meanings) => {
  const { offers } = offer(orders, text)
  expect(offers.map(({ status, cluster, lose }) => `${status} ${cluster} ${lose}`)).toEqual(meanings)
})

test('a name may have a space, or be that of the cluster', () => {
  const snapshot = loadTexts({
    ...createCluster({ 'US East': 'abc', prod: 'abc' }),
    'schema.cql': createKeyspace('shop', { 'US East': 3, prod: 3 }),
  })
  const read = (text: string) => offer(snapshot, text).offers.map(({ lose }) => String(lose))
  expect(['US East', 'datacenter US East for 1h', 'US East rack b', 'prod'].map(read)).toEqual([
    ['dc:US East'],
    ['dc:US East'],
    ['rack:US East/b'],
    ['dc:prod'],
  ])
})

test('a row names the saved output, and the nodes that are already down', () => {
  const snapshot = loadTexts({ ...ordersFiles, [productionStatusPath]: formatProductionStatus(2) })
  expect(offer(snapshot, 'cass4').offers).toMatchObject([
    {
      status: 'FAIL',
      situation: 'With node cass4 down and hosts/cass2 already down',
      text: `orders partly fails · state from ${productionStatusPath}`,
    },
  ])
})

test('`simulate` names the cluster if the workspace has another', async () => {
  expect(await runText(ordersFiles, 'simulate --lose cass4')).toMatch(
    /^OK .*\n\nThis answer is about cluster orders-production/,
  )
  expect(await runText(paymentsFiles, 'simulate --lose dublin')).not.toContain('This answer is about')
})
