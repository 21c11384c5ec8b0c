import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'topology/single-rack',
  scope: 'datacenter',
  effects: ['informs'],
  certainty: 'advice',
  title: 'datacenter with a single rack',
  description: joinParagraphs(
    'Reports a datacenter with three or more nodes that are all in one rack.',
    joinSentences(
      'The rule applies only if a keyspace has two or more replicas in that datacenter.',
      'It skips datacenters that use SimpleSnitch.',
    ),
  ),
  rationale: joinSentences(
    'One failed power supply, switch or availability zone may take down all replicas of some data.',
    'Cassandra can avoid this only if the nodes are in different racks.',
  ),
  remedy: joinSentences(
    'If the nodes are in several physical racks or zones, give each rack or zone its own rack name.',
    'Do this before the nodes have data, because a node cannot change its rack later.',
  ),
  sources: [
    'Cassandra: NetworkTopologyStrategy',
    'Apache Cassandra documentation, Snitch: "Cassandra will do its best not to have more than one replica on the same"',
  ],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra-rackdc.properties
dc=dc1
rack=r1
#    ^^ info[topology/single-rack]
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  valid: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, nodes, racks } = datacenter
    if (countAllRacks(datacenter) !== 1 || nodes.length < 3) return
    // With SimpleSnitch, the single rack is the default rather than a choice.
    if (nodes.every(node => node.location.source === 'simple-snitch')) return
    const maxRf = cluster.keyspaces.reduce(
      (max, keyspace) => Math.max(max, getReplicationFactors(keyspace)?.get(name)?.total ?? 0),
      0,
    )
    if (maxRf < 2) return
    const rackFact = nodes[0]!.location.rack
    yield {
      span: (rackFact.kind === 'known' && rackFact.span) || datacenter.span,
      headline: msg`All ${nodes.length} nodes of datacenter ${name} are in rack ${racks[0]!}`,
      detail: `Cassandra cannot spread the ${maxRf} replicas across racks, so one rack failure may take down all replicas.`,
      help: 'Give each physical rack or zone its own rack name',
      changesStored: [{ nodes, property: 'rack' }],
      entities: [datacenter],
    }
  },
})
