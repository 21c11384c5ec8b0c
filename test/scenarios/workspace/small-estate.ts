/** A repository with two clusters of three hosts each, whose schemas are in other folders than their hosts. */
import { createRunningNodes } from '../../support/saved-outputs.ts'
import { openRepository } from '../../unit/entry/repository.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'

export const prodNodes = createRunningNodes(['UN', 'UN', 'UN'])

export function writeCluster(folder: string, name: string, subnet: string, rf: number): Record<string, string> {
  const hosts = [1, 2, 3].flatMap(number => [
    [
      `${folder}/hosts/${name}${number}/cassandra.yaml`,
      `cluster_name: ${name}
listen_address: ${subnet}.${number}
rpc_address: ${subnet}.${number}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
storage_port: 7000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${subnet}.1,${subnet}.2"
`,
    ],
    [`${folder}/hosts/${name}${number}/cassandra-rackdc.properties`, `dc=dc1\nrack=${prodNodes[number - 1]!.rack}\n`],
  ])
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};
CREATE TABLE shop.carts (id uuid PRIMARY KEY, note text);\n`
  return { ...Object.fromEntries(hosts), [`${folder}/cql/schema.cql`]: schema }
}

export const estate = { ...writeCluster('prod', 'orders', '10.1.0', 2), ...writeCluster('lab', 'trial', '10.2.0', 3) }

export const commitFiles = (files: Parameters<typeof createTempFolder>[0]) => openRepository(createTempFolder(files))
