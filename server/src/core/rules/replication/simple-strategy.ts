/** SimpleStrategy, which knows neither datacenters nor racks. */

import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { stands } from '../../model/keyspace/keyspace-situation.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { networkTopologyMap } from './replication-words.ts'

export default rule({
  id: 'replication/simple-strategy',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'SimpleStrategy for data of users',
  why: 'SimpleStrategy takes the next nodes of the ring, wherever they stand. Copies of one row may all be in one rack or one datacenter, LOCAL_QUORUM depends on chance, and a second datacenter can only be added after a change of strategy and a full repair.',
  remedy: 'Use NetworkTopologyStrategy with a factor for each datacenter, then run a full repair of the keyspace.',
  sources: ['Apache Cassandra documentation: Dynamo, replication strategies', 'Cassandra: SimpleStrategy'],
  yieldsTo: [{ rule: 'replication/single-copy', sharing: 'keyspace' }],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/simple-strategy]: dc1 and dc2
`,
  alsoBad: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'SimpleStrategy', 'replication_factor': 3};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/simple-strategy]: does not look at racks
`,
  ],
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { cluster, replication, name, isSystem } = keyspace
    if (replication.kind !== 'simple' || isSystem || !cluster || cluster.datacenters.length === 0 || !stands(keyspace))
      return
    const several = cluster.datacenters.length >= 2
    const names = cluster.datacenters.map(datacenter => datacenter.name as string)
    const factor = knownValue(replication.factor)?.total
    yield {
      at: replication.span,
      effect: several ? 'breaks-later' : 'informs',
      message: several
        ? sentences(
            say`SimpleStrategy puts the copies of ${name} on any nodes of ${list(names, 5)}.`,
            'LOCAL_QUORUM and LOCAL_ONE count only those that happen to be local. Use NetworkTopologyStrategy.',
          )
        : sentences(
            say`SimpleStrategy does not look at racks when it places ${name}, nor at a datacenter that is added later.`,
            say`Use NetworkTopologyStrategy with '${names[0]}'.`,
          ),
      about: [keyspace],
      fixes: () => {
        if (factor === undefined || cluster.mayHaveNodesElsewhere) return []
        const copiesIn = ({ nodes }: Datacenter) => Math.max(1, Math.min(factor, nodes.length))
        // Copies by rack need racks: which factor is right with fewer of them, only a person can tell.
        if (cluster.datacenters.some(one => one.racks.length > 1 && one.racks.length < copiesIn(one))) return []
        const map = networkTopologyMap(cluster.datacenters.map(one => [one.name, copiesIn(one)]))
        return [
          {
            title: 'Use NetworkTopologyStrategy with the datacenters of this cluster',
            safe: false,
            edits: [{ at: replication.span, newText: map }],
          },
        ]
      },
    }
  },
})
