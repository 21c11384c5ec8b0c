/** Tests for WireGuard meshes that Ansible renders for hosts without Cassandra. */
import { expect, test } from 'vitest'
import {
  analyzeProject,
  describeMeshes,
  listGaps,
  listProblems,
} from '../../conformance/deployments/ansible/snapshot.ts'

const inventory = `[vpn]
gw ansible_host=198.51.100.1 tunnel=10.4.0.1
app ansible_host=198.51.100.2 tunnel=10.4.0.2
ci ansible_host=198.51.100.3 tunnel=10.4.0.3
`
const createPlaybook = (name = 'wg0') => `- hosts: vpn
  tasks:
    - { command: wg genkey, register: secret }
    - { shell: wg pubkey, register: derived }
    - set_fact: { public_key: "{{ derived.stdout }}" }
    - template: { src: wg.conf.j2, dest: /etc/wireguard/${name}.conf }
`
const createTemplate = (publicKey = 'hostvars[peer].public_key', privateKey = '{{ secret.stdout }}') => `[Interface]
Address = {{ tunnel }}/24
PrivateKey = ${privateKey}
ListenPort = 51820
{% for peer in groups.vpn if peer != inventory_hostname %}
[Peer]
PublicKey = {{ ${publicKey} }}
AllowedIPs = {{ hostvars[peer].tunnel }}/32
Endpoint = {{ hostvars[peer].ansible_host }}:51820
{% endfor %}
`
const project = { hosts: inventory, 'site.yml': createPlaybook(), 'templates/wg.conf.j2': createTemplate() }
const fullMesh = 'app>gw,ci ci>gw,app gw>app,ci'

test.each([
  'hostvars[peer].public_key',
  `hostvars[peer]['derived']['stdout']`,
  'hostvars[peer].derived.content | b64decode | trim',
  'hostvars[peer].derived.stdout.strip()',
])('matches peers by the host of the key %s', key => {
  const snapshot = analyzeProject({ ...project, 'templates/wg.conf.j2': createTemplate(key) })
  expect(describeMeshes(snapshot)).toEqual([fullMesh])
  expect([...listProblems(snapshot), ...listGaps(snapshot)]).toEqual([])
})

test('matches peers by address if their keys are read from files', () => {
  const template = createTemplate(`lookup('file', 'keys/' ~ peer)`)
  expect(describeMeshes(analyzeProject({ ...project, 'templates/wg.conf.j2': template }))).toEqual([
    'app>~gw,~ci ci>~gw,~app gw>~app,~ci',
  ])
})

test('matches peers whose private keys are known and whose public keys are derived at run time', () => {
  const template = createTemplate(`lookup('pipe', 'wg pubkey')`, `${'B'.repeat(20)}{{ tunnel[-1] }}${'B'.repeat(21)}A=`)
  expect(describeMeshes(analyzeProject({ ...project, 'templates/wg.conf.j2': template }))).toEqual([
    'app>~gw,~ci ci>~gw,~app gw>~app,~ci',
  ])
})

test('names hosts after the inventory, whatever their interface is called', () => {
  expect(describeMeshes(analyzeProject({ ...project, 'site.yml': createPlaybook('backbone') }))).toEqual([fullMesh])
})

test('reports a duplicate address in the inventory', () => {
  const snapshot = analyzeProject({ ...project, hosts: inventory.replace('10.4.0.3', '10.4.0.2') })
  // On the third host, two peers then have that address.
  expect(listProblems(snapshot)).toEqual(['wireguard/stolen-prefix hosts', 'mesh/duplicate-address hosts'])
})

test.each([undefined, `lookup('file', peer)`])('keeps two inventories with the same addresses apart', key => {
  const snapshot = analyzeProject({
    ...project,
    'templates/wg.conf.j2': createTemplate(key),
    hosts: undefined,
    'inventories/production/hosts': inventory,
    'inventories/staging/hosts': inventory,
  })
  expect(describeMeshes(snapshot).map(mesh => mesh.replaceAll('~', ''))).toEqual([fullMesh, fullMesh])
})

test('does not run a playbook on the inventory of another project', () => {
  const vpn = Object.fromEntries(Object.entries(project).map(([path, text]) => [`vpn/${path}`, text]))
  const web = { 'web/hosts': '[vpn]\nweb1\n', 'web/site.yml': '- hosts: all\n  tasks: []\n' }
  expect(describeMeshes(analyzeProject({ ...vpn, ...web }))).toEqual([fullMesh])
})

test('lists a host whose address is only known at run time as not analyzed', () => {
  const hosts = inventory.replace('10.4.0.3', '"{{ ansible_eth1.ipv4.address }}"')
  expect(listGaps(analyzeProject({ ...project, hosts }))).toEqual(['site.yml:6'])
})

test('withholds a mesh whose variables have a syntax error', () => {
  const snapshot = analyzeProject({ ...project, 'group_vars/vpn.yml': 'port: "1\n' })
  expect(describeMeshes(snapshot)).toEqual([])
  expect(listProblems(snapshot)).toEqual(['syntax/deployment-unreadable group_vars/vpn.yml'])
})

test.each([
  '{ src: client.j2, dest: /etc/wireguard/clients/wg0.conf }',
  '{ src: client.j2, dest: /etc/wireguard/client1.conf }',
  '{ src: client.j2, dest: wg-laptop.conf }\n      delegate_to: localhost',
])('does not take the file of a client for an interface of its server: %s', task => {
  const snapshot = analyzeProject({
    ...project,
    'site.yml': `${createPlaybook()}    - template: ${task}\n`,
    'templates/client.j2': '[Interface]\nAddress = 10.4.0.9/24\n',
  })
  expect(describeMeshes(snapshot)).toEqual([fullMesh])
  expect([...listProblems(snapshot), ...listGaps(snapshot)]).toEqual(['site.yml:7'])
})

test('does not take a number in an expression for an address', () => {
  const template = '[Interface]\nAddress = {{ network }}.{{ index | int + 2 }}/32\n'
  expect(listProblems(analyzeProject({ 'templates/wg0.conf.j2': template }))).toEqual([])
})
