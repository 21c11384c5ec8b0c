/** Tests that template text which Foretell cannot evaluate never causes a syntax error. */
import { expect, test } from 'vitest'
import { analyzeProject, listProblems } from '../../conformance/deployments/ansible/snapshot.ts'

const settings = `cluster_name: shop
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: batch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1
`

test.each([
  ['at the start', `{{ lookup('file', 'a') }}\n${settings}`],
  ['at the end', `${settings}{{ ansible_local.a }}{{ ansible_local.b }}\n`],
  [
    'in a mapping',
    `${settings}client_encryption_options:\n  enabled: false\n  {{ lookup('file', 'a') | indent(2) }}\n`,
  ],
  ['in a list', `${settings}data_file_directories:\n  - /a\n  {{ ansible_mounts | to_nice_yaml }}\n`],
  ['over two lines', `${settings}{{ ansible_local.a\n  | to_nice_yaml }}\nauto_snapshot: true\n`],
  ['with other delimiters', `#jinja2:variable_start_string:'[%', variable_end_string:'%]'\n${settings}[% extra %]\n`],
])('an expression for whole lines %s', (_, template) => {
  const snapshot = analyzeProject({
    hosts: '[cassandra]\ndb1\n',
    'site.yml': '- hosts: all\n  tasks: [template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }]\n',
    'templates/cassandra.yaml.j2': template,
  })
  expect(snapshot.nodes).toHaveLength(1)
  expect(listProblems(snapshot)).toEqual([])
})
