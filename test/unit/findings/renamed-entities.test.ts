/** Tests that a baseline or suppression from before more hosts were found covers the same findings, and no others. */
import { describe, expect, test } from 'vitest'
import { applyBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const settings = (cluster: string, address: string, extra = '') => `cluster_name: ${cluster}
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${address.slice(0, -1)}1"
${extra}`

/** Three hosts, of which those in `unsafe` have `auto_snapshot: false`, and a keyspace with RF 2. */
function createCluster(name: string, network: number, unsafe: readonly number[]): string {
  const hosts = [1, 2, 3].map(
    index => `#- ${name}/${name[0]}${index}/conf/cassandra.yaml
${settings(name, `10.${network}.0.${index}`, unsafe.includes(index) ? 'auto_snapshot: false\n' : '')}#- ${name}/${name[0]}${index}/conf/cassandra-rackdc.properties
dc=east
rack=r${index}
`,
  )
  return `${hosts.join('')}#- ${name}/schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2};
`
}

const snapshotRule = 'disk/auto-snapshot-off'
const factorRule = 'failure/lost-with-one-node'
const live = createCluster('live', 1, [1])
const both = live + createCluster('qa', 2, [1])

function countHidden(fixture: string, rule: string, names: readonly string[]): number {
  const { findings } = buildSnapshot(parseFixture(fixture))
  const own = findings.filter(finding => finding.rule === rule)
  expect(own).not.toEqual([])

  const text = JSON.stringify({ version: 2, findings: names.map(name => `${rule} ${name}`) })
  const { shown, unused } = applyBaseline(own, { path: 'known.json', text })
  if (shown.length === 0) expect(unused).toEqual([])
  return own.length - shown.length
}

function countSuppressed(fixture: string, rule: string, entity: string): number {
  const count = (text: string) => buildSnapshot(parseFixture(text)).findings.filter(own => own.rule === rule).length
  const config = `#- foretell.yaml\nsuppress:\n  - { rule: ${rule}, entity: "${entity}", reason: accepted }\n`
  return count(fixture) - count(fixture + config)
}

describe.each([
  ['a baseline', (fixture: string, rule: string, name: string) => countHidden(fixture, rule, [name])],
  ['a suppression', countSuppressed],
])('%s', (_, count) => {
  test.each([
    ['keyspace:shop', factorRule, live],
    ['keyspace:Test Cluster/shop', factorRule, live],
    ['keyspace:Test Cluster (qa)/shop', factorRule, both],
    ['setting:live/conf/auto_snapshot', snapshotRule, both],
    ['setting:live (live%2Fl1)/10.1.0.1/auto_snapshot', snapshotRule, both],
    ['setting:live%2Fl1%2Fconf%2Fcassandra.yaml/auto_snapshot', snapshotRule, both],
  ])('covers one finding with %s', (name, rule, fixture) => expect(count(fixture, rule, name)).toBe(1))

  test.each([
    ['another keyspace', 'keyspace:cart', factorRule, live],
    ['a cluster that is gone', 'keyspace:qa/shop', factorRule, live],
    ['either of two clusters', 'keyspace:shop', factorRule, both],
    ['another node', 'setting:live/l2/auto_snapshot', snapshotRule, live],
    ['a node that is gone', 'setting:live/l4/auto_snapshot', snapshotRule, live],
    ['another setting', 'setting:live/conf/num_tokens', snapshotRule, live],
    ['another file', 'setting:conf%2Fcassandra.yaml/auto_snapshot', snapshotRule, live],
  ])('covers nothing if it names %s', (_, name, rule, fixture) => expect(count(fixture, rule, name)).toBe(0))
})

test.each(['l2', 'east', 'live', 'shop'])('a suppression for %s does not cover another node below that name', name => {
  expect(countSuppressed(live.replaceAll('#- live/', '#- shop/east/'), snapshotRule, name)).toBe(0)
})

test('the name of a node is no former name of its cluster', () => {
  expect(countSuppressed(live, 'seeds/too-few', 'datacenter:Test Cluster/east')).toBe(1)
  expect(countSuppressed(live, 'seeds/too-few', 'datacenter:l2/east')).toBe(0)
})

test('two numbered entries cover the keyspaces of two clusters', () => {
  expect(countHidden(both, factorRule, ['keyspace:shop', 'keyspace:shop 2'])).toBe(2)
})

test('a finding on several nodes needs an entry for each', () => {
  const twice = createCluster('live', 1, [1, 2])
  const [first, second] = [1, 2].map(index => `setting:Test Cluster (live%2Fl${index})/l${index}/auto_snapshot`)
  expect(countHidden(twice, snapshotRule, [first!])).toBe(0)
  expect(countHidden(twice, snapshotRule, [first!, second!])).toBe(1)
})

describe('a wrong address between hosts without keys', () => {
  const host = (name: string, own: number, allowed: number, key: string, comment = '') => `#- ${name}/wg0.conf
[Interface]
Address = 10.20.1.${own}/24
ListenPort = 51820
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
${comment}PublicKey = ${key}
AllowedIPs = 10.20.1.${allowed}/32
Endpoint = 192.0.2.${23 - own}:51820
`
  const createMesh = (comment = '') =>
    host('db1', 11, 22, 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=') +
    host('db2', 12, 11, 'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=', comment)
  const withConfig = (text: string) => `${createMesh()}#- foretell.yaml\n${text}\n`
  const listRules = (fixture: string) =>
    buildSnapshot(parseFixture(fixture))
      .findings.map(({ rule }) => rule)
      .filter(rule => /^(?:mesh\/(?:address|one)|suppressions)/.test(rule))

  test('is reported', () => expect(listRules(createMesh())).toEqual(['mesh/address-not-allowed']))

  test.each([
    createMesh('# foretell: ignore mesh/one-sided-peer accepted\n'),
    withConfig('suppress: [{ rule: mesh/one-sided-peer, reason: accepted }]'),
    withConfig('suppress: [{ rule: mesh/one-sided-peer, entity: "tunnel:db1|db2", reason: accepted }]'),
    withConfig('rules: { mesh/one-sided-peer: off }'),
  ])('stays hidden by suppression %# of its former rule', fixture => expect(listRules(fixture)).toEqual([]))

  test('stays hidden once its hosts are found to be nodes', () => {
    const nodes = [11, 12].map(own => `#- db${own - 10}/cassandra.yaml\n${settings('live', `10.30.0.${own - 10}`)}`)
    const fixture = withConfig('suppress: [{ rule: mesh/address-not-allowed, entity: "tunnel:db1|db2", reason: ok }]')
    expect(listRules(createMesh() + nodes.join(''))).toEqual(['mesh/address-not-allowed'])
    expect(listRules(fixture + nodes.join(''))).toEqual([])
  })

  test('is shown if the suppression is for another tunnel', () => {
    const fixture = withConfig('suppress: [{ rule: mesh/one-sided-peer, entity: "tunnel:db1|db3", reason: ok }]')
    expect(listRules(fixture)).toContain('mesh/address-not-allowed')
  })
})
