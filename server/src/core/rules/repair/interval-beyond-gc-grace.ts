/** Repair must come round before tombstones go. */

import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { say, sentences } from '../../format/say.ts'
import { tableOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'repair/interval-beyond-gc-grace',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'repairs further apart than tombstones live',
  why: 'A deletion leaves a tombstone for gc_grace_seconds. A replica that missed it and is not repaired in that time brings the deleted row back to all others.',
  remedy: 'Repair every table well within its gc_grace_seconds, or raise that.',
  sources: ['Apache Cassandra documentation: Repair, and Tombstones', 'Cassandra: TableParams.gcGraceSeconds'],
  bad: `
#- cluster: 1x3
#- foretell.yaml
repair: { interval: 7d }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY) WITH gc_grace_seconds = 86400;
--                                                                   ^^^^^ warning[repair/interval-beyond-gc-grace]: 1 d
`,
  good: `
#- cluster: 1x3
#- foretell.yaml
repair: { interval: 7d }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(keyspace) {
    const interval = keyspace.cluster?.declared.repairIntervalMillis
    if (!interval || keyspace.isSystem) return
    const short = keyspace.tables.filter(table => {
      const grace = knownValue(table.gcGraceSeconds)
      return grace !== undefined && grace > 0 && grace * 1000 <= interval.value
    })
    if (short.length === 0) {
      if (interval.value < defaultGcGraceSeconds * 1000 || keyspace.tables.length > 0) return
      yield {
        at: keyspace.nameSpan,
        message: sentences(
          `${keyspace.name} is repaired every ${formatDuration(interval.value)} only,`,
          'and forgets deletions after 10 d. Deleted rows may return: repair more often.',
        ),
        see: [{ at: interval.span, message: 'the interval' }],
        about: [keyspace],
      }
      return
    }
    const least = short.reduce((a, b) => (knownValue(b.gcGraceSeconds)! < knownValue(a.gcGraceSeconds)! ? b : a))
    yield {
      at: (least.gcGraceSeconds.kind === 'known' && least.gcGraceSeconds.span) || least.name.span,
      message: sentences(
        say`${short.map(table => `${keyspace.name}.${table.name.value}`)} [is|are] repaired`,
        `every ${formatDuration(interval.value)} only, and deletions are forgotten`,
        `after ${formatDuration(knownValue(least.gcGraceSeconds)! * 1000)} (gc_grace_seconds).`,
        'Deleted rows may return: repair more often, or raise it.',
      ),
      see: [{ at: interval.span, message: 'the interval' }],
      about: [keyspace],
      concerns: short.map(table => tableOf(keyspace, table)),
    }
  },
})
