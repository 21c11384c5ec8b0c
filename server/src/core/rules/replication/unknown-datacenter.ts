/** Reports a keyspace that replicates to a datacenter that has no nodes. */

import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { formatList } from '../../format/text-format.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { countNodesByDatacenter } from '../../model/keyspace/keyspace-validation.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { defineRule } from '../rule.ts'
import { locationNameRules } from '../shared-supersessions.ts'

export default defineRule({
  id: 'replication/unknown-datacenter',
  scope: 'keyspace',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'keyspace that names a datacenter without nodes',
  rationale:
    'Names of datacenters are compared letter by letter. Cassandra 4.0 and later refuse an unknown one; 3.x takes it and stores no copy anywhere for it, while levels that count it fail.',
  remedy: 'Write the name as the nodes have it, or add the datacenter before the statement runs.',
  sources: ['Cassandra: AbstractReplicationStrategy.validateExpectedOptions, NetworkTopologyStrategy'],
  supersededBy: [...locationNameRules, { rule: 'replication/statement-refused', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'DC2': 3};
--                                                 ^^^^^ 💡 error[replication/unknown-datacenter]: DC2
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- cassandra: 3.11
#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1,
'dc2': 1};
--^^^ 💡 error[replication/unknown-datacenter]: stores no copy
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const nodeCounts = countNodesByDatacenter(keyspace.cluster)
    const { replication, version } = keyspace
    if (!nodeCounts || nodeCounts.size === 0 || replication.kind !== 'network-topology') return
    const isRejected = version.candidates.every(series => hasReplicationBehavior('refuses-unknown-datacenter', series))
    for (const { datacenter, rf } of replication.factors) {
      const name = datacenter.value
      if (nodeCounts.has(name) || rf.kind !== 'known' || rf.value.total === 0) continue
      const suggestion =
        findClosestName(name, [...nodeCounts.keys()]) ??
        [...nodeCounts.keys()].find(candidate => candidate.toLowerCase().trim() === name.toLowerCase().trim())
      yield {
        span: datacenter.span,
        effect: isRejected ? 'refuses' : 'never-works',
        message: `No node is in "${name}" (known: ${formatList([...nodeCounts.keys()], 6)}): Cassandra ${
          isRejected ? 'refuses the statement' : '4.0 and later refuse the statement, 3.x stores no copy there'
        }.${suggestion ? ` Did you mean "${suggestion}"?` : ''}`,
        entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, name)],
        fixes: () =>
          suggestion
            ? [
                {
                  title: `Write '${suggestion}'`,
                  safe: false,
                  edits: [{ span: datacenter.span, newText: `'${suggestion.replaceAll("'", "''")}'` }],
                },
              ]
            : [],
      }
    }
  },
})
