/** Tests the doubts about replicas that are apart before any failure, and about assumed routes. */

import { expect, test } from 'vitest'
import type { FailureKind } from '../../../server/src/core/analysis/network/failure-kinds.ts'
import { prepareCluster } from '../../../server/src/core/simulation/scenario/prepare-cluster.ts'
import {
  findAssumedNetworkDoubt,
  listSplitDoubts,
  type NetworkDoubt,
} from '../../../server/src/core/simulation/verdict/network-doubts.ts'
import { exampleHostConfig, exampleMesh } from '../../support/example-mesh.ts'
import {
  changeRoutes,
  createNetwork,
  type NetworkOptions,
  type RouteChanges,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, type Host, saveRing } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import { oneHost, oneSite, prepare, shop, workload } from './verdict-fixtures.ts'

function formatDoubt(doubt: NetworkDoubt): string {
  if (doubt.reason === 'split-datacenters')
    return `${doubt.isProven ? 'split' : 'maybe split'} ${doubt.names.join(' ')}`
  return [doubt.reason, ...('nodes' in doubt ? doubt.nodes : [])].join(' ')
}

const withThird = (host: Partial<Host>): string =>
  formatHosts([{ seeds: [1] }, { seeds: [1] }, { seeds: [1], ...host }])
const renamed = withThird({ settings: { cluster_name: 'prdo' } })
const loopback = { listen_address: '127.0.0.1' }
const proxied = withThird({ settings: { ...loopback, broadcast_address: '10.20.1.13' } })
const tunnel = `#- hosts/db1/wg0.conf\n${exampleHostConfig(1, 2)}`

const network = (changes: RouteChanges, options: Partial<NetworkOptions> = {}): string =>
  [...writeNetwork(changeRoutes(createNetwork({ shape: 'mesh', siteCount: 2, ...options }), changes))]
    .map(([path, text]) => `#- ${path}\n${text}`)
    .join('')
const noRoute = { 'gw-east>gw-west': '10.99.0.3/32' }
const broken = network(noRoute)

/** Hosts with a tunnel each, in these datacenters. db1 has no section for the `missing` peers. */
function directMesh(datacenters: readonly string[], ...missing: readonly number[]): string {
  const mesh = exampleMesh(datacenters.length, {
    1: { peers: Object.fromEntries(missing.map(peer => [peer, undefined])) },
  })
  return formatHosts(datacenters.map(datacenter => ({ seeds: [1], datacenter }))) + mesh.replaceAll('#- ', '#- hosts/')
}

test.each([
  ['a healthy cluster', oneSite, ''],
  ['another cluster name', renamed, 'outside-ring db3'],
  ['another partitioner', withThird({ settings: { partitioner: 'RandomPartitioner' } }), 'outside-ring db3'],
  ['an island', withThird({ seeds: [3] }), 'outside-ring db3'],
  ['an island in the saved ring', withThird({ seeds: [3] }) + saveRing([1, 2, 3]), ''],
  ['a loopback address', withThird({ settings: loopback }), 'loopback-nodes db3'],
  ['a node that needs a proxy', proxied, 'loopback-nodes db3'],
  ['the same in the saved ring', proxied + saveRing([1, 2, 3]), ''],
  ['a node for development', formatHosts([{ seeds: [1] }]).replaceAll('10.20.1.11', '127.0.0.1'), ''],
  ['assumed nodes', oneHost() + shop(3), ''],
  [
    'the same beside a loopback address',
    formatHosts([{ seeds: [8, 9], settings: loopback }]) + shop(3),
    'loopback-nodes db1',
  ],
  ['seeds that no peer allows', oneHost() + tunnel + shop(3), 'uncovered-seeds db1'],
  ['healthy gateways', network({}), ''],
  ['a missing route', broken, 'broken-route'],
  ['the same with SimpleStrategy', broken + shop(2), 'broken-route'],
  ['the same without shared data', broken + shop({ east: 2, west: 0 }), ''],
  [
    'the same with one shared keyspace',
    broken + shop({ east: 2 }) + createKeyspace('logs', { east: 1, west: 1 }),
    'broken-route',
  ],
  [
    'the same with remote clients',
    broken + shop({ east: 2 }) + workload('keyspace: shop, clients: [west], read: ONE, write: ONE'),
    'broken-route',
  ],
  [
    'a hub without a route to one of three sites',
    network({ 'hub>gw-west': '10.99.0.3/32' }, { shape: 'hub', siteCount: 3 }) + shop({ east: 2, west: 2 }),
    'broken-route',
  ],
  [
    'a site without routes to two others',
    network({ 'gw-west>hub': '10.99.0.0/24' }, { shape: 'hub', siteCount: 3 }) + shop({ east: 2, west: 2 }),
    'broken-route',
  ],
  [
    'a missing route within a datacenter',
    network({ 'hub>east1': '10.99.0.99/32' }, { shape: 'star', siteCount: 1 }),
    '',
  ],
  [
    'a route within a datacenter that may be missing',
    network({}).replace('MTU', 'Table = off\nMTU').replaceAll('dc=west', 'dc=east') + shop({ east: 2 }),
    'broken-route',
  ],
  ['a tunnel that may not come up', directMesh(['a', 'b']).replace('192.0.2.2', '10.20.1.12'), 'maybe split a b'],
  [
    'the same beside a missing one',
    directMesh(['a', 'b', 'c'], 3).replace('192.0.2.2', '10.20.1.12'),
    'maybe split a b, split a c',
  ],
  [
    'the same beside a missing route',
    network(noRoute, { siteCount: 3 }).replace('192.0.2.4', '10.99.0.4'),
    'broken-route, maybe split east north',
  ],
  [
    'a doubtful Endpoint on the second host',
    directMesh(['a', 'b']).replace('192.0.2.1', '10.20.1.11'),
    'maybe split a b',
  ],
  ['a tunnel that only drops large packets', directMesh(['a', 'b']).replaceAll('1420', '1500'), ''],
  ['no tunnel between two datacenters', directMesh(['a', 'b', 'c'], 2), 'split a b'],
  ['no tunnel to two of three others', directMesh(['a', 'b', 'c', 'd'], 2, 3), 'split a b, split a c'],
  [
    'a tunnel that only the second host misroutes',
    directMesh(['a', 'b']).replace('10.20.1.11/32', '10.20.1.19/32'),
    'split a b',
  ],
  ['no tunnel and no shared data', directMesh(['a', 'b', 'c'], 2) + shop({ a: 1, c: 1 }), ''],
  ['one node without tunnels to a datacenter', directMesh(['a', 'a', 'b'], 3), ''],
  ['a datacenter without tunnels to one node', directMesh(['a', 'b', 'b'], 3), ''],
])('which replicas are apart with %s', (_, fixture, doubts) => {
  const { scenario, expected } = prepare(fixture)
  expect(listSplitDoubts(scenario.cluster, expected.requests, {}).map(formatDoubt).join(', ')).toBe(doubts)
})

test.each<[string, string, FailureKind[], boolean]>([
  ['no mesh', oneSite, ['tunnel'], false],
  ['a whole mesh', `${oneSite}#- mesh: 4\n`, ['tunnel'], false],
  ['a node outside the mesh', `${oneSite}#- mesh: 3\n`, ['node', 'tunnel'], true],
  ['the same if only nodes fail', `${oneSite}#- mesh: 3\n`, ['node'], false],
])('whether assumed routes matter with %s', (_, fixture, kinds, expected) => {
  expect(findAssumedNetworkDoubt(prepare(fixture).scenario.cluster, kinds)?.reason).toBe(
    expected ? 'assumed-network' : undefined,
  )
})

test('saved output that lacks an island does not settle it', () => {
  const [cluster] = load(withThird({ seeds: [3] }) + saveRing([1, 2])).clusters
  expect(listSplitDoubts(prepareCluster(cluster!, 'as-given'), [], {}).map(formatDoubt)).toEqual(['outside-ring db3'])
})

test('assumed nodes do not show that a test cluster on loopback addresses spans hosts', () => {
  const hosts = formatHosts([{ seeds: [1, 8, 9] }, { seeds: [1, 8, 9] }]).replaceAll('10.20.1.1', '127.0.0.')
  const { cluster } = prepare(hosts.replaceAll('127.0.0.8,127.0.0.9', 'seed-a,seed-b') + shop(3)).scenario
  expect(cluster.nodes.filter(node => node.isAssumed)).toHaveLength(1)
  expect(listSplitDoubts(cluster, [], {})).toEqual([])
})
