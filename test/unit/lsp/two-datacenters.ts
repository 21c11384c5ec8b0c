/**
 * Fixture for language server tests: a healthy cluster of two datacenters, each with three racks of one node, and a
 * keyspace replicated to both.
 */

export function createTwoDcFiles(): Record<string, string> {
  const files: Record<string, string> = {
    'schema.cql': "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
  }
  for (const datacenter of [1, 2]) {
    for (const rack of [1, 2, 3]) {
      const folder = `dc${datacenter}/db${datacenter}${rack}`
      files[`${folder}/cassandra.yaml`] = createNodeYaml(datacenter, rack)
      files[`${folder}/cassandra-rackdc.properties`] = `dc=dc${datacenter}\nrack=r${rack}\n`
    }
  }
  return files
}

/** Creates the cassandra.yaml of the node in the given datacenter and rack. */
export function createNodeYaml(datacenter: number, rack: number): string {
  return `cluster_name: prod
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: GossipingPropertyFileSnitch
allocate_tokens_for_local_replication_factor: 3
listen_address: 10.20.${datacenter}.${rack}
rpc_address: 10.20.${datacenter}.${rack}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.1,10.20.1.2,10.20.2.1,10.20.2.2"
`
}
