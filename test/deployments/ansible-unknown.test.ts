/** What only a machine, a key or another program's file knows: unknown, and nothing is concluded from it. */
import { expect, test } from 'vitest'
import { knownValue } from '../../server/src/core/source/fact.ts'
import { buildSnapshot, check } from '../check.ts'
import { parseFixture } from '../fixture.ts'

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
default_keyspace_rf: 3
allocate_tokens_for_local_replication_factor: 3
endpoint_snitch: GossipingPropertyFileSnitch
`

test('a setting that depends on a fact is unknown, and either branch may be', () => {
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

test('an encrypted value is unknown, the others of its file are not', () => {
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

test('a file that is encrypted as a whole may set any variable', () => {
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
