import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'topology/racks-fewer-than-factor',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'fewer racks than replicas in a datacenter',
  description: joinSentences(
    'Reports a datacenter with fewer racks than the replication factor of a keyspace, such as two racks for RF 3.',
    'The rule skips system keyspaces and datacenters with a single rack.',
  ),
  rationale: joinSentences(
    'One rack failure can take down several replicas of the same data.',
    'With two racks and RF 3, one rack holds two of the three replicas.',
    'If that rack is down, LOCAL_QUORUM fails.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Use as many racks as the replication factor, each with the same number of nodes.',
      'If your racks do not fail independently of each other, use a single rack.',
    ),
    'Do not change the rack of a node that has data.',
  ),
  sources: ['Cassandra: NetworkTopologyStrategy'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'failure/lost-with-one-rack', sharing: ['keyspace', 'datacenter'], minSeverity: 'warning' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                                              ^ warning[topology/racks-fewer-than-factor]: 2 racks
`,
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const { cluster, replication } = keyspace
    const factors = getReplicationFactors(keyspace)
    // Report the racks only for user keyspaces, to avoid repeating the finding.
    if (keyspace.isSystem) return
    if (!cluster || !factors || replication.kind !== 'network-topology') return

    for (const datacenter of cluster.datacenters) {
      const rf = factors.get(datacenter.name)?.total ?? 0
      const rackCount = countAllRacks(datacenter)
      if (rackCount === undefined || rackCount <= 1 || rackCount >= rf) continue

      const entry = replication.factors.find(candidate => candidate.datacenter.value === datacenter.name)
      const span = entry && (entry.rf.kind === 'known' ? entry.rf.span : undefined)
      yield {
        span: span ?? keyspace.statement,
        headline: msg`Keyspace ${keyspace} has RF ${rf} in datacenter ${datacenter}, which has only ${rackCount} racks`,
        detail: `At least ${Math.ceil(rf / rackCount)} replicas of each row share a rack and will fail together.`,
        help: text`Use ${rf} racks of equal size${ifDeployed(', but do not change the rack of a node that has data')}`,
        related: datacenter.racks.slice(0, 5).flatMap(rack => {
          const rackFact = rack.nodes[0]!.location.rack
          return rackFact.kind === 'known' && rackFact.span
            ? [
                {
                  span: rackFact.span,
                  message: msg`rack ${rack} has ${pluralize(rack.nodes.length, 'node')}`,
                },
              ]
            : []
        }),
        entities: [keyspace, datacenter],
      }
    }
  },
})
