/**
 * Tests schema assignment when several repositories share a workspace. A schema next to a Compose file belongs to that
 * file's cluster, not to an unrelated cluster with the same datacenter names.
 */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const createNode = (cluster: string, datacenter: string, address: string) => `#- ${cluster}/${datacenter}/cassandra.yaml
cluster_name: ${cluster}
listen_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: ${address}
#- ${cluster}/${datacenter}/cassandra-rackdc.properties
dc=${datacenter}
rack=r1
`
const clusters = `${createNode('one', 'dc1', '10.0.0.1')}${createNode('two', 'dc2', '10.0.1.1')}`
const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
const compose = '#- app/compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n'
const listKeyspaceClusters = (text: string) =>
  buildSnapshot(parseFixture(text)).keyspaces.map(({ cluster }) => cluster?.name)

test('assigns a schema to the cluster of the Compose file next to it', () => {
  expect(listKeyspaceClusters(`${clusters}${compose}#- app/schema.cql\n${schema}`)).toEqual(['Test Cluster'])
})

test('assigns a schema by datacenter when no Compose file next to it runs Cassandra', () => {
  expect(listKeyspaceClusters(`${clusters}#- app/schema.cql\n${schema}`)).toEqual(['one'])
  expect(
    listKeyspaceClusters(`${clusters}${compose.replace('cassandra:5.0', 'nginx')}#- app/schema.cql\n${schema}`),
  ).toEqual(['one'])
})

test('prefers the Compose cluster even when there is only one other cluster', () => {
  const text = `${createNode('one', 'dc1', '10.0.0.1')}${compose}#- app/schema.cql\n${schema}`
  expect(listKeyspaceClusters(text)).toEqual(['Test Cluster'])
})
