/** Tests that errors and warnings are kept for what is in use, and that advice fits the cluster. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { compose, manifest } from '../deployments/container-fixtures.ts'

const listFindings = (text: string) => buildSnapshot(parseFixture(text)).findings
const listSerious = (text: string) =>
  listFindings(text).flatMap(({ rule, severity }) => (severity === 'error' || severity === 'warning' ? rule : []))
const listSeverities = (rule: string, text: string) => [...new Set(getFindings(rule, text).map(f => f.severity))]

const keyspace = (rf: number) => `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}};
`

function lab(fields: object = {}): string {
  const service = (name: string, previous?: string) => ({
    environment: { CASSANDRA_SEEDS: 'db1' },
    healthcheck: { test: 'cqlsh -e exit' },
    ...(previous && { depends_on: { [previous]: { condition: 'service_healthy' } } }),
    ...(name === 'db1' && fields),
  })
  return compose({ db1: service('db1'), db2: service('db2', 'db1'), db3: service('db3', 'db2') })
}

describe('a lab on one Compose host', () => {
  test.each(['seeds/too-few', 'replication/single-copy'])('gets %s as an info', rule => {
    expect(listSeverities(rule, lab() + keyspace(1))).toEqual(['info'])
  })

  test.each([
    ['a swarm', lab({ deploy: { placement: { constraints: ['node.role == worker'] } } })],
    ['a file for production', lab().replace('compose.yaml', 'compose.prod.yaml')],
    ['a cluster of hosts', '#- cluster: 1x3'],
  ])('does not include %s', (_, cluster) => {
    expect(listSeverities('replication/single-copy', cluster + keyspace(1))).toEqual(['warning'])
  })

  test('gets RF 2 without a workload as an info, and other clusters get a warning', () => {
    const rule = 'failure/lost-with-one-node'
    const workload = (levels: string) => `#- foretell.yaml\nworkloads:\n  - { keyspace: shop${levels} }`
    expect(listSeverities(rule, lab() + keyspace(2))).toEqual(['info'])
    expect(listSeverities(rule, `#- cluster: 1x3${keyspace(2)}`)).toEqual(['warning'])
    expect(listSeverities(rule, `#- cluster: 1x3${keyspace(2)}${workload('')}`)).toEqual(['warning'])
    expect(listSeverities(rule, `#- cluster: 1x3${keyspace(2)}${workload(', read: ONE, write: ONE')}`)).toEqual([])
  })

  test('keeps the warning about lost data', () => {
    expect(listSerious(lab({ volumes: ['./data:/var/lib/casandra'] }))).toEqual(['deploy/data-not-persistent'])
  })

  test.each([1, 2])('keeps the failure of a known client at RF %i', rf => {
    const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM }'
    expect(listSerious(lab() + keyspace(rf) + workload)).toContain('failure/lost-with-one-node')
  })

  test('obeys a configured severity', () => {
    expect(listSerious(`${lab()}\n#- foretell.yaml\nrules: { seeds/too-few: error }`)).toEqual(['seeds/too-few'])
  })
})

test('a schema without a cluster gets advice as an info', () => {
  expect(listSeverities('replication/single-copy', keyspace(1))).toEqual(['info'])
})

describe('an ignored variable', () => {
  test.each([
    ['CASSANDRA_PASSWORD_SEEDER', 'yes', 'warning'],
    ['CASSANDRA_DATACENTER', 'datacenter1', 'info'],
    ['CASSANDRA_AUTHENTICATOR', 'AllowAllAuthenticator', 'info'],
    ['CASSANDRA_SEED', 'db1', 'info'],
    ['CASSANDRA_DATACENTER', 'east', 'warning'],
    ['CASSANDRA_AUTHENTICATOR', 'PasswordAuthenticator', 'warning'],
    ['CASSANDRA_SEED', '10.0.0.1', 'error'],
  ])('%s=%s is an %s', (name, value, severity) => {
    const text = compose({ db1: { environment: { [name]: value } } })
    expect(listSeverities('deploy/variable-without-effect', text)).toEqual([severity])
  })
})

describe('a table option that the version rejects', () => {
  const table = 'CREATE TABLE shop.carts (id int PRIMARY KEY)'
  const file = (path: string, text = `${table} WITH read_repair_chance = 0.1;`) => `#- ${path}\n${text}\n`

  test.each([
    ['a variant for this version', file('v3.cql') + file('v4.cql', `${table};`), []],
    ['a variant in another folder', file('legacy/schema.cql') + file('schema.cql', `${table};`), []],
    ['a variant with the same fault', file('v3.cql') + file('v4.cql'), ['error']],
    ['another environment', file('prod.cql') + file('dev.cql', `${table};`), ['error']],
    ['a later migration', file('1.cql') + file('2.cql', `DROP TABLE shop.carts;\n${table};`), ['error']],
    ['a test fixture', file('testdata/schema.cql'), ['info']],
  ])('with %s', (_, files, expected) => {
    expect(listSeverities('cql/table-option-rejected', `#- cassandra: 5.0\n${files}`)).toEqual(expected)
  })
})

test('a test resource that a real deployment mounts keeps its errors', () => {
  const service = compose({ db1: { volumes: ['./testdata/cassandra.yaml:/etc/cassandra/cassandra.yaml'] } })
  const text = `${service}\n#- testdata/cassandra.yaml\ncluster_name: shop\nnum_token: 8`
  expect(listSeverities('settings/unknown-key', text)).toEqual(['error'])
})

test('a bare variable in a cassandra.yaml is a placeholder', () => {
  expect(listSerious('#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\nnative_transport_port: $PORT')).toEqual([])
})

test('a file for another version is one finding', () => {
  const settings = 'start_rpc: false\nrpc_port: 9160\nrpc_server_type: sync'
  const text = `#- cassandra: 4.1\n#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${settings}`
  expect(listFindings(text).filter(({ rule }) => rule === 'settings/key-from-another-version')).toHaveLength(1)
})

test.each([
  ['2001:db8::1:51820', 'hint'],
  ['2001:db8::1:4500', 'warning'],
])('the endpoint %s without brackets is a %s', (endpoint, severity) => {
  const text = `#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
Endpoint = ${endpoint}`
  expect(listSeverities('wireguard/misread-value', text)).toEqual([severity])
})

test('services without seeds that publish the same port are alternatives, not a split cluster', () => {
  const service = (image: string, hostPort: number) => ({ image, ports: [`${hostPort}:9042`] })
  const onPort = (port: number) =>
    compose({ old: service('cassandra:5.0', 9042), next: service('cassandra:5.0', port) })
  expect(listSerious(onPort(9042))).toEqual([])
  expect(listSerious(onPort(9043))).toContain('seeds/islands')
})

describe('a single pod without a seed variable', () => {
  const pod = (env: readonly object[]) =>
    manifest({ kind: 'Deployment', spec: { replicas: 1 }, container: { env }, service: { clusterIP: undefined } })

  test('is its own seed, although a Service has its name', () => {
    expect(listSerious(pod([]))).toEqual([])
    expect(listSerious(pod([{ name: 'CASSANDRA_SEEDS', value: 'db' }]))).toEqual(['deploy/seed-unresolvable'])
  })

  test('gets no advice on redundancy if it listens on the address of the pod', () => {
    const address = { name: 'CASSANDRA_LISTEN_ADDRESS', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }
    const seeds = { name: 'CASSANDRA_SEEDS', valueFrom: { secretKeyRef: { name: 'db', key: 'seeds' } } }
    expect(listSerious(pod([address]) + keyspace(1))).toEqual([])
    expect(listSerious(pod([address, seeds]) + keyspace(1))).toEqual(['replication/single-copy'])
  })
})

test.each([
  [
    'a wildcard address that the image copies',
    compose({ db1: { environment: { CASSANDRA_LISTEN_ADDRESS: '0.0.0.0' } } }),
  ],
  ['a primary key with two unknown columns', '#- schema.cql\nCREATE TABLE shop.carts (id int, PRIMARY KEY (a, b));'],
])('%s is one finding', (_, text) => {
  expect(listSerious(text)).toHaveLength(1)
})

test.each([
  ['ansible_user=vagrant', 'info'],
  ['ansible_host=127.0.0.1 ansible_port=2222', 'info'],
  ['ansible_user=deploy', 'warning'],
])('advice for inventory hosts with %s is an %s', (variables, severity) => {
  const text = `#- inventory.ini
[cassandra]
db[1:3] ${variables}
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
cluster_name: shop
listen_address: {{ inventory_hostname }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1`
  expect(listSeverities('replication/single-copy', text + keyspace(1))).toEqual([severity])
})
