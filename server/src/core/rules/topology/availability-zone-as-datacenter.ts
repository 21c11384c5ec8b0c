import { addToGroup } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'topology/availability-zone-as-datacenter',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  title: 'availability zones used as datacenters',
  description:
    'Reports datacenters whose names look like availability zones of one region, such as us-east-1a and us-east-1b.',
  rationale: joinParagraphs(
    'If a zone is down, LOCAL_QUORUM fails for its clients, because it counts only the replicas in that zone.',
    joinSentences(
      'With one datacenter, three zones as racks and RF 3, each zone holds one replica.',
      'LOCAL_QUORUM then still succeeds with one zone down.',
    ),
  ),
  remedy:
    'Make this change only if the cluster has no data yet: use the region as the datacenter and each zone as a rack.',
  sources: ['Cassandra: Ec2Snitch', 'Apache Cassandra documentation: Snitch classes'],
  invalid: `
#- cluster: 2x1
#- dc1/db1/cassandra-rackdc.properties
dc=us-east-1a
#  ^^^^^^^^^^ info[topology/availability-zone-as-datacenter]: us-east-1b
rack=r1
#- dc2/db2/cassandra-rackdc.properties
dc=us-east-1b
rack=r1
`,
  valid: '#- cluster: 2x1',
  *check(cluster) {
    const regions = new Map<string, (typeof cluster.datacenters)[number][]>()
    for (const datacenter of cluster.datacenters) {
      const region = /^(.*\d)[a-z]$/i.exec(datacenter.name)?.[1]
      if (region !== undefined) addToGroup(regions, region, datacenter)
    }
    for (const zones of regions.values()) {
      if (zones.length < 2) continue
      yield {
        span: zones[0]!.span,
        headline: msg`Datacenters ${zones} look like availability zones of one region`,
        detail: 'If a zone is down, LOCAL_QUORUM will fail in its datacenter.',
        help: 'Use the region as the datacenter and the zones as racks',
        changesStored: [{ nodes: zones.flatMap(({ nodes }) => nodes), property: 'datacenter' }],
        related: zones.slice(1).map(zone => ({ span: zone.span, message: `availability zone ${zone.name}` })),
        entities: zones,
      }
    }
  },
})
