/** What the panel saves to foretell.yaml, the reasons on its ring, and the remedy for a whole service. */

import { expect, test } from 'vitest'
import { buildReplicaReport } from '../../../server/src/core/reports/ring/replica-report.ts'
import type { StateRequest } from '../../../server/src/core/reports/what-if/state-facts.ts'
import { stateFacts } from '../../../server/src/core/reports/what-if/state-facts.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { ask, load } from '../../support/ask-panel.ts'
import { fiveTokenNodes, writeTokenCluster } from '../../support/token-cluster.ts'
import { unwrap } from '../../support/unwrap.ts'

const create = (name: string, map: string) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`
const schema = { path: 'schema.cql', text: create('shop', "'oslo': 3") }
const config = (text: string) => ({ path: 'foretell.yaml', text })
const sites = [{ name: 'oslo', nodes: 6, racks: 2 }]

function tryToState(files: readonly SourceFile[], request: Partial<StateRequest>) {
  const snapshot = load(files)
  const cluster = snapshot.clusters[0]!
  return stateFacts(snapshot, cluster, 'foretell.yaml', {
    cluster: cluster.name,
    subject: 'values',
    ...request,
  })
}

const state = (...args: Parameters<typeof tryToState>) => unwrap(tryToState(...args))

test('saving keeps comments, and leaves out a level and the RF of a script', () => {
  const keyspaces = [{ name: 'shop', replication: 'oslo:5', read: 'ONE' }] as const
  const before = '# Ours\ndatacenters:\n  oslo: { nodes: 3 } # since May\n'
  const { text, rest } = state([schema, config(before)], { values: { sites, keyspaces } })
  expect(text).toBe(before.replace('nodes: 3', 'nodes: 6, racks: 2'))
  expect(rest!.values).toEqual({ sites: [], keyspaces })
})

test('a replication that no script shows is saved under the name that the user gives', () => {
  const { text, rest } = state(fiveTokenNodes.slice(0, -1), { replication: 'oslo:2', keyspace: 'shop' })
  expect(text).toBe('keyspaces:\n  shop:\n    replication: { oslo: 2 }\n')
  expect(rest!.replication).toBeUndefined()
})

test('fewer nodes than the files show are not saved', () => {
  expect(tryToState(fiveTokenNodes, { values: { sites: [{ name: 'oslo', nodes: 2 }], keyspaces: [] } }).ok).toBe(false)
})

test('with two clusters, only one gets the nodes', () => {
  const files = [
    { ...schema, path: 'a/schema.cql' },
    { path: 'b/schema.cql', text: create('logs', "'lima': 3") },
  ]
  const { text } = state(files, { values: { sites, keyspaces: [] } })
  const { clusters } = load([...files, config(text)])
  expect(clusters.map(({ nodes, keyspaces }) => `${nodes.length} ${keyspaces.map(({ name }) => name)}`)).toEqual([
    '6 shop',
    '0 logs',
  ])
})

test('beside a container for developers, a layout and its nodes become production', () => {
  const files = [
    { path: 'compose.yaml', text: 'services:\n  db:\n    image: cassandra:5.0\n' },
    { ...schema, text: create('shop', "'datacenter1': 1") },
  ]
  const question = { replication: 'oslo:3', values: { sites, keyspaces: [] } }
  expect(ask(load(files), { ...question, lose: ['rack:oslo/rack1'] }).result).toBe('fails')
  expect(state(files, question).text).toContain('replication: { oslo: 3 }')
})

const workload = '{ keyspace: shop, read: <LEVEL>, write: <LEVEL> }'
test.each([
  ['missing', '', 'datacenters:\n  oslo: { nodes: <COUNT>, racks: <COUNT> }\n'],
  [
    'missing',
    'datacenters:\n  oslo: { nodes: 6 } # <old>\n',
    'datacenters:\n  oslo: { nodes: 6, racks: <COUNT> } # <old>\n',
  ],
  ['memory', '# Ours\n', '# Ours\nmemory: <SIZE>\n'],
  ['levels', 'cassandra: "5.0"\r\n', `cassandra: "5.0"\r\nworkloads:\r\n  - ${workload}\r\n`],
  ['levels', 'workloads: []\n', `workloads: [${workload}]\n`],
  [
    'levels',
    'workloads:\n- keyspace: shop # a\nmemory: 8GiB\n',
    `workloads:\n- keyspace: shop # a\n- ${workload}\nmemory: 8GiB\n`,
  ],
] as const)('the lines for %s join %j once, and the first placeholder is selected', (subject, before, after) => {
  const { text, selection } = state([schema, config(before)], { subject, keyspace: 'shop' })
  expect(text).toBe(after)
  expect(text.slice(selection!.start, selection!.end)).toMatch(/^<[A-Z]+>$/)
  expect(state([schema, config(after)], { subject, keyspace: 'shop' }).text).toBe(after)
})

test('a range says why a node is skipped', () => {
  const { rings } = ask(load(fiveTokenNodes), { ring: { keyspace: 'shop', position: 1 } }).ring!
  expect(rings[0]!.steps.map(({ says }) => says)).toEqual([
    'db2 has the next token, in rack r1',
    'db3 is skipped, because rack r1 already has a copy',
    'db4 is the next node, and the first in rack r2',
    'db5 is the next node, and the first in rack r3',
  ])
})

test('a range says why a rack gets no third copy', () => {
  const nodes = ['r1', 'r1', 'r1', 'r2'].map((rack, index) => ({ dc: 'oslo', rack, tokens: [BigInt(index)] }))
  const files = writeTokenCluster(nodes, "'class': 'NetworkTopologyStrategy', 'oslo': 3")
  const { rings } = ask(load(files), { ring: { keyspace: 'shop', position: 0 } }).ring!
  expect(rings[0]!.steps.map(({ says }) => says)).toEqual([
    'db1 has the next token, in rack r1',
    'db2 is the next node, and rack r1 gets another copy, because there are fewer racks than replicas',
    'db3 is skipped, because the remaining copies must go to other racks',
    'db4 is the next node, and the first in rack r2',
  ])
})

test('a key has the types of its table', () => {
  const snapshot = load(fiveTokenNodes)
  const find = (key: string[]) => ask(snapshot, { ring: { keyspace: 'shop', table: 'orders', key } }).ring!
  const { token, replicas } = unwrap(
    buildReplicaReport(snapshot, {
      key: [
        { value: 'ada', type: 'text' },
        { value: '7', type: 'int' },
      ],
    }),
  ).clusters[0]!
  expect(find(['ada', '7']).keyResult).toContain(token)
  expect(find(['ada', '7']).rings[0]!.steps.flatMap(({ replica }) => replica ?? [])).toEqual(replicas)
  expect(find(['ada', 'May']).keyResult).toMatch(/int/)
})

test('a service has its short name, and one remedy for all its keyspaces', () => {
  const names = ['parcels', 'routes', 'labels']
  const script = names.map(
    name => `${create(name, "'oslo': 3, 'riga': 3")}CREATE TABLE ${name}.items (id int PRIMARY KEY);\n`,
  )
  const code = `from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster, ExecutionProfile, EXEC_PROFILE_DEFAULT
from cassandra.policies import DCAwareRoundRobinPolicy
profile = ExecutionProfile(load_balancing_policy=DCAwareRoundRobinPolicy(local_dc="oslo"), consistency_level=ConsistencyLevel.QUORUM)
session = Cluster(["db.example.net"], execution_profiles={EXEC_PROFILE_DEFAULT: profile}).connect("parcels")
${names.map(name => `session.execute("SELECT id FROM ${name}.items WHERE id = 1")`).join('\n')}
`
  const snapshot = load([
    { ...schema, text: script.join('') },
    { path: 'services/shipping/store.py', text: code },
  ])
  const lose = ['dc:riga']
  const {
    services: [service],
    remedies,
  } = ask(snapshot, { lose })
  expect(service!.name).toBe('shipping')
  const remedy = remedies!.find(({ id }) => id === service!.remedyIds![0])!
  expect(remedy.keyspaces!.toSorted()).toEqual(names.toSorted())
  expect(remedy.title).toMatch(/^Use LOCAL_QUORUM/)
  expect(ask(snapshot, { lose, trial: { ...remedy, lose } }).result).toBe('ok')
})

test('hosts of unknown datacenter do not all go to the first one that is counted', () => {
  const hosts = fiveTokenNodes
    .filter(({ path }) => path.endsWith('.yaml'))
    .map(({ path, text }) => ({ path, text: text.replace('GossipingPropertyFile', 'Ec2') }))
  const { nodes, findings } = load([
    ...hosts,
    { ...schema, text: create('shop', "'oslo': 3, 'riga': 2") },
    config('datacenters: { oslo: { nodes: 6 } }'),
  ])
  expect(nodes.filter(({ location }) => location.datacenter.kind === 'known')).toEqual([])
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([])
})
