/** Tests that a single-node cluster gets no advice about redundancy, and a development cluster none about hardening. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { findAll } from './rule-results.ts'

const schema = `#- schema.cql
CREATE KEYSPACE notes WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1} AND durable_writes = false;
CREATE TABLE notes.items (id int PRIMARY KEY) WITH gc_grace_seconds = 0;
CREATE KEYSPACE tags WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': 1};
`

const compose = (image: string, environment = '{}') => `#- compose.yaml
services:
  db:
    image: ${image}
    ports: ["9042:9042"]
    environment: ${environment}
`

const statefulSet = (replicas: number) => `#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env:
            - { name: CASSANDRA_SEEDS, value: db-0.db }
`

const k8ssandra = (extra = '') => `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: notes }
spec:
  cassandra:
    serverVersion: 5.0.2
    datacenters:
      - metadata: { name: dc1 }
        size: 1
${extra}`

const cassandraYaml = (address: string, seeds: string) => `#- cassandra: 5.0
#- cassandra.yaml
cluster_name: Test Cluster
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
authenticator: PasswordAuthenticator
commitlog_sync: periodic
commitlog_sync_period: 10s
auto_snapshot: false
hinted_handoff_enabled: false
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`

const listRuleIds = (workspace: string) => [...new Set(findAll(workspace).map(({ rule }) => rule))].sort()

describe('a development cluster', () => {
  test.each([
    ['the official image', compose('cassandra:4.1')],
    ['a container that seeds itself by name', compose('cassandra:4.1', '{ CASSANDRA_SEEDS: db }')],
    ['a container that seeds localhost', compose('cassandra:4.1', '{ CASSANDRA_SEEDS: localhost }')],
    ['fast startup flags', compose('cassandra:4.1', '{ JVM_EXTRA_OPTS: -Dcassandra.consistent.rangemovement=false }')],
    ['the Bitnami image, which enables authentication', compose('bitnamilegacy/cassandra:5.0')],
    ['a StatefulSet', statefulSet(1)],
    ['K8ssandra', k8ssandra()],
    ['a local cassandra.yaml', cassandraYaml('localhost', '127.0.0.1:7000')],
    ['a local cassandra.yaml that seeds localhost', cassandraYaml('localhost', 'localhost')],
  ])('gets no advice: %s', (_, deployment) => expect(listRuleIds(deployment + schema)).toEqual([]))

  test('gets one finding that RF 3 cannot reach a quorum', () => {
    const keyspace = "CREATE KEYSPACE notes WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};"
    const findings = findAll(`${compose('cassandra:4.1')}#- schema.cql\n${keyspace}\n`)
    expect(findings.map(({ rule }) => rule)).toEqual(['replication/factor-exceeds-nodes'])
    expect(formatMessage(findings[0]!)).toContain('QUORUM needs 2 replicas and will always fail')
  })

  test('gets findings for problems that keep it from working', () => {
    expect(listRuleIds(`${cassandraYaml('localhost', 'localhost')}phi_convict_threshold: 2\n`)).toEqual([
      'settings/out-of-range',
    ])
    const offline = compose('cassandra:4.1', '{ JVM_EXTRA_OPTS: -Dcassandra.join_ring=false }')
    expect(listRuleIds(offline)).toEqual(['jvm/dangerous-property-left'])
  })
})

test.each([
  ['address', cassandraYaml('10.4.0.1', '10.4.0.1')],
  ['host name', cassandraYaml('db1.corp.net', 'db1.corp.net')],
])(
  'a single server with its own %s gets advice about its settings, but none about replication factors',
  (_, server) => {
    expect(listRuleIds(server + schema)).toEqual([
      'disk/auto-snapshot-off',
      'disk/failures-ignored',
      'hints/switched-off',
      'replication/durable-writes-off',
      'security/login-without-authorizer',
    ])
  },
)

test.each([
  ['a cassandra.yaml that names other seeds', cassandraYaml('10.4.0.1', '10.4.0.1,10.4.0.2')],
  ['a container that joins another host', compose('cassandra:4.1', '{ CASSANDRA_SEEDS: db2.corp.net }')],
  ['a StatefulSet of three', statefulSet(3)],
  ['K8ssandra with an external datacenter', k8ssandra('  externalDatacenters: [dc0]\n')],
])('%s is not a single node', (_, deployment) => {
  expect(listRuleIds(deployment + schema)).toEqual(
    expect.arrayContaining(['replication/single-copy', 'replication/durable-writes-off']),
  )
})

test('a schema that a development cluster shares with a larger cluster is checked for the larger one', () => {
  const development = compose('cassandra:5.0').replace('compose.yaml', 'dev/compose.yaml')
  const production = statefulSet(3).replace('db.yaml', 'prod/db.yaml')
  expect(listRuleIds(development + production + schema)).toContain('replication/single-copy')
})
