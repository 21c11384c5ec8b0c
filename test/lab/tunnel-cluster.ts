/**
 * The cluster of the tunnel lab: datacenters of three and two nodes, each behind a gateway that does not run Cassandra.
 */
import type { ClusterSpec, NodeSpec } from '../model-check/cluster-spec.ts'
import { createGatewayMesh } from '../model-check/random-mesh.ts'

const createNode = (name: string, rack: string, token: bigint): NodeSpec => ({
  name,
  datacenter: `dc${name[1]}`,
  rack,
  address: `10.${name[1]}.0.1${name[3]}`,
  tokens: [token, token + 2n ** 62n],
})

const nodes = [
  createNode('d1n1', 'r1', -8_000_000_000_000_000_000n),
  createNode('d1n2', 'r2', -6_500_000_000_000_000_000n),
  createNode('d1n3', 'r3', -5_000_000_000_000_000_000n),
  createNode('d2n1', 'r1', -7_000_000_000_000_000_000n),
  createNode('d2n2', 'r2', -5_500_000_000_000_000_000n),
]

export const tunnelCluster: ClusterSpec = {
  version: '5.0',
  partitioner: 'Murmur3Partitioner',
  paxos: 'v1',
  tokensKnown: true,
  nodes,
  keyspaces: [
    { name: 'three', strategy: 'NetworkTopologyStrategy', options: { dc1: '3', dc2: '2' } },
    { name: 'two', strategy: 'NetworkTopologyStrategy', options: { dc1: '2', dc2: '1' } },
  ],
  interfaces: createGatewayMesh(nodes),
  workloads: [],
  assertions: [],
}
