/** Nodes that are left and cannot take the reads of those that are lost. */
import { type LossUnit, lossOf, nothingLost } from '../../analysis/network/reachability.ts'
import { sentences } from '../../format/say.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { projectCluster } from '../../simulation/cluster-projection.ts'
import { readsPerNode } from '../../simulation/time/read-growth.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'load/survivors-overloaded',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'nodes that cannot take the reads of a lost one',
  why: 'Reads of a lost node are answered by the other replicas of its ranges: of three nodes with three copies each one that is left answers half as many again at LOCAL_QUORUM. Nodes that are at their limit before do not bear that, and the outage spreads.',
  remedy: 'Add nodes, or read less: a cluster has to serve its load with one rack lost.',
  sources: ['Cassandra: ReplicaPlans.contactForRead', 'Foretell: a load that is spread evenly over the live replicas'],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
datacenters:
  dc1: { capacity: { readsPerSecond: 8000 } }
# ^^^ warning[load/survivors-overloaded]: about 9000 reads
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1], readsPerSecond: 9000 }]
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
datacenters:
  dc1: { capacity: { readsPerSecond: 10000 } }
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1], readsPerSecond: 9000 }]
`,
  *check(cluster) {
    const atRest = readsPerNode(cluster, nothingLost)
    if (!atRest) return
    for (const datacenter of cluster.datacenters) {
      const capacity = datacenter.declared?.readsPerSecond
      if (capacity === undefined || busiest(cluster, datacenter, atRest) > capacity) continue
      for (const { unit, name } of unitsOf(cluster, datacenter)) {
        const { shape, network } = projectCluster(cluster)
        const { loss } = lossOf(shape, network, [unit])
        const left = readsPerNode(cluster, loss)
        const most = left ? busiest(cluster, datacenter, left, loss.hosts) : 0
        if (most <= capacity) continue
        yield {
          at: datacenter.declared!.span,
          message: sentences(
            `Without ${name} a node of ${datacenter.name} answers about ${Number(most.toPrecision(2))} reads a second,`,
            `and foretell.yaml says that one serves ${capacity}.`,
            'Add nodes, or what is left goes down as well.',
          ),
          about: [datacenter],
        }
        break
      }
    }
  },
})

function busiest(
  cluster: Cluster,
  datacenter: Datacenter,
  reads: Float64Array,
  lost: ReadonlySet<number> = new Set(),
): number {
  const { shape } = projectCluster(cluster)
  const nodes = shape.ownersOfDatacenter[shape.datacenters.indexOf(datacenter.name)] ?? []
  return Math.max(0, ...nodes.filter(node => !lost.has(node)).map(node => reads[node]!))
}

/** The smallest losses first: a node, a rack, another datacenter whose clients come here. */
function unitsOf(
  cluster: Cluster,
  { name, nodes, racks }: Datacenter,
): readonly { readonly unit: LossUnit; readonly name: string }[] {
  const first = nodes[0]
  return [
    ...(first ? [{ unit: { kind: 'node', name: first.name } as const, name: 'one node' }] : []),
    ...racks.map(rack => ({
      unit: { kind: 'rack', datacenter: name, rack: rack.name } as const,
      name: `rack ${rack.name}`,
    })),
    ...cluster.datacenters
      .filter(other => other.name !== name)
      .map(other => ({ unit: { kind: 'datacenter', name: other.name } as const, name: other.name })),
  ]
}
