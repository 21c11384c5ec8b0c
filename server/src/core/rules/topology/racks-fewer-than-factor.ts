/** With fewer racks than copies, some rack holds several copies. */

import { say, sentences } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'topology/racks-fewer-than-factor',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'fewer racks than replicas in a datacenter',
  why: sentences(
    'NetworkTopologyStrategy gives every rack a copy before any gets a second one.',
    'With two racks and three copies one rack holds two of them: losing that rack loses the quorum of that data.',
  ),
  remedy:
    'Use as many racks as copies, each with the same number of nodes; or one rack only, where racks mean nothing.',
  sources: ['Cassandra: NetworkTopologyStrategy'],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'failure/lost-with-one-rack', sharing: ['keyspace', 'datacenter'], ifAtLeast: 'warning' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                                              ^ warning[topology/racks-fewer-than-factor]: 2 racks
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const { cluster, replication } = keyspace
    const factors = factorsOf(keyspace)
    // The racks are said once, with the keyspaces that people made.
    if (keyspace.isSystem) return
    if (!cluster || !factors || !isComplete(cluster) || replication.kind !== 'network-topology') return
    for (const datacenter of cluster.datacenters) {
      const factor = factors.get(datacenter.name)?.total ?? 0
      const racks = datacenter.racks.length
      if (datacenter.racksUnknown || racks <= 1 || racks >= factor) continue
      const written = replication.factors.find(one => one.datacenter.value === datacenter.name)
      const span = written && (written.factor.kind === 'known' ? written.factor.span : undefined)
      yield {
        at: span ?? keyspace.statement,
        message: sentences(
          say`${keyspace} keeps ${String(factor)} copies in the ${String(racks)} racks of ${datacenter}:`,
          say`one rack has at least ${String(Math.ceil(factor / racks))} of them, and they fail together.`,
          say`Use ${String(factor)} racks.`,
        ),
        see: datacenter.racks.slice(0, 5).flatMap(rack => {
          const place = rack.nodes[0]!.location.rack
          return place.kind === 'known' && place.span
            ? [
                {
                  at: place.span,
                  message: say`rack ${rack}: ${count(rack.nodes.length, 'node')}`,
                },
              ]
            : []
        }),
        about: [keyspace, datacenter],
      }
    }
  },
})
