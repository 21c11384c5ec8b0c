import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { findReplicationMap } from '../shared/replication-maps.ts'

export default defineRule({
  id: 'replication/zero-factor',
  scope: 'keyspace',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'datacenter with replication factor 0',
  description: joinParagraphs(
    "Reports a datacenter with replication factor 0 in a replication map, such as `'dc2': 0`.",
    joinSentences(
      "A map that also has `'replication_factor'` is not reported.",
      'That option applies to all datacenters, so the 0 is needed to exclude one.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'On Cassandra 3.x, EACH_QUORUM requests always fail.',
      'They need one response from the datacenter with RF 0, which has no replicas.',
    ),
    'Cassandra 4.0 and later drop that datacenter from the replication map.',
  ),
  remedy: 'Remove the datacenter from the replication map.',
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level EACH_QUORUM in DC …'],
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
--^^^^^^ 💡 hint[replication/zero-factor]: will drop
`,
  ],
  valid: { replace: "3, 'dc2': 0", with: '3' },
  *check(keyspace) {
    const { name, replication, version } = keyspace
    const map = findReplicationMap(keyspace)
    if (replication.kind !== 'network-topology' || !map || !isReplicationStatementAccepted(keyspace)) return
    const hasImplicitRf = map.entries.some(({ key }) => key.text === 'replication_factor')
    if (hasImplicitRf) return

    // Cassandra 3.x keeps an entry with RF 0, and later versions drop it. If the version is not stated, either may
    // apply.
    const keepingSeries = version.candidates.filter(series => !hasReplicationBehavior('drops-zero-factors', series))
    const keepsEntry = keepingSeries.length === version.candidates.length
    const isUncertain = !keepsEntry && keepingSeries.length > 0
    const consequence =
      keepingSeries.length > 0
        ? `EACH_QUORUM requests will always fail${isUncertain ? ' on Cassandra 3.x' : ''}`
        : 'Cassandra will drop this entry'

    for (const [i, entry] of map.entries.entries()) {
      if (entry.key.text === 'class' || entry.value?.text !== '0' || entry.key.placeholder) continue
      const datacenter = entry.key.text
      if (datacenter === 'replication_factor') continue

      yield {
        span: entry.span,
        effect: keepsEntry ? 'breaks-later' : 'tidies',
        headline: `Keyspace ${name} has RF 0 in datacenter ${datacenter}, so ${consequence}`,
        detail: isUncertain ? 'Later versions drop this entry.' : undefined,
        help: 'Remove the datacenter from the replication map',
        entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, datacenter)],
        fixes: () => {
          const previous = map.entries[i - 1]
          if (!previous) return []
          return [
            {
              title: `Remove '${datacenter}' from the replication map`,
              safe: false,
              edits: [{ span: createSpan(entry.span.file, previous.span.end, entry.span.end), newText: '' }],
            },
          ]
        },
      }
    }
  },
})
