/**
 * Tests that an address which Cassandra takes from a network interface is resolved from the WireGuard file of that
 * name.
 */
import { describe, expect, test } from 'vitest'
import { knownValue } from '../../../../server/src/core/source/fact.ts'
import { buildSnapshot, getFindings } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

function resolveAddresses(setting: string, ...wireguard: readonly string[]) {
  const text = `#- db1/cassandra.yaml\ncluster_name: one\n${setting}\n#- db1/wg0.conf\n[Interface]\n${wireguard.join('\n')}\n`
  const [node] = buildSnapshot(parseFixture(text)).nodes
  return node!.addresses
}

describe('listen_interface', () => {
  const dualStack = 'Address = fd00:20::11/64, 10.20.1.11/24'
  test.each([
    ['the address of the file', 'listen_interface: wg0', 'Address = 10.20.1.11/24', '10.20.1.11'],
    ['IPv4 first', 'listen_interface: wg0', dualStack, '10.20.1.11'],
    ['IPv6 where preferred', 'listen_interface: wg0\nlisten_interface_prefer_ipv6: true', dualStack, 'fd00:20::11'],
    ['IPv6 where there is nothing else', 'listen_interface: wg0', 'Address = fd00:20::11/64', 'fd00:20::11'],
    ['nothing of another interface', 'listen_interface: eth0', 'Address = 10.20.1.11/24', undefined],
    ['nothing of several', 'listen_interface: wg0', 'Address = 10.20.1.11/24, 10.20.1.12/24', undefined],
  ])('resolves to %s', (_, setting, address, expected) => {
    const { listen, effectiveBroadcast } = resolveAddresses(setting, address)
    expect([knownValue(listen), knownValue(effectiveBroadcast)]).toEqual([expected, expected])
  })

  test('has a counterpart for clients in rpc_interface', () => {
    expect(knownValue(resolveAddresses('rpc_interface: wg0', 'Address = 10.20.1.11/24').rpc)).toBe('10.20.1.11')
  })
})

test('nodes that listen on a mesh interface count as encrypted, and a missing tunnel is reported', () => {
  const createNode = (n: number, peers: readonly number[]) => `#- dc${n}/db${n}/cassandra.yaml
cluster_name: prod
listen_interface: wg0
rpc_interface: wg0
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#- dc${n}/db${n}/cassandra-rackdc.properties
dc=dc${n}
rack=r1
#- dc${n}/db${n}/wg0.conf
[Interface]
Address = 10.20.1.1${n}/24
PostUp = wg set %i private-key /etc/wireguard/private.key
${peers.map(peer => `[Peer]\nPublicKey = ${keys[peer - 1]}\nAllowedIPs = 10.20.1.1${peer}/32\nEndpoint = 192.0.2.${peer}:51820`).join('\n')}
`
  const keys = [
    'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=',
    'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=',
    '3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=',
  ]
  const fullMesh = createNode(1, [2, 3]) + createNode(2, [1, 3]) + createNode(3, [1, 2])
  expect(getFindings('security/internode-plaintext', fullMesh)).toEqual([])
  expect(getFindings('reach/missing-path', fullMesh)).toEqual([])
  const missingTunnel = createNode(1, [2]) + createNode(2, [1, 3]) + createNode(3, [2])
  expect(getFindings('reach/missing-path', missingTunnel)).toHaveLength(2)
})
