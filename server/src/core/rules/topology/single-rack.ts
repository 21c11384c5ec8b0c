/** A datacenter in one rack, as far as Cassandra knows. */

import { say, sentences } from '../../format/say.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'topology/single-rack',
  scope: 'datacenter',
  effects: ['informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'datacenter with one rack',
  why: sentences(
    'Cassandra spreads copies over racks, so that a power strip, a switch or a zone may fail.',
    'With one rack it cannot: copies land on any nodes.',
  ),
  remedy: sentences(
    'When the nodes stand in several racks or zones, name these before nodes hold data;',
    'a rack cannot be changed later.',
  ),
  sources: [
    'Cassandra: NetworkTopologyStrategy',
    'Apache Cassandra documentation, Snitch: "Cassandra will do its best not to have more than one replica on the same"',
  ],
  yieldsTo: untilNamesAreRight,
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra-rackdc.properties
dc=dc1
rack=r1
#    ^^ info[topology/single-rack]
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  good: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, nodes, racks, racksUnknown } = datacenter
    if (racksUnknown || racks.length !== 1 || nodes.length < 3 || !isComplete(cluster)) return
    // Under these the one rack is no choice but the default.
    if (nodes.every(node => node.location.from === 'simple-snitch')) return
    const copies = cluster.keyspaces.reduce(
      (most, keyspace) => Math.max(most, factorsOf(keyspace)?.get(name)?.total ?? 0),
      0,
    )
    if (copies < 2) return
    const place = nodes[0]!.location.rack
    yield {
      at: (place.kind === 'known' && place.span) || datacenter.span,
      message: sentences(
        say`All ${nodes.length} nodes of ${name} are in rack ${racks[0]!}:`,
        say`Cassandra cannot spread the ${String(copies)} copies over racks, and a failed rack may take all of them.`,
      ),
      about: [datacenter],
    }
  },
})
