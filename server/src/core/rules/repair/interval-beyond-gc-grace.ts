/** Reports tables whose repair interval is not shorter than gc_grace_seconds, so deleted data can come back. */

import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { tableEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/interval-beyond-gc-grace',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'multi-node',
  title: 'repairs further apart than tombstones live',
  rationale:
    'A deletion leaves a tombstone for gc_grace_seconds. A replica that missed it and is not repaired in that time brings the deleted row back to all others.',
  remedy: 'Repair every table well within its gc_grace_seconds, or raise that.',
  sources: ['Apache Cassandra documentation: Repair, and Tombstones', 'Cassandra: TableParams.gcGraceSeconds'],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
repair: { interval: 7d }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY) WITH gc_grace_seconds = 86400;
--                                                                   ^^^^^ warning[repair/interval-beyond-gc-grace]: 1 d
`,
  valid: `
#- cluster: 1x3
#- foretell.yaml
repair: { interval: 7d }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const interval = keyspace.cluster?.config.repairIntervalMillis
    if (!interval || keyspace.isSystem) return
    const tablesAtRisk = keyspace.tables.filter(table => {
      const graceSeconds = knownValue(table.gcGraceSeconds)
      return graceSeconds !== undefined && graceSeconds > 0 && graceSeconds * 1000 <= interval.value
    })
    if (tablesAtRisk.length === 0) {
      if (interval.value < defaultGcGraceSeconds * 1000 || keyspace.tables.length > 0) return
      yield {
        span: keyspace.nameSpan,
        message: joinSentences(
          `${keyspace.name} is repaired every ${formatDuration(interval.value)} only,`,
          'and forgets deletions after 10 d. Deleted rows may return: repair more often.',
        ),
        related: [{ span: interval.span, message: 'the interval' }],
        entities: [keyspace],
      }
      return
    }
    const worstTable = tablesAtRisk.reduce((a, b) =>
      knownValue(b.gcGraceSeconds)! < knownValue(a.gcGraceSeconds)! ? b : a,
    )
    yield {
      span: (worstTable.gcGraceSeconds.kind === 'known' && worstTable.gcGraceSeconds.span) || worstTable.name.span,
      message: joinSentences(
        msg`${tablesAtRisk.map(table => `${keyspace.name}.${table.name.value}`)} [is|are] repaired`,
        `every ${formatDuration(interval.value)} only, and deletions are forgotten`,
        `after ${formatDuration(knownValue(worstTable.gcGraceSeconds)! * 1000)} (gc_grace_seconds).`,
        'Deleted rows may return: repair more often, or raise it.',
      ),
      related: [{ span: interval.span, message: 'the interval' }],
      entities: [keyspace],
      relatedEntities: tablesAtRisk.map(table => tableEntity(keyspace, table)),
    }
  },
})
