/** Tests which of the lines that systemd-networkd ignores leave a fault, beside which no outage check passes. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { exampleKeys, examplePeer } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'

const [ownAddress, badAddress] = ['Address=10.20.1.12/24', 'Address=10.20.1.300/24']
const [unbound, ignored] = ['reach/address-not-on-node', 'wireguard/ignored-by-networkd']
const onNode = (host: number): string => `#- dc1/db${host}/50-wg0.netdev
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
Address=10.20.1.1${host}/24
`
const listFaultRules = (tunnels: string) =>
  [
    ...new Set(buildSnapshot(parseFixture(`#- cluster: 1x3\n${tunnels}`)).faults.standing.map(({ rule }) => rule)),
  ].sort()
const dropIn = '#- dc1/db2/50-wg0.network.d/address.conf\n[Network]\n'

test.each([
  ['the only Address', ownAddress, badAddress, ['mesh/missing-route', unbound]],
  ['the only IPv4 Address', ownAddress, `${badAddress}\nAddress=fd00::12/64`, ['mesh/missing-route', unbound]],
  ['a second Address', ownAddress, `${ownAddress}\n${badAddress}`, []],
  ['an Address beside DHCP', ownAddress, `${badAddress}\nDHCP=yes`, []],
  ['an Address beside a placeholder', ownAddress, `${badAddress}\nAddress={{ address }}/24`, []],
  ['an Address beside a drop-in', ownAddress, `${badAddress}\n${dropIn}${ownAddress}`, []],
  ['the only entry of AllowedIPs', '10.20.1.11/32', '10.20.1.311/32', [ignored]],
  ['a second entry of AllowedIPs', '10.20.1.11/32', '10.20.1.11/32, 10.20.1.311/32', []],
  ['a misspelled PrivateKey', 'PrivateKey', 'Privatekey', [ignored]],
  ['a ListenPort of a host that calls its peers', 'ListenPort=51820', 'ListenPort=518200', []],
])('the faults if systemd-networkd ignores %s', (_, from, to, rules) => {
  expect(onNode(2)).toContain(from)
  const tunnels = onNode(1) + onNode(2).replace(from, to) + onNode(3)
  expect(listFaultRules(tunnels)).toEqual(rules)
})

test('an invalid preshared key is a fault only if the other end has a valid one', () => {
  const key = exampleKeys[3]!.private
  const withKey = (host: number, value: string): string =>
    onNode(host).replace('[WireGuardPeer]', `[WireGuardPeer]\nPresharedKey=${value}`)
  const listRules = (first: string): readonly string[] =>
    listFaultRules(withKey(1, first) + withKey(2, `${key} # db1`) + onNode(3))
  expect(listRules(key)).toEqual(['mesh/preshared-key-mismatch'])
  expect(listRules(`${key} # db2`)).toEqual([])
})
