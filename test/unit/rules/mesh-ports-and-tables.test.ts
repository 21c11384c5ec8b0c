/** Tests when an endpoint port counts as forwarded, how `Table` affects routes, and the keepalive threshold. */
import { describe, expect, test } from 'vitest'
import { analyzeProject, listProblems } from '../../conformance/deployments/ansible/snapshot.ts'
import { getFindings } from '../../support/check.ts'
import { exampleInterface, exampleMesh, examplePeer, type LineOverrides } from '../../support/example-mesh.ts'

const count = (rule: string, text: string) => getFindings(rule, text).length

describe('mesh/wrong-endpoint-port', () => {
  const rule = 'mesh/wrong-endpoint-port'
  /** Returns a mesh in which the other hosts connect to the given ports of host 1. */
  const createMesh = (ports: readonly number[], iface: LineOverrides = {}) =>
    exampleMesh(ports.length + 1, {
      1: { interface: iface },
      ...Object.fromEntries(ports.map((port, i) => [i + 2, { peers: { 1: { Endpoint: `192.0.2.1:${port}` } } }])),
    })

  test.each([
    [[40000, 40000], false],
    [[40000, 40000, 40000], false],
    [[40000, 40000, 40001], false],
    [[40000, 40000, 51820], false],
    [[40000, 51820], true],
    [[40000, 51820, 51820], true],
  ])('ports %j get a warning: %s', (ports, isWarning) => {
    expect(getFindings(rule, createMesh(ports))[0]!.severity).toBe(isWarning ? 'warning' : 'info')
  })

  test('reports a ListenPort that was changed or removed on one side', () => {
    expect(count(rule, createMesh([51820, 51820, 51820], { ListenPort: '51821' }))).toBeGreaterThan(0)
    expect(count(rule, createMesh([40000, 40000, 40000], { ListenPort: undefined }))).toBeGreaterThan(0)
  })

  test('accepts a port that a hook redirects', () => {
    const PostUp = 'iptables -t nat -A PREROUTING -p udp --dport 443 -j REDIRECT --to-ports 51820'
    expect(count(rule, createMesh([443, 51820, 51820], { PostUp }))).toBe(0)
    expect(count(rule, createMesh([444, 51820, 51820], { PostUp }))).toBe(1)
  })

  test.each([
    ['a.example.net', 'b.example.net', 'c.example.net', true],
    ['a ansible_host=192.0.2.1', 'b ansible_host=192.0.2.2', 'c ansible_host=192.0.2.3', true],
    ['a ansible_host=192.0.2.1', 'b ansible_host=192.0.2.1', 'c ansible_host=192.0.2.3', false],
  ])('inventory %s, %s, %s is reported: %s', (a, b, c, isReported) => {
    const snapshot = analyzeProject({
      hosts: `[vpn]\n${a} n=1 udp=51820\n${b} n=2 udp=40000\n${c} n=3 udp=51820\n`,
      'site.yml': '- hosts: vpn\n  tasks:\n    - template: { src: wg.conf.j2, dest: /etc/wireguard/wg0.conf }\n',
      'templates/wg.conf.j2': `[Interface]
Address = 10.4.0.{{ n }}/24
ListenPort = 51820
{% for peer in groups.vpn if peer != inventory_hostname %}
[Peer]
PublicKey = {{ lookup('file', 'keys/' ~ peer) }}
AllowedIPs = 10.4.0.{{ hostvars[peer].n }}/32
Endpoint = {{ hostvars[peer].ansible_host | default(peer) }}:{{ hostvars[peer].udp }}
{% endfor %}
`,
    })
    expect(listProblems(snapshot).some(problem => problem.startsWith(rule))).toBe(isReported)
  })

  const toBranches = (first: string, second: string) =>
    `{% if hostvars[peer].proxied is defined %}\n${first}\n{% else %}\n${second}\n{% endif %}`
  const toEndpoint = (port: number) => `Endpoint={{ peer }}:${port}`

  test.each([
    ['ListenPort=51820', `${toEndpoint(40000)}\n${toBranches('PersistentKeepalive=25', '')}`, true],
    ['ListenPort=51820', toBranches(toEndpoint(51820), toEndpoint(40000)), false],
    ['{% if fixed is defined %}\nListenPort=51820\n{% endif %}', toEndpoint(40000), false],
  ])('a template with unresolved conditions, %j and %j, is reported: %s', (listenPort, endpoint, isReported) => {
    const snapshot = analyzeProject({
      hosts: '[vpn]\na.example.net n=1\nb.example.net n=2\n',
      'group_vars/all/vault.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162636465666768\n',
      'site.yml': '- hosts: vpn\n  tasks:\n    - template: { src: wg.j2, dest: /etc/systemd/network/wg0.netdev }\n',
      'templates/wg.j2': `[NetDev]
Name=wg0
Kind=wireguard
[WireGuard]
PrivateKeyFile=/etc/wireguard/key
${listenPort}
{% for peer in groups.vpn if peer != inventory_hostname %}
# {{ peer }}
[WireGuardPeer]
PublicKey={{ lookup('file', 'keys/' ~ peer) }}
AllowedIPs=10.4.0.{{ hostvars[peer].n }}/32
${endpoint}
{% endfor %}
`,
    })
    expect(snapshot.meshes[0]!.interfaces.map(({ file }) => file.linesMayBeElsewhere)).toEqual([true, true])
    expect(listProblems(snapshot).some(problem => problem.startsWith(rule))).toBe(isReported)
  })
})

test.each([
  [undefined, 1],
  ['main', 1],
  ['254', 1],
  ['off', 0],
  ['100', 0],
  ['vpn', 0],
  ['{{ table }}', 0],
])('a default route with Table = %s has %i findings', (Table, expected) => {
  const text = exampleMesh(2, { 1: { interface: { Table }, peers: { 2: { AllowedIPs: '0.0.0.0/0' } } } }, true)
  expect(count('wireguard/default-route', text)).toBe(expected)
})

test.each([
  ['100', '100', '10.7.0.0/24', 1],
  ['100', '100', '0.0.0.0/0', 1],
  ['254', undefined, '10.7.0.0/24', 1],
  ['100', undefined, '10.20.1.0/24', 1],
  ['100', '200', '10.7.0.0/24', 0],
  ['100', undefined, '10.7.0.0/24', 0],
  ['{{ table }}', undefined, '10.7.0.0/24', 0],
  [undefined, undefined, '0.0.0.0/0', 0],
])('two interfaces with tables %s and %s and prefix %s have %i findings', (first, second, AllowedIPs, expected) => {
  const text = `#- cluster: 1x2
#- dc1/db1/wg0.conf
${exampleInterface(1, { Table: first })}${examplePeer(2, { AllowedIPs })}
#- dc1/db1/wg1.conf
${exampleInterface(3, { Table: second, Address: '10.98.0.1/24', ListenPort: '51821' })}${examplePeer(4, { AllowedIPs })}`
  expect(count('mesh/two-interfaces-one-prefix', text)).toBe(expected)
})

test('an IPv6 route to the network of another interface does not stop wg-quick', () => {
  const text = `#- cluster: 1x2
#- dc1/db1/wg0.conf
${exampleInterface(1, { Address: '10.20.1.11/24, fd00::1/64' })}${examplePeer(2)}
#- dc1/db1/wg1.conf
${exampleInterface(3, { Address: '10.98.0.1/24', ListenPort: '51821' })}${examplePeer(4, { AllowedIPs: 'fd00::/64' })}`
  expect(getFindings('mesh/two-interfaces-one-prefix', text)[0]!.message).toContain('only one of the two interfaces')
})

test.each([
  ['29', 0],
  ['30', 1],
])('a keepalive of %s s has %i findings', (PersistentKeepalive, expected) => {
  const text = exampleMesh(2, {
    1: { peers: { 2: { PersistentKeepalive } } },
    2: { peers: { 1: { Endpoint: undefined } } },
  })
  expect(count('mesh/slow-keepalive', text)).toBe(expected)
})
