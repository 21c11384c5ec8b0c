/** Tests which doubts an input raises, and which of them can overturn a failure. */

import { expect, test } from 'vitest'
import { getClusterAnalysisInput } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import {
  canOverturn,
  createMissingNodesDoubt,
  type Doubt,
  holdsWithMoreNodes,
  listNodesWithoutZone,
} from '../../../server/src/core/simulation/verdict/doubts.ts'
import { canAddReplicas } from '../../../server/src/core/simulation/verdict/gap-scope.ts'
import { listMissingFacts } from '../../../server/src/core/simulation/verdict/missing-facts.ts'
import type { Aspect, NotAnalyzed } from '../../../server/src/core/source/not-analyzed.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, runningNodes, saveStatus } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  client,
  container,
  description,
  lose,
  type Options,
  oneHost,
  oneSite,
  otherCluster,
  prepare,
  shop,
  status,
  twoSites,
  workload,
} from './verdict-fixtures.ts'

const formatReasons = (doubts: readonly Doubt[]): string => doubts.map(({ reason }) => reason).join(' ')
const logs = (map: Record<string, number> | number): string => createKeyspace('logs', map)
const unknownRf = (name: string): string => createKeyspace(name, { dc1: 7 }).replace('7', '${RF}')
const logins = '#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n'
const search = `${otherCluster}#- search/schema.cql\n${logs({ rome: 1 })}`
const ownWorkloads = (...names: readonly string[]): string =>
  `clusters: { prod: { workloads: [${names.map(name => `{ keyspace: ${name} }`)}] } }\n`
const onlyShop: Options = { keyspaces: ['shop'] }
const mistakenSeed = formatHosts([{ seeds: [1, 9] }, { seeds: [1, 9] }]) + shop({ dc1: 2 })
const owning = (share: string): string =>
  status()
    .replace(/^Note: .*/m, '')
    .replace('Owns', 'Owns (effective)')
    .replaceAll('?', share)

test.each<[string, string, string, Options?]>([
  ['a cluster that is fully known', oneSite, ''],
  ['an unknown RF', oneSite + unknownRf('logs'), 'skipped-keyspace'],
  ['the same with a workload', oneSite + unknownRf('logs') + workload('keyspace: logs'), 'skipped-keyspace'],
  ['the same outside the selection', oneSite + unknownRf('logs'), '', onlyShop],
  ['an unknown RF of unused roles', oneSite + unknownRf('system_auth'), ''],
  ['an unknown RF of roles in use', oneSite + unknownRf('system_auth') + logins, 'skipped-keyspace', onlyShop],
  ['a workload of an unknown keyspace', oneSite + search + workload('keyspace: carts'), 'unresolved-name'],
  ['a workload of another cluster', oneSite + search + workload('keyspace: logs') + client(), ''],
  [
    'a client of a keyspace in another cluster',
    oneSite + search + client('session-keyspace = logs'),
    'unresolved-name not-analyzed',
  ],
  [
    'a workload of another cluster, without clients',
    oneSite + search + workload('keyspace: logs }, { keyspace: shop'),
    '',
  ],
  ['the same beside its own workload', oneSite + search + workload('keyspace: logs') + ownWorkloads('shop'), ''],
  [
    'its own workload of a keyspace in another cluster',
    `${oneSite}${search}#- foretell.yaml\n${ownWorkloads('shop', 'logs')}`,
    'unresolved-name',
  ],
  [
    'a datacenter with the name of a keyspace',
    oneSite + search + workload('keyspace: shop, clients: [dc1, logs]'),
    'unresolved-name',
  ],
  ['a workload of the roles', oneSite + workload('keyspace: system_auth }, { keyspace: shop'), ''],
  ['a selection without requests', oneSite, 'no-request', { operations: [] }],
  ['the same with another doubt', mistakenSeed, 'missing-nodes', { operations: [] }],
  ['output that hints at further keyspaces', oneSite + status(), 'keyspace-list'],
  ['the same without a schema', status(), ''],
  ['output in which no node owns data', owning('0.0%'), 'no-replicas'],
  ['a map beyond the nodes', oneSite + logs({ dc1: 1, rome: 1 }), ''],
  ['a map beyond the saved status', oneSite + logs({ dc1: 1, rome: 1 }) + status(), 'missing-datacenters'],
  ['the same with RF 0', `#- cassandra: 3.11\n${shop({ dc1: 3 })}${logs({ dc1: 1, rome: 0 })}${status()}`, ''],
  [
    'two datacenters in the saved status',
    shop({ dc1: 2, rome: 2 }) +
      logs(2) +
      saveStatus(
        'saved.txt',
        runningNodes.map((node, i) => (i < 2 ? node : { ...node, datacenter: 'rome' })),
      ),
    '',
  ],
  ['SimpleStrategy beside saved status', oneSite + logs(2) + status(), ''],
  ['a map beyond a whole description', status() + description('UN', 'dc1=3, rome=1'), ''],
  ['a node that is down', status('DN') + description('DN'), ''],
  ['a node that only missed a request', status() + description('DN'), 'unanswered'],
  ['a joining node that is up', oneSite + logs(2) + status('UJ'), ''],
  ['a joining node that is down', oneSite + logs(2) + status('DJ'), 'stalled-join'],
  ['a leaving node that is down', oneSite + logs(2) + status('DL'), ''],
  ['a mistaken seed', mistakenSeed, 'missing-nodes'],
  ['assumed nodes', oneHost() + shop({ dc1: 3 }) + logs(3), ''],
  ['too many nodes to assume', oneHost() + shop({ dc1: 3 }) + logs({ dc1: 300 }), 'missing-nodes'],
  ['a typo in a map', oneHost('london') + shop({ london: 3 }) + logs({ londno: 3 }), 'unmatched-datacenters'],
  ['the same outside the selection', oneHost('london') + shop({ london: 3 }) + logs({ londno: 3 }), '', onlyShop],
])('the doubts about %s', (_, fixture, expected, options = {}) => {
  expect(formatReasons(prepare(fixture, options).doubts)).toBe(expected)
})

const gap = (aspect: Aspect, fields: Partial<NotAnalyzed> = {}): NotAnalyzed => ({
  file: 'unread.txt',
  reason: 'It was not read.',
  affects: [aspect],
  ...fields,
})

test.each<[NotAnalyzed, Options, string]>([
  [gap('clients', { kind: 'client' }), {}, 'not-analyzed'],
  [gap('clients', { kind: 'client' }), { levels: ['ONE'] }, ''],
  [gap('network'), { levels: ['ONE'] }, 'not-analyzed'],
  [gap('replication', { keyspaces: ['logs'] }), onlyShop, ''],
  [gap('replication', { keyspaces: ['logs', 'shop'] }), onlyShop, 'not-analyzed'],
])('whether %j counts for %j', (entry, options, expected) => {
  const { clusters } = load(oneSite)
  const workspace = { clusters, unassignedKeyspaces: [], coverage: { complete: false, notAnalyzed: [entry] } }
  expect(formatReasons(prepareAssessment(buildScenario(clusters[0]!), options, workspace).doubts)).toBe(expected)
})

const production = `#- schema.cql\n${logs({ oslo: 3 })}`

test.each<[string, string[], boolean, Options?]>([
  ['a real cluster', [oneSite, production], true],
  ['a cluster whose workload names it', [oneSite + workload('keyspace: logs')], true],
  ['a selection without it', [oneSite], false, onlyShop],
  ['a cluster that has one of that name', [oneSite + logs(2)], false],
  ['a cluster without nodes', [shop(3)], false],
  ['a container, if it is simulated for production', [container, production], false],
  ['a container, if it is not', [container, shop(3), oneSite + logs(2)], true],
])('whether a keyspace without a cluster is a doubt for %s', (_, fixtures, expected, options = {}) => {
  const clusters = fixtures.flatMap(fixture => load(fixture).clusters)
  const workspace = {
    clusters,
    unassignedKeyspaces: [{ name: 'logs', file: 'logs.cql' }],
    coverage: { complete: true, notAnalyzed: [] },
  }
  expect(formatReasons(prepareAssessment(buildScenario(clusters[0]!), options, workspace).doubts)).toBe(
    expected ? 'unassigned-keyspace' : '',
  )
})

test.each([
  ['a mistaken seed', mistakenSeed, 2, true],
  ['seeds without files', oneHost() + shop(3), 1, false],
  ['a schema alone', shop(3), 0, false],
])('why nodes are missing with %s', (_, fixture, knownCount, areMistaken) => {
  expect(createMissingNodesDoubt(prepare(fixture).scenario.cluster)).toMatchObject({ knownCount, areMistaken })
})

test('a node without a zone is in doubt when a zone fails, unless it is down anyway', () => {
  const { cluster } = prepare(`${oneSite}#- foretell.yaml\nnodes: { db1: { zone: a }, db2: { zone: b } }\n`).scenario
  const { topology } = getClusterAnalysisInput(cluster)
  expect(listNodesWithoutZone(topology, { ...lose(0, 2), zones: ['a'] })).toEqual(['db4'])
  expect(listNodesWithoutZone(topology, lose(0))).toEqual([])
})

const unread = (...entries: readonly NotAnalyzed[]): Doubt => ({ reason: 'not-analyzed', entries })
const unmatched = (...kinds: readonly ('alias' | 'map-typo')[]): Doubt => ({
  reason: 'unmatched-datacenters',
  entries: kinds.map(kind => ({ kind, name: 'a', other: 'b' })),
})
const contradicted: Doubt = { reason: 'keyspace-list', problem: 'ownership-contradicts' }
const observed = status() + description()
const containers = (lastDatacenter = 'datacenter1'): string =>
  `#- compose.yaml\nservices:\n${['a', 'b', 'c'].map(name => `  ${name}: { image: "cassandra:5.0", env_file: .env, environment: { CASSANDRA_SEEDS: a, CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_DC: ${name === 'c' ? lastDatacenter : 'datacenter1'} } }\n`).join('')}`
const setup = gap('locations', { kind: 'setup', file: 'compose.yaml' })

test.each<[string, Doubt, boolean, string?, number[]?]>([
  ['a missing datacenter', { reason: 'missing-datacenters', names: ['rome'] }, true],
  ['the same with one node down', { reason: 'missing-datacenters', names: ['rome'] }, false, oneSite, [0]],
  ['a typo', unmatched('map-typo'), false],
  ['two names for one datacenter', unmatched('map-typo', 'alias'), true],
  ['an ownership that contradicts the script', contradicted, true],
  ['the same for a saved replication', contradicted, false, observed],
  ['further keyspaces', { reason: 'keyspace-list', problem: 'replications-differ' }, false],
  ['unknown logins', { reason: 'unknown-authentication' }, false],
  ['an unread client', unread(gap('clients')), false],
  ['an unread script', unread(gap('clients'), gap('replication')), true],
  ['the same for another keyspace', unread(gap('replication', { keyspaces: ['logs'] })), false],
  ['unread nodes', unread(gap('membership')), true],
  ['the same with one node down', unread(gap('membership')), false, oneSite, [0]],
  ['unread files beside saved output', unread(gap('replication'), gap('membership')), false, observed],
  ['unread variables with SimpleStrategy', unread(setup), false, containers() + shop(3)],
  ['the same with named datacenters', unread(setup), true, containers() + shop({ datacenter1: 3 })],
  ['the same in two datacenters', unread(setup), true, containers('rome') + shop(3)],
  ['unread variables of other containers', unread({ ...setup, file: 'other.yaml' }), true, containers() + shop(3)],
  ['an unread service', unread(gap('membership', { file: 'compose.yaml' })), true, containers() + shop(3)],
])('whether a failure can be overturned by %s', (_, doubt, result, fixture = oneSite, down = [0, 1]) => {
  const { scenario, expected } = prepare(fixture)
  expect(canOverturn(doubt, expected.requests[0]!, { basis: scenario, failure: lose(...down) })).toBe(result)
})

test.each([
  ['one node', oneSite, lose(0), true],
  ['two nodes', oneSite, lose(0, 1), false],
  ['a node and a tunnel', `${oneSite}#- mesh: 4\n`, { ...lose(2), tunnels: new Set([1]) }, false],
  ['two assumed nodes', shop({ dc1: 3 }), lose(0, 1), true],
  ['one of too few nodes', `#- cluster: 1x2\n${shop({ dc1: 3 })}`, lose(0), false],
  ['a datacenter', twoSites, lose(0, 1), true],
  ['the only known nodes of two datacenters', `#- cluster: 3x1\n${shop({ dc1: 1, dc3: 1 })}`, lose(0, 1), false],
  ['one node with SimpleStrategy', `#- cluster: 1x2\n${shop(2)}`, lose(0), true],
  ['the same across datacenters', `#- cluster: 2x2\n${shop(2)}`, lose(0), false],
])('whether a larger cluster has the same outcome without %s', (_, fixture, failure, result) => {
  const { scenario, expected } = prepare(fixture)
  expect(holdsWithMoreNodes(scenario.cluster, expected.requests[0]!.replication, failure)).toBe(result)
})

test('any unread script can overturn a request that has no workload', () => {
  const { scenario, expected } = prepare(oneSite)
  const request = { replication: expected.requests[0]!.replication }
  expect(
    canOverturn(unread(gap('replication', { keyspaces: ['logs'] })), request, { basis: scenario, failure: lose(0) }),
  ).toBe(true)
})

test('a keyspace without a cluster explains no other unknown name', () => {
  const { clusters, coverage } = load(oneSite + workload('keyspace: logs }, { keyspace: carts'))
  const workspace = { clusters, coverage, unassignedKeyspaces: [{ name: 'logs', file: 'logs.cql' }] }
  expect(prepareAssessment(buildScenario(clusters[0]!), {}, workspace).doubts).toMatchObject([
    { name: 'carts' },
    { keyspace: 'logs' },
  ])
})

test('an unread client may use the keyspaces in the files, but not an assumed one', () => {
  const asked = [oneSite, '#- cluster: 1x3\n'].map(nodes => {
    const subject = prepare(nodes + client('request.consistency = ${LEVEL}'))
    return listMissingFacts(subject.scenario.cluster, [], subject).filter(({ fact }) => fact === 'levels')
  })
  expect(asked).toMatchObject([[{ keyspace: 'shop' }], [{ keyspace: null }]])
})

test('the unread variables of containers add no replica, even if another node is no container', () => {
  const { scenario, expected } = prepare(containers() + shop(3))
  const nodes = [...scenario.cluster.nodes, ...load('#- cluster: 1x1').nodes]
  expect(canAddReplicas(setup, { ...scenario.cluster, nodes }, expected.requests[0]!.replication)).toBe(false)
})
