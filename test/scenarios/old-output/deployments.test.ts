/** Old output beside an Ansible inventory, and beside the resource of an operator. */
import { expect, test } from 'vitest'
import { capture, edit, type Files, type Host, kiel, listProblems, open, run, writeFiles } from './history.ts'

function writeInventory(hosts: readonly Host[]): Files {
  const { 'hosts/kiel1/cassandra.yaml': yaml, 'schema.cql': schema } = writeFiles(hosts)
  const toLine = ({ name, address, rack, option }: Host) =>
    `${name} ansible_host=${address} rack=${rack}${option ? ` replaces=${option}` : ''}`
  const install = (name: string) =>
    `    - ansible.builtin.template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`
  return {
    'schema.cql': schema!,
    'inventory.ini': `[cassandra]\n${hosts.map(toLine).join('\n')}\n`,
    'site.yml': `- hosts: cassandra\n  tasks:\n${['cassandra.yaml', 'cassandra-rackdc.properties', 'jvm-server.options'].map(install).join('')}`,
    'templates/cassandra.yaml.j2': yaml!.replaceAll('_address: 10.7.1.1', '_address: {{ ansible_host }}'),
    'templates/cassandra-rackdc.properties.j2': 'dc=kiel\nrack={{ rack }}\n',
    'templates/jvm-server.options.j2':
      '-Xms8G\n-Xmx8G\n{% if replaces is defined %}\n-Dcassandra.replace_address_first_boot={{ replaces }}\n{% endif %}\n',
  }
}

const writeResource = (size: number): Files => ({
  'schema.cql': writeFiles(kiel)['schema.cql']!,
  'kiel.yaml': `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: kiel }
spec:
  clusterName: ledger
  serverType: cassandra
  serverVersion: 5.0.4
  size: ${size}
  racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
`,
})

test.each([
  ['an inventory that has grown', writeInventory(kiel), kiel.slice(0, 3), 'Node kiel4 is only in your files'],
  [
    'an inventory that has shrunk by half',
    writeInventory(kiel.slice(0, 3)),
    kiel,
    'Node 10.7.1.4 is only in status.txt',
  ],
  [
    'an operator that has added pods',
    writeResource(6),
    kiel.slice(0, 3),
    'has 6 nodes in your files, and 3 in status.txt',
  ],
  ['an operator that has removed pods', writeResource(3), kiel, 'has 3 nodes in your files, and 6 in status.txt'],
])('%s gets one warning, and no gate or plan', async (_, files, ring, sentence) => {
  const workspace = { ...files, 'status.txt': capture(ring) }
  const own = listProblems(files)
  expect(listProblems(workspace).filter(problem => !own.includes(problem))).toEqual([
    expect.stringMatching(/^warning live\/drift-/),
  ])
  expect((await run('check', workspace)).output).toContain(sentence)
  expect(
    open(workspace)
      .simulate({ lose: ['10.7.1.1'], failOnOutage: true })
      .gate!.reasons.join(),
  ).toContain('status.txt does not match your files')
  expect((await run('plan change-factor --keyspace books --dc kiel --to 2', workspace)).status).toBe(2)
})

test('a host variable makes a replacement', async () => {
  const saved = { 'status.txt': capture(edit(kiel, 'kiel6', { state: 'DN' })) }
  const replaced = edit(kiel, 'kiel6', { name: 'kiel16', address: '10.7.1.16', option: '10.7.1.6' })
  const { output } = await run(
    'diff --base ../base',
    { ...writeInventory(replaced), ...saved },
    { ...writeInventory(kiel), ...saved },
  )
  expect(output).toContain('Node kiel16 will replace node kiel6')
  expect(output).not.toMatch(/decommission/i)
})
