/**
 * Tests Ansible values that depend on a host's facts, a vault key or another program's file. They are unknown, and no
 * finding is based on them.
 */
import { expect, test } from 'vitest'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import {
  createProject,
  mainTasks,
  writeYaml,
  yamlPath,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { buildSnapshot, check } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const inventory = `
#- hosts
[cassandra]
db1 ansible_host=10.0.0.1
db2 ansible_host=10.0.0.2
db3 ansible_host=10.0.0.3
`
const otherSettings = `
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: stop
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
default_keyspace_rf: 3
allocate_tokens_for_local_replication_factor: 3
endpoint_snitch: GossipingPropertyFileSnitch
`

test('reports nothing for settings and branches that depend on an Ansible fact', () => {
  check(`${inventory}
#- templates/cassandra.yaml.j2
cluster_name: shop
num_tokens: {{ 16 if ansible_memtotal_mb > 8000 else 256 }}
{% if ansible_eth1 is defined %}
listen_interface: eth1
{% else %}
listen_address: {{ ansible_host }}
{% endif %}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ groups.cassandra[:2] | map('extract', hostvars, 'ansible_host') | join(',') }}"
${otherSettings}`)
})

test('an expression that stands for whole lines of a WireGuard file may be any lines', () => {
  check(`${inventory}
#- templates/cassandra.yaml.j2
cluster_name: shop
num_tokens: 16
listen_address: {{ ansible_host }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1,10.0.0.2"
${otherSettings}
#- templates/wg0.conf.j2
[Interface]
Address = 10.0.0.{{ inventory_hostname[-1] }}/24
MTU = {{ ansible_default_ipv4.mtu
         - 80 }}
{{ ansible_local.peers | join('\\n') }}
`)
})

test('a command that changes cassandra.yaml makes its settings unknown', () => {
  const files = createProject({ [mainTasks]: `${writeYaml}- command: tune ${yamlPath}\n` })
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  const { nodes, findings } = workspace.snapshot()
  expect(nodes.map(({ clusterName }) => clusterName.kind)).toEqual(['unknown', 'unknown'])
  expect(findings).toEqual([])
})

test('an encrypted value does not make the other values in its file unknown', () => {
  const { nodes } = buildSnapshot(
    parseFixture(`${inventory}
#- group_vars/cassandra.yml
cassandra_configuration:
  cluster_name: shop
  num_tokens: 16
  client_encryption_options:
    enabled: true
    keystore_password: !vault |
      $ANSIBLE_VAULT;1.1;AES256
      6162
#- templates/cassandra.yaml.j2
{{ cassandra_configuration | to_nice_yaml(indent=2) }}
`),
  )
  expect(nodes.map(({ clusterName }) => knownValue(clusterName))).toEqual(['shop', 'shop', 'shop'])
})

test('a fully encrypted file makes any variable unknown', () => {
  const { nodes } = buildSnapshot(
    parseFixture(`${inventory}
#- group_vars/cassandra.yml
$ANSIBLE_VAULT;1.1;AES256
6162
#- templates/cassandra.yaml.j2
cluster_name: {{ name | default('shop') }}
`),
  )
  expect(nodes.map(({ clusterName }) => clusterName.kind)).toEqual(['unknown', 'unknown', 'unknown'])
})
