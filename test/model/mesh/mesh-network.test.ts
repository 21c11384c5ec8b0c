/**
 * Who reaches whom over tunnels: one hop, gateways, nodes behind gateways, what does not come up, what nobody knows.
 */
import { describe, expect, test } from 'vitest'
import { nodesTalk } from '../../../server/src/core/analysis/network/reach-after-loss.ts'
import { type Network, route } from '../../../server/src/core/analysis/network/reachability.ts'
import { wayBetween } from '../../../server/src/core/analysis/network/routes.ts'
import { projectCluster } from '../../../server/src/core/simulation/cluster-projection.ts'
import { snapshotOf } from '../../check.ts'
import { exampleMesh } from '../../example-mesh.ts'
import { healthyCluster, parseFixture } from '../../fixture.ts'

function networkOfFixture(text: string) {
  const [cluster] = snapshotOf(parseFixture(text)).clusters
  const { network, nodes } = projectCluster(cluster!)
  const index = (name: string) => nodes.findIndex(node => node.name === name)
  return {
    network: network as Network,
    talk: (a: string, b: string) =>
      nodesTalk({ network }, { hosts: new Set(), tunnels: new Set() }, index(a), index(b)),
    way: (a: string, b: string) => {
      const found = wayBetween(network!.routes, index(a), index(b))
      if (found >= 0) return network!.chains[found]!.via.map(host => network!.hosts[host]).join('>')
      return Object.entries(route).find(([, value]) => value === found)![0]
    },
  }
}

describe('a mesh of nodes', () => {
  test('has a tunnel for every pair', () => {
    const { network, way, talk } = networkOfFixture(exampleMesh(3, {}, true))
    expect([way('db1', 'db2'), way('db3', 'db1')]).toEqual(['tunnel', 'tunnel'])
    expect(talk('db1', 'db3')).toBe(true)
    expect(network.assuming).toEqual([])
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
  ])('loses the pair that %s', (_, changes) => {
    const { talk } = networkOfFixture(exampleMesh(3, changes as never, true))
    expect([talk('db1', 'db2'), talk('db1', 'db3'), talk('db2', 'db3')]).toEqual([false, true, true])
  })

  test('goes over a node that routes on, and back', () => {
    const { way, talk } = networkOfFixture(
      exampleMesh(
        3,
        {
          1: { peers: { 2: { AllowedIPs: '10.20.1.12/32, 10.20.1.13/32' }, 3: undefined } },
          3: { peers: { 1: undefined, 2: { AllowedIPs: '10.20.1.12/32, 10.20.1.11/32' } } },
        },
        true,
      ),
    )
    expect(way('db1', 'db3')).toBe('db2')
    expect(talk('db1', 'db3')).toBe(true)
  })

  test('a peer without a file here is taken at its word', () => {
    const { network, way } = networkOfFixture(
      exampleMesh(
        3,
        {
          1: { peers: { 3: { PublicKey: 'LOFi1XME2VLF0Kd4clTUOllBcf3q99O4E6h1U0mVxmQ=' } } },
          3: { interface: { Address: '{{ tunnel_address }}/24' } },
        },
        true,
      ),
    )
    expect(way('db1', 'db3')).toBe('underlay')
    expect(network.assuming.join()).toContain('is not in these files')
  })

  test('addresses outside every tunnel network go over the underlay', () => {
    const aside = exampleMesh(3, {}, true).replaceAll(/(Address|AllowedIPs) = 10\.20\.1\.1/g, '$1 = 10.99.0.1')
    expect(networkOfFixture(aside).way('db1', 'db2')).toBe('underlay')
  })

  test('without WireGuard files there is no network', () => {
    expect(networkOfFixture('#- cluster: 1x3').network).toBe(undefined)
  })
})

/** A mesh with the files of its nodes written out, so that a test can change them. */
const writtenOut = (text: string) =>
  text.replace(/^#- cluster: 1x(\d)\n/, (_, count) =>
    [...healthyCluster(1, Number(count))].map(([path, file]) => `#- ${path}\n${file}`).join(''),
  )
/** Example files with their keys loaded by a hook, as they should be. */
const withoutPrivateKeys = (text: string) =>
  text.replaceAll(/^PrivateKey = .*$/gm, 'PostUp = wg set %i private-key /etc/wireguard/private.key')
const withWholeMasks = (text: string) => text.replaceAll(/^(Address = .*)\/24$/gm, '$1/32')
const toIpv6 = (text: string) => text.replaceAll(/10\.20\.1\.1(\d)(?:\/32)?/g, 'fd00:20::1$1').replaceAll('/24', '/128')

describe('a tunnel address', () => {
  const hole = exampleMesh(3, { 1: { peers: { 3: undefined } }, 3: { peers: { 1: undefined } } }, true)
  test.each([
    ['in a network', hole],
    ['alone on its interface', withWholeMasks(hole)],
    ['of IPv6', toIpv6(writtenOut(hole))],
    ['where no private key is in the files', withoutPrivateKeys(withWholeMasks(hole))],
    ['without routes', withWholeMasks(exampleMesh(3, { 1: { interface: { Table: 'off' }, peers: { 2: {} } } }, true))],
  ])('is reached through a tunnel or not at all: %s', (_, text) => {
    const { talk, network } = networkOfFixture(text)
    expect(talk('db1', 'db3')).toBe(false)
    expect(talk('db2', 'db3')).toBe(true)
    expect(network.assuming.join()).not.toContain('reachable')
  })

  test('is reached without Table where a hook adds the route', () => {
    const hook = 'ip route add 10.20.1.0/24 dev %i'
    const routed = exampleMesh(3, { 1: { interface: { Table: 'off', PostUp: hook } } }, true)
    expect(networkOfFixture(withWholeMasks(routed)).talk('db1', 'db3')).toBe(true)
  })
})

describe('peers without private keys', () => {
  const anywhere = { AllowedIPs: '10.20.1.0/24' }
  test.each([
    ['the address with host bits', { ...anywhere, AllowedIPs: '10.20.1.12/24' }],
    ['the endpoint', { ...anywhere, Endpoint: 'db2.example.org:51820' }],
    ['the comment', anywhere],
  ])('are told by %s', (clue, change) => {
    const mesh = exampleMesh(2, { 1: { peers: { 2: change } } }, true)
    const text = clue === 'the comment' ? mesh.replace('[Peer]', '# db2\n[Peer]') : mesh
    const { way, network } = networkOfFixture(withoutPrivateKeys(text))
    expect([way('db1', 'db2'), way('db2', 'db1')]).toEqual(['tunnel', 'tunnel'])
    expect(network.assuming.join()).toContain('by address, endpoint or comment')
  })
})

describe('a proven fault cuts a node off', () => {
  const drop = 'iptables -A INPUT -i %i -p tcp --dport 7000 -j DROP'
  test.each([
    ['wg refuses its file', { peers: { 2: { PersistentKeepalive: '25s' } } }, 'rejected'],
    ['ip refuses its file', { interface: { MTU: '12' } }, 'rejected'],
    ['a hook drops the storage port', { interface: { PostUp: drop } }, 'storage port'],
    ['it cannot bind its address', { interface: { Address: '10.20.1.99/24' } }, 'listen address'],
  ])('%s', (_, change, words) => {
    const { talk, network } = networkOfFixture(exampleMesh(3, { 1: change }, true))
    expect([talk('db1', 'db2'), talk('db3', 'db1'), talk('db2', 'db3')]).toEqual([false, false, true])
    expect(network.assuming.join()).toContain(words)
  })

  test('its address is another node’s', () => {
    const text = writtenOut(exampleMesh(3, {}, true)).replace(
      'listen_address: 10.20.1.13',
      'listen_address: 10.20.1.12',
    )
    const { talk, network } = networkOfFixture(text)
    expect([talk('db1', 'db3'), talk('db1', 'db2')]).toEqual([false, true])
    expect(network.assuming.join()).toContain('same address')
  })

  test('it does not listen where others dial it', () => {
    const text = writtenOut(exampleMesh(3, {}, true)).replace(
      'listen_address: 10.20.1.13',
      'listen_address: 172.16.0.3\nbroadcast_address: 10.20.1.13',
    )
    expect(networkOfFixture(text).talk('db1', 'db3')).toBe(false)
    const both = text.replace('broadcast_address', 'listen_on_broadcast_address: true\nbroadcast_address')
    expect(networkOfFixture(both).talk('db1', 'db3')).toBe(true)
  })
})

describe('nodes behind gateways', () => {
  const files = healthyCluster(2, 2)
  const gateway = (n: number, other: number, endpoint = true) =>
    `#- gw${n}/wg0.conf\n[Interface]\nPrivateKey = foretellExampleKeyOfDb${n}///////////////////A=\nAddress = 10.255.0.${n}/24\nListenPort = 51820\n[Peer]\nPublicKey = ${['aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=', 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8='][other - 1]}\nAllowedIPs = 10.255.0.${other}/32, 10.20.${other}.0/24\n${endpoint ? `Endpoint = 192.0.2.${other}:51820\n` : ''}`
  const cluster = [...files].map(([path, text]) => `#- ${path}\n${text}`).join('')

  test('send over the one gateway that carries them, and no further than a broken tunnel', () => {
    const { way, talk, network } = networkOfFixture(`${cluster}${gateway(1, 2)}${gateway(2, 1)}`)
    expect([way('db1', 'db3'), way('db4', 'db2'), way('db1', 'db2')]).toEqual(['gw1>gw2', 'gw2>gw1', 'underlay'])
    expect(talk('db1', 'db3')).toBe(true)
    expect(network.hosts.slice(4)).toEqual(['gw1', 'gw2'])
    expect(networkOfFixture(`${cluster}${gateway(1, 2, false)}${gateway(2, 1, false)}`).talk('db1', 'db3')).toBe(false)
  })
})
