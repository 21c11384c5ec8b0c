/**
 * Tests reachability over tunnels: direct tunnels, gateways, nodes behind gateways, tunnels that do not come up, and
 * unknown routes.
 */
import { describe, expect, test } from 'vitest'
import { canNodesCommunicate } from '../../../../server/src/core/analysis/network/coordinator-groups.ts'
import { type NetworkModel, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import { getRouteBetweenNodes } from '../../../../server/src/core/analysis/network/route-table.ts'
import { getClusterAnalysisInput } from '../../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { exampleMesh } from '../../../support/example-mesh.ts'
import { healthyCluster, parseFixture } from '../../../support/fixture.ts'

function buildFixtureNetwork(text: string) {
  const [cluster] = buildSnapshot(parseFixture(text)).clusters
  const { network, nodes } = getClusterAnalysisInput(cluster!)
  const getNodeIndex = (name: string) => nodes.findIndex(node => node.name === name)
  return {
    network: network as NetworkModel,
    canReach: (a: string, b: string) =>
      canNodesCommunicate({ network }, { hosts: new Set(), tunnels: new Set() }, getNodeIndex(a), getNodeIndex(b)),
    describeRoute: (a: string, b: string) => {
      const routeId = getRouteBetweenNodes(network!.routes, getNodeIndex(a), getNodeIndex(b))
      if (routeId >= 0) return network!.chains[routeId]!.via.map(host => network!.hosts[host]).join('>')
      return Object.entries(routeCodes).find(([, value]) => value === routeId)![0]
    },
  }
}

describe('a mesh of nodes', () => {
  test('has a tunnel for every pair', () => {
    const { network, describeRoute, canReach } = buildFixtureNetwork(exampleMesh(3, {}, true))
    expect([describeRoute('db1', 'db2'), describeRoute('db3', 'db1')]).toEqual(['tunnel', 'tunnel'])
    expect(canReach('db1', 'db3')).toBe(true)
    expect(network.assumptions).toEqual([])
  })

  test.each([
    ['is not listed on the other side', { 2: { peers: { 1: undefined } } }],
    [
      'has no endpoint on either side',
      { 1: { peers: { 2: { Endpoint: undefined } } }, 2: { peers: { 1: { Endpoint: undefined } } } },
    ],
    [
      'has a preshared key on one side',
      { 1: { peers: { 2: { PresharedKey: 'foretellExampleKeyOfDb4///////////////////A=' } } } },
    ],
    ['has another address in AllowedIPs', { 1: { peers: { 2: { AllowedIPs: '10.20.1.99/32' } } } }],
    ['lost its prefix to a later peer', { 1: { peers: { 3: { AllowedIPs: '10.20.1.13/32, 10.20.1.12/32' } } } }],
  ])('disconnects a pair that %s', (_, changes) => {
    const { canReach } = buildFixtureNetwork(exampleMesh(3, changes as never, true))
    expect([canReach('db1', 'db2'), canReach('db1', 'db3'), canReach('db2', 'db3')]).toEqual([false, true, true])
  })

  test('routes through a forwarding node in both directions', () => {
    const { describeRoute, canReach } = buildFixtureNetwork(
      exampleMesh(
        3,
        {
          1: { peers: { 2: { AllowedIPs: '10.20.1.12/32, 10.20.1.13/32' }, 3: undefined } },
          3: { peers: { 1: undefined, 2: { AllowedIPs: '10.20.1.12/32, 10.20.1.11/32' } } },
        },
        true,
      ),
    )
    expect(describeRoute('db1', 'db3')).toBe('db2')
    expect(canReach('db1', 'db3')).toBe(true)
  })

  test('assumes that a peer without a file is reachable', () => {
    const { network, describeRoute } = buildFixtureNetwork(
      exampleMesh(
        3,
        {
          1: { peers: { 3: { PublicKey: 'LOFi1XME2VLF0Kd4clTUOllBcf3q99O4E6h1U0mVxmQ=' } } },
          3: { interface: { Address: '{{ tunnel_address }}/24' } },
        },
        true,
      ),
    )
    expect(describeRoute('db1', 'db3')).toBe('underlay')
    expect(network.assumptions.join()).toContain('is not in these files')
  })

  test('uses the underlay for addresses outside every tunnel network', () => {
    const separateNetwork = exampleMesh(3, {}, true).replaceAll(
      /(Address|AllowedIPs) = 10\.20\.1\.1/g,
      '$1 = 10.99.0.1',
    )
    expect(buildFixtureNetwork(separateNetwork).describeRoute('db1', 'db2')).toBe('underlay')
  })

  test('has no network without WireGuard files', () => {
    expect(buildFixtureNetwork('#- cluster: 1x3').network).toBe(undefined)
  })
})

/** Expands the `cluster` shorthand of a fixture into node files, so that a test can edit them. */
const expandCluster = (text: string) =>
  text.replace(/^#- cluster: 1x(\d)\n/, (_, count) =>
    [...healthyCluster(1, Number(count))].map(([path, file]) => `#- ${path}\n${file}`).join(''),
  )
/** Replaces the private keys in example files with a hook that loads them, as recommended. */
const removePrivateKeys = (text: string) =>
  text.replaceAll(/^PrivateKey = .*$/gm, 'PostUp = wg set %i private-key /etc/wireguard/private.key')
const useHostPrefixes = (text: string) => text.replaceAll(/^(Address = .*)\/24$/gm, '$1/32')
const toIpv6 = (text: string) => text.replaceAll(/10\.20\.1\.1(\d)(?:\/32)?/g, 'fd00:20::1$1').replaceAll('/24', '/128')

describe('a tunnel address', () => {
  const missingTunnel = exampleMesh(3, { 1: { peers: { 3: undefined } }, 3: { peers: { 1: undefined } } }, true)
  test.each([
    ['in a network', missingTunnel],
    ['alone on its interface', useHostPrefixes(missingTunnel)],
    ['of IPv6', toIpv6(expandCluster(missingTunnel))],
    ['where no private key is in the files', removePrivateKeys(useHostPrefixes(missingTunnel))],
    ['without routes', useHostPrefixes(exampleMesh(3, { 1: { interface: { Table: 'off' }, peers: { 2: {} } } }, true))],
  ])('is reachable only through a tunnel: %s', (_, text) => {
    const { canReach, network } = buildFixtureNetwork(text)
    expect(canReach('db1', 'db3')).toBe(false)
    expect(canReach('db2', 'db3')).toBe(true)
    expect(network.assumptions.join()).not.toContain('reachable')
  })

  test('is reachable with Table = off when a hook adds the route', () => {
    const hook = 'ip route add 10.20.1.0/24 dev %i'
    const routed = exampleMesh(3, { 1: { interface: { Table: 'off', PostUp: hook } } }, true)
    expect(buildFixtureNetwork(useHostPrefixes(routed)).canReach('db1', 'db3')).toBe(true)
  })
})

describe('peers without private keys', () => {
  const wholeNetwork = { AllowedIPs: '10.20.1.0/24' }
  test.each([
    ['the address with host bits', { ...wholeNetwork, AllowedIPs: '10.20.1.12/24' }],
    ['the endpoint', { ...wholeNetwork, Endpoint: 'db2.example.org:51820' }],
    ['the comment', wholeNetwork],
  ])('are identified by %s', (clue, change) => {
    const mesh = exampleMesh(2, { 1: { peers: { 2: change } } }, true)
    const text = clue === 'the comment' ? mesh.replace('[Peer]', '# db2\n[Peer]') : mesh
    const { describeRoute, network } = buildFixtureNetwork(removePrivateKeys(text))
    expect([describeRoute('db1', 'db2'), describeRoute('db2', 'db1')]).toEqual(['tunnel', 'tunnel'])
    expect(network.assumptions.join()).toContain('by address, endpoint or comment')
  })
})

describe('a node is unreachable when', () => {
  const drop = 'iptables -A INPUT -i %i -p tcp --dport 7000 -j DROP'
  test.each([
    ['wg refuses its file', { peers: { 2: { PersistentKeepalive: '25s' } } }, 'rejected'],
    ['ip refuses its file', { interface: { MTU: '12' } }, 'rejected'],
    ['a hook drops the storage port', { interface: { PostUp: drop } }, 'storage port'],
    ['it cannot bind its address', { interface: { Address: '10.20.1.99/24' } }, 'listen address'],
  ])('%s', (_, change, assumption) => {
    const { canReach, network } = buildFixtureNetwork(exampleMesh(3, { 1: change }, true))
    expect([canReach('db1', 'db2'), canReach('db3', 'db1'), canReach('db2', 'db3')]).toEqual([false, false, true])
    expect(network.assumptions.join()).toContain(assumption)
  })

  test('another node has the same address', () => {
    const text = expandCluster(exampleMesh(3, {}, true)).replace(
      'listen_address: 10.20.1.13',
      'listen_address: 10.20.1.12',
    )
    const { canReach, network } = buildFixtureNetwork(text)
    expect([canReach('db1', 'db3'), canReach('db1', 'db2')]).toEqual([false, true])
    expect(network.assumptions.join()).toContain('same address')
  })

  test('it does not listen on its broadcast address', () => {
    const text = expandCluster(exampleMesh(3, {}, true)).replace(
      'listen_address: 10.20.1.13',
      'listen_address: 172.16.0.3\nbroadcast_address: 10.20.1.13',
    )
    expect(buildFixtureNetwork(text).canReach('db1', 'db3')).toBe(false)
    const listensOnBoth = text.replace('broadcast_address', 'listen_on_broadcast_address: true\nbroadcast_address')
    expect(buildFixtureNetwork(listensOnBoth).canReach('db1', 'db3')).toBe(true)
  })
})

describe('nodes behind gateways', () => {
  const files = healthyCluster(2, 2)
  const createGateway = (n: number, peer: number, hasEndpoint = true) =>
    `#- gw${n}/wg0.conf\n[Interface]\nPrivateKey = foretellExampleKeyOfDb${n}///////////////////A=\nAddress = 10.255.0.${n}/24\nListenPort = 51820\n[Peer]\nPublicKey = ${['aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=', 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8='][peer - 1]}\nAllowedIPs = 10.255.0.${peer}/32, 10.20.${peer}.0/24\n${hasEndpoint ? `Endpoint = 192.0.2.${peer}:51820\n` : ''}`
  const cluster = [...files].map(([path, text]) => `#- ${path}\n${text}`).join('')

  test('route through their gateway, and are cut off when its tunnel cannot come up', () => {
    const { describeRoute, canReach, network } = buildFixtureNetwork(
      `${cluster}${createGateway(1, 2)}${createGateway(2, 1)}`,
    )
    expect([describeRoute('db1', 'db3'), describeRoute('db4', 'db2'), describeRoute('db1', 'db2')]).toEqual([
      'gw1>gw2',
      'gw2>gw1',
      'underlay',
    ])
    expect(canReach('db1', 'db3')).toBe(true)
    expect(network.hosts.slice(4)).toEqual(['gw1', 'gw2'])
    expect(
      buildFixtureNetwork(`${cluster}${createGateway(1, 2, false)}${createGateway(2, 1, false)}`).canReach(
        'db1',
        'db3',
      ),
    ).toBe(false)
  })
})
