/** Tests that a replacement or a removal is advised only as far as live nodes are known to have the data. */

import { expect, test } from 'vitest'
import { noFailure } from '../../../server/src/core/analysis/network/reachability.ts'
import { renderText } from '../../../server/src/core/format/text.ts'
import type { Cluster } from '../../../server/src/core/model/cluster/cluster.ts'
import { getRunningCluster } from '../../../server/src/core/model/observed/running-cluster.ts'
import {
  type AdviceOptions,
  adviseOnDownNodes,
  adviseOnNodes,
  adviseOnSavedState,
  describeData,
  hasOnlySingleReplicas,
  toArgument,
} from '../../../server/src/core/simulation/recovery/down-node-advice.ts'
import { assumedKeyspaceName, buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { formatDescribeCluster } from '../../support/saved-outputs.ts'
import { formatSchema, runningNodes, saveStatus } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'

const load = (fixture: string): Cluster => getRunningCluster(buildSnapshot(parseFixture(fixture)).clusters[0]!)
const advise = (fixture: string, down: string) => adviseOnNodes(load(fixture), ({ name }) => down.includes(name))

const nodes = '#- cluster: 1x4\n'
const withRf = (rf: number): string => nodes + formatSchema(rf)
const withStates = (states: string) => runningNodes.map((node, i) => ({ ...node, state: states.split(' ')[i]! }))
const save = (states: string): string => saveStatus('status.txt', withStates(states))
const unknownRf = "CREATE KEYSPACE logs WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${RF}};\n"
const twoSites = (map: Record<string, number>): string =>
  `#- cluster: 2x2\n#- schema.cql\n${createKeyspace('shop', map)}`
const traces = createKeyspace('system_traces', 1).replace('CREATE', 'ALTER')
const savedSites = saveStatus(
  'status.txt',
  runningNodes.map((node, i) => (i < 2 ? node : { ...node, datacenter: 'dc2', address: `10.20.2.1${i - 1}` })),
)
/** Saves `nodetool info` of db1. */
const info = (gossips: boolean, servesClients: boolean): string => `#- info.txt
ID                     : ${runningNodes[0]!.hostId}
Gossip active          : ${gossips}
Native Transport active: ${servesClients}
Load                   : 1.5 GiB
Generation No          : 0
Uptime (seconds)       : 900
`
const joining = '#- foretell.yaml\ndatacenters: { dc1: { state: joining } }\n'

test.each([
  ['one replica is left', withRf(3), 'db1 db2', 'elsewhere'],
  ['as many nodes are down as the RF', withRf(2), 'db1 db2', 'only-here shop'],
  ['all nodes are down', withRf(3), 'db1 db2 db3 db4', 'only-here shop'],
  ['another node is down already', withRf(2) + save('UN DN UN UN'), 'db1', 'only-here shop'],
  ['only saved output names the nodes', withRf(2) + save('DN DN UN UN'), '', 'only-here shop'],
  ['any node may be down', withRf(2) + createKeyspace('logs', 1), '', 'only-here logs'],
  [
    'the roles have one replica',
    `${withRf(3)}${createKeyspace('system_auth', 1)}\n#- dc1/*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n`,
    'db1',
    'only-here system_auth',
  ],
  ['the roles have one replica, and logins are off', withRf(3) + createKeyspace('system_auth', 1), 'db1', 'elsewhere'],
  ['the traces have one replica', withRf(3) + traces, 'db1', 'elsewhere'],
  ['there is no schema', nodes, 'db1', 'unverified'],
  ['an RF is unknown', withRf(3) + unknownRf, 'db1', 'unverified'],
  ['the only RF is unknown', `${nodes}#- schema.cql\n${unknownRf}`, 'db1', 'unverified'],
  ['saved output hints at further keyspaces', withRf(3) + save('UN UN UN UN'), 'db1', 'unverified'],
  ['another datacenter has replicas', twoSites({ dc1: 2, dc2: 2 }), 'db1 db2', 'elsewhere'],
  ['only a joining datacenter is left', twoSites({ dc1: 2, dc2: 2 }) + joining, 'db3 db4', 'only-here shop'],
  ['the other replicas are joining', twoSites({ dc1: 2, dc2: 1 }) + joining, 'db3', 'only-here shop'],
  ['a replica is left beside joining ones', twoSites({ dc1: 2, dc2: 2 }) + joining, 'db3', 'elsewhere'],
  [
    'a datacenter serves no clients',
    twoSites({ dc1: 1, dc2: 2 }) + savedSites + info(true, false),
    'db2',
    'unverified',
  ],
  ['a keyspace has no data yet', twoSites({ dc1: 1 }) + joining, 'db1', 'elsewhere'],
])('where the copies are if %s', (_, fixture, down, expected) => {
  const { copies, keyspacesAtRisk, fallback } = advise(fixture, down)
  expect([copies, ...keyspacesAtRisk].join(' ')).toBe(expected)
  expect(renderText(fallback).startsWith('Do not replace or remove')).toBe(copies === 'only-here')
  expect(renderText(fallback).includes('and every keyspace has replicas on live nodes')).toBe(copies === 'unverified')
})

test.each<[number, number[], AdviceOptions, RegExp]>([
  [3, [1], {}, /^Start db2 again, unless it has .* --node db2`$/],
  [3, [1, 2], {}, /^Start db2 and db3 again, unless they have /],
  [3, [1], { omitsNames: true }, /^Start the node again.* --node NODE`$/],
  [3, [1, 2], { omitsNames: true, removes: true }, /^Start the nodes again.* remove them with `nodetool removenode/],
  [1, [1], { removes: true }, /^Start db2 again with its data.* or a backup first: part of keyspace shop/],
])('the advice at RF %i for hosts %j with %j', (rf, hosts, options, expected) => {
  const { start, fallback } = adviseOnDownNodes(
    buildScenario(load(withRf(rf))),
    { ...noFailure, hosts: new Set(hosts) },
    options,
  )
  expect(`${start}. ${renderText(fallback)}`).toMatch(expected)
})

test('without a cluster, neither the copies nor the time limit are known', () => {
  expect(adviseOnDownNodes(undefined)).toMatchObject({
    copies: 'unverified',
    start: expect.stringMatching(/than gc_grace_seconds$/),
  })
})

test.each([
  ['a stopped member', save('UN DN UN UN'), 'Start db2 again'],
  ['a node that stopped while joining', save('UN DJ UN UN'), undefined],
  ['a node in an unknown state', save('UN ?N UN UN'), undefined],
  [
    'a node that only missed a request',
    save('UN UN UN UN') + formatDescribeCluster(withStates('UN DN UN UN'), {}, 'prod'),
    undefined,
  ],
  ['a running node without gossip', save('UN UN UN UN') + info(false, true), undefined],
  ['no saved output', '', undefined],
])('the advice for %s', (_, saved, expected) => {
  expect(adviseOnSavedState(buildScenario(load(withRf(3) + saved)))?.start.split(',')[0]).toBe(expected)
})

const tables = (...days: readonly number[]): string =>
  days
    .map(count => `CREATE TABLE shop.t${count} (id int PRIMARY KEY) WITH gc_grace_seconds = ${count * 86_400};\n`)
    .join('')

test.each([
  ['the shortest above 0', tables(0, 20, 30), 20],
  ['the default if all are 0', tables(0), 10],
  ['the default for a keyspace without tables', tables(20) + createKeyspace('logs', 3), 10],
  ['not that of a system keyspace', tables(20) + traces, 20],
])('the gc_grace_seconds that limits a restart is %s', (_, script, days) => {
  expect(advise(withRf(3) + script, 'db1').start).toContain(
    `Start db1 again, unless it has been down for more than ${days} d`,
  )
})

test.each([
  ['RF 1', withRf(1), true],
  ['a second keyspace at RF 2', withRf(1) + createKeyspace('logs', 2), false],
  ['a second keyspace with an unknown RF', withRf(1) + unknownRf, false],
])('whether no repair is needed with %s', (_, fixture, expected) => {
  expect(hasOnlySingleReplicas(buildScenario(load(fixture)))).toBe(expected)
})

test('an assumed keyspace is not named', () => expect(describeData([assumedKeyspaceName])).toBe('some data'))

test('a command gets no name that a shell could misread', () => {
  expect(['db-1.oslo', 'db 1', '-db', '$db'].map(name => toArgument(name))).toEqual([
    'db-1.oslo',
    'NAME',
    'NAME',
    'NAME',
  ])
})
