/**
 * Tests assertions about time and locality. The numbers in the project config can refute a time assertion but never
 * prove it, and without them it is undecided.
 */
import { describe, expect, test } from 'vitest'
import { evaluateAssertion } from '../../../server/src/core/assertions/evaluate-assertion.ts'
import { suggestAssertionWords } from '../../../server/src/core/editor/foretell-yaml/assertion-completion.ts'
import { parseAssertion } from '../../../server/src/core/project-config/assertion.ts'
import { createSpan, located } from '../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const createCluster = (writes: string, load = '') =>
  buildSnapshot(
    parseFixture(`
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1]${writes} }]
datacenters: { dc2: { role: operational${load} } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 1};
`),
  ).clusters[0]!

const configured = createCluster(', writesPerSecond: 5000, meanWriteSize: 400B', ', load: 2TB')
const unconfigured = createCluster('')

function evaluate(text: string, cluster = configured) {
  const assertion = parseAssertion(located(text, createSpan({ path: 'foretell.yaml', text }, 0, text.length)))
  return assertion.kind === 'unreadable' ? assertion : evaluateAssertion(cluster, assertion)
}

describe('an assertion about hint delivery time', () => {
  const createAssertion = (within: string) => `hints of a 2h loss of dc2 are delivered within ${within}`
  test('fails when even the lower bound exceeds the limit', () => {
    expect(evaluate(createAssertion('1h'))).toMatchObject({
      kind: 'failed',
      reason: 'hint delivery will take at least 4.4 hours',
    })
  })
  test('is never proven, only unrefuted', () => {
    expect(evaluate(createAssertion('6h'))).toEqual({
      kind: 'unrefuted',
      detail: 'hint delivery will take at least 4.4 hours',
    })
  })
  test('fails when some writes get no hints', () => {
    expect(evaluate('hints of a 5h loss of datacenter dc2 are delivered within 9d')).toMatchObject({ kind: 'failed' })
  })
  test('is undecided without a configured write rate', () => {
    expect(evaluate(createAssertion('6h'), unconfigured)).toMatchObject({ kind: 'undecidable' })
  })
})

describe('an assertion about datacenter rebuild time', () => {
  test.each([
    ['dc2 rebuilds within 6h', configured, 'failed'],
    ['datacenter dc2 rebuilds within 1d', configured, 'unrefuted'],
    ['dc2 rebuilds within 1d', unconfigured, 'undecidable'],
    ['dc9 rebuilds within 1d', configured, 'elsewhere'],
  ] as const)('%s', (text, cluster, kind) => {
    expect(evaluate(text, cluster).kind).toBe(kind)
  })
})

test.each([
  ['shop LOCAL_QUORUM from dc1 stays local', 'holds'],
  ['shop stays local', 'holds'],
  ['shop EACH_QUORUM from dc1 stays local', 'failed'],
  ['shop QUORUM from dc2 stays local', 'failed'],
  // Three of the four replicas are in dc1, but the read may still go to the remote one.
  ['shop read QUORUM from dc1 stays local', 'undecidable'],
  ['shop lwt LOCAL_SERIAL from dc1 stays local', 'holds'],
  ['shop lwt SERIAL from dc2 stays local', 'failed'],
])('%s: %s', (text, kind) => {
  expect(evaluate(text).kind).toBe(kind)
})

test('reports an unexpected word with a suggestion or with the expected syntax', () => {
  expect(evaluate('hints of a 2h loss of dc2 are deliverd within 6h')).toMatchObject({ replacement: 'delivered' })
  expect(evaluate('dc2 rebuilds within soon')).toMatchObject({ expected: 'a duration such as 6h or 7d' })
  expect(evaluate('shop stays locl')).toMatchObject({ replacement: 'local' })
})

test('completes the next word of an assertion', () => {
  const complete = (prefix: string) => suggestAssertionWords([configured], prefix).map(({ label }) => label)
  expect(complete('hints of')).toEqual(['3h', '6h', '1d'])
  expect(complete('hints of a 2h loss of')).toContain('dc2')
  expect(complete('dc2')).toContain('rebuilds')
  expect(complete('shop')).not.toContain('rebuilds')
  expect(complete('shop')).toContain('stays')
})
