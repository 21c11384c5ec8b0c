/** Reports a user keyspace with SimpleStrategy, which ignores datacenters and racks. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { isReplicationApplied } from '../../model/keyspace/keyspace-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { formatNetworkTopologyMap } from './replication-messages.ts'

export default defineRule({
  id: 'replication/simple-strategy',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  versions: 'all',
  appliesTo: 'multi-node',
  title: 'SimpleStrategy for data of users',
  rationale:
    'SimpleStrategy takes the next nodes of the ring, wherever they stand. Copies of one row may all be in one rack or one datacenter, LOCAL_QUORUM depends on chance, and a second datacenter can only be added after a change of strategy and a full repair.',
  remedy: 'Use NetworkTopologyStrategy with a factor for each datacenter, then run a full repair of the keyspace.',
  sources: ['Apache Cassandra documentation: Dynamo, replication strategies', 'Cassandra: SimpleStrategy'],
  supersededBy: [{ rule: 'replication/single-copy', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/simple-strategy]: dc1 and dc2
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'SimpleStrategy', 'replication_factor': 3};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/simple-strategy]: does not look at racks
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { cluster, replication, name, isSystem } = keyspace
    if (
      replication.kind !== 'simple' ||
      isSystem ||
      !cluster ||
      cluster.datacenters.length === 0 ||
      !isReplicationApplied(keyspace)
    )
      return
    const isMultiDatacenter = cluster.datacenters.length >= 2
    const names = cluster.datacenters.map(datacenter => datacenter.name as string)
    const rf = knownValue(replication.rf)?.total
    yield {
      span: replication.span,
      effect: isMultiDatacenter ? 'breaks-later' : 'informs',
      message: isMultiDatacenter
        ? joinSentences(
            msg`SimpleStrategy puts the copies of ${name} on any nodes of ${formatList(names, 5)}.`,
            'LOCAL_QUORUM and LOCAL_ONE count only those that happen to be local. Use NetworkTopologyStrategy.',
          )
        : joinSentences(
            msg`SimpleStrategy does not look at racks when it places ${name}, nor at a datacenter that is added later.`,
            msg`Use NetworkTopologyStrategy with '${names[0]}'.`,
          ),
      entities: [keyspace],
      fixes: () => {
        if (rf === undefined || cluster.mayHaveExternalNodes) return []
        const chooseRf = ({ nodes }: Datacenter) => Math.max(1, Math.min(rf, nodes.length))
        // Rack-aware placement needs a rack for each replica. With fewer racks, the user has to choose the replication
        // factor.
        if (cluster.datacenters.some(dc => dc.racks.length > 1 && dc.racks.length < chooseRf(dc))) return []
        const map = formatNetworkTopologyMap(cluster.datacenters.map(dc => [dc.name, chooseRf(dc)]))
        return [
          {
            title: 'Use NetworkTopologyStrategy with the datacenters of this cluster',
            safe: false,
            edits: [{ span: replication.span, newText: map }],
          },
        ]
      },
    }
  },
})
