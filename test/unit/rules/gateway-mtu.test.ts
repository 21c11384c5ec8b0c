/** A gateway without an MTU is reported like a node, but only if it carries the traffic of a cluster. */
import { expect, test } from 'vitest'
import { findAll } from './rule-results.ts'

const keys = ['aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=', 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=']
const gateway = (site: number, network: string, mtu = '') => `#- gateways/gw${site}/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb${site}///////////////////A=
Address = 10.99.0.${site}/32
ListenPort = 51820
${mtu}
[Peer]
PublicKey = ${keys[2 - site]}
AllowedIPs = 10.99.0.${3 - site}/32, ${network}.${3 - site}.0/24
Endpoint = 192.0.2.${3 - site}:51820
`
const check = (network: string) =>
  findAll(`#- cluster: 2x2\n${gateway(1, network)}${gateway(2, network, 'MTU = 1420')}`)
    .filter(({ rule }) => rule === 'mtu/left-to-chance')
    .map(({ headline }) => headline)

test('a gateway between datacenters needs an MTU', () => {
  expect(check('10.20')).toEqual(['MTU is not set on gateway gw1, so wg-quick will probably use 1420'])
})

test('a tunnel between other networks does not', () => {
  expect(check('10.70')).toEqual([])
})
