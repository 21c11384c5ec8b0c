/**
 * Reports availability zones of one region that are configured as datacenters instead of as racks of one datacenter.
 */

import { addToGroup } from '../../collections/group-by.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'topology/availability-zone-as-datacenter',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  title: 'availability zones used as datacenters',
  rationale: joinSentences(
    'As datacenters each zone needs a quorum of its own, and LOCAL_QUORUM stops with the zone.',
    'As racks of one datacenter three zones hold one copy each, and LOCAL_QUORUM survives the loss of one.',
  ),
  remedy: 'Name the region as datacenter and the zone as rack, for a cluster that is still empty.',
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
        message: joinSentences(
          msg`${zones} are zones of one region, named as datacenters.`,
          'With the region as datacenter and the zones as racks, LOCAL_QUORUM survives the loss of a zone.',
          'Change that for new clusters only.',
        ),
        related: zones.slice(1, 10).map(zone => ({ span: zone.span, message: `zone ${zone.name}` })),
        entities: zones,
      }
    }
  },
})
