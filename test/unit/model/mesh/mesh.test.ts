/** Tests building meshes from WireGuard files: peer resolution, host names, and what remains unknown. */
import { x25519 } from '@noble/curves/ed25519.js'
import { describe, expect, test } from 'vitest'
import { buildMeshes } from '../../../../server/src/core/model/mesh/build-mesh.ts'
import { listStandaloneMeshes } from '../../../../server/src/core/model/mesh/standalone-meshes.ts'
import type { ProjectConfig } from '../../../../server/src/core/project-config/project-config.ts'
import { derivePublicKey } from '../../../../server/src/core/syntax/wireguard/keys.ts'
import { parseWireGuard } from '../../../../server/src/core/syntax/wireguard/parser.ts'

const emptyConfig = {
  nodes: new Map(),
  datacenters: new Map(),
  clusters: new Map(),
  links: [],
} as unknown as ProjectConfig

/** Derives a valid but insecure key from a number. */
function createTestKey(seed: number): string {
  return Buffer.from(Array.from({ length: 32 }, (_, i) => (seed * 37 + i * 11 + (seed ^ i)) & 255)).toString('base64')
}

function buildTestMeshes(files: Record<string, string>) {
  return buildMeshes(
    Object.entries(files).map(([path, text]) => parseWireGuard({ path, text })),
    [],
    emptyConfig,
  )
}

const createInterface = (keySeed: number, address: string, ...peers: (readonly [number, string])[]) =>
  [
    `[Interface]\nPrivateKey = ${createTestKey(keySeed)}\nAddress = ${address}/24`,
    ...peers.map(
      ([key, prefix]) => `[Peer]\nPublicKey = ${derivePublicKey(createTestKey(key))}\nAllowedIPs = ${prefix}`,
    ),
  ].join('\n')

describe('public keys', () => {
  test('are derived with X25519', () => {
    for (let seed = 0; seed < 20; seed++) {
      const secret = createTestKey(seed)
      expect(derivePublicKey(secret)).toBe(
        Buffer.from(x25519.getPublicKey(Buffer.from(secret, 'base64'))).toString('base64'),
      )
    }
    expect(derivePublicKey('short')).toBe(undefined)
  })
})

describe('meshes', () => {
  test('resolve a peer to the file with the matching private key', () => {
    const [mesh, ...others] = buildTestMeshes({
      'hosts/db1/wg0.conf': createInterface(1, '10.0.0.1', [2, '10.0.0.2/32'], [3, '10.0.0.3/32']),
      'hosts/db2/wg0.conf': createInterface(2, '10.0.0.2', [1, '10.0.0.1/32']),
      'elsewhere/wg0.conf': createInterface(9, '10.0.0.9'),
    })
    expect(others.map(({ hosts }) => hosts.map(({ name }) => name))).toEqual([['db1', 'db2']])
    expect(mesh!.hosts.map(({ name }) => name)).toEqual(['elsewhere'])
    const [db1] = others[0]!.interfaces
    expect(
      db1!.peers.map(({ remote, matchedBy, reverse }) => [remote?.host.name, matchedBy, reverse !== undefined]),
    ).toEqual([
      ['db2', 'key', true],
      [undefined, undefined, false],
    ])
    expect(others[0]!.tunnels).toHaveLength(1)
  })

  test('resolve peers by address within one directory tree when there are no private keys', () => {
    const createKeylessInterface = (address: string, peer: string, key: number) =>
      `[Interface]\nAddress = ${address}/24\nPostUp = wg set %i private-key /etc/wireguard/key\n[Peer]\nPublicKey = ${derivePublicKey(createTestKey(key))}\nAllowedIPs = ${peer}/32`
    const meshes = buildTestMeshes({
      'prod/db1/wg0.conf': createKeylessInterface('10.0.0.1', '10.0.0.2', 2),
      'prod/db2/wg0.conf': createKeylessInterface('10.0.0.2', '10.0.0.1', 1),
      'staging/db2/wg0.conf': createKeylessInterface('10.0.0.2', '10.0.0.1', 1),
    })
    expect(meshes.map(({ hosts }) => hosts.map(({ name }) => name))).toEqual([['db1', 'db2'], ['db2']])
    expect(meshes[0]!.interfaces[0]!.peers[0]!.matchedBy).toBe('likely')
  })

  test('treat the interfaces in one folder as one host unless they are peers of each other', () => {
    const [mesh] = buildTestMeshes({
      'gw1/etc/wireguard/wg0.conf': createInterface(1, '10.0.0.1', [3, '10.0.0.3/32']),
      'gw1/etc/wireguard/wg-dc2.conf': createInterface(2, '10.1.0.1', [3, '10.1.0.3/32']),
      'db3/wg0.conf': createInterface(3, '10.0.0.3', [1, '10.0.0.1/32'], [2, '10.1.0.1/32']),
    })
    expect(
      mesh!.hosts.map(({ name, interfaces }) => `${name}:${interfaces.map(iface => iface.interfaceName)}`),
    ).toEqual(['db3:wg0', 'gw1:wg-dc2,wg0'])
    const [peeredMesh] = buildTestMeshes({
      'lab/wg0.conf': createInterface(1, '10.0.0.1', [2, '10.0.0.2/32']),
      'lab/wg1.conf': createInterface(2, '10.0.0.2', [1, '10.0.0.1/32']),
    })
    expect(peeredMesh!.hosts.map(({ name }) => name)).toEqual(['wg0', 'wg1'])
  })

  test('record a peer with a known address but an unknown key as misdirected', () => {
    const [mesh] = buildTestMeshes({
      'hosts/db1/wg0.conf': createInterface(1, '10.0.0.1', [7, '10.0.0.2/32']),
      'hosts/db2/wg0.conf': createInterface(2, '10.0.0.2', [1, '10.0.0.1/32']),
    })
    expect(
      mesh!.misdirectedPeers.map(({ peer, intended, reason }) => [peer.iface.host.name, intended.host.name, reason]),
    ).toEqual([['db1', 'db2', 'address']])
  })

  test('assign a duplicate prefix to the last peer', () => {
    const [mesh] = buildTestMeshes({
      'wg0.conf': createInterface(1, '10.0.0.1', [2, '10.9.0.1/16'], [3, '10.9.0.0/16, 10.8.0.0/16']),
    })
    expect(mesh!.interfaces[0]!.peers.map(({ prefixes }) => prefixes.map(({ isOverridden }) => isOverridden))).toEqual([
      [true],
      [false, false],
    ])
  })

  test('include the addresses that hooks add to the interface', () => {
    const [mesh] = buildTestMeshes({
      'wg0.conf':
        '[Interface]\nPostUp = /sbin/ip addr add dev %i 10.77.0.1/32 peer 10.77.0.2/32\nPostUp = ip -6 a add fd00::1/64 dev eth0\n',
    })
    expect(mesh!.interfaces[0]!.addresses.map(({ network }) => network.length)).toEqual([32])
  })
})

describe('a key that two hosts have', () => {
  const createHub = (key: number, ...spokes: readonly number[]) =>
    createInterface(key, '10.0.0.1', ...spokes.map(spoke => [spoke, `10.0.0.${spoke}/32`] as const))
  const createSpoke = (key: number, hub: number) => createInterface(key, `10.0.0.${key}`, [hub, '10.0.0.0/24'])
  const office = { 'office/hub/wg0.conf': createHub(1, 2), 'office/a/wg0.conf': createSpoke(2, 1) }

  test.each<readonly [string, Record<string, string>, readonly string[]]>([
    [
      'in alternative setups',
      { 'travel/hub/wg0.conf': createHub(1, 3), 'travel/b/wg0.conf': createSpoke(3, 1) },
      ['2/2', '2/2'],
    ],
    [
      'in setups that list a host whose file is in only one of them',
      {
        'office/hub/wg0.conf': createHub(1, 2, 3),
        'office/b/wg0.conf': createSpoke(3, 1),
        'travel/hub/wg0.conf': createHub(1, 2, 3),
        'travel/a/wg0.conf': createSpoke(2, 1),
      },
      ['3/3', '2/2'],
    ],
    ['in one mesh', { 'travel/b/wg0.conf': createSpoke(2, 1) }, ['3/2']],
    [
      'in two sites of one mesh',
      {
        'travel/b/wg0.conf': createInterface(2, '10.0.0.3', [1, '10.0.0.1/32'], [4, '10.0.0.4/32']),
        'travel/c/wg0.conf': createSpoke(4, 2),
      },
      ['4/3'],
    ],
    [
      'as the gateways between two sites',
      { 'travel/hub/wg0.conf': createHub(1, 1, 3), 'travel/b/wg0.conf': createSpoke(3, 1) },
      ['4/3'],
    ],
  ])('%s', (_, files, hostsAndKeys) => {
    const meshes = buildTestMeshes({ ...office, ...files })
    expect(meshes.map(mesh => `${mesh.interfaces.length}/${mesh.interfacesByKey.size}`)).toEqual(hostsAndKeys)
    for (const { interfaces } of meshes)
      expect(interfaces).toEqual(
        expect.arrayContaining(interfaces.flatMap(({ peers }) => peers.flatMap(peer => peer.remote ?? []))),
      )
    expect(listStandaloneMeshes({ meshes, clusters: [] })).toHaveLength(meshes.length)
  })
})
