/** Tests which faults concern a question about a cluster, and whose restart they block. */

import { expect, test } from 'vitest'
import { listStandaloneMeshes } from '../../../server/src/core/model/mesh/standalone-meshes.ts'
import {
  listMeshFaults,
  listUnstartableHosts,
  selectBarredHosts,
  selectBlockingFaults,
} from '../../../server/src/core/simulation/verdict/cluster-faults.ts'
import { designCluster, sharedLayouts, toFixture } from '../../support/cluster-layouts.ts'
import {
  exampleHostConfig,
  exampleKeys,
  exampleMesh,
  examplePeer,
  type LineOverrides,
} from '../../support/example-mesh.ts'
import { changeRoutes, createNetwork, type RouteChanges, writeNetwork } from '../../support/gateway-networks.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, formatSeeds, runningNodes, saveRing, saveStatus } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  client,
  declare,
  description,
  formatDoubts,
  type Options,
  oneHost,
  oneSite,
  otherCluster,
  passwords,
  prepare,
  roles,
  shop,
  status,
} from './verdict-fixtures.ts'

const patch = (node: string, lines: string): string => `#- dc1/${node}/cassandra.yaml (patch)\n${lines}\n`
const typo = patch('db2', 'num_tokns: 4')
const loopback = patch('db3', 'broadcast_address: 10.20.1.13\nlisten_address: 127.0.0.1')
const tlsOnOne = patch(
  'db3',
  'server_encryption_options: { internode_encryption: all, keystore: a.jks, keystore_password: example, truststore: b.jks, truststore_password: example }',
)
const wrongPort = (...lines: readonly string[]): string => client('contact-points = ["10.20.1.11:7000"]', ...lines)
const withLogs = oneSite + createKeyspace('logs', { dc1: 3 })
const lostLogs = oneSite + createKeyspace('logs', { dc1: 3, lima: 3 })
const saved = status() + description()
const [onlyShop, everyNode] = [{ keyspaces: ['shop'] }, 'db1 db2 db3 db4']

const elsewhere = [{}, {}, { listen_address: '10.20.1.98', num_tokns: '4' }, { listen_address: '10.20.1.99' }]
const moved = formatHosts(elsewhere.map(settings => ({ seeds: [1], settings })))
const unpaired = '10.20.1.13 10.20.1.14'

const withOffice = (host: number, peers: Record<number, LineOverrides | undefined>): string =>
  `#- cluster: 1x3\n${shop({ dc1: 3 })}#- mesh: 4\n#- ${host < 4 ? 'dc1/' : ''}db${host}/wg0.conf\n${exampleHostConfig(host, 4, { peers })}`
const zeroKey = `${'A'.repeat(43)}=`
const firewall = { PostUp: 'iptables -A INPUT -i %i -p tcp --dport 7000 -j DROP' }
const meshed = `${oneSite}#- mesh: 4\n`
const extendTunnel = (lines: string): string => `${meshed}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 4)}\n${lines}\n`
const laptop = (key: string): string => `[Peer]\nPublicKey = ${key}\nAllowedIPs = 192.168.9.9/32`
const changeTunnel = (overrides: Parameters<typeof exampleHostConfig>[2]): string =>
  `${meshed}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 4, overrides)}`
const rejected = changeTunnel({ interface: { KeepAlive: '25' } })
const staffVpn = `[Interface]\nPrivateKey = ${'B'.repeat(42)}A=\nAddress = 192.168.9.1/24\nKeepAlive = 25\n${laptop(`${'C'.repeat(42)}A=`)}\n`

test.each<[string, string, hosts: string, barred: string, unstartable?: string, Options?]>([
  ['a healthy cluster', oneSite, '', ''],
  ['a node that will not start', oneSite + typo, 'db2', 'db2', 'db2'],
  ['a node that the others cannot reach', oneSite + loopback, 'db3', everyNode],
  ['the same while all run', oneSite + loopback + saved, 'db3', 'db3'],
  ['the same beside a node that will not start', oneSite + loopback + typo, 'db2 db3', everyNode, 'db2'],
  ['nodes that disagree, while all run', oneSite + tlsOnOne + saved, everyNode, everyNode],
  ['seeds that keep a node apart', oneSite + formatSeeds('db4', '10.20.1.14'), 'db4', everyNode],
  ['the same once it has joined', oneSite + formatSeeds('db4', '10.20.1.14') + saved, '', ''],
  ['files whose addresses no saved member has', moved + saveRing([1, 2, 3, 4]), unpaired, unpaired],
  [
    'the same with host names',
    moved.replaceAll('10.20.1.9', 'host') + saveRing([1, 2, 3, 4]),
    unpaired,
    unpaired,
    unpaired,
  ],
  [
    'a node that will not start beside assumed ones',
    formatHosts([{ seeds: [1, 8, 9], settings: { num_tokns: '4' } }]) + shop({ dc1: 3 }),
    'db1',
    'db1',
    'db1',
  ],
  [
    'a node outside the saved ring beside members',
    oneSite + loopback + saveStatus('saved.txt', runningNodes.slice(0, 3)).replace(/^Note: .*/m, ''),
    'db3',
    'db3',
  ],
  [
    'a member without files beside a faulty one',
    `#- cluster: 1x3\n${typo}${saveStatus('saved.txt', runningNodes)}`,
    'db2',
    'db2',
    'db2',
  ],
  ['a node of another cluster', `${oneSite}${otherCluster}#- search/s1/cassandra.yaml (patch)\nnum_tokns: 4\n`, '', ''],
  ['a client on the storage port', withLogs + wrongPort(), '', everyNode, '', onlyShop],
  ['the same for another keyspace', withLogs + wrongPort('session-keyspace = logs'), '', '', '', onlyShop],
  ['the same for an unknown keyspace', withLogs + wrongPort('session-keyspace = ${NAME}'), '', everyNode, '', onlyShop],
  ['replicas in a missing datacenter', lostLogs, '', everyNode],
  ['the same outside the selection', lostLogs, '', '', '', onlyShop],
  [
    'the same in another cluster',
    `${oneSite}${otherCluster}#- search/schema.cql\n${createKeyspace('logs', { rome: 1, lima: 3 })}`,
    '',
    '',
  ],
  [
    'the same for a keyspace that saved output shows',
    `${oneSite.replace("'dc1': 3", "'dc1': 3, 'lima': 3")}${saved}`,
    '',
    '',
  ],
  [
    'the same for the roles',
    `${oneSite}${roles({ dc1: 3, lima: 3 })}#- */*/cassandra.yaml (patch)\n${passwords}\n`,
    '',
    everyNode,
    '',
    onlyShop,
  ],
  ['a tunnel that wg rejects', rejected, 'db1', everyNode, 'db1'],
  ['the same while all run', rejected + saved, 'db1', 'db1', 'db1'],
  ['a missing peer, while all run', changeTunnel({ peers: { 3: undefined } }) + saved, 'db1 db3', 'db1 db3'],
  [
    'a wrong address of a peer, while all run',
    changeTunnel({ peers: { 3: { AllowedIPs: '10.20.1.99/32' } } }) + saved,
    'db1 db3',
    'db1 db3',
  ],
  ['an error in the peer of a laptop', extendTunnel(laptop(zeroKey)), '', ''],
  ['a line there that wg rejects', extendTunnel(laptop('short')), 'db1', everyNode, 'db1'],
  ['a second VPN that wg rejects', `${meshed}#- dc1/db1/wg1.conf\n${staffVpn}`, '', ''],
  [
    'the tunnel to the nodes beside that VPN',
    `${rejected}#- dc1/db1/wg1.conf\n${staffVpn.replace('KeepAlive = 25', '')}`,
    'db1',
    everyNode,
    'db1',
  ],
  ['a VPN on another host', `${meshed}#- office/wg0.conf\n${staffVpn}`, '', ''],
  [
    'an error in the peer of a node, while all run',
    changeTunnel({ peers: { 3: { PublicKey: zeroKey } } }) + saved,
    'db1 db3',
    'db1 db3',
  ],
  [
    'a firewall above the peer of a laptop',
    `${changeTunnel({ interface: firewall })}\n${laptop(`${'C'.repeat(42)}A=`)}\n`,
    'db1',
    everyNode,
  ],
  ['a missing peer for an office', withOffice(1, { 4: undefined }), '', ''],
  ['a wrong address for it', withOffice(1, { 4: { AllowedIPs: '10.20.1.99/32' } }), '', ''],
  ['a missing peer in the file of the office', withOffice(4, { 1: undefined }), '', ''],
  ['a line there that wg rejects', withOffice(4, { 1: { PublicKey: 'short' } }), '', ''],
  [
    'the only tunnel file beside a VPN, if wg rejects it',
    `${oneSite}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 4, { interface: { KeepAlive: '25' } })}\n${laptop(zeroKey.replace('A', 'D'))}\n#- dc1/db1/wg1.conf\n${staffVpn.replace('KeepAlive = 25', '')}`,
    'db1',
    everyNode,
    'db1',
  ],
  [
    'a rejected file of a node that has only laptops',
    `${oneSite}#- dc1/db1/wg0.conf\n${staffVpn}`,
    'db1',
    everyNode,
    'db1',
  ],
])(
  'the hosts that are at fault and must not restart with %s',
  (_, fixture, hosts, barred, unstartable = '', options = {}) => {
    const { listFaults, scenario } = prepare(fixture, options)
    const [faults, names] = [listFaults(), scenario.cluster.nodes.map(({ name }) => name)]
    const format = (some: Iterable<string>): string => [...new Set(some)].sort().join(' ')

    expect(format(faults.flatMap(fault => fault.hosts))).toBe(hosts)
    expect(format(selectBarredHosts(faults, names))).toBe(barred)
    expect(format(names.filter(name => selectBlockingFaults(faults, [name]).length > 0))).toBe(barred)
    expect(format(listUnstartableHosts(faults))).toBe(unstartable)
  },
)

test('of the nodes that share a rejected file, a refusal names only those that restart', () => {
  const faults = prepare(
    toFixture(sharedLayouts.shared(designCluster({ sizes: [3] }))).replace('num_tokens', 'num_tokns'),
  ).listFaults()
  const blocking = selectBlockingFaults(faults, ['turku-db3'])
  expect(blocking[0]!.unstartable.map(({ name }) => name)).toEqual(['turku-db3'])
})

const network = (changes: RouteChanges): string =>
  toFixture(Object.fromEntries(writeNetwork(changeRoutes(createNetwork({ shape: 'mesh', siteCount: 2 }), changes))))

test('a gateway whose file wg rejects is at fault, although it is no node', () => {
  const faults = prepare(network({}).replace('MTU', 'KeepAlive = 25\nMTU')).listFaults()
  expect(faults.map(({ hosts, isInEffect }) => [hosts, isInEffect])).toEqual([[['gw-east'], true]])
})

const networkd = (host: number, address: string): string => `#- dc1/db${host}/50-wg0.netdev
[NetDev]
Name=wg0
Kind=wireguard
[WireGuard]
PrivateKey=${exampleKeys[host - 1]!.private}
ListenPort=51820
${[1, 2, 3].flatMap(peer => (peer === host ? [] : examplePeer(peer).replace('[Peer]', '[WireGuardPeer]'))).join('')}
#- dc1/db${host}/50-wg0.network
[Match]
Name=wg0
[Network]
Address=${address}/24
`

test('an address in a file of systemd-networkd is a fault of the hosts that have it', () => {
  const tunnels = networkd(1, '10.20.1.11') + networkd(2, '10.20.1.12') + networkd(3, '10.20.1.12')
  const faults = prepare(`#- cluster: 1x3\n${tunnels}`).listFaults()
  expect(faults.map(({ span, hosts }) => [span.file.path, hosts.toSorted()])).toEqual([
    ['dc1/db3/50-wg0.network', ['db2', 'db3']],
  ])
})

test('a mesh without a cluster has only the faults of its own files', () => {
  const snapshot = load(
    `${exampleMesh(2, { 1: { interface: { KeepAlive: '25' } } })}#- office/wg0.conf\n${staffVpn}#- schema.cql\nCREATE KEYSPACE shop;`,
  )
  const paths = listStandaloneMeshes(snapshot).map(mesh =>
    listMeshFaults(mesh, snapshot.faults.standing).map(({ span }) => span.file.path),
  )
  expect(paths).toEqual([['db1/wg0.conf'], ['office/wg0.conf']])
})

const [ringRule, otherRing] = ['identity/partitioner-differs', patch('db3', 'partitioner: RandomPartitioner')]

test.each([
  ['stands', '', ['outside-ring']],
  ['is turned off', declare(`rules: { ${ringRule}: off }`), []],
  ['is turned off beside another that stands', declare(`rules: { ${ringRule}: off }`) + typo, []],
  ['is turned off with another', declare(`rules: { ${ringRule}: off, settings/unknown-key: off }`) + typo, []],
  [
    'stands beside another that is turned off',
    declare('rules: { settings/unknown-key: off }') + typo,
    ['outside-ring'],
  ],
])('the doubt about a node whose finding %s', (_, files, reasons) => {
  expect(prepare(oneSite + otherRing + files).doubts.map(({ reason }) => reason)).toEqual(reasons)
})

test.each([
  ['identity/loopback-in-cluster', oneSite + patch('db3', 'listen_address: 127.0.0.1'), 'loopback-nodes db3'],
  [
    'reach/seed-not-covered',
    `${oneHost()}${shop(3)}#- hosts/db1/wg0.conf\n${exampleHostConfig(1, 2)}`,
    'uncovered-seeds db1',
  ],
])('a doubt goes with %s', (rule, fixture, doubt) => {
  expect(formatDoubts(prepare(fixture).doubts)).toBe(doubt)
  expect(formatDoubts(prepare(fixture + declare(`rules: { ${rule}: off }`)).doubts)).toBe('')
})
