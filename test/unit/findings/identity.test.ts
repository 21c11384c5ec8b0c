/** Tests entity names and finding ids, on which baselines, suppressions and other tools rely. */
import { describe, expect, test } from 'vitest'
import { applyBaseline, serializeBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import { parseFixture } from '../../support/fixture.ts'

const getAllFindings = (text: string) => buildSnapshot(parseFixture(text)).findings
const getRuleFindings = (rule: string, text: string) => getAllFindings(text).filter(finding => finding.rule === rule)
const getOccurrences = (rule: string, text: string) =>
  getRuleFindings(rule, text).flatMap(({ occurrences }) => occurrences)

/**
 * Returns a fixture with two clusters of two nodes each. Only the cluster names differ; node, rack and datacenter names
 * are the same.
 */
const twoClusters = (settings: Readonly<Record<string, string>>, extraFiles = '') =>
  Object.entries(settings)
    .map(([cluster, extraSettings], clusterIndex) =>
      [1, 2]
        .map(
          n => `#- ${cluster}/db${n}/cassandra.yaml
cluster_name: ${cluster}
num_tokens: 16
listen_address: 10.${clusterIndex}.0.${n}
rpc_address: 10.${clusterIndex}.0.${n}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.${clusterIndex}.0.1,10.${clusterIndex}.0.2"
${extraSettings}
#- ${cluster}/db${n}/cassandra-rackdc.properties
dc=dc1
rack=r${n}
`,
        )
        .join(''),
    )
    .join('') + extraFiles

describe('a finding', () => {
  test('has the names of its entities, each starting with the cluster', () => {
    const [first] = getRuleFindings(
      'settings/wrong-type',
      twoClusters({ prod: 'concurrent_reads: twenty', staging: '' }),
    )
    expect(first!.id).toBe('settings/wrong-type setting:prod/*/concurrent_reads')
    expect(first!.names()).toEqual([
      'setting:prod/prod%2Fdb1/concurrent_reads',
      'setting:prod/prod%2Fdb2/concurrent_reads',
    ])
  })

  test('keeps its id when lines move, the message changes and nodes are added', () => {
    const threeNodes = exampleCluster('1x3', { 'dc1/db2': { cluster_name: 'prdo' } })
    const fourNodes = exampleCluster('1x4', { 'dc1/db2': { cluster_name: 'prdo\n# moved\n' } })
    const getIds = (text: string) =>
      getAllFindings(text).flatMap(({ rule, id }) => (rule.startsWith('identity/') ? id : []))
    expect(getIds(threeNodes)).toEqual(['identity/cluster-name-differs setting:prod/db2/cluster_name'])
    expect(getIds(fourNodes)).toEqual(getIds(threeNodes))
  })

  test('is numbered if another finding has the same rule and entity', () => {
    const select = (level: string) => `SELECT * FROM users USING CONSISTENCY ${level};\n`
    const text = `#- schema.cql\n${select('ONE')}${select('TWO')}`
    const ids = getRuleFindings('syntax/cql-consistency-clause', text).map(({ id }) => id)
    expect(ids).toEqual([
      'syntax/cql-consistency-clause file:schema.cql',
      'syntax/cql-consistency-clause file:schema.cql 2',
    ])
  })

  test('is named after the file if several nodes share the file', () => {
    const shared = `#- conf/cassandra.yaml
cluster_name: prod
concurrent_reads: twenty
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
#- conf/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- conf/db2/cassandra-rackdc.properties
dc=dc1
rack=r2
`
    expect(getRuleFindings('settings/wrong-type', shared).map(({ id }) => id)).toEqual([
      'settings/wrong-type setting:conf%2Fcassandra.yaml/concurrent_reads',
    ])
  })
})

describe('a baseline', () => {
  test('still hides known findings after a node is added', () => {
    const before = getAllFindings(exampleCluster('1x3', { 'dc1/db1': { authenticator: 'AllowAllAuthenticator' } }))
    const after = getAllFindings(exampleCluster('1x4', { 'dc1/db1': { authenticator: 'AllowAllAuthenticator' } }))
    const baseline = { path: 'b.json', text: serializeBaseline(before) }
    const shown = applyBaseline(after, baseline).shown.map(({ id }) => id)
    expect(shown.filter(id => !id.includes('db4'))).toEqual([])
    expect(before.some(({ id }) => id.endsWith(' cluster:prod'))).toBe(true)
  })
})

describe('suppression by entity', () => {
  const invalidClusters = twoClusters({ prod: 'concurrent_reads: twenty', staging: 'concurrent_reads: many' })
  const listUnsuppressed = (entity: string, text = invalidClusters) =>
    getAllFindings(
      `${text}#- foretell.yaml\nsuppress: [{ rule: settings/wrong-type, entity: "${entity}", reason: x }]\n`,
    )
      .filter(({ rule }) => rule === 'settings/wrong-type' || rule.startsWith('suppressions/'))
      .flatMap(({ rule, names }) => (rule === 'settings/wrong-type' ? names() : rule))

  const nodeNames = ['prod/prod%2Fdb1', 'prod/prod%2Fdb2', 'staging/staging%2Fdb1', 'staging/staging%2Fdb2']
  const settings = nodeNames.map(node => `setting:${node}/concurrent_reads`)

  test('matches a fully qualified name', () => {
    expect(listUnsuppressed(settings[0]!)).toEqual(settings.slice(1))
  })
  test('matches the last segment of a name if it is unique, and is reported if it is ambiguous', () => {
    const oneInvalidNode = twoClusters({ prod: '', staging: '' }).replace(
      '#- prod/db1/cassandra.yaml\n',
      '$&concurrent_reads: twenty\n',
    )
    expect(listUnsuppressed('concurrent_reads', oneInvalidNode)).toEqual([])
    expect(listUnsuppressed('concurrent_reads').sort()).toEqual([...settings, 'suppressions/needless'].sort())
  })
  test("does not match a cluster's settings by the name of the cluster", () => {
    expect(listUnsuppressed('prod').sort()).toEqual([...settings, 'suppressions/needless'].sort())
  })
})

describe('foretell.yaml', () => {
  const projectConfigs = `#- prod/foretell.yaml
rules: { settings/wrong-type: "off" }
#- staging/foretell.yaml
workloads: [{ keyspace: nothing, read: ONE, clients: [dc1] }]
`
  test('applies only to its own folder', () => {
    const text = twoClusters({ prod: 'concurrent_reads: twenty', staging: 'concurrent_reads: many' }, projectConfigs)
    expect(getOccurrences('settings/wrong-type', text).map(({ span }) => span.file.path)).toEqual([
      'staging/db1/cassandra.yaml',
      'staging/db2/cassandra.yaml',
    ])
  })
  test('may refer to a keyspace of any of its clusters', () => {
    const schema = (cluster: string, keyspace: string) =>
      `#- ${cluster}/schema.cql\nCREATE KEYSPACE ${keyspace} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n`
    const workload = (keyspace: string) => `#- foretell.yaml\nworkloads: [{ keyspace: ${keyspace}, clients: [dc1] }]\n`
    const clusters = twoClusters({ prod: '', staging: '' }, `${schema('prod', 'shop')}${schema('staging', 'trial')}`)
    expect(getRuleFindings('assertions/names-nothing', clusters + workload('trial'))).toEqual([])
    expect(getRuleFindings('assertions/names-nothing', clusters + workload('tryal'))).toHaveLength(1)
  })
})
