/** Tests that a missing setting is reported in the cassandra.yaml that lacks it, however its nodes are declared. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const settings = `cluster_name: live
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
compaction_throughput: 8MiB/s
data_file_directories: [/a, /b, /c, /d]
listen_interface: eth0
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1,10.0.0.2"
`

const forHosts = (create: (index: number) => string) => [1, 2, 3].map(create).join('')

const rackFiles = (comment = '') =>
  `#- common/cassandra.yaml\n${settings}${forHosts(index => `#- hosts/db${index}/cassandra-rackdc.properties\n${comment}dc=east\nrack=r${index}\n`)}`

const compose = (comment = '') => `#- conf/cassandra.yaml
${settings}#- compose.yaml
services:
${forHosts(
  index => `${comment}  db${index}:
    image: cassandra:5.0
    environment: { CASSANDRA_CLUSTER_NAME: live, CASSANDRA_SEEDS: "10.0.0.1,10.0.0.2", CASSANDRA_BROADCAST_ADDRESS: 10.0.0.${index} }
    network_mode: host
    volumes: [./conf/cassandra.yaml:/etc/cassandra/cassandra.yaml]
`,
)}`

const ansible = (comment = '') => `#- roles/db/templates/cassandra.yaml.j2
${settings.replace('listen_interface: eth0', 'listen_address: {{ ansible_host }}')}#- roles/db/tasks/main.yml
- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- site.yml
- hosts: db
  roles: [db]
#- inventory.ini
[db]
${forHosts(index => `${comment}db${index} ansible_host=10.0.0.${index}\n`)}`

const listPlaces = (fixture: string) =>
  buildSnapshot(parseFixture(fixture))
    .findings.filter(({ rule }) => rule === 'disk/failures-ignored' || rule.startsWith('suppressions/'))
    .flatMap(({ occurrences }) => occurrences.map(({ span }) => span.file.path))

const layouts = [
  ['common/cassandra.yaml', rackFiles],
  ['conf/cassandra.yaml', compose],
  ['roles/db/templates/cassandra.yaml.j2', ansible],
] as const

test.each(layouts)('it is reported once, in %s', (path, create) => expect(listPlaces(create())).toEqual([path]))

test.each(layouts)('comments on the nodes still cover it in %s', (_, create) => {
  expect(listPlaces(create('# foretell: ignore disk/failures-ignored accepted\n'))).toEqual([])
})
