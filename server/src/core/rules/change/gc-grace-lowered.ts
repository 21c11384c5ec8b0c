import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { listOptionChanges, locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/gc-grace-lowered',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'multi-node',
  title: 'lowered gc_grace_seconds',
  description: 'Reports an existing table or materialized view whose gc_grace_seconds is lowered.',
  rationale:
    'Deleted data may come back. The new gc_grace_seconds also applies to existing tombstones, so the next ' +
    'compaction may purge the older ones. A replica that missed one of those deletions then brings the data back.',
  remedy: joinParagraphs(
    numberedList(
      `Right before the change, run ${formatRepair({ keyspace: 'KEYSPACE', table: 'TABLE' })}.`,
      'After the change, keep the repair interval plus the repair duration below gc_grace_seconds.',
    ),
    'If the data only expires by TTL and is never deleted or overwritten, you can skip both steps.',
  ),
  sources: ['Cassandra: ColumnFamilyStore.gcBefore'],
  invalid: `
#- cluster: 1x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
#- edit
#- 002_grace.cql
ALTER TABLE shop.orders WITH gc_grace_seconds = 86400;
--                                              ^^^^^ warning[change/gc-grace-lowered]: from 10 days to 1 day
`,
  valid: { replace: '= 86400', with: '= 1728000' },
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const change of listOptionChanges(edit, 'gc_grace_seconds')) {
    const oldSeconds = Number(change.before?.normalized ?? defaultGcGraceSeconds)
    const newSeconds = Number(change.after?.normalized)
    if (!(newSeconds >= 0 && newSeconds < oldSeconds)) continue
    const [oldPeriod, newPeriod] = [oldSeconds, newSeconds].map(seconds => formatDuration(seconds * 1000))
    const [table, keyspace = 'KEYSPACE'] = change.name.split('.').toReversed()
    const repair = formatRepair({ keyspace, table })
    yield {
      ...locateSchemaChange(edit, change),
      headline: `Deleted data may come back in ${describeSchemaObject(change, String)}, because gc_grace_seconds goes from ${oldPeriod}${change.before ? '' : ' (the default)'} to ${newPeriod}`,
      detail:
        newSeconds > 0
          ? `After the change, the repair interval plus the repair duration must stay below ${newPeriod}.`
          : 'Compaction may then purge a tombstone before every replica has it.',
      help:
        newSeconds > 0
          ? `Right before this change, run ${repair}. Repeat that in cycles under ${newPeriod}`
          : `Use 0 only if clients never delete or overwrite data in the table, and first run ${repair}`,
    }
  }
}
