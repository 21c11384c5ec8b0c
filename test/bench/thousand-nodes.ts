/**
 * Generator for a benchmark workspace of 1,000 nodes: two datacenters with five racks each, and a full-size
 * cassandra.yaml per node.
 */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { generateDefaultYaml } from '../support/default-files.ts'

/**
 * Generates the files of `count` nodes in two datacenters. Each cassandra.yaml is the default file of Cassandra 5.0
 * with the node's own values.
 */
export function generateManyNodes(count: number): SourceFile[] {
  const defaultText = generateDefaultYaml('5.0')
  const getAddress = (i: number) => `10.${Math.floor(i / 250) + 1}.${(i % 250) + 1}.1`
  const seeds = [0, 1, 2, count / 2, count / 2 + 1, count / 2 + 2].map(getAddress).join(',')
  const files: SourceFile[] = []
  for (let i = 0; i < count; i++) {
    const datacenter = i < count / 2 ? 'dc1' : 'dc2'
    const folder = `${datacenter}/db${i}`
    const text = defaultText
      .replace(/^cluster_name: .*/m, 'cluster_name: big')
      .replace(/^listen_address: .*/m, `listen_address: ${getAddress(i)}`)
      .replace(/^rpc_address: .*/m, `rpc_address: ${getAddress(i)}`)
      .replace(/^endpoint_snitch: .*/m, 'endpoint_snitch: GossipingPropertyFileSnitch')
      .replace(/- seeds: .*/, `- seeds: "${seeds}"`)
    files.push({ path: `${folder}/cassandra.yaml`, text })
    files.push({ path: `${folder}/cassandra-rackdc.properties`, text: `dc=${datacenter}\nrack=r${i % 5}\n` })
  }
  const keyspaces = Array.from(
    { length: 50 },
    (_, i) =>
      `CREATE KEYSPACE ks${i} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${2 + (i % 2)}, 'dc2': 3};`,
  )
  files.push({ path: 'schema.cql', text: keyspaces.join('\n') })
  return files
}
