/** What the seeds of a node and its WireGuard peers show about each other. */

import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { listenOn, writeHost, writePeer, writeTunnel } from '../../support/plain-hosts.ts'

const withHook = (tunnel: string, command: string) => tunnel.replace('ListenPort', `PostUp = ${command}\nListenPort`)

interface Mesh {
  readonly seed?: string
  readonly endpoint?: string
  readonly otherEndpoint?: string
  readonly lines?: string
  readonly hook?: string
}

/** Host db2 has a second seed, and `endpoint` for db1. `lines` and `hook` are those of db1. */
function writeMesh({
  seed = '198.51.100.1',
  endpoint = seed,
  otherEndpoint = '198.51.100.3',
  lines,
  hook,
}: Mesh): string {
  const peers = [writePeer(1, { endpoint: `${endpoint}:51820` }), writePeer(3, { endpoint: `${otherEndpoint}:51821` })]
  const first = writeTunnel(1, [2, peers[1]!])
  return [
    writeHost('db1', lines ?? 1, { tunnel: hook ? withHook(first, hook) : first }),
    writeHost('db2', 2, { seeds: `10.8.0.1,${seed}`, tunnel: writeTunnel(2, peers) }),
    writeHost('db3', 3, { tunnel: writeTunnel(3, [peers[0]!, 2]) }),
  ].join('')
}

test.each<[string, Mesh, string?]>([
  ['is an address', {}, '198.51.100.1'],
  ['is a host name in another case', { seed: 'One.example.net', endpoint: 'one.example.net' }, 'One.example.net'],
  ['belongs to two hosts', { otherEndpoint: '198.51.100.1' }],
  ['is a tunnel address', { seed: '10.8.0.1' }],
  [
    'belongs to a node that listens outside the tunnel',
    { lines: `${listenOn('192.168.0.1')}broadcast_address: 10.8.0.1\n` },
  ],
  ['belongs to a host that may forward ports', { hook: 'socat TCP-LISTEN:7000 TCP:10.8.0.1:7000' }],
  ['belongs to a host that runs a script', { hook: '/etc/wireguard/up.sh' }],
])('a seed is an endpoint that %s', (_, mesh, seed) => {
  const helps = getFindings('reach/seed-not-covered', writeMesh(mesh)).map(({ help }) => help)
  expect(helps.filter(help => help.startsWith('Replace'))).toEqual(
    seed ? [`Replace ${seed} with the tunnel address 10.8.0.1`] : [],
  )
})

test('a seed that is an endpoint is no unknown node', () => {
  expect(getFindings('seeds/seed-is-no-node', writeMesh({}))).toEqual([])
})

/** Only db1 has a WireGuard file, which adds no routes. Peer 4 has no endpoint, and peer 5 also leads to a network. */
function writeLoneTunnel(seeds: string, others = '', address = '10.8.0.1'): string {
  const peers = [2, 3, writePeer(4, { endpoint: '' }), writePeer(5).replace('/32', '/32, 10.9.0.0/24')]
  const tunnel = writeTunnel(1, peers).replace('/24', '/32, fd00::1/128\nTable = off')
  return writeHost('db1', listenOn(address), { seeds, place: 'porto r1', tunnel }) + others
}
const list = (nodes: string) => `#- foretell.yaml\ndatacenters: { porto: { nodes: ${nodes} } }\n`
const servers = '10.8.0.2, 10.8.0.3 and 10.8.0.5'

test.each<[string, string, string?]>([
  ['a seed shows that the peers with an endpoint are members', writeLoneTunnel('10.8.0.2'), servers],
  ['so does a count', writeLoneTunnel('10.8.0.1', list('3')), servers],
  ['so does one name among addresses', writeLoneTunnel('10.8.0.1', list('[10.8.0.1, 10.8.0.2, oak]')), servers],
  ['a list of addresses has all members', writeLoneTunnel('10.8.0.1', list('[10.8.0.1, 10.8.0.2]')), '10.8.0.2'],
  ['so have the files of other hosts', writeLoneTunnel('10.8.0.1', writeHost('db2', 2)), '10.8.0.2'],
  ['a seed that no peer leads to shows none', writeLoneTunnel('10.8.0.1,10.7.0.2')],
  ['a node that listens elsewhere has none', writeLoneTunnel('10.8.0.2', '', '192.168.0.1')],
])('%s', (_, text, members) => {
  const leaks = getFindings('mesh/leaks-around-the-tunnel', text)
  expect(leaks.map(({ headline }) => /for nodes? (.*) outside/.exec(headline)![1])).toEqual(members ? [members] : [])
})
