/** Each rack gets a copy, however few nodes it has. */

import { say, sentences } from '../../format/say.ts'
import { count, trimNumber } from '../../format/words.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight, whileNodesJoin } from '../yields.ts'

export default rule({
  id: 'topology/uneven-racks',
  scope: 'datacenter',
  effects: ['breaks-later', 'costs'],
  certainty: 'advice',
  releases: 'all',
  title: 'racks with different numbers of nodes',
  why: sentences(
    'NetworkTopologyStrategy puts a copy into every rack before any gets a second one,',
    'so a rack with half the nodes carries the same data on half the disks: they fill first and serve most.',
  ),
  remedy: 'Give all racks of a datacenter the same number of nodes.',
  sources: ['Cassandra: NetworkTopologyStrategy', 'Cassandra: TokenMetadata.Topology'],
  yieldsTo: [...untilNamesAreRight, whileNodesJoin],
  bad: `
#- cluster: 1x4
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r3
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#    ^^ warning[topology/uneven-racks]: r1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  alsoBad: [
    `
#- cluster: 1x5
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r2
#    ^^ info[topology/uneven-racks]: 1.5 times
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  ],
  good: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, racks, racksUnknown } = datacenter
    if (racksUnknown || racks.length < 2 || !isComplete(cluster)) return
    if (datacenter.declared?.state !== undefined || datacenter.nodes.some(node => node.declared.state !== undefined))
      return
    const factors = cluster.keyspaces.map(keyspace => factorsOf(keyspace)?.get(name)?.total ?? 0)
    // With as many copies as nodes every node holds everything.
    if (!factors.some(factor => racks.length <= factor && factor < datacenter.nodes.length)) return
    const sorted = [...racks].sort((a, b) => a.nodes.length - b.nodes.length)
    const smallest = sorted[0]!
    const largest = sorted.at(-1)!
    const ratio = largest.nodes.length / smallest.nodes.length
    // Racks of 166 and 167 nodes are as even as 500 nodes can be.
    if (trimNumber(ratio) === '1') return
    const place = smallest.nodes[0]!.location.rack
    yield {
      at: (place.kind === 'known' && place.span) || datacenter.span,
      effect: ratio >= 2 ? 'breaks-later' : 'costs',
      message: sentences(
        say`In ${name} rack ${smallest} has ${count(smallest.nodes.length, 'node')},`,
        say`rack ${largest} ${String(largest.nodes.length)}.`,
        say`Each rack keeps a copy, so nodes of ${smallest} hold up to ${trimNumber(ratio)} times the data.`,
      ),
      about: [datacenter],
    }
  },
})
