/** Tests that an Ansible inventory is found under its usual names, on disk and through an editor's file search. */
import { describe, expect, test } from 'vitest'
import type { Connection } from 'vscode-languageserver'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createClientFileAccess } from '../../../server/src/entry/client-files.ts'
import { listFiles } from '../../../server/src/entry/disk-files.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'

type Files = Readonly<Record<string, string>>

const project: Files = {
  'site.yml': `- hosts: ring
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
`,
  'templates/cassandra.yaml.j2': `cluster_name: fleet
listen_address: {{ inventory_hostname }}
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ groups['ring'][:2] | join(',') }}"
`,
}

const hosts = ['10.8.0.1', '10.8.0.2', '10.8.0.3']
const ini = `# The databases\n[ring]\n${hosts.join('\n')}\n`
const yaml = `ring:\n  hosts:\n${hosts.map(host => `    ${host}:\n`).join('')}`
const split = (folder: string): Files => ({
  [`${folder}/east`]: '[east]\n10.8.0.[1:2]\n',
  [`${folder}/west.yml`]: 'west:\n  hosts:\n    10.8.0.3:\n',
  [`${folder}/zones`]: '[ring:children]\neast\nwest\n',
})
const configure = (path: string): Files => ({ 'ansible.cfg': `[defaults]\ninventory = ${path}\n` })

const layouts: readonly (readonly [string, Files])[] = [
  ['production', { production: ini }],
  ['staging, in YAML', { staging: yaml }],
  ['production.yml', { 'production.yml': yaml }],
  ['hosts.prod', { 'hosts.prod': ini }],
  ['prod.hosts', { 'prod.hosts': ini }],
  ['the folder production', split('production')],
  ['the folder hosts.prod', split('hosts.prod')],
  ['a file that ansible.cfg names', { ...configure('machines.list'), 'machines.list': ini }],
  ['a folder that ansible.cfg names', { ...configure('./machines/'), ...split('machines') }],
]

async function listNodes(files: Files): Promise<readonly string[]> {
  const { output } = await createTempFolder(files).foretell('nodes', '--format', 'json')
  const { clusters } = JSON.parse(output) as { clusters: { nodes: { name: string }[] }[] }
  return clusters.flatMap(({ nodes }) => nodes.map(({ name }) => name))
}

describe.each(layouts)('%s', (_, inventory) => {
  const files = { ...project, ...inventory }
  const searched = Object.keys(files).filter(path => path !== 'machines.list')

  test('gives the command line its nodes', async () => {
    expect(await listNodes(files)).toEqual(hosts)
  })

  test('is listed for the language server', () => {
    const { path } = createTempFolder(files)
    const listed = listFiles(path).map(file => file.slice(path.length + 1).replaceAll('\\', '/'))
    expect(listed.toSorted()).toEqual(searched.toSorted())
  })

  test('is listed where only the editor can read files, and is kept', async () => {
    const uris = Object.keys(files).map(path => `vfs://host/root/${path}`)
    const editor = { sendRequest: async () => uris } as unknown as Connection
    const listed = await createClientFileAccess(editor).listFiles('vfs://host/root')
    expect(listed).toEqual(expect.arrayContaining(searched.map(path => `vfs://host/root/${path}`)))

    const workspace = createWorkspace({})
    workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
    expect(workspace.snapshot().nodes.map(({ name }) => name)).toEqual(hosts)
  })
})

test('word lists, scripts and backups are no inventories', async () => {
  const files = {
    ...project,
    'site.yml': project['site.yml']!.replace('ring', 'all'),
    production: ini,
    products: 'apples\npears\n',
    'hosts.allow': 'gateway\n',
    'hosts.old': '[ring]\n10.9.0.1\n',
    'test/words': 'one\ntwo\n',
    dev: '#!/bin/sh\nnodetool status\n',
  }
  expect(await listNodes(files)).toEqual(hosts)
  expect((await createTempFolder(files).foretell('check')).output).not.toContain('dynamic inventory')
})

test('a syntax error in such an inventory is reported', async () => {
  const { status, output } = await createTempFolder({ ...project, production: ini.replace(']', '') }).foretell('check')
  expect(output).toContain('production:2')
  expect(status).toBe(1)
})

describe('a template line that makes every endpoint a host name', () => {
  const names = ['a.db.corp', 'b.db.corp', 'c.db.corp']
  const createMesh = (endpoint: string, addresses: readonly string[] = names, comment = ''): Files => ({
    ...project,
    'site.yml': `${project['site.yml']}    - template: { src: wg0.conf.j2, dest: /etc/wireguard/wg0.conf }\n`,
    'hosts.yml': `ring:\n  hosts:\n${hosts.map((host, i) => `    ${host}:\n${comment}      outer: ${addresses[i]}\n`).join('')}`,
    'templates/wg0.conf.j2': `[Interface]
Address = {{ inventory_hostname }}/24
ListenPort = 51820
PrivateKey = {{ lookup('file', 'key') }}
{% for peer in groups['ring'] if peer != inventory_hostname %}
[Peer]
PublicKey = {{ lookup('file', peer) }}
AllowedIPs = {{ peer }}/32
Endpoint = ${endpoint}:51820
{% endfor %}
`,
  })
  const listPlaces = async (files: Files): Promise<readonly string[]> => {
    const { output } = await createTempFolder(files).foretell('check', '--format', 'concise')
    return output
      .split('\n')
      .flatMap(line => (/warning.{1,3}wireguard\/named-endpoint/.test(line) ? line.split(':', 2).join(':') : []))
  }

  test.each(['{{ hostvars[peer].outer }}', "{{ hostvars[peer].outer.split('.')[0] }}.vpn.corp"])(
    'gets one finding for %s',
    async endpoint => {
      expect(await listPlaces(createMesh(endpoint))).toEqual(['templates/wg0.conf.j2:9'])
    },
  )

  test('stays suppressed by comments on the names', async () => {
    const comment = '      # foretell: ignore wireguard/named-endpoint the names are in /etc/hosts\n'
    expect(await listPlaces(createMesh('{{ hostvars[peer].outer }}', names, comment))).toEqual([])
  })

  test('is not blamed for one name among addresses', async () => {
    const files = createMesh('{{ hostvars[peer].outer }}', ['198.51.100.1', 'b.db.corp', '198.51.100.3'])
    expect(await listPlaces(files)).toEqual(['hosts.yml:6'])
  })
})
