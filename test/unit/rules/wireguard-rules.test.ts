/**
 * Tests edge cases of the WireGuard and mesh rules: unknown values are not reported, and declarations in foretell.yaml
 * are respected.
 */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import {
  exampleHostConfig,
  exampleInterface,
  exampleKeys,
  exampleMesh,
  examplePeer,
} from '../../support/example-mesh.ts'

const listFindings = (group: string, text: string) =>
  getFindings(group, text).map(({ rule, severity }) => `${severity} ${rule}`)

describe('a single file', () => {
  test.each([
    ['{{ key }}', []],
    ['<PUBLIC_KEY>', []],
    ['YOUR_PUBLIC_KEY', []],
    ['notakey', ['error wireguard/unfilled-values']],
    ['kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8', ['error wireguard/refused-value']],
  ])('PublicKey = %s', (value, expected) => {
    expect(
      listFindings('wireguard', `#- wg0.conf\n${exampleInterface(1)}\n${examplePeer(2, { PublicKey: value })}`),
    ).toEqual(expected)
  })

  test('does not check a fragment as a complete file', () => {
    expect(listFindings('wireguard', `#- peers.conf\n${examplePeer(2)}`)).toEqual([])
    expect(listFindings('wireguard', `#- wg0.conf\n${examplePeer(2)}`)).toEqual(['error wireguard/missing-private-key'])
  })

  test('accepts a private key that a hook or script sets', () => {
    for (const hook of [
      'wg set %i private-key <(pass wg/db1)',
      '/etc/wireguard/keys.sh %i',
      'wg setconf %i /run/secret.conf',
    ])
      expect(
        listFindings(
          'wireguard/missing-private-key',
          `#- wg0.conf\n${exampleInterface(1, { PrivateKey: undefined, PostUp: hook })}`,
        ),
      ).toEqual([])
  })

  test('warns of a + before a prefix unless newer tools are declared', () => {
    const text = `#- wg0.conf\n${exampleInterface(1)}\n${examplePeer(2, { AllowedIPs: '+10.20.1.12/32' })}`
    expect(listFindings('wireguard', text)).toEqual(['warning wireguard/needs-newer-tools'])
    expect(listFindings('wireguard', `#- foretell.yaml\nwireguardTools: 1.0.20260223\n${text}`)).toEqual([])
  })

  test('reports that a declared underlay MTU is too small for IPv6', () => {
    const text = `#- wg0.conf\n${exampleInterface(1, { MTU: undefined, Address: 'fd00::1/64' })}`
    expect(listFindings('mtu', text)).toEqual([])
    expect(listFindings('mtu', `#- foretell.yaml\nnetwork:\n  underlayMtu: 1340\n${text}`)).toEqual([
      'warning mtu/loses-ipv6',
    ])
  })

  test('checks the file name only where wg-quick loads the file', () => {
    expect(
      listFindings('wireguard', `#- host/etc/wireguard/a-very-long-interface.conf\n${exampleInterface(1)}`),
    ).toEqual(['error wireguard/refused-value'])
    expect(listFindings('wireguard', `#- mesh/a-very-long-interface.conf\n${exampleInterface(1)}`)).toEqual([])
  })

  test('reports an unknown section as one finding', () => {
    expect(listFindings('wireguard', `#- wg0.conf\n[Interfaces]\nPrivateKey = x\nAddress = y\n`)).toEqual([
      'error wireguard/refused-line',
    ])
  })
})

describe('pairs of peers', () => {
  test('reports nothing for a working mesh', () => {
    for (const group of ['mesh', 'mtu', 'reach']) expect(listFindings(group, exampleMesh(4, {}, true))).toEqual([])
  })

  test('does not report a missing peer if a public key is a placeholder', () => {
    const templatedConfig = exampleHostConfig(2, 2).replace(/PublicKey = .*/, 'PublicKey = {{ db1_key }}')
    expect(
      listFindings('mesh', `#- db1/wg0.conf\n${exampleHostConfig(1, 2)}#- db2/wg0.conf\n${templatedConfig}`),
    ).toEqual([])
  })

  test('treats copies of a file as one host', () => {
    expect(
      listFindings(
        'mesh',
        `#- db1/wg0.conf\n${exampleHostConfig(1, 2)}#- backup/wg0.conf\n${exampleHostConfig(1, 2)}#- db2/wg0.conf\n${exampleHostConfig(2, 2)}`,
      ),
    ).toEqual([])
  })

  test('keeps two VPNs with the same addresses separate', () => {
    const unrelatedConfig = exampleHostConfig(3, 3, {
      peers: { 1: undefined, 2: { PublicKey: exampleKeys[3].public } },
      interface: { Address: '10.20.1.11/24' },
    })
    expect(
      listFindings(
        'mesh',
        `#- a/wg0.conf\n${exampleHostConfig(1, 2)}#- a/wg2.conf\n${exampleHostConfig(2, 2)}#- b/wg0.conf\n${unrelatedConfig}`,
      ),
    ).toEqual([])
  })

  test('allows a loopback endpoint if a comment names a local forwarder', () => {
    const forwarded = { 1: { peers: { 2: { Endpoint: '127.0.0.1:4000' } } } }
    expect(listFindings('mesh/unusable-endpoint', exampleMesh(2, forwarded))).toEqual(['info mesh/unusable-endpoint'])
    expect(
      listFindings(
        'mesh/unusable-endpoint',
        exampleMesh(2, forwarded).replace('Endpoint = 127', '# udp2raw\nEndpoint = 127'),
      ),
    ).toEqual([])
  })

  test('only informs of a port that may be forwarded', () => {
    expect(listFindings('mesh', exampleMesh(2, { 1: { peers: { 2: { Endpoint: '203.0.113.9:40000' } } } }))).toEqual([
      'info mesh/wrong-endpoint-port',
    ])
  })

  test('checks the MTU against the declared underlay MTU', () => {
    const networkConfig = '#- foretell.yaml\nnetwork:\n  underlayMtu: 1400\n'
    expect(listFindings('mtu', `${exampleMesh(2)}${networkConfig}`)).toEqual([
      'warning mtu/above-underlay',
      'warning mtu/above-underlay',
    ])
    expect(
      listFindings(
        'mtu',
        `${exampleMesh(2, { 1: { interface: { MTU: '1340' } }, 2: { interface: { MTU: '1320' } } })}${networkConfig}`,
      ),
    ).toEqual([])
  })

  test('an address missing from AllowedIPs supersedes the missing path', () => {
    const text = exampleMesh(2, { 1: { peers: { 2: { AllowedIPs: '10.20.1.22/32' } } } }, true)
    expect([...listFindings('mesh', text), ...listFindings('reach', text)]).toEqual(['error mesh/address-not-allowed'])
  })

  test('a wrong public key supersedes its consequences', () => {
    const text = exampleMesh(2, { 1: { peers: { 2: { PublicKey: exampleKeys[3].public } } } }, true)
    expect([...listFindings('mesh', text), ...listFindings('reach', text)]).toEqual(['error mesh/wrong-public-key'])
  })

  test('reports a private key used as a public key without showing it', () => {
    const [finding] = getFindings(
      'mesh/wrong-public-key',
      exampleMesh(2, { 1: { peers: { 2: { PublicKey: exampleKeys[1].private } } } }),
    )
    expect(finding!.message).toContain('private key')
    expect(finding!.message).not.toContain('foretell')
  })

  describe('without private keys in the files', () => {
    const keyFromHook = { PrivateKey: undefined, PostUp: 'wg set %i private-key /etc/wireguard/%i.key' }
    const meshWithoutKeys = (
      overrides: Record<number, { peers?: Record<number, Record<string, string | undefined> | undefined> }> = {},
    ) =>
      exampleMesh(
        3,
        Object.fromEntries(
          [1, 2, 3].map(n => [
            n,
            { interface: keyFromHook, ...(overrides[n]?.peers ? { peers: overrides[n].peers } : {}) },
          ]),
        ),
        true,
      )

    test('reports nothing for a working mesh', () => {
      for (const group of ['mesh', 'reach', 'wireguard']) expect(listFindings(group, meshWithoutKeys())).toEqual([])
    })

    test('reports warnings instead of errors, because peers are matched only by address', () => {
      expect(listFindings('mesh', meshWithoutKeys({ 2: { peers: { 1: undefined } } }))).toEqual([
        'warning mesh/one-sided-peer',
        'warning mesh/one-sided-peer',
      ])
      expect(
        listFindings(
          'mesh',
          meshWithoutKeys({
            1: { peers: { 2: { Endpoint: undefined } } },
            2: { peers: { 1: { Endpoint: undefined } } },
          }),
        ),
      ).toEqual(['warning mesh/endpoint-on-neither-side'])
    })

    test('allows an aggregate prefix to stand for the host', () => {
      expect(
        listFindings('mesh/one-sided-peer', meshWithoutKeys({ 2: { peers: { 1: { AllowedIPs: '10.20.1.8/30' } } } })),
      ).toEqual([])
    })
  })
})
