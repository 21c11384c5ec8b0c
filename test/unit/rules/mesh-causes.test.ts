/**
 * Tests edge cases of the WireGuard, mesh and seed rules: one root cause yields one finding, and fixes preserve what
 * the operator wrote.
 */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import {
  exampleFile,
  exampleHostConfig,
  exampleInterface,
  exampleMesh,
  examplePeer,
  setKeyHook,
} from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'

const listFindings = (group: string, text: string) =>
  getFindings(group, text).map(({ rule, severity }) => `${severity} ${rule}`)

/** Lists the rule ids of all errors and warnings, except those of security rules. */
const listProblemRules = (text: string) =>
  buildSnapshot(parseFixture(text))
    .findings.filter(({ severity, rule }) => /error|warning/.test(severity) && !rule.startsWith('security/'))
    .map(({ rule }) => rule)

const listFixTitles = (rule: string, text: string) =>
  listFixes(getFindings(rule, text)[0]!).map(({ title, safe }) => `${safe ? 'safe: ' : ''}${title}`)

describe('host bits in AllowedIPs', () => {
  test('reports one finding if they give several peers the same network', () => {
    const text = exampleFile(
      exampleInterface(1),
      examplePeer(2, { AllowedIPs: '10.20.1.12/24' }),
      examplePeer(3, { AllowedIPs: '10.20.1.13/24' }),
      examplePeer(4, { AllowedIPs: '10.20.1.14/24' }),
    )
    expect(listFindings('wireguard', text)).toEqual(['error wireguard/stolen-prefix'])
    expect(listFixTitles('wireguard/stolen-prefix', text)).toEqual([
      "Narrow each peer's AllowedIPs range to a single address",
    ])
  })

  test('offers the host address first, and no safe fix, for a host in the tunnel network', () => {
    const text = exampleFile(exampleInterface(1), examplePeer(2, { AllowedIPs: '10.20.1.12/24' }), examplePeer(3))
    expect(listFixTitles('wireguard/misread-value', text)).toEqual([
      'Replace with 10.20.1.12/32',
      'Replace with 10.20.1.0/24',
    ])
  })

  test('offers only the network for a sole peer, because it is a hub for the other hosts', () => {
    const text = exampleFile(exampleInterface(1), examplePeer(2, { AllowedIPs: '10.20.1.12/24' }))
    expect(listFixTitles('wireguard/misread-value', text)).toEqual(['Replace with 10.20.1.0/24'])
  })

  test('offers the network as a safe fix outside the tunnel network, because WireGuard reads it that way', () => {
    const text = exampleFile(exampleInterface(1), examplePeer(2, { AllowedIPs: '192.168.5.7/24' }))
    expect(listFixTitles('wireguard/misread-value', text)).toEqual([
      'safe: Replace with 192.168.5.0/24',
      'Replace with 192.168.5.7/32',
    ])
  })
})

test('offers the decimal address first for an address that is read as octal', () => {
  const text = exampleFile(exampleInterface(1), examplePeer(2, { Endpoint: '192.000.002.010:51820' }))
  expect(listFixTitles('wireguard/misread-value', text)).toEqual(['Replace with 192.0.2.10', 'Replace with 192.0.2.8'])
})

describe('unfilled values', () => {
  test.each([
    { PublicKey: 'SERVER_PUBLIC_KEY', Endpoint: 'hostname:port', AllowedIPs: 'x.x.x.x/32' },
    { PublicKey: '', Endpoint: 'SERVER_IP:PORT' },
  ])('reports %j as one finding', overrides => {
    expect(listFindings('wireguard', exampleFile(exampleInterface(1), examplePeer(2, overrides)))).toEqual([
      'error wireguard/unfilled-values',
    ])
  })

  test('offers a hook for a private key that was left out of the file', () => {
    const text = exampleFile(exampleInterface(1, { PrivateKey: '' }), examplePeer(2))
    expect(listFindings('wireguard', text)).toEqual(['info wireguard/unfilled-values'])
    expect(listFixTitles('wireguard/unfilled-values', text)).toEqual(['Set the private key with a PostUp hook'])
  })

  test('reports a mistyped value with a different rule', () => {
    const text = exampleFile(exampleInterface(1), examplePeer(2, { Endpoint: '192.0.2.2:51820x' }))
    expect(listFindings('wireguard', text)).toEqual(['error wireguard/refused-value'])
  })
})

describe('listen and broadcast addresses', () => {
  const onLan = (n: number, extraSettings = {}) => ({
    listen_address: `172.16.1.1${n}`,
    broadcast_address: `10.20.1.1${n}`,
    rpc_address: `172.16.1.1${n}`,
    ...extraSettings,
  })
  const files = (hook?: string) =>
    [1, 2]
      .map(n => `#- dc1/db${n}/wg0.conf\n${exampleHostConfig(n, 2, hook ? { interface: { PostUp: hook } } : {})}`)
      .join('')
  const cluster = (extraSettings = {}, hook?: string) =>
    exampleCluster('1x2', { 'dc1/db1': onLan(1, extraSettings), 'dc1/db2': onLan(2, extraSettings) }, files(hook))

  test('reports one finding for all nodes that do not listen on their broadcast address', () => {
    expect(listFindings('reach', cluster())).toEqual(['error reach/nobody-listens'])
    expect(listFindings('reach', cluster({ listen_on_broadcast_address: 'true' }))).toEqual([])
  })

  test('does not report nodes whose hook may forward the packets', () => {
    const hook = 'iptables -t nat -A PREROUTING -i %i -p tcp --dport 7000 -j DNAT --to-destination 172.16.1.11'
    expect(listFindings('reach/nobody-listens', cluster({}, hook))).toEqual([])
  })
})

describe('endpoints', () => {
  const acrossDatacenters = (overrides: Parameters<typeof exampleMesh>[1]) =>
    `#- cluster: 2x2\n${exampleMesh(4, overrides)
      .replace(/#- db([34])/g, '#- dc2/db$1')
      .replace(/#- db/g, '#- dc1/db')}`

  test("reports an address in another datacenter's private network as unreachable", () => {
    const text = acrossDatacenters({ 1: { peers: { 4: { Endpoint: '172.19.0.1:51822' } } } })
    expect(listFindings('mesh', text)).toEqual(['warning mesh/endpoint-out-of-reach'])
    expect(listFixTitles('mesh/endpoint-out-of-reach', text)).toEqual(['Set Endpoint to 192.0.2.4:51820'])
  })

  test('reports a container bridge address, even if several hosts use it', () => {
    const bridge = { peers: { 4: { Endpoint: '172.19.0.1:51822' } } }
    const findings = listFindings('mesh', acrossDatacenters({ 1: bridge, 2: bridge }))
    expect([...new Set(findings)]).toEqual(['warning mesh/endpoint-out-of-reach'])
  })

  test('allows private addresses if the datacenters share a private network', () => {
    const peered = { 3: { Endpoint: '192.168.5.3:51820' }, 4: { Endpoint: '192.168.5.4:51820' } }
    expect(listFindings('mesh/endpoint-out-of-reach', acrossDatacenters({ 1: { peers: peered } }))).toEqual([])
  })
})

test('reports a duplicate tunnel address once, on the host whose cassandra.yaml has another address', () => {
  const text = exampleMesh(3, { 2: { interface: { Address: '10.20.1.13/24' } } }, true)
  expect(listProblemRules(text)).toEqual(['mesh/duplicate-address'])
  expect(listFixTitles('mesh/duplicate-address', text)).toEqual(['Change the address to 10.20.1.12/24'])
  expect(getFindings('mesh/duplicate-address', text)[0]!.span.file.path).toBe('dc1/db2/wg0.conf')
})

test('the fix for a commented-out rackdc file takes both values from the comments', () => {
  const text = exampleCluster('1x3', {}, '#- dc1/db3/cassandra-rackdc.properties\n#dc=dc1\n#rack=r3\n')
  expect(listFindings('snitch', text)).toEqual(['error snitch/missing-dc-or-rack'])
  expect(listFixTitles('snitch/missing-dc-or-rack', text)).toEqual([
    'Add dc=dc1 and rack=r3 (only if db3 last ran with dc1 and r3, or its data directory is empty)',
  ])
})

describe('a container with CASSANDRA_DC', () => {
  const service = (environment: string, extraFields = '') =>
    `#- docker-compose.yml\nservices:\n  db1:\n    image: cassandra:4.1\n${extraFields}    environment:\n${environment}`

  test('is reported if SimpleSnitch ignores the variable', () => {
    expect(listFindings('snitch', service('      CASSANDRA_DC: fra\n'))).toEqual(['info snitch/file-ignored'])
  })

  test.each([
    ['      CASSANDRA_DC: fra\n      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch\n', ''],
    ['      CASSANDRA_DC: fra\n      CASSANDRA_ENDPOINT_SNITCH:\n', ''],
    ['      CASSANDRA_DC: fra\n', '    env_file: cassandra.env\n'],
    ['      CASSANDRA_DC: datacenter1\n', ''],
    ['      CASSANDRA_DC: fra\n', '    volumes: [./cassandra.yaml:/etc/cassandra/cassandra.yaml]\n'],
  ])('is not reported with %j if the result is correct or unknown', (environment, extraFields) => {
    expect(listFindings('snitch', service(environment, extraFields))).toEqual([])
  })
})

describe('seeds', () => {
  test('reports one finding for nodes that list themselves next to the common seed', () => {
    const seedsWithSelf = (n: number) => ({ seeds: `"10.20.1.11,10.20.1.1${n}"` })
    const text = exampleCluster('1x5', {
      'dc1/db1': { seeds: '"10.20.1.11"' },
      'dc1/db2': seedsWithSelf(2),
      'dc1/db3': seedsWithSelf(3),
      'dc1/db4': seedsWithSelf(4),
      'dc1/db5': seedsWithSelf(5),
    })
    expect(listFindings('seeds', text)).toEqual(['warning seeds/lists-differ'])
  })

  test('reports auto_bootstrap: false on a new node in a datacenter that has data', () => {
    const text = exampleCluster(
      '1x3',
      { 'dc1/db3': { auto_bootstrap: 'false' } },
      '#- foretell.yaml\nnodes: { db3: { state: new } }\n',
    )
    expect(listFindings('seeds/auto-bootstrap-off', text)).toHaveLength(1)
  })
})

test('matches hosts in any folder by address if a hook sets the key', () => {
  const keyFromHook = { PrivateKey: undefined, PostUp: setKeyHook }
  const mesh = exampleMesh(2, { 2: { interface: keyFromHook, peers: { 1: undefined } } })
  const inBothFiles = ['warning mesh/one-sided-peer', 'warning mesh/one-sided-peer']
  expect(listFindings('mesh', mesh)).toEqual(inBothFiles)
  const unrelatedFolders = mesh.replace('#- db2/wg0.conf', '#- vpn/other/wg0.conf')
  expect(listFindings('mesh', unrelatedFolders)).toEqual(inBothFiles)
})
