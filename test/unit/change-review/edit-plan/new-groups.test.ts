/** Tests the plan of a datacenter that is typed into an Ansible inventory, and which clusters an unread edit concerns. */
import { expect, test } from 'vitest'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { toSourceFiles } from '../../../support/ansible-site.ts'

const template = `cluster_name: {{ cluster }}
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: {{ ansible_host }}
rpc_address: {{ ansible_host }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ seeds }}"
`

const formatIni = (sites: readonly string[]) =>
  `${sites
    .map((site, index) => {
      const hosts = [1, 2, 3].map(n => `${site}${n} ansible_host=10.4.${index}.${n}\n`)
      return `[${site}]\n${hosts.join('')}\n[${site}:vars]\ndc=${site}\n\n`
    })
    .join('')}[ledger:children]\n${sites.join('\n')}\n`

const formatYaml = (sites: readonly string[]) =>
  `${sites
    .map((site, index) => {
      const hosts = [1, 2, 3].map(n => `    ${site}${n}: { ansible_host: 10.4.${index}.${n} }\n`)
      return `${site}:\n  vars: { dc: ${site} }\n  hosts:\n${hosts.join('')}`
    })
    .join('')}ledger:\n  children:\n${sites.map(site => `    ${site}:\n`).join('')}`

const createSite = (inventory: Readonly<Record<string, string>>, seeds = '10.4.0.1,10.4.0.2') => ({
  ...inventory,
  'foretell.yaml': 'cassandra: "5.0"\n',
  'site.yml': '- hosts: ledger\n  roles: [node]\n',
  'group_vars/ledger.yml': `cluster: ledger\nseeds: ${seeds}\n`,
  'roles/node/tasks/main.yml': ['cassandra.yaml', 'cassandra-rackdc.properties']
    .map(name => `- template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`)
    .join(''),
  'roles/node/templates/cassandra.yaml.j2': template,
  'roles/node/templates/cassandra-rackdc.properties.j2': 'dc={{ dc }}\nrack=r1\n',
  'cql/1.cql': "CREATE KEYSPACE pay WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3};\n",
})

const replicate = {
  'cql/2.cql': "ALTER KEYSPACE pay WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3, 'riga': 3};\n",
}

type Files = Readonly<Record<string, string>>

const plan = (base: Files, edited: Files, cluster?: string) =>
  analyse(toSourceFiles(edited)).plan({ base: toSourceFiles(base), ...(cluster && { cluster }) })

const readSummary = ({ summary }: ReturnType<typeof plan>) => summary.map(({ text }) => text).join('\n')

test.each([
  ['hosts.ini', formatIni],
  ['inventory.yml', formatYaml],
])('a new group in %s is read, and the plan ends with the typed seeds', (path, format) => {
  const edited = { ...createSite({ [path]: format(['oslo', 'riga']) }, '10.4.0.1,10.4.0.2,10.4.1.3'), ...replicate }
  const report = plan(createSite({ [path]: format(['oslo']) }), edited)

  expect(report.name).toBe('add-datacenter')
  expect(readSummary(report)).not.toContain('Review your edit')
  expect(report.steps.at(-1)!.edits.map(({ where }) => where)).toEqual([expect.stringMatching(/^Deploy your files/)])
  expect(JSON.stringify(report.steps.map(({ edits }) => edits))).not.toContain('10.4.1.1,')
})

test.each([
  ['a variable of the new group that no template shows', 'dc=riga', 'dc=riga\nwipe_disks=true'],
  ['a variable on the line of an old host', '10.4.0.1', '10.4.0.1 wipe_disks=true'],
  ['another parent of an old group', '[ledger:children]', '[wiped:children]\noslo\n\n[ledger:children]'],
])('%s stays unread', (_, from, to) => {
  const edited = { ...createSite({ 'hosts.ini': formatIni(['oslo', 'riga']).replace(from, to) }), ...replicate }
  expect(readSummary(plan(createSite({ 'hosts.ini': formatIni(['oslo']) }), edited))).toContain('edit of hosts.ini')
})

const createCompose = (tag: string) => `services:
  db: { image: 'cassandra:5.0.4', environment: { CASSANDRA_CLUSTER_NAME: laptop } }
  loader: { image: 'cassandra:${tag}', command: cqlsh db -f /demo.cql }
`

test('an unread edit puts its doubt only on the cluster that its file reaches', () => {
  const site = createSite({ 'hosts.ini': formatIni(['oslo']) })
  const base = { ...site, 'dev/compose.yaml': createCompose('5.0.4') }
  const edited = {
    ...base,
    'dev/compose.yaml': createCompose('5.0.5'),
    'roles/node/templates/cassandra.yaml.j2': `${template}concurrent_compactors: 4\n`,
  }

  expect(readSummary(plan(base, edited, 'ledger'))).not.toContain('Review your edit')
  expect(readSummary(plan(base, edited, 'laptop'))).toContain('Review your edit of dev/compose.yaml')
  expect(readSummary(plan(base, edited)).match(/^.*Review your edit/gm)).toEqual(['Cluster laptop: Review your edit'])
})
