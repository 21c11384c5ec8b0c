/** A fault in a WireGuard file counts without real keys, and without the files of the other hosts. */
import { describe, expect, test } from 'vitest'
import { type Files, forHosts, open } from '../../support/cluster-layouts.ts'
import {
  deployWithAnsible,
  design,
  getNodeResult,
  hostFolders,
  listFindings,
  oneHost,
  passesGate,
  run,
  statedAddresses,
  stateNodes,
} from './workspaces.ts'

const keyOf = (host: number): string => `${'BCDE'[host]!.repeat(42)}A=`

interface Tunnel {
  readonly key?: (peer: number) => string
  readonly range?: (peer: number) => string
  readonly line?: string
  readonly more?: string
}

function writeTunnel(host: number, { key = keyOf, range = peer => `10.7.0.${peer}/32`, line = '', more = '' }: Tunnel) {
  const peers = [1, 2, 3]
    .filter(peer => peer !== host)
    .map(peer => `[Peer]\nPublicKey = ${key(peer)}\nAllowedIPs = ${range(peer)}\nEndpoint = 203.0.113.${peer}:51820\n`)
  return `[Interface]\nPrivateKey = <secret>\nAddress = 10.7.0.${host}/24\nListenPort = 51820\nMTU = 1420\n${line}\n${peers.join('')}${more}`
}

const onOneHost = (tunnel: Tunnel): Files => ({ ...oneHost, 'etc/wireguard/wg0.conf': writeTunnel(1, tunnel) })
const onAllHosts = (getTunnel: (host: number) => Tunnel): Files => ({
  ...hostFolders,
  ...forHosts(design, ({ name }) => {
    const host = Number(name.at(-1))
    return { [`${name}/wg0.conf`]: writeTunnel(host, getTunnel(host)) }
  }),
})

describe('peers without real keys that share one range', () => {
  const range = () => '10.7.0.0/24'
  const template = `[Interface]
PrivateKey = {{ lookup('env', 'KEY') }}
Address = {{ ansible_host }}/24
ListenPort = 51820
{% for host in groups['ring'] if host != inventory_hostname %}
[Peer]
PublicKey = {{ hostvars[host].generated.stdout }}
AllowedIPs = 10.7.0.0/24
Endpoint = {{ host }}.example.org:51820
{% endfor %}
`
  const workspaces = {
    'one word for every key': onAllHosts(() => ({ range, key: () => 'REDACTED' })),
    'variables, on one host': onOneHost({ range, key: peer => `\${KEY_${peer}}` }),
    'keys that Ansible generates': deployWithAnsible(design.seeds, template),
  }

  test.each(Object.entries(workspaces))('%s', async (_, files) => {
    expect(listFindings(files)).toContain('error wireguard/stolen-prefix')
    expect(listFindings(files).join()).not.toMatch(/reach\//)
    expect(await run('check --verbose', files)).not.toMatch(/to the AllowedIPs of peer|as a peer for/)
    expect(getNodeResult(files)).not.toBe('ok')
  })

  test('a range for each peer is no fault', () => {
    const files = onAllHosts(() => ({ key: () => 'REDACTED' }))
    expect(listFindings(files)).not.toContain('error wireguard/stolen-prefix')
  })
})

describe.each([
  ['listed by address', statedAddresses, '10.7.0.2'],
  ['counted', stateNodes('{ nodes: 3, racks: 3 }'), 'turku-2'],
])('one host has files, and the others are %s', (_, stated, lost) => {
  const laptop = (address: string) => `[Peer]\nPublicKey = ${keyOf(0)}\nAllowedIPs = ${address}/32\n`

  test.each<[string, Tunnel]>([
    ['one key for two peers', { key: () => keyOf(2) }],
    ['an unknown setting', { line: 'KeepAlive = 25' }],
    ['a truncated key', { key: peer => keyOf(peer).slice(peer === 3 ? 2 : 0) }],
    ['one range for two peers', { range: () => '10.7.0.0/24' }],
  ])('%s closes the gate, and gives no OK', (_, tunnel) => {
    const files = { ...onOneHost(tunnel), ...stated }
    const { gate } = open(files).simulate({ lose: [lost], failOnOutage: true, allUp: true })
    expect(gate!.passed).toBe(false)
    expect(gate!.reasons.filter(reason => reason.includes('error in the WireGuard file'))).toHaveLength(1)
    expect(getNodeResult(files)).not.toBe('ok')
  })

  test.each<[string, Tunnel]>([
    ['real keys', {}],
    ['one word for every key', { key: () => 'REDACTED' }],
    ['one placeholder for every key', { key: () => '<public key>' }],
    ['names in place of keys', { key: peer => `DB${peer}_PUBLIC_KEY` }],
    ['one key for two laptops', { more: laptop('10.9.0.1') + laptop('10.9.0.2') }],
  ])('%s leave it open', (_, tunnel) => {
    expect(passesGate({ ...onOneHost(tunnel), ...stated }, lost)).toBe(true)
  })

  test('blanked keys that are reported as an error close it', () => {
    const files = { ...onOneHost({ key: peer => `[pk_${peer}]` }), ...stated }
    expect(listFindings(files)).toContain('error wireguard/unfilled-values')
    expect(passesGate(files, lost)).toBe(false)
  })
})

test('a rejected file counts beside assumed nodes, unless Cassandra does not use its tunnel', async () => {
  const broken = onOneHost({ line: 'KeepAlive = 25' })
  const text = await run('resilience', broken)
  expect(text).toContain('an error in the WireGuard file of')
  expect(text).not.toContain('<RACK>')
  expect(getNodeResult(broken)).not.toBe('ok')

  const forAdmins = broken['etc/wireguard/wg0.conf']!.replaceAll('10.7.0.', '172.29.0.')
  expect(getNodeResult({ ...broken, ...statedAddresses, 'etc/wireguard/wg0.conf': forAdmins })).toBe('ok')
})

describe('a preshared key from a hook', () => {
  const setKey = (peer: string) => `PostUp = wg set %i peer ${peer} preshared-key /etc/wireguard/psk`
  const withHooks = (lines: Record<number, string>, key = keyOf): Files => ({
    ...onAllHosts(host => ({ line: lines[host] ?? '', key })),
    ...statedAddresses,
  })
  const mismatch = /mesh\/preshared-key-mismatch/

  test.each([
    [
      'among other commands',
      withHooks({ 3: `${setKey(keyOf(1))}; wg set %i peer ${keyOf(2)} persistent-keepalive 25` }),
    ],
    ['for a placeholder', withHooks({ 1: setKey('<db3>') }, peer => `<db${peer}>`)],
  ])('on one side, %s', (_, files) => {
    expect(listFindings(files).filter(finding => mismatch.test(finding))).toHaveLength(1)
    expect(passesGate(files, '10.7.0.2')).toBe(false)
  })

  test('for every peer of one host', () => {
    const loop = 'PostUp = for p in $(wg show %i peers); do wg set %i peer $p preshared-key /etc/wireguard/psk; done'
    expect(passesGate(withHooks({ 1: loop }), '10.7.0.2')).toBe(false)
    expect(passesGate(withHooks({ 1: loop, 2: loop, 3: loop }), '10.7.0.2')).toBe(true)
  })

  test.each([
    ['a hook', setKey(keyOf(1))],
    ['a script', 'PostUp = /etc/wireguard/load-keys.sh'],
  ])('with %s on the other side', (_, line) => {
    const files = withHooks({ 1: setKey(keyOf(3)), 3: line })
    expect(listFindings(files).join()).not.toMatch(mismatch)
    expect(passesGate(files, '10.7.0.2')).toBe(true)
  })
})
