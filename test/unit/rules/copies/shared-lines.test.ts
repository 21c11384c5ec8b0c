/** Which shared lines make a host a copy, and what its help and its fix then do. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { listenOn, listFixedLines, writeHost, writePeer, writeTunnel } from '../../../support/plain-hosts.ts'
import { printOnFixture } from '../../../support/run-fixture.ts'

const findCopies = (...hosts: readonly string[]) => getFindings('identity/unfinished-copy', hosts.join(''))
const number = (...all: readonly (string | number)[]) =>
  all.map((lines, index) => writeHost(`db${index + 1}`, lines, { seeds: '10.8.0.1,10.8.0.2' })).join('')
const shareRpc = (address: string, lines = '') =>
  number(listenOn('10.8.0.1', address), listenOn('10.8.0.2', address) + lines)
const announceToClients = (lines: string) =>
  number(...[1, 2].map(n => `${listenOn(`10.8.0.${n}`)}broadcast_rpc_address: 10.8.0.1\n${n > 1 ? lines : ''}`))
const onlyListen = (address: string) => `listen_address: ${address}\n`
const rpcOfDb1 = 'Host db2 still has the rpc_address of db1'

const writeService = (name: string, settings: string) =>
  `  ${name}:\n    image: cassandra:5.0\n    environment: { CASSANDRA_SEEDS: oak, ${settings} }\n`
const compose = (settings: string) =>
  `#- compose.yaml\nservices:\n${writeService('elm', settings)}${writeService('oak', settings)}`
const inventory = (lines: string, hosts: string) =>
  `${writeHost('templates', lines).replace('.yaml', '.yaml.j2')}#- hosts.ini\n[cassandra]\n${hosts}`

test.each<[string, string, readonly string[]]>([
  ['an address for clients', shareRpc('192.168.0.1'), [rpcOfDb1]],
  ['a public address for clients', shareRpc('93.184.216.34'), [rpcOfDb1]],
  ['a host name with a number', shareRpc('front1'), [rpcOfDb1]],
  ['a host name in another case', number(listenOn('10.8.0.1', 'a.net'), listenOn('10.8.0.2', '"A.net"')), [rpcOfDb1]],
  [
    'an address with the default port written out',
    shareRpc('192.168.0.1', 'native_transport_port: 9042\n'),
    [rpcOfDb1],
  ],
  ['an address with another client port', shareRpc('192.168.0.1', 'native_transport_port: 9043\n'), []],
  ['an address with another storage port', shareRpc('192.168.0.1', 'storage_port: 7100\n'), []],
  ['an address for clients behind NAT', shareRpc('192.168.0.1', 'broadcast_address: 10.9.0.2\n'), []],
  ...['0.0.0.0', '127.0.0.1', 'localhost.localdomain', 'cassandra', '$HOST1'].map(
    (address): [string, string, string[]] => [`${address}, which each host has`, shareRpc(address), []],
  ),
  ['a load balancer', number(...[1, 2].map(n => `${listenOn(`10.8.0.${n}`)}broadcast_rpc_address: 10.9.0.1\n`)), []],
  ['an announced address for clients', announceToClients(''), ['Host db2 still has the broadcast_rpc_address of db1']],
  ['the same with another client port', announceToClients('native_transport_port: 9043\n'), []],
  ['an address under another key', number(listenOn('10.8.0.1', '0.0.0.0'), listenOn('10.8.0.2', '10.8.0.1')), []],
  ['one announced address, which has its own rule', number(onlyListen('10.8.0.1'), onlyListen('10.8.0.1')), []],
  [
    'one announced address on several copies',
    number(...Array(3).fill(onlyListen('10.8.0.1'))),
    ['db2', 'db3'].map(name => `Host ${name} still has the listen_address of db1`),
  ],
  [
    'one announced address on several hosts whose other lines are their own',
    number(...[1, 2, 3].map(n => listenOn('10.8.0.1', `192.168.0.${n}`))),
    [],
  ],
  [
    'one announced address on several hosts whose other lines show the right one',
    number(...[1, 2, 3].map(n => listenOn('10.8.0.1', `10.8.0.${n}`))),
    ['db2', 'db3'].map(name => `Host ${name} still has the listen_address of db1`),
  ],
  [
    'an announced address, whatever the client port',
    number(1, `${listenOn('10.8.0.1')}native_transport_port: 9043\n`),
    ['Host db2 is still a copy of db1 in 2 places'],
  ],
  [
    'a broadcast address beside a listen address',
    number(...Array(2).fill(`${onlyListen('172.17.0.2')}broadcast_address: 10.8.0.1\n`)),
    ['Host db2 is still a copy of db1 in 2 places'],
  ],
  ['a line of a template', inventory(listenOn('{{ ip }}', '192.168.0.1'), 'db1 ip=10.8.0.1\ndb2 ip=10.8.0.2\n'), []],
  ['one variable, which has its own rule', inventory(listenOn('{{ ip }}'), 'db1 ip=10.8.0.1\ndb2 ip=10.8.0.1\n'), []],
  [
    'a variable on several copies, beside a line of the template',
    inventory(listenOn('{{ ip }}', '192.168.0.1'), [1, 2, 3].map(n => `db${n} ip=10.8.0.1\n`).join('')),
    ['db2', 'db3'].map(name => `Host ${name} still has the address of db1`),
  ],
  [
    'the name of another service',
    compose('CASSANDRA_BROADCAST_ADDRESS: oak'),
    ['Host elm still has the address of oak'],
  ],
  ['a name that no service has', compose('CASSANDRA_BROADCAST_ADDRESS: ring.example.net'), []],
  ['a name that containers listen on, which has its own rule', compose('CASSANDRA_LISTEN_ADDRESS: oak'), []],
  ['an address for clients in containers', compose('CASSANDRA_RPC_ADDRESS: 192.168.0.1'), []],
])('hosts share %s', (_, hosts, headlines) => {
  expect(findCopies(hosts).map(({ headline }) => headline)).toEqual(headlines)
})

describe('the help and the fix', () => {
  const inMesh = (lines: string | number, tunnel: string, peer = writePeer(2)) =>
    writeHost('db1', 1, { tunnel: writeTunnel(1, [peer]) }) + writeHost('db2', lines, { tunnel })
  const inRacks = (rack: string) =>
    writeHost('db1', 1, { place: 'porto r1', seeds: '10.8.0.2' }) +
    writeHost('db2', 1, { place: `porto ${rack}`, seeds: '10.8.0.2' })
  const twoNetworks = (listen: string, broadcast: string, rpc = listen) =>
    `${listenOn(listen, rpc)}broadcast_address: ${broadcast}\n`

  const typeAddress = 'Set listen_address to the address of db2. A quick fix can then change rpc_address to match'
  const newKey =
    'Give db2 a PrivateKey of its own. `wg genkey` prints a new one, and `wg pubkey` turns that into the PublicKey for its peers'

  test.each<[string, string, string, readonly string[]]>([
    ['ask for an address that no file has', inRacks('r2'), typeAddress, []],
    ['ask about a rack that is the same too', inRacks('r1'), `${typeAddress}. Check its datacenter and rack too`, []],
    [
      'follow an edited line, and keep the quotes',
      number(1, listenOn('10.8.0.2', "'10.8.0.1'")),
      'Set rpc_address to 10.8.0.2',
      ["db2: rpc_address: '10.8.0.2'"],
    ],
    [
      'take no address of another family',
      number(1, listenOn('fd00::2', '10.8.0.1')),
      'Set rpc_address to the address of db2',
      [],
    ],
    [
      'take no address that a third host has',
      number(1, listenOn('10.8.0.3', '10.8.0.1'), onlyListen('10.8.0.3')),
      'Set rpc_address to the address of db2',
      [],
    ],
    [
      'take neither of two edited lines that differ',
      number(twoNetworks('10.8.0.1', '10.8.0.1'), twoNetworks('10.8.0.2', '10.8.0.4', '10.8.0.1')),
      'Set rpc_address to the address of db2',
      [],
    ],
    [
      'keep two networks apart',
      number(twoNetworks('192.168.0.1', '10.8.0.1'), twoNetworks('192.168.0.2', '10.8.0.1', '192.168.0.1')),
      'Set broadcast_address to the address of db2. Also set rpc_address to 192.168.0.2',
      ['db2: rpc_address: 192.168.0.2'],
    ],
    [
      'take the address from the peer with the key of the copy',
      inMesh(1, writeTunnel(1, [1], 2)),
      'Set listen_address, rpc_address and Address to 10.8.0.2',
      ['db2: listen_address: 10.8.0.2', 'db2: rpc_address: 10.8.0.2', 'db2: Address = 10.8.0.2/24'],
    ],
    [
      'follow the edited Address',
      inMesh(1, writeTunnel(2, [1])),
      'Set listen_address and rpc_address to 10.8.0.2',
      ['db2: listen_address: 10.8.0.2', 'db2: rpc_address: 10.8.0.2'],
    ],
    [
      'take no network from a peer',
      inMesh(1, writeTunnel(1, [1], 2), writePeer(2).replace('/32', '/32, 10.9.0.0/24')),
      'Set listen_address, rpc_address and Address to 10.8.0.2',
      expect.arrayContaining(['db2: Address = 10.8.0.2/24']),
    ],
    [
      'take no address of a third host from a peer',
      inMesh(1, writeTunnel(1, [1], 2), writePeer(3, { key: 2 })) + writeHost('db3', 3),
      typeAddress.replace('rpc_address', 'rpc_address and Address'),
      [],
    ],
    [
      'prefer an edited line to a peer',
      inMesh(listenOn('10.8.0.4', '10.8.0.1'), writeTunnel(1, [1], 2)),
      'Set rpc_address and Address to 10.8.0.4',
      ['db2: rpc_address: 10.8.0.4', 'db2: Address = 10.8.0.4/24'],
    ],
    [
      'take no second address of the interface',
      inMesh(1, writeTunnel(1, [], 0).replace('/24', '/24, 10.7.0.2/24')),
      typeAddress.replace('rpc_address', 'rpc_address and Address'),
      [],
    ],
    ['never make up a key', inMesh(2, writeTunnel(2, [1], 1)), newKey, []],
    [
      'finish the addresses beside a copied key',
      inMesh(1, writeTunnel(1, [writePeer(2)], 1), writePeer(2, { name: 'db2' })),
      `Set listen_address, rpc_address and Address to 10.8.0.2, and list db1 as a peer in place of db2 itself. No file has the Endpoint of db1, so you must fill that in. ${newKey}`,
      expect.arrayContaining(['db2: Address = 10.8.0.2/24', 'db2: AllowedIPs = 10.8.0.1/32']),
    ],
    [
      'keep the quotes of a variable',
      `${inventory(listenOn('{{ ip }}', '{{ rpc }}'), 'db1 ip=10.8.0.1 rpc=10.8.0.1\ndb2 ip=10.8.0.2\n')}#- host_vars/db2.yml\nrpc: '10.8.0.1'\n`,
      'Replace 10.8.0.1 with 10.8.0.2',
      ["host_vars: rpc: '10.8.0.2'"],
    ],
    [
      'edit the variable of a deployment',
      inventory(listenOn('{{ ip }}', '{{ rpc }}'), 'db1 ip=10.8.0.1 rpc=10.8.0.1\ndb2 ip=10.8.0.2 rpc="10.8.0.1"\n'),
      'Replace 10.8.0.1 with 10.8.0.2',
      ['hosts.ini: db2 ip=10.8.0.2 rpc="10.8.0.2"'],
    ],
  ])('%s', (_, hosts, help, lines) => {
    const [copy] = findCopies(hosts)
    expect([copy!.help, listFixedLines(listFixes(copy!)[0])]).toEqual([help, lines])
    expect(listFixes(copy!).map(({ safe }) => safe)).not.toContain(true)
  })

  test.each([
    ['an rpc_address that the tunnel lacks', inMesh(listenOn('10.8.0.2', '10.8.0.1'), writeTunnel(2, [1]))],
    ['the Address of the tunnel', inMesh(2, writeTunnel(1, [1], 2))],
  ])('are left to another rule for %s', (_, hosts) => {
    expect(findCopies(hosts)).toEqual([])
  })

  test('say that other checks wait only while an address is unknown', () => {
    const reason = 'It cannot run beside db1, because each host needs addresses and keys of its own.'
    expect(findCopies(inMesh(2, writeTunnel(2, [1], 1)))).toMatchObject([
      { headline: 'Host db2 still has the PrivateKey of db1', detail: reason, related: [] },
    ])
    expect(findCopies(inMesh(1, writeTunnel(1, [1])))[0]!.detail).toContain('Foretell will check')
    expect(findCopies(inRacks('r2'))).toMatchObject([
      {
        detail: `${reason} Foretell will check the seeds, racks, replicas and tunnels once every host has its own address.`,
        related: [{ message: 'rpc_address is still that of db1' }],
      },
    ])
  })
})

test('the bulk fix finishes a line although a comment stands above it', async () => {
  const draft = number(1, 'listen_address: 10.8.0.2\n# Clients connect here.\nrpc_address: 10.8.0.1\n')
  const output = await printOnFixture('check --fix --not-deployed --diff --select identity', draft)
  expect(output).toContain('-rpc_address: 10.8.0.1 +rpc_address: 10.8.0.2')
})

test.each([
  ['db2', 'db1', 0],
  ['db1', 'db2', 1],
])('the original %s has a comment that hid a duplicate address, so %s gets %i findings', (original, copy, count) => {
  // That rule blames the later path.
  const lines = (comment: string) => `# Written for ${original}.\n${comment}${listenOn('10.8.0.1')}`
  const seeds = '10.8.0.1,10.8.0.2'
  const ignored = writeHost(original, lines('# foretell: ignore identity/duplicate-address a spare\n'), { seeds })
  expect(findCopies(ignored, writeHost(copy, lines(''), { seeds }))).toHaveLength(count)
})
