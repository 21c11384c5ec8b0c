import { type FailureUnit, noFailure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { computeReadsPerNode } from '../../simulation/estimates/read-growth.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'load/survivors-overloaded',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'nodes overloaded with reads after a failure',
  description: joinParagraphs(
    'Reports a datacenter whose remaining nodes would get too many reads after one of these failures:',
    bulletList(
      'One node is down.',
      'One rack is down.',
      'Another datacenter is down, and its clients fail over to this one.',
    ),
    'In foretell.yaml, set the limit for one node in `capacity.readsPerSecond`, and the read load in `workloads`.',
  ),
  rationale: joinSentences(
    'An outage may spread, because the remaining replicas must serve the reads of the failed nodes.',
    'For example, take three nodes with RF 3 and LOCAL_QUORUM.',
    'If one fails, the other two each serve 50 % more reads.',
  ),
  remedy: 'Add nodes or reduce the read load. A cluster should be able to serve its load with one rack down.',
  sources: [
    'Cassandra: ReplicaPlans.contactForRead',
    'Foretell: reads are assumed to be spread evenly over the live replicas',
  ],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
datacenters:
  dc1: { capacity: { readsPerSecond: 8000 } }
# ^^^ warning[load/survivors-overloaded]: about 9000 reads
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1], readsPerSecond: 9000 }]
`,
  valid: { replace: 'readsPerSecond: 8000', with: 'readsPerSecond: 10000' },
  *check(cluster) {
    const healthyReads = computeReadsPerNode(cluster, noFailure)
    if (!healthyReads) return
    for (const datacenter of cluster.datacenters) {
      const capacity = datacenter.config?.readsPerSecond
      if (capacity === undefined || getMaxReadRate(cluster, datacenter, healthyReads) > capacity) continue
      for (const { unit, name } of listFailureUnits(cluster, datacenter)) {
        const { topology, network } = getClusterAnalysisInput(cluster)
        const { failure } = resolveFailureUnits(topology, network, [unit])
        const outageReads = computeReadsPerNode(cluster, failure)
        const maxReads = outageReads ? getMaxReadRate(cluster, datacenter, outageReads, failure.hosts) : 0
        if (maxReads <= capacity) continue
        yield {
          span: datacenter.config!.span,
          headline: `If ${name} goes down, a remaining node in datacenter ${datacenter.name} will be overloaded with reads`,
          detail: joinSentences(
            `It will get about ${Number(maxReads.toPrecision(2))} reads per second.`,
            `Its capacity in foretell.yaml is only ${capacity}.`,
            'The overload may take down the remaining nodes too.',
          ),
          help: `Add nodes to datacenter ${datacenter.name}, or reduce the read load`,
          entities: [datacenter],
        }
        break
      }
    }
  },
})

/** Returns the read rate of the busiest live node in a datacenter. */
function getMaxReadRate(
  cluster: Cluster,
  datacenter: Datacenter,
  reads: Float64Array,
  downNodes: ReadonlySet<number> = new Set(),
): number {
  const { topology } = getClusterAnalysisInput(cluster)
  const nodes = topology.ownersByDatacenter[topology.datacenters.indexOf(datacenter.name)] ?? []
  return Math.max(0, ...nodes.filter(node => !downNodes.has(node)).map(node => reads[node]!))
}

/**
 * Lists the failures to try, smallest first: one node, each rack, then each other datacenter, whose clients may fail
 * over to this one.
 */
function listFailureUnits(
  cluster: Cluster,
  { name, nodes, racks }: Datacenter,
): readonly { readonly unit: FailureUnit; readonly name: string }[] {
  const first = nodes[0]
  return [
    ...(first ? [{ unit: { kind: 'node', name: first.name } as const, name: 'one node' }] : []),
    ...racks.map(rack => ({
      unit: { kind: 'rack', datacenter: name, rack: rack.name } as const,
      name: `rack ${rack.name}`,
    })),
    ...cluster.datacenters
      .filter(other => other.name !== name)
      .map(other => ({ unit: { kind: 'datacenter', name: other.name } as const, name: `datacenter ${other.name}` })),
  ]
}
