/** Reports racks with different numbers of nodes. Each rack gets a replica, however few nodes it has. */

import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { formatDecimal, pluralize } from '../../format/text-format.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { isGrowing } from '../../model/cluster/marked-new.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName, supersededByNodeJoining } from '../shared/supersessions.ts'

export default defineRule({
  id: 'topology/uneven-racks',
  scope: 'datacenter',
  effects: ['breaks-later', 'costs'],
  certainty: 'advice',
  appliesTo: 'multi-node',
  title: 'racks with different numbers of nodes',
  description: joinParagraphs(
    'Reports a datacenter whose racks have different numbers of nodes, such as one node in rack r1 and two in rack r2.',
    'The rule applies only if a keyspace has a replica in every rack, for example with RF 3 and three racks.',
  ),
  rationale: joinSentences(
    'The nodes in the smallest rack fill up first and serve the most requests.',
    'Each rack stores a replica of every row, so a smaller rack has fewer disks for that data.',
  ),
  remedy: 'Give all racks of a datacenter the same number of nodes.',
  sources: ['Cassandra: NetworkTopologyStrategy', 'Cassandra: TokenMetadata.Topology'],
  supersededBy: [...supersededByLocationName, supersededByNodeJoining],
  invalid: `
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
  moreInvalid: [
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
  valid: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, racks } = datacenter
    if ((countAllRacks(datacenter) ?? 0) < 2) return
    if (isGrowing(datacenter)) return
    const factors = cluster.keyspaces.map(keyspace => getReplicationFactors(keyspace)?.get(name)?.total ?? 0)
    // If the replication factor equals the number of nodes, every node stores all the data.
    if (!factors.some(rf => racks.length <= rf && rf < datacenter.nodes.length)) return
    const sorted = [...racks].sort((a, b) => a.nodes.length - b.nodes.length)
    const smallest = sorted[0]!
    const largest = sorted.at(-1)!
    const ratio = largest.nodes.length / smallest.nodes.length
    // Racks of 166 and 167 nodes are as even as 500 nodes can be.
    if (formatDecimal(ratio) === '1') return
    const rackFact = smallest.nodes[0]!.location.rack
    yield {
      span: (rackFact.kind === 'known' && rackFact.span) || datacenter.span,
      effect: ratio >= 2 ? 'breaks-later' : 'costs',
      headline: `In datacenter ${name}, rack ${smallest.name} has ${pluralize(smallest.nodes.length, 'node')}, but rack ${largest.name} has ${largest.nodes.length} nodes`,
      detail: joinSentences(
        'Each rack stores a replica of every row,',
        msg`so a node in rack ${smallest} holds up to ${formatDecimal(ratio)} times as much data`,
        msg`as a node in rack ${largest}.`,
      ),
      help: text`Add nodes to the smaller racks${ifDeployed(', and do not change the rack of a node that has data')}`,
      entities: [datacenter],
    }
  },
})
