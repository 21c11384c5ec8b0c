/** A cluster whose nodes have their tokens in their files. */

export interface TokenNode {
  readonly dc: string
  readonly rack: string
  readonly tokens: readonly bigint[]
}

export const writeTokenCluster = (nodes: readonly TokenNode[], replication: string) => [
  ...nodes.flatMap(({ dc, rack, tokens }, index) => [
    {
      path: `db${index + 1}/cassandra.yaml`,
      text: `cluster_name: shop
num_tokens: ${tokens.length}
initial_token: "${tokens.join()}"
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: 10.0.0.${index + 1}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
`,
    },
    { path: `db${index + 1}/cassandra-rackdc.properties`, text: `dc=${dc}\nrack=${rack}\n` },
  ]),
  {
    path: 'schema.cql',
    text: `CREATE KEYSPACE shop WITH replication = {${replication}};
CREATE TABLE shop.orders (customer text, day int, total int, PRIMARY KEY ((customer, day)));
`,
  },
]

/** db1 to db3 are in rack r1, and db4 and db5 in r2 and r3. */
export const fiveTokenNodes = writeTokenCluster(
  ['r1', 'r1', 'r1', 'r2', 'r3'].map((rack, index) => ({
    dc: 'oslo',
    rack,
    tokens: [BigInt(index - 2) * 3n * 10n ** 18n],
  })),
  "'class': 'NetworkTopologyStrategy', 'oslo': 3",
)
