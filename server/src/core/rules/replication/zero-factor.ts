/**
 * Reports a datacenter with replication factor 0, which breaks EACH_QUORUM before Cassandra 4.0 and has no effect
 * since.
 */
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { isReplicationApplied } from '../../model/keyspace/keyspace-validation.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { findReplicationMap } from './replication-messages.ts'

export default defineRule({
  id: 'replication/zero-factor',
  scope: 'keyspace',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  versions: 'all',
  title: 'datacenter with factor 0',
  rationale:
    'Cassandra 3.x keeps the entry, and EACH_QUORUM then asks for one answer of no copies in that datacenter: it always fails. 4.0 and later drop the entry.',
  remedy: 'Leave the datacenter out of the map.',
  sources: ['Cassandra: NetworkTopologyStrategy, ConsistencyLevel.eachQuorumForRead'],
  invalid: `
#- cassandra: 3.11
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 0};
--                                                 ^^^^^^^^ 💡 warning[replication/zero-factor]: dc2
`,
  moreInvalid: [
    `
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3,
'dc2': 0};
--^^^^^^ 💡 hint[replication/zero-factor]: is dropped
`,
  ],
  valid: `
#- cassandra: 3.11
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const { name, replication, version } = keyspace
    const map = findReplicationMap(keyspace)
    if (replication.kind !== 'network-topology' || !map || !isReplicationApplied(keyspace)) return
    const hasImplicitRf = map.entries.some(({ key }) => key.text === 'replication_factor')
    if (hasImplicitRf) return
    const keepsEntry = version.candidates.every(series => !hasReplicationBehavior('drops-zero-factors', series))
    for (const [i, entry] of map.entries.entries()) {
      if (entry.key.text === 'class' || entry.value?.text !== '0' || entry.key.placeholder) continue
      const datacenter = entry.key.text
      if (datacenter === 'replication_factor') continue
      yield {
        span: entry.span,
        effect: keepsEntry ? 'breaks-later' : 'tidies',
        message: keepsEntry
          ? `${datacenter} with 0 copies makes EACH_QUORUM on ${name} fail always. Leave it out of the map.`
          : `${datacenter} with 0 copies is dropped from the map of ${name}; leave it out.`,
        entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, datacenter)],
        fixes: () => {
          const previous = map.entries[i - 1]
          if (!previous) return []
          return [
            {
              title: `Remove '${datacenter}'`,
              safe: false,
              edits: [{ span: createSpan(entry.span.file, previous.span.end, entry.span.end), newText: '' }],
            },
          ]
        },
      }
    }
  },
})
