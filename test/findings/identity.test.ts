/** Names of things and identities of findings: what baselines, suppressions and machines go by. */
import { describe, expect, test } from 'vitest'
import { applyBaseline, serializeBaseline } from '../../server/src/core/findings/baseline.ts'
import { buildSnapshot } from '../check.ts'
import { exampleCluster } from '../example-cluster.ts'
import { parseFixture } from '../fixture.ts'

const getAllFindings = (text: string) => buildSnapshot(parseFixture(text)).findings
const getRuleFindings = (rule: string, text: string) => getAllFindings(text).filter(finding => finding.rule === rule)
const getOccurrences = (rule: string, text: string) =>
  getRuleFindings(rule, text).flatMap(({ occurrences }) => occurrences)

/** Two clusters of two nodes each, named alike but for the cluster. */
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
  test('has the names of what it is about, the cluster first', () => {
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

  test('keeps its identity when lines move, words change and nodes come', () => {
    const threeNodes = exampleCluster('1x3', { 'dc1/db2': { cluster_name: 'prdo' } })
    const fourNodes = exampleCluster('1x4', { 'dc1/db2': { cluster_name: 'prdo\n# moved\n' } })
    const getIds = (text: string) =>
      getAllFindings(text).flatMap(({ rule, id }) => (rule.startsWith('identity/') ? id : []))
    expect(getIds(threeNodes)).toEqual(['identity/cluster-name-differs setting:prod/db2/cluster_name'])
    expect(getIds(fourNodes)).toEqual(getIds(threeNodes))
  })

  test('that says something else of the same thing is numbered', () => {
    const select = (level: string) => `SELECT * FROM users USING CONSISTENCY ${level};\n`
    const text = `#- schema.cql\n${select('ONE')}${select('TWO')}`
    const ids = getRuleFindings('syntax/cql-consistency-clause', text).map(({ id }) => id)
    expect(ids).toEqual([
      'syntax/cql-consistency-clause file:schema.cql',
      'syntax/cql-consistency-clause file:schema.cql 2',
    ])
  })

  test('in a file that several nodes share is named after the file', () => {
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
  test('does not wake up when a node is added', () => {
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

  test('takes a whole name', () => {
    expect(listUnsuppressed(settings[0]!)).toEqual(settings.slice(1))
  })
  test('takes the last part where one thing has it, and says when several have', () => {
    const oneInvalidNode = twoClusters({ prod: '', staging: '' }).replace(
      '#- prod/db1/cassandra.yaml\n',
      '$&concurrent_reads: twenty\n',
    )
    expect(listUnsuppressed('concurrent_reads', oneInvalidNode)).toEqual([])
    expect(listUnsuppressed('concurrent_reads').sort()).toEqual([...settings, 'suppressions/needless'].sort())
  })
  test('of a cluster hides nothing of pairs that have its name', () => {
    expect(listUnsuppressed('prod').sort()).toEqual([...settings, 'suppressions/needless'].sort())
  })
})

describe('foretell.yaml', () => {
  const projectConfigs = `#- prod/foretell.yaml
rules: { settings/wrong-type: "off" }
#- staging/foretell.yaml
workloads: [{ keyspace: nothing, read: ONE, clients: [dc1] }]
`
  test('speaks of its own folder alone', () => {
    const text = twoClusters({ prod: 'concurrent_reads: twenty', staging: 'concurrent_reads: many' }, projectConfigs)
    expect(getOccurrences('settings/wrong-type', text).map(({ span }) => span.file.path)).toEqual([
      'staging/db1/cassandra.yaml',
      'staging/db2/cassandra.yaml',
    ])
  })
  test('may name what any of its clusters has', () => {
    const schema = (cluster: string, keyspace: string) =>
      `#- ${cluster}/schema.cql\nCREATE KEYSPACE ${keyspace} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n`
    const workload = (keyspace: string) => `#- foretell.yaml\nworkloads: [{ keyspace: ${keyspace}, clients: [dc1] }]\n`
    const clusters = twoClusters({ prod: '', staging: '' }, `${schema('prod', 'shop')}${schema('staging', 'trial')}`)
    expect(getRuleFindings('assertions/names-nothing', clusters + workload('trial'))).toEqual([])
    expect(getRuleFindings('assertions/names-nothing', clusters + workload('tryal'))).toHaveLength(1)
  })
})
