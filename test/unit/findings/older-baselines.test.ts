/** Tests that entries which earlier releases wrote still hide their findings, and no others. */
import { describe, expect, test } from 'vitest'
import { applyBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { writeHost } from '../../support/plain-hosts.ts'

function listShownIds(fixture: string, rule: string, entry: string | object): readonly string[] {
  const text = JSON.stringify({ version: typeof entry === 'string' ? 2 : 1, findings: [entry] })
  const { findings } = buildSnapshot(parseFixture(fixture))
  expect(findings.map(finding => finding.rule)).toContain(rule)
  const { shown } = applyBaseline(findings, { path: 'known.json', text })
  return shown.filter(finding => finding.rule === rule).map(({ id }) => id)
}

describe('a node of a Kustomize overlay', () => {
  const overlays = `#- base/kustomization.yaml
resources: [dc.yaml]
#- base/dc.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 5.0.5
  size: 3
  config: { cassandra-yaml: { auto_snapshot: false } }
#- prod/kustomization.yaml
namespace: prod
resources: [../base]
#- staging/kustomization.yaml
namespace: staging
resources: [../base]
`
  const rule = 'disk/auto-snapshot-off'
  const pod = 'shop-east-default-sts-0'
  const folder = 'prod%2Fkustomization.yaml%2Fprod'

  test.each([
    ['0.4.0', `base%2Fdc.yaml%2F${pod} (${folder}%2F${pod}%2Fcassandra.yaml)`],
    ['0.5.0', `prod%2F${pod}`],
  ])('is matched by its name in %s, and the other overlay is not', (_, node) => {
    const entry = `${rule} setting:shop (${folder})/${node}/auto_snapshot`
    expect(listShownIds(overlays, rule, entry)).toEqual([expect.stringContaining(`/staging%2F${pod}/`)])
  })
})

describe('a malformed seed', () => {
  const rule = 'settings/malformed-address'
  const withSeeds = (node: string, seeds: string) => `#- cluster: 1x3
#- dc1/${node}/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`
  const container = `#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    environment:
      CASSANDRA_SEEDS: 10.20.1.11/24
`
  const listsDiffer = 'seeds/lists-differ setting:prod/db3/seed_provider'
  const wrongType = 'settings/wrong-type setting:prod/db3/seed_provider.parameters.seeds'
  const mangled = 'deploy/value-mangled node:Test Cluster/db1'

  test.each([
    [listsDiffer, withSeeds('db3', '10.20.1.11,10.20.1.312')],
    [wrongType, withSeeds('db3', 'http://db1')],
    [wrongType.replace('db3', '*'), withSeeds('*', '10.20.1.11:70000')],
    [mangled, container],
    [{ rule: 'deploy/value-mangled', file: 'compose.yaml', message: '' }, container],
  ])('stays hidden by %j', (entry, fixture) => expect(listShownIds(fixture, rule, entry)).toEqual([]))

  test.each([
    ['was only an info, and the node will not start', listsDiffer, withSeeds('db3', '10.20.1.312')],
    ['is for another node', wrongType, withSeeds('db2', 'http://db1')],
    ['is for only one of its nodes', wrongType, withSeeds('*', 'http://db1')],
    ['has a finding of its own', mangled, `${container}      CASSANDRA_RACK: a/b\n`],
  ])('is shown if the entry %s', (_, entry, fixture) => expect(listShownIds(fixture, rule, entry)).toHaveLength(1))
})

describe.each([
  ['identity/cluster-name-differs', 'cluster_name', 'Harbor', 'Test Cluster'],
  ['snitch/differs', 'endpoint_snitch', 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
])('%s, where only db3 has a chosen value', (rule, key, chosen, shipped) => {
  const write = (other: string, comment = '') =>
    [1, 2]
      .map(host => writeHost(`db${host}`, host).replace(chosen, other.includes(' ') ? `'${other}'` : other))
      .join('') + writeHost('db3', 3).replace(`${key}:`, `${comment}${key}:`)
  const name = (node: string) => `${rule} setting:${key === 'cluster_name' ? shipped : 'Harbor'}/${node}/${key}`

  test('stays hidden by the entry for db3, which 0.9.0 reported', () => {
    expect(listShownIds(write(shipped), rule, name('db3'))).toEqual([])
  })

  test('is shown beside an entry for another node', () => {
    expect(listShownIds(write(shipped), rule, name('db4'))).toHaveLength(1)
  })

  test('stays hidden by a comment on db3', () => {
    const { findings } = buildSnapshot(parseFixture(write(shipped, `# foretell: ignore ${rule} as planned\n`)))
    expect(findings.filter(finding => finding.rule === rule || finding.rule.startsWith('suppressions/'))).toEqual([])
  })
})
