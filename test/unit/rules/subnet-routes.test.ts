/** Tests the routes of meshes that have no Cassandra node. */
import { expect, test } from 'vitest'
import {
  analyzeFiles,
  applyFirstFix,
  changeRoutes,
  createNetwork,
  editFiles,
  type Files,
  listHeadlines,
  listNetworkFindings,
  writeNetwork,
} from '../../support/gateway-networks.ts'

function write(
  shape: 'mesh' | 'hub',
  routes: Parameters<typeof changeRoutes>[1],
  hooks: Readonly<Record<string, string>> = {},
): Files {
  const files = writeNetwork(changeRoutes(createNetwork({ shape, siteCount: 3 }), routes), 'vpn', false)
  return editFiles(new Map([...files].filter(([path]) => path.endsWith('.conf'))), (text, path) => {
    const hook = hooks[path.split('/')[1]!]
    return hook ? text.replace('MTU', `PostUp = ${hook}\nMTU`) : text
  })
}

const hubLacksWest = { 'hub>gw-west': '10.99.0.3/32' }
const westLan = { 'gw-west': 'ip addr add 10.2.0.1/24 dev eth1' }
const eastLacksWest = { 'gw-east>gw-west': '10.99.0.3/32' }

test.each<readonly [string, Files]>([
  ['hub does not route 10.2.0.0/24 to gw-west', write('hub', hubLacksWest, westLan)],
  [
    'hub does not route 10.2.0.0/24 to gw-west',
    write('hub', { ...hubLacksWest, 'hub>gw-north': '10.99.0.4/32, 10.3.0.0/24, 10.2.0.0/24' }, westLan),
  ],
  ['gw-east does not route 10.2.0.0/24 to gw-west', write('mesh', eastLacksWest)],
  ['gw-east does not route 10.2.0.0/24 to gw-west', write('hub', { 'gw-east>hub': '10.99.0.0/24, 10.3.0.0/24' })],
  [
    'hub routes 10.2.0.0/24 into the tunnel, but no peer allows it',
    write('hub', hubLacksWest, { hub: 'ip route add 10.2.0.0/24 via 10.99.0.3' }),
  ],
])('reports and fixes "%s"', (headline, files) => {
  expect(listHeadlines(files)).toEqual([expect.stringContaining(`warning: Host ${headline}`)])
  const fixed = applyFirstFix(files, listNetworkFindings(analyzeFiles(files))[0]!)
  expect(listHeadlines(fixed)).toEqual([])
  // wg-quick now adds the route, and `ip route add` would fail.
  expect([...fixed.values()].join()).not.toContain('route add')
})

test.each<readonly [string, Files]>([
  ['a healthy hub', write('hub', {}, westLan)],
  ['a healthy mesh', write('mesh', {})],
  ["a subnet that may be the hub's own LAN", write('hub', hubLacksWest)],
  ['a subnet that two hosts have', write('hub', hubLacksWest, { ...westLan, hub: 'ip addr add 10.2.0.2/24 dev eth1' })],
  [
    'a hub that has another link to the subnet',
    write('hub', hubLacksWest, { ...westLan, hub: 'ip route add 10.2.0.0/24 via 172.16.0.1' }),
  ],
  ['a LAN that nobody sends to', write('hub', {}, { 'gw-west': 'ip addr add 172.17.0.1/24 dev eth2' })],
  [
    'a sender with NAT',
    write('mesh', eastLacksWest, { 'gw-west': 'iptables -t nat -A POSTROUTING -o %i -j MASQUERADE' }),
  ],
  ['a wider route than the peers allow', write('hub', {}, { hub: 'ip route add 10.0.0.0/14 dev %i' })],
  ['a route through an unknown router', write('hub', {}, { hub: 'ip route add 172.20.0.0/24 via $GATEWAY' })],
  [
    'AllowedIPs that a hook sets',
    write('hub', {}, { hub: 'wg addconf %i /etc/wireguard/peers.conf; ip route add 172.20.0.0/24 dev %i' }),
  ],
])('accepts %s', (_, files) => {
  expect(listHeadlines(files)).toEqual([])
})
