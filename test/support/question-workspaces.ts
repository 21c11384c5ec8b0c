/** Two repositories in which a simulation could answer about another keyspace, cluster or state than was asked. */

import { createRunningNodes, formatStatus } from './saved-outputs.ts'

type Files = Record<string, string>

interface Host {
  readonly folder: string
  readonly address: string
  readonly datacenter: string
  readonly rack: string
}

function writeHosts(cluster: string, hosts: readonly Host[]): Files {
  const seeds = hosts.filter(({ address }) => /1[12]$/.test(address)).map(({ address }) => address)
  const formatSettings = (address: string): string => `cluster_name: ${cluster}
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
listen_address: ${address}
rpc_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
commitlog_sync: periodic
commitlog_sync_period: 10000ms
`
  return Object.fromEntries(
    hosts.flatMap(({ folder, address, datacenter, rack }) => [
      [`${folder}/cassandra.yaml`, formatSettings(address)],
      [`${folder}/cassandra-rackdc.properties`, `dc=${datacenter}\nrack=${rack}\n`],
    ]),
  )
}

const formatKeyspace = (name: string, factors: string): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`

const listPaymentHosts = (datacenter: string, network: number, racks: string): readonly Host[] =>
  [...racks].map((rack, index) => ({
    folder: `hosts/cass-${datacenter.slice(0, 3)}-0${index + 1}`,
    address: `10.40.${network}.1${index + 1}`,
    datacenter,
    rack,
  }))

/** One cluster. ledger needs both datacenters, and sessions has no replica to spare in either. */
export const paymentsFiles: Readonly<Files> = {
  ...writeHosts('payments', [...listPaymentHosts('frankfurt', 1, 'abcabc'), ...listPaymentHosts('dublin', 2, 'abab')]),
  'schema.cql': `${formatKeyspace('ledger', "'frankfurt': 3, 'dublin': 3")}\n${formatKeyspace('sessions', "'frankfurt': 2, 'dublin': 2")}`,
  'foretell.yaml': `cassandra: "5.0"
workloads:
  - { keyspace: ledger, read: QUORUM, write: QUORUM, clients: [frankfurt, dublin] }
  - { keyspace: sessions, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [frankfurt, dublin] }
`,
}

const productionHosts = [...'abcabc'].map((rack, index) => ({
  folder: `production/hosts/cass${index + 1}`,
  address: `10.50.1.1${index + 1}`,
  datacenter: 'dc1',
  rack,
}))

const formatService = (name: string): string => `  ${name}:
    image: cassandra:5.0
    environment:
      CASSANDRA_CLUSTER_NAME: orders-staging
      CASSANDRA_SEEDS: cass1
      CASSANDRA_DC: dc1
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`

/** Production has RF 3 on six hosts, and staging RF 2 on three containers. Both have a dc1, and a cass1 to cass3. */
export const ordersFiles: Readonly<Files> = {
  ...writeHosts('orders-production', productionHosts),
  'production/schema.cql': formatKeyspace('orders', "'dc1': 3"),
  'staging/compose.yaml': `services:\n${['cass1', 'cass2', 'cass3'].map(formatService).join('')}`,
  'staging/schema.cql': formatKeyspace('orders', "'dc1': 2"),
}

export const productionStatusPath = 'production/nodetool-status.txt'

/** Returns `nodetool status` of production, in which the nodes with these numbers are down. */
export function formatProductionStatus(...down: readonly number[]): string {
  const states = productionHosts.map((_, index) => (down.includes(index + 1) ? 'DN' : 'UN'))
  const tokens = Array<bigint>(16).fill(0n)
  const nodes = createRunningNodes(states).map((node, index) => ({ ...node, ...productionHosts[index], tokens }))
  // With one keyspace, nodetool prints the ownership in place of its note.
  return formatStatus(nodes)
    .replace(/\nNote: .*/, '')
    .replace('Owns', 'Owns (effective)')
    .replaceAll('?', '50.0%')
}
