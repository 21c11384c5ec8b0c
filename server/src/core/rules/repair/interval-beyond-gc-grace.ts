import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { tableEntity } from '../../model/entity.ts'
import { findRepairInterval } from '../../model/repair/repair-schedule.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/interval-beyond-gc-grace',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  warnsInLabs: true,
  title: 'repair interval too long for gc_grace_seconds',
  description: joinParagraphs(
    joinSentences(
      'Reports tables whose gc_grace_seconds is shorter than or equal to the time between repairs (`repair.interval`',
      'in foretell.yaml).',
    ),
    joinSentences(
      'Without that key, Foretell uses the [repair schedule](../inputs.md#repair-schedules) in your files.',
      'It reports nothing if it finds none.',
    ),
    joinSentences(
      'Tables with `gc_grace_seconds = 0` are skipped.',
      'If Foretell finds no tables for a keyspace, it assumes the default gc_grace_seconds of 10 days.',
    ),
  ),
  rationale: joinSentences(
    'Deleted rows can come back.',
    'A tombstone marks a row as deleted, but is kept only for gc_grace_seconds.',
    'If a replica misses the deletion and is not repaired in that time, it can spread the row again.',
  ),
  remedy: joinSentences(
    'Repair more often, or raise gc_grace_seconds.',
    'That value must be longer than the time between repairs plus the duration of one repair.',
  ),
  sources: ['Apache Cassandra documentation: Repair, and Tombstones', 'Cassandra: TableParams.gcGraceSeconds'],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
repair: { interval: 7d }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY) WITH gc_grace_seconds = 86400;
--                                                                   ^^^^^ warning[repair/interval-beyond-gc-grace]: 1 day
`,
  valid: { replace: 'CREATE TABLE shop.cart (id uuid PRIMARY KEY) WITH gc_grace_seconds = 86400;\n', with: '' },
  *check(keyspace) {
    if (keyspace.isSystem) return

    const tablesAtRisk = keyspace.tables.filter(table => {
      const graceSeconds = knownValue(table.gcGraceSeconds)
      const intervalMillis = findRepairInterval(keyspace, table)?.value ?? 0
      return graceSeconds !== undefined && graceSeconds > 0 && graceSeconds * 1000 <= intervalMillis
    })

    if (tablesAtRisk.length === 0) {
      const interval = findRepairInterval(keyspace)
      if (!interval || interval.value < defaultGcGraceSeconds * 1000 || keyspace.tables.length > 0) return
      yield {
        span: keyspace.nameSpan,
        headline: msg`Deleted rows can come back in keyspace ${keyspace}: repair runs every ${formatDuration(interval.value)}, but the default gc_grace_seconds is 10 days`,
        help: 'Repair more often, so that each cycle ends within 10 days',
        related: [{ span: interval.span, message: 'the repair interval' }],
        entities: [keyspace],
      }
      return
    }

    const worstTable = tablesAtRisk.reduce((a, b) =>
      knownValue(b.gcGraceSeconds)! < knownValue(a.gcGraceSeconds)! ? b : a,
    )
    const interval = findRepairInterval(keyspace, worstTable)!
    const tableNames = tablesAtRisk.map(table => `${keyspace.name}.${table.name.value}`)

    yield {
      span: (worstTable.gcGraceSeconds.kind === 'known' && worstTable.gcGraceSeconds.span) || worstTable.name.span,
      headline: msg`Deleted rows can come back in [table|tables] ${tableNames}: repair runs every ${formatDuration(interval.value)}, but gc_grace_seconds is ${formatDuration(knownValue(worstTable.gcGraceSeconds)! * 1000)}`,
      help: 'Repair more often, or raise gc_grace_seconds',
      related: [{ span: interval.span, message: 'the repair interval' }],
      entities: [keyspace],
      relatedEntities: tablesAtRisk.map(table => tableEntity(keyspace, table)),
    }
  },
})
