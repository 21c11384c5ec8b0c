/** Tests which entries of coverage count for a cluster. */

import { expect, test } from 'vitest'
import { listUnconnectedGaps } from '../../../server/src/core/model/client/client-gaps.ts'
import { completeCluster } from '../../../server/src/core/model/cluster/complete-cluster.ts'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { listClusterGaps } from '../../../server/src/core/simulation/verdict/cluster-gaps.ts'
import { type Aspect, createCoverage, type NotAnalyzed } from '../../../server/src/core/source/not-analyzed.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, saveRing } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import { client, container, oneHost, oneSite, otherCluster, shop } from './verdict-fixtures.ts'

const twoClusters = oneSite + otherCluster
const schemaAlone = shop({ dc1: 3 })
const completed = oneHost() + schemaAlone
const logs = `#- logs/schema.cql\n${createKeyspace('logs', { oslo: 3, bergen: 3 })}`
const twoSchemas = schemaAlone.replace('#- ', '#- prod/') + shop({ oslo: 2 }).replace('#- ', '#- staging/')
const template = `${schemaAlone}#- templates/cassandra.yaml.j2\ncluster_name: prod\nnum_tokens: 16\nlisten_address: {{ address }}\n`
const [ownFile, otherFile] = ['dc1/db1/cassandra.yaml', 'search/s1/cassandra.yaml']
const scylla = { otherDatabase: 'ScyllaDB' }

test.each<[string, string, string, Aspect, boolean, Partial<NotAnalyzed>?]>([
  ['its own file', twoClusters, ownFile, 'network', true],
  ['a setting that no outage depends on', twoClusters, ownFile, 'settings', false],
  ['a file of no cluster', twoClusters, 'unread.txt', 'network', true],
  ['a file of another cluster', twoClusters, otherFile, 'network', false],
  [
    'a tunnel of another cluster',
    `${twoClusters}#- search/s1/wg0.conf\n[Interface]\nAddress = 10.30.1.11/24\n`,
    'search/s1/wg0.conf',
    'network',
    false,
  ],
  ['a Compose file of another cluster', oneSite + container, 'compose.yaml', 'network', false],
  [
    'a client of another cluster',
    twoClusters + client('contact-points = ["10.30.1.11:9042"]'),
    'app/application.conf',
    'clients',
    false,
  ],
  [
    'a client that is only assumed to use another',
    `${twoClusters}#- search/schema.cql\n${createKeyspace('logs', { rome: 1 })}${client('contact-points = [${HOSTS}]', 'session-keyspace = logs')}`,
    'app/application.conf',
    'clients',
    true,
  ],
  ['a file of known nodes beside a schema alone', schemaAlone + container, 'compose.yaml', 'clients', true],
  ['a script that fits no nodes', twoClusters + logs, 'logs/schema.cql', 'replication', true],
  ['its own node, which runs another database', twoClusters, ownFile, 'membership', true, scylla],
  ['another node that does', twoClusters, otherFile, 'membership', false, scylla],
  ['further nodes of an open cluster', oneHost(), 'unread.txt', 'membership', true],
  ['further nodes of a completed cluster', completed, 'unread.txt', 'membership', false],
  ['the network of a completed cluster', completed, 'unread.txt', 'network', true],
  ['the network of a schema alone', schemaAlone, 'unread.txt', 'network', false],
  ['the clients of a schema alone', schemaAlone, 'unread.txt', 'clients', true],
  ['its own script', twoSchemas, 'prod/schema.cql', 'replication', true],
  ['the script of another schema', twoSchemas, 'staging/schema.cql', 'replication', false],
  ['a template that assumed nodes stand for', template, 'templates/cassandra.yaml.j2', 'clients', false],
  ['one line of that template', template, 'templates/cassandra.yaml.j2', 'clients', true, { line: 1 }],
])('whether a cluster is in doubt because of %s', (_, fixture, file, aspect, counts, fields = {}) => {
  const { clusters, clients } = load(fixture)
  const cluster = clusters.map(completeCluster).find(({ datacenters }) => datacenters[0]?.name === 'dc1')!
  const coverage = createCoverage([{ file, reason: 'It was not read.', affects: [aspect], ...fields }])
  const gaps = listClusterGaps(cluster, { clusters: clusters.toReversed(), clients, coverage, unassignedKeyspaces: [] })
  expect(gaps.map(gap => gap.file)).toEqual(counts ? [file] : [])
})

const unknownHosts = 'contact-points = ["db.example.com:9042"]'
const unknownLevel = 'request.consistency = ${LEVEL}'

test.each([
  ['unknown hosts', oneSite + client(unknownHosts), false, true],
  ['unknown hosts beside two clusters', twoClusters + client(unknownHosts), false, true],
  ['unknown hosts and another keyspace', oneSite + client(unknownHosts, 'session-keyspace = carts'), true, true],
  ['an unknown keyspace beside two clusters', twoClusters + client('session-keyspace = ${NAME}'), false, true],
  ['an unknown level', oneSite + client(unknownLevel), true, true],
  ['unknown hosts and an unknown level', oneSite + client(unknownHosts, unknownLevel), true, true],
  ['unknown hosts beside a schema alone', schemaAlone + client(unknownHosts), false, false],
])('what a client with %s leaves open for an answer and for the gate', (_, fixture, ...areOpen) => {
  const snapshot = load(fixture)
  const other: NotAnalyzed = { file: 'unread.txt', reason: 'It was not read.', affects: ['clients'] }
  const { clusters, clients } = snapshot
  const workspace = {
    clusters: clusters.toReversed(),
    clients,
    coverage: createCoverage([...snapshot.coverage.notAnalyzed, other]),
    unassignedKeyspaces: [],
  }
  const gaps = [{}, { strict: 'gate' } as const].map(options =>
    listClusterGaps(buildScenario(clusters[0]!, options).cluster, workspace).map(({ file }) => file),
  )
  expect(gaps.map(files => [...new Set(files)])).toEqual(
    areOpen.map(isOpen => (isOpen ? ['app/application.conf', other.file] : [other.file])),
  )
})

test('a schema alone has no doubt about the hosts of its own client', () => {
  const { clusters, clients } = load(schemaAlone + client(unknownHosts))
  const coverage = createCoverage(listUnconnectedGaps(clients, clusters))
  expect(coverage.complete).toBe(false)
  expect(listClusterGaps(completeCluster(clusters[0]!), { clusters, coverage, unassignedKeyspaces: [] })).toEqual([])
})

test.each([
  ['a whole cluster', oneSite, false],
  ['a completed cluster', completed, true],
])('whether %s has doubts about its clients beyond those of coverage', (_, fixture, expected) => {
  const { clusters } = load(fixture + client(unknownLevel))
  const workspace = { clusters, coverage: createCoverage([]), unassignedKeyspaces: [] }
  expect(
    listClusterGaps(completeCluster(clusters[0]!), workspace).some(({ file }) => file === 'app/application.conf'),
  ).toBe(expected)
})

test('a replication to try settles a missing keyspace for an answer, but not for the gate', () => {
  const snapshot = load(oneSite + client('session-keyspace = carts'))
  const gaps = [{}, { strict: 'gate' } as const].map(options => {
    const { cluster } = buildScenario(snapshot.clusters[0]!, { ...options, replication: '3', keyspaces: ['carts'] })
    return listClusterGaps(cluster, snapshot).map(({ file }) => file)
  })
  expect(gaps).toEqual([[], ['app/application.conf']])
})

test('an answer for a cluster that the workspace lacks keeps its doubts', () => {
  const { clusters, coverage } = load(oneSite + client(unknownHosts))
  const gaps = listClusterGaps(buildScenario(clusters[0]!).cluster, { clusters: [], coverage, unassignedKeyspaces: [] })
  expect(gaps.map(({ file }) => file)).toEqual(['app/application.conf'])
})

test('the file of a node outside the saved ring counts, although its path names another cluster', () => {
  const hosts = formatHosts([{ seeds: [1] }, { seeds: [1] }, { seeds: [1] }], ['db1', 'db2', 'search/db3'])
  const { clusters } = load(hosts + otherCluster + saveRing([1, 2]))
  const { cluster } = buildScenario(clusters[0]!)
  const file = 'hosts/search/db3/cassandra.yaml'
  const coverage = createCoverage([{ file, reason: 'It was not read.', affects: ['network'] }])
  const { notAnalyzed } = coverage
  const deployments = load(container).deployments.map(deployment => ({ ...deployment, notAnalyzed }))
  expect(cluster.nodes).toHaveLength(2)
  expect(listClusterGaps(cluster, { clusters, coverage, deployments, unassignedKeyspaces: [] })).toEqual(notAnalyzed)
})
