/** Tests WireGuard interfaces that systemd-networkd and netplan manage: their routes, findings, fixes and edits. */

import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { expandOccurrences, formatHelp, formatMessage, listFixes } from '../../../server/src/core/findings/finding.ts'
import { formatIpPrefix } from '../../../server/src/core/ip/ip-network.ts'
import { listInterfaceRoutes } from '../../../server/src/core/model/mesh/mesh-routes.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleInterface, exampleKeys, examplePeer } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../cli/run-command.ts'

const others = (n: number) => [1, 2, 3].filter(other => other !== n)
const networkd = (n: number, folder = `db${n}/etc/systemd/network`) => `#- ${folder}/50-wg0.netdev
[NetDev]
Name=wg0
Kind=wireguard
MTUBytes=1420

[WireGuard]
PrivateKey=${exampleKeys[n - 1]!.private}
ListenPort=51820
${others(n)
  .map(
    other => `
[WireGuardPeer]
PublicKey=${exampleKeys[other - 1]!.public}
AllowedIPs=10.20.1.1${other}/32
Endpoint=192.0.2.${other}:51820
PersistentKeepalive=25
`,
  )
  .join('')}#- ${folder}/50-wg0.network
[Match]
Name=wg0

[Network]
Address=10.20.1.1${n}/24
`
const netplanPeer = (n: number) => `        - keys:
            public: "${exampleKeys[n - 1]!.public}"
          allowed-ips: [10.20.1.1${n}/32]
          endpoint: 192.0.2.${n}:51820
          keepalive: 25
`
const netplan = (n: number, folder = `db${n}/etc/netplan`) => `#- ${folder}/60-wg0.yaml
network:
  version: 2
  tunnels:
    wg0:
      mode: wireguard
      key: ${exampleKeys[n - 1]!.private}
      port: 51820
      mtu: 1420
      addresses:
        - 10.20.1.1${n}/24
      peers:
${others(n).map(netplanPeer).join('')}  ethernets:
    eth0:
      addresses: [192.0.2.${n}/24]
`
const wgQuick = `#- db3/wg0.conf\n${exampleInterface(3)}${examplePeer(1)}${examplePeer(2)}`
const mixed = networkd(1) + netplan(2) + wgQuick

function edit(text: string, from: string, to: string): string {
  expect(text).toContain(from)
  return text.replace(from, to)
}
const editNetworkd = (from: string, to: string) => edit(networkd(1), from, to) + netplan(2) + wgQuick
const editNetplan = (from: string, to: string) => networkd(1) + edit(netplan(2), from, to) + wgQuick

const load = (text: string) => buildSnapshot(parseFixture(text))
const listProblems = (snapshot: ReturnType<typeof load>) =>
  snapshot.findings.flatMap(expandOccurrences).filter(({ rule }) => rule !== 'security/committed-key')
const listRoutes = (text: string) => listInterfaceRoutes(load(text).meshes[0]!.interfaces[0]!).map(formatIpPrefix)
const listGaps = (text: string) => load(text).coverage.notAnalyzed.map(({ reason }) => reason)

test('the three formats form one mesh without findings', () => {
  const snapshot = load(mixed)
  expect(snapshot.meshes.map(({ hosts, tunnels }) => [hosts.map(({ name }) => name), tunnels.length])).toEqual([
    [['db1', 'db2', 'db3'], 3],
  ])
  expect(listProblems(snapshot)).toEqual([])
  expect(snapshot.coverage.complete).toBe(true)
})

test('the files belong to the node in their folder', () => {
  const { nodes, findings } = load(
    `#- cluster: 1x3\n${networkd(1, 'dc1/db1')}${netplan(2, 'dc1/db2')}${networkd(3, 'dc1/db3')}`,
  )
  expect(nodes[0]!.files.map(({ path }) => path)).toContain('dc1/db1/50-wg0.network')
  expect(nodes.map(({ wireguard }) => wireguard.length)).toEqual([1, 1, 1])
  expect(findings.filter(({ rule }) => /^(?:mesh|reach|wireguard)\//.test(rule))).toEqual([])
})

test('the files of several hosts can share a folder', () => {
  const text = [1, 2, 3].map(n => networkd(n, 'vpn').replaceAll('50-wg0', `50-db${n}`)).join('')
  expect(
    load(text).meshes[0]!.hosts.map(({ name, interfaces }) => `${name} ${interfaces[0]!.addresses.length}`),
  ).toEqual(['db1 1', 'db2 1', 'db3 1'])
})

test('the files of other devices are not configuration', () => {
  const text =
    '#- br0.netdev\n[NetDev]\nName=br0\nKind=bridge\n#- eth0.network\n[Match]\nName=eth0\n#- netplan/a.yaml\nnetwork: {}\n'
  expect([...load(text).parsed.values()].map(({ kind }) => kind)).toEqual(Array(3).fill('unrecognised'))
})

describe('routes', () => {
  const peers = ['10.20.1.12/32', '10.20.1.13/32']
  const address = 'Address=10.20.1.11/24'
  test.each<[string, string, string[]]>([
    [address, address, ['10.20.1.0/24']],
    ['ListenPort', 'RouteTable=main\nListenPort', ['10.20.1.0/24', ...peers]],
    ['Endpoint=192.0.2.3', 'RouteTable=254\nEndpoint=192.0.2.3', ['10.20.1.0/24', peers[1]!]],
    [address, `${address}\n[Route]\nDestination=10.30.0.0/16`, ['10.20.1.0/24', '10.30.0.0/16']],
    [address, `${address}\n[Route]\nDestination=10.30.0.0/16\nType=blackhole`, ['10.20.1.0/24']],
    [address, `${address}\nGateway=10.20.1.12`, ['10.20.1.0/24', '0.0.0.0/0']],
    [address, `[Address]\n${address}\nAddPrefixRoute=no`, ['10.20.1.11/32']],
    [address, '[Address]\nAddress=10.20.1.11/32\nPeer=10.20.1.12/32', ['10.20.1.11/32', peers[0]!]],
    ['[Match]\nName=wg0', '[Match]\nName=eth0 w?*\nType=wireguard', ['10.20.1.0/24']],
  ])('of systemd-networkd (%#)', (from, to, routes) => expect(listRoutes(edit(networkd(1), from, to))).toEqual(routes))

  test('drop-ins add peers and routes, and override values', () => {
    const folder = 'db1/etc/systemd/network'
    const text = `${networkd(1)}#- ${folder}/50-wg0.netdev.d/db4.conf
[WireGuard]
ListenPort=51821
[WireGuardPeer]
PublicKey=${exampleKeys[3].public}
AllowedIPs=10.20.1.14/32 \\
# the office
  10.40.0.0/24
#- ${folder}/50-wg0.network.d/office.conf
[Route]
Destination=10.40.0.0/24
`
    const snapshot = load(text)
    const { file, peers } = snapshot.meshes[0]!.interfaces[0]!
    expect(file.interface.listenPort).toMatchObject({ value: 51821 })
    expect(peers.map(({ prefixes }) => prefixes.length)).toEqual([2, 1, 1])
    expect(listRoutes(text)).toEqual(['10.20.1.0/24', '10.40.0.0/24'])
    expect(listProblems(snapshot)).toEqual([])
  })

  test('another file of a netplan folder extends the tunnel', () => {
    const extension =
      '#- db2/etc/netplan/70-routes.yaml\nnetwork:\n  tunnels:\n    wg0:\n      routes: [{to: 10.30.0.0/16}]\n'
    expect(listRoutes(netplan(2) + extension)).toEqual(['10.20.1.0/24', '10.30.0.0/16'])
  })
})

test.each([
  [editNetworkd('[Match]\nName=wg0', '[Match]\nName=!wg*'), 'No .network file'],
  [editNetworkd('ListenPort', 'RouteTable=1000\nListenPort'), 'policy routing'],
  [editNetplan('  version: 2', '  renderer: NetworkManager'), 'NetworkManager'],
  [editNetplan('      port', '      routing-policy: []\n      port'), 'policy routing'],
  ['#- wg0.netdev.d/peer.conf\n[WireGuardPeer]\n', 'drop-in'],
  ['#- templates/peer.j2\n[WireGuardPeer]\nPublicKey={{ key }}\n', 'template'],
  ['#- wg0.netdev\n$ANSIBLE_VAULT;1.1;AES256\n6162\n', 'encrypted'],
])('what is not modeled is listed, and causes no finding (%#)', (text, reason) => {
  expect(listGaps(text)).toEqual([expect.stringContaining(reason)])
  expect(listProblems(load(text)).filter(({ rule }) => !rule.startsWith('syntax/'))).toEqual([])
})

const [keepalive, db1Key] = ['          keepalive: 25\n', exampleKeys[0].private]

/** Each fault has the rule that reports it, the text that it is reported at, and a part of the message. */
const faults: readonly (readonly [string, string, string, string])[] = [
  [
    editNetworkd('1.11/24', '1.11/32'),
    'mesh/missing-route',
    '10.20.1.12/32',
    'Add [Route] sections to the .network file',
  ],
  [editNetplan('1.12/24', '1.12/32'), 'mesh/missing-route', '10.20.1.11/32', '`routes`'],
  [editNetworkd('=10.20.1.13/32', '=10.20.1.12/32'), 'wireguard/stolen-prefix', '10.20.1.12/32', 'first peer'],
  [editNetworkd('=10.20.1.13/32', '=10.20.1.14/32'), 'mesh/address-not-allowed', '10.20.1.14/32', 'AllowedIPs'],
  [editNetplan('[10.20.1.13/32]', '[10.20.1.14/32]'), 'mesh/address-not-allowed', '10.20.1.14/32', 'allowed-ips'],
  [editNetplan(' [10.20.1.13/32]', '\n          - 10.20.1.14/32'), 'mesh/address-not-allowed', '10.20.1.14/32', ''],
  [editNetplan('[10.20.1.13/32]', '["10.20.1.13/24"]'), 'wireguard/misread-value', '10.20.1.13/24', 'WireGuard'],
  [editNetplan(netplanPeer(3), ''), 'mesh/one-sided-peer', exampleKeys[1].public, 'Add db3 as a peer'],
  [mixed.replace(/\[WireGuardPeer\]\nPublicKey=3sf[^#]*/, ''), 'mesh/one-sided-peer', exampleKeys[0].public, ''],
  [
    editNetplan(keepalive, '').replace('Endpoint=192.0.2.2:51820\n', ''),
    'mesh/passive-side-cut-off',
    '',
    '`keepalive: 25`',
  ],
  [editNetworkd('MTUBytes=1420', 'MTUBytes=1380'), 'mtu/differs', '1380', '`MTUBytes=1380`'],
  [editNetplan('mtu: 1420', 'mtu: 1380'), 'mtu/differs', '1380', '`mtu: 1380`'],
  [editNetworkd('ListenPort', 'Listenport'), 'wireguard/ignored-by-networkd', 'Listenport', 'probably to `ListenPort`'],
  [
    editNetworkd('[WireGuardPeer]', '[Peer]'),
    'wireguard/ignored-by-networkd',
    '[Peer]',
    '[Peer] is not a valid section name. Correct the name, probably to `[WireGuardPeer]`',
  ],
  [
    editNetworkd('ListenPort', 'Address=10.0.0.1/8\nListenPort'),
    'wireguard/ignored-by-networkd',
    'Address',
    '.network',
  ],
  [editNetworkd('alive=25', 'alive=25 # NAT'), 'wireguard/ignored-by-networkd', '25 # NAT', 'ignore this peer'],
  [editNetworkd('2.2:51820', '2.2'), 'wireguard/ignored-by-networkd', '192.0.2.2', 'no port'],
  [editNetworkd(db1Key, db1Key.slice(1)), 'wireguard/ignored-by-networkd', db1Key.slice(1), 'not create the interface'],
  [
    editNetplan('allowed-ips', 'AllowedIPs'),
    'wireguard/rejected-by-netplan',
    'AllowedIPs',
    'AllowedIPs is not a valid setting',
  ],
  [editNetplan('keepalive: 25', 'keepalive: 25s'), 'wireguard/rejected-by-netplan', '25s', 'without a unit'],
  [editNetplan('      port', '       port'), 'wireguard/rejected-by-netplan', '', 'YAML'],
]

const withRoute = (route: string) => ['      port', `      routes: [${route}]\n      port`] as const

/** The verdicts are those of libnetplan 0.106, whose checks are unchanged in 1.2. */
test.each<readonly [string, string, string | undefined]>([
  [...withRoute('{to: 10.9.0.0/24}'), undefined],
  [...withRoute('{to: default, via: "fd00::1", on-link: Yes, metric: 50}'), undefined],
  [...withRoute('{to: 10.9.0.0/24, via: 10.20.1.11, scope: Global, from: 10.20.1.12}'), undefined],
  [...withRoute('{to: 10.9.0.0/24, type: Blackhole, scope: global}'), undefined],
  [...withRoute('{to: 10.9.0.0/24, gateway: 10.20.1.11, scope: global}'), 'probably to `via`'],
  [...withRoute('{destination: 10.9.0.0/24}'), 'probably to `to`'],
  [...withRoute('{to: 10.9.0.0/24, scope: global}'), 'lacks the key via'],
  [...withRoute('{via: 10.20.1.11}'), 'lacks the key to'],
  [...withRoute('{to: "fd00::/64", via: 10.20.1.11}'), 'mixes IPv4 and IPv6'],
  [...withRoute('{to: 10.9.0.0/24, via: db1}'), 'value of via'],
  [...withRoute('{to: 10.9.0.0/24, scope: site}'), 'value of scope'],
  [...withRoute('{to: 10.9.0.0/24, table: main}'), 'value of table'],
  [...withRoute('10.9.0.0/24'), 'value of routes'],
  ['mode: wireguard', 'mode: WireGuard', 'in lower case'],
  ['mode: wireguard', 'mode: wg', 'in lower case'],
  ['version: 2', 'version: 1', 'value of version'],
  ['  ethernets', '  ethernet', 'probably to `ethernets`'],
  ['1.12/24', '1.12/0', 'value of addresses'],
  ['keepalive: 25', 'keepalive: off', 'value of keepalive'],
  ['      port', '      nameservers: [10.20.1.11]\n      port', 'value of nameservers'],
  ['      port', '      nameservers: {addresses: [10.20.1.11]}\n      port', undefined],
])('judges netplan with %j replaced by %j', (from, to, words) => {
  const problems = listProblems(load(editNetplan(from, to)))
  const messages = problems
    .filter(({ rule }) => rule === 'wireguard/rejected-by-netplan')
    .map(finding => formatMessage(finding))
  expect(messages).toEqual(words ? [expect.stringContaining(words)] : [])
})

test.each(['"{{ route }}"', '{to: "${NETWORK}", via: "${GATEWAY}", metric: $METRIC}'])(
  'does not judge the route %s, which is filled in later',
  route => {
    const rules = listProblems(load(editNetplan(...withRoute(route)))).map(({ rule }) => rule)
    expect(rules).not.toContain('wireguard/rejected-by-netplan')
  },
)

test.each(faults)(
  'reports a fault in the terms of its format, and its fix removes it (%#)',
  (text, rule, at, words) => {
    const fixture = parseFixture(text)
    const problems = listProblems(buildSnapshot(fixture))
    const finding = problems.find(candidate => candidate.rule === rule)
    expect(formatMessage(finding!), problems.map(finding => formatMessage(finding)).join('\n')).toContain(words)
    if (at !== '') expect(getSpanText(finding!.span)).toBe(at)
    const managed = problems.filter(({ span }) => !span.file.path.endsWith('wg0.conf'))
    const texts = managed
      .map(wordFinding)
      .flatMap(({ message, fixes }) => [message, ...listFixes({ fixes }).map(({ title }) => title)])
    expect(texts.join('\n')).not.toMatch(/wg-quick|PostUp|\[Peer\] section|\w = /)
    const fix = listFixes(finding!)[0]
    if (!fix) return
    const files = fixture.files.map(file => ({ path: file.path, text: applyEdits(file, fix.edits) }))
    const remaining = listProblems(buildSnapshot({ ...fixture, files }))
    expect(remaining.filter(({ severity }) => severity === 'error' || severity === 'warning')).toEqual([])
  },
)

test('advice about the file of another host uses the terms of that file', () => {
  const hub = edit(netplan(2), netplanPeer(3), '')
  const spoke = `#- db3/wg0.conf\n[Interface]\nAddress = 10.20.1.13/24\n${examplePeer(2)}`
  const finding = load(hub + spoke).findings.find(({ rule }) => rule === 'mesh/one-sided-peer')!
  expect(finding.span.file.path).toBe('db3/wg0.conf')
  expect(formatHelp(finding)).toBe(
    'Add db3 as a peer to db2/etc/netplan/60-wg0.yaml, or correct allowed-ips in that file',
  )
})

test('the faults that have a fix in wg-quick files have one here', () => {
  const withoutFix = faults.filter(
    ([text, rule]) => !listProblems(load(text)).some(finding => finding.rule === rule && listFixes(finding).length > 0),
  )
  expect(withoutFix.map(([, rule]) => rule).filter(rule => rule.startsWith('m'))).toEqual([])
})

test('keys in files on the host are unknown', () => {
  const fixture = parseFixture(networkd(1) + netplan(2))
  const files = fixture.files.map(({ path, text }) => ({
    path,
    text: text
      .replace(/PrivateKey=.*/, 'PrivateKeyFile=/etc/systemd/network/wg0.key')
      .replace(/ key: .*/, ' key: /etc/systemd/network/wg0.key'),
  }))
  expect(buildSnapshot({ ...fixture, files }).findings).toEqual([])
  expect(listProblems(load(editNetworkd(db1Key, '@network.wireguard.private.wg0')))).toEqual([])
})

test.each(['pretty', 'json', 'sarif'])('no secret is in the %s output, even if it is invalid', async format => {
  const secret = 'q7ZpW2xLr9TbN4vKc8YdH3mF6sJ0gAe5UiO1tXnBwQE='
  const text = [secret, secret.slice(0, 30)].flatMap((key, i) => [
    edit(networkd(1, `a${i}`), db1Key, key).replace('Endpoint', `PresharedKey=${key}\n${key}\nEndpoint`),
    edit(netplan(2, `b${i}`), exampleKeys[1].private, key).replace(
      '            public',
      `            shared: "${key}"\n            public`,
    ),
  ])
  const files = parseFixture(text.join('').replace(`\n${secret.slice(0, 30)}\n`, '\n')).files
  const { output } = await runCommand(
    ['check', '--format', format],
    files.map(file => [file.path, file.text]),
  )
  expect(output).toContain('security/committed-key')
  expect(output).not.toContain(secret.slice(6, 20))
})

describe('diff', () => {
  const cluster = `#- cluster: 1x2\n${networkd(1, 'dc1/db1')}${netplan(2, 'dc1/db2')}`
  const review = (from: string, to: string) => {
    const { changes, coverage } = buildChangeReport(load(cluster), load(edit(cluster, from, to)), '2026-06-01')
    return [...changes.map(({ key }) => key), ...coverage.notAnalyzed.map(() => 'not analyzed')]
  }
  test.each([
    ['MTUBytes=1420', '# PPPoE\nMTUBytes = 1420', []],
    ['MTUBytes=1420', 'MTUBytes=1400', ['wg0 MTU']],
    ['[10.20.1.11/32]', '[10.20.1.11/32, 10.20.1.99/32]', ['wg0 AllowedIPs of db1']],
    ['1.11/24\n', '1.11/24\n[Route]\nDestination=10.30.0.0/16\n', ['wg0 route to 10.30.0.0/16']],
    [netplanPeer(3), '', ['wg0 peer 10.20.1.13/32']],
    ['1.11/24\n', '1.11/24\nIPMasquerade=both\n', ['not analyzed']],
    ['[192.0.2.2/24]', '[192.0.2.9/24]', ['not analyzed']],
    ['ListenPort', 'PrivateKeyFile=/etc/new.key\nListenPort', ['wg0 PrivateKey', 'not analyzed']],
  ])('accounts for an edit (%#)', (from, to, expected) => expect(review(from, to)).toEqual(expected))
})

test('Ansible renders the templates for each host', () => {
  const snapshot = load(`#- inventory.ini
[vpn]
oak ansible_host=192.0.2.1 tunnel_ip=10.9.0.1 key=${exampleKeys[0].public.slice(0, -1)}
elm ansible_host=192.0.2.2 tunnel_ip=10.9.0.2 key=${exampleKeys[1].public.slice(0, -1)}
#- site.yml
- hosts: vpn
  tasks:
    - template: { src: "{{ item }}.j2", dest: "/etc/systemd/network/{{ item }}" }
      loop: [wg0.netdev, wg0.network]
#- templates/wg0.netdev.j2
[NetDev]
Name=wg0
Kind=wireguard
[WireGuard]
PrivateKeyFile=/etc/systemd/network/wg0.key
ListenPort=51820
{% for host in groups['vpn'] if host != inventory_hostname %}
[WireGuardPeer]
PublicKey={{ hostvars[host].key }}=
AllowedIPs={{ hostvars[host].tunnel_ip }}/32
Endpoint={{ hostvars[host].ansible_host }}:51820
{% endfor %}
#- templates/wg0.network.j2
[Match]
Name=wg0
[Network]
Address={{ tunnel_ip }}/32
`)
  expect(snapshot.meshes.map(({ hosts }) => hosts.map(({ name }) => name))).toEqual([['elm', 'oak']])
  expect(snapshot.findings.map(({ rule }) => rule)).toEqual(['mesh/missing-route'])
  expect(snapshot.coverage.notAnalyzed).toEqual([])
})
