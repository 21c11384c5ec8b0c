/** Promises about time and place: refuted by what is declared, never proven by it, and undecidable without. */
import { describe, expect, test } from 'vitest'
import { judgeAssertion } from '../../server/src/core/assertions/promise-kept.ts'
import { promiseOffers } from '../../server/src/core/editor/foretell-yaml/promise-completion.ts'
import { parseAssertion } from '../../server/src/core/model/project-config/assertion.ts'
import { located, spanOf } from '../../server/src/core/source/span.ts'
import { snapshotOf } from '../check.ts'
import { parseFixture } from '../fixture.ts'

const clusterWith = (writes: string, load = '') =>
  snapshotOf(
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

const declared = clusterWith(', writesPerSecond: 5000, meanWriteSize: 400B', ', load: 2TB')
const silent = clusterWith('')

function verdict(text: string, cluster = declared) {
  const promise = parseAssertion(located(text, spanOf({ path: 'foretell.yaml', text }, 0, text.length)))
  return promise.kind === 'unreadable' ? promise : judgeAssertion(cluster, promise)
}

describe('hints are delivered in time', () => {
  const promise = (within: string) => `hints of a 2h loss of dc2 are delivered within ${within}`
  test('refuted where even the bound is longer', () => {
    expect(verdict(promise('1h'))).toMatchObject({ kind: 'failed', because: 'their delivery takes at least 4.4 h' })
  })
  test('never proven', () => {
    expect(verdict(promise('6h'))).toEqual({ kind: 'unrefuted', as: 'their delivery takes at least 4.4 h' })
  })
  test('broken where some writes have no hints at all', () => {
    expect(verdict('hints of a 5h loss of datacenter dc2 are delivered within 9d')).toMatchObject({ kind: 'failed' })
  })
  test('not judged without the declared writes', () => {
    expect(verdict(promise('6h'), silent)).toMatchObject({ kind: 'undecidable' })
  })
})

describe('a datacenter rebuilds in time', () => {
  test.each([
    ['dc2 rebuilds within 6h', declared, 'failed'],
    ['datacenter dc2 rebuilds within 1d', declared, 'unrefuted'],
    ['dc2 rebuilds within 1d', silent, 'undecidable'],
    ['dc9 rebuilds within 1d', declared, 'elsewhere'],
  ] as const)('%s', (text, cluster, kind) => {
    expect(verdict(text, cluster).kind).toBe(kind)
  })
})

test.each([
  ['shop LOCAL_QUORUM from dc1 stays local', 'holds'],
  ['shop stays local', 'holds'],
  ['shop EACH_QUORUM from dc1 stays local', 'failed'],
  ['shop QUORUM from dc2 stays local', 'failed'],
  // Three of the four copies are in dc1, and yet another one may be asked.
  ['shop read QUORUM from dc1 stays local', 'undecidable'],
  ['shop lwt LOCAL_SERIAL from dc1 stays local', 'holds'],
  ['shop lwt SERIAL from dc2 stays local', 'failed'],
])('%s: %s', (text, kind) => {
  expect(verdict(text).kind).toBe(kind)
})

test('what does not fit is named, with the word that is meant', () => {
  expect(verdict('hints of a 2h loss of dc2 are deliverd within 6h')).toMatchObject({ instead: 'delivered' })
  expect(verdict('dc2 rebuilds within soon')).toMatchObject({ expected: 'a duration such as 6h or 7d' })
  expect(verdict('shop stays locl')).toMatchObject({ instead: 'local' })
})

test('the next words are offered', () => {
  const next = (before: string) => promiseOffers([declared], before).map(({ label }) => label)
  expect(next('hints of')).toEqual(['3h', '6h', '1d'])
  expect(next('hints of a 2h loss of')).toContain('dc2')
  expect(next('dc2')).toContain('rebuilds')
  expect(next('shop')).not.toContain('rebuilds')
  expect(next('shop')).toContain('stays')
})
