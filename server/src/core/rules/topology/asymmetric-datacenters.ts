import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { hasAllRacks, isClusterComplete } from '../../model/cluster/knowledge.ts'
import { isBeingAdded } from '../../model/cluster/marked-new.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'topology/asymmetric-datacenters',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  title: 'datacenters with the same replication factor but different rack counts or very different sizes',
  description: joinParagraphs(
    'Reports two datacenters that have the same replication factor for a keyspace, but differ in one of these ways:',
    bulletList('One has more racks than the other.', 'One has more than twice as many nodes as the other.'),
    joinSentences(
      'The rule skips datacenters with `state: new`, `state: joining`, `role: analytics` or `role: search` in',
      'foretell.yaml.',
    ),
  ),
  rationale: joinSentences(
    'The datacenter with fewer racks or far fewer nodes may tolerate fewer failures.',
    'After a failover, this smaller datacenter must serve the clients of both datacenters.',
  ),
  remedy: joinParagraphs(
    'Give the datacenters that serve your applications the same number of racks and about the same number of nodes.',
    'For an analytics datacenter, set `role: analytics` in foretell.yaml.',
  ),
  sources: ['Cassandra: NetworkTopologyStrategy'],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 2x3
#- dc2/*/cassandra-rackdc.properties
dc=dc2
#  ^^^ info[topology/asymmetric-datacenters]: 1 rack
rack=r1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  valid: '#- cluster: 2x3',
  *check(cluster) {
    if (!isClusterComplete(cluster)) return

    const operational = cluster.datacenters.filter(
      datacenter =>
        hasAllRacks(datacenter.cluster, datacenter.name) &&
        !isBeingAdded(datacenter) &&
        (datacenter.config?.role ?? 'operational') === 'operational',
    )
    if (operational.length < 2) return

    const keyspaceFactors = cluster.keyspaces.flatMap(keyspace => getReplicationFactors(keyspace) ?? [])
    const hasSameRf = (a: Datacenter, b: Datacenter) =>
      keyspaceFactors.some(factors => {
        const rf = factors.get(a.name)?.total ?? 0
        return rf > 0 && factors.get(b.name)?.total === rf
      })

    const reportedAgainst = new Map<Datacenter, Datacenter>()
    for (const [i, other] of operational.entries()) {
      const first = operational.slice(0, i).find(earlier => {
        // A datacenter that differs from several similar ones is reported only once.
        const reference = reportedAgainst.get(earlier)
        return isAsymmetric(earlier, other) && hasSameRf(earlier, other) && !(reference && hasSameRf(reference, other))
      })
      if (!first) continue

      reportedAgainst.set(other, first)
      yield {
        span: other.span,
        headline: msg`Datacenter ${first} has ${describeTopology(first)}, but ${other} has ${describeTopology(other)}`,
        detail: 'The one with fewer racks or nodes may not tolerate a rack failure or a failover.',
        help: text`Give both the same number of racks and about as many nodes${ifDeployed(', but keep nodes with data in their racks')}`,
        related: [{ span: first.span, message: msg`datacenter ${first} has ${describeTopology(first)}` }],
        entities: [first, other],
      }
    }
  },
})

function isAsymmetric(a: Datacenter, b: Datacenter): boolean {
  const ratio = Math.max(a.nodes.length, b.nodes.length) / Math.min(a.nodes.length, b.nodes.length)
  return a.racks.length !== b.racks.length || ratio > 2
}

function describeTopology(datacenter: Datacenter): string {
  return `${pluralize(datacenter.nodes.length, 'node')} in ${pluralize(datacenter.racks.length, 'rack')}`
}
