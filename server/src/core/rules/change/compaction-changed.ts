import type { ClusterEdit } from '../../changes/comparison.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { getSetting } from '../../model/node/setting.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { listOptionChanges, locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/compaction-changed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'new compaction strategy for an existing table',
  description: 'Reports an existing table or materialized view whose compaction class changes.',
  rationale:
    'For a large table, latency rises in all datacenters, and the nodes need extra disk space for hours. A schema ' +
    'change reaches all nodes within seconds, so all replicas recompact the table at the same time.',
  remedy: joinParagraphs(
    'For a large table, change one node at a time:',
    numberedList(
      "Set the new strategy in the table's JMX attribute `CompactionParametersJson`. A node forgets this setting " +
        'when it restarts.',
      'After the last node has finished compacting, run the ALTER statement.',
    ),
  ),
  sources: ['Cassandra: ColumnFamilyStoreMBean.setCompactionParametersJson'],
  invalid: `
#- cluster: 1x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
#- edit
#- 002_leveled.cql
ALTER TABLE shop.orders WITH compaction = {'class': 'LeveledCompactionStrategy'};
--                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/compaction-changed]: same time
`,
  valid: `
#- cluster: 1x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
#- edit
#- 002_threshold.cql
ALTER TABLE shop.orders WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': 6};
`,
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const change of listOptionChanges(edit, 'compaction')) {
    const fallback = findDefaultStrategy(edit)
    const [oldClass, newClass] = [change.before, change.after].map(option => (option ? option.className : fallback))
    if (oldClass === undefined || newClass === undefined || oldClass === newClass) continue
    yield {
      ...locateSchemaChange(edit, change),
      headline: `All nodes will recompact ${describeSchemaObject(change, String)} at the same time, because its strategy changes`,
      detail: joinSentences(
        `It changes from ${oldClass}${change.before ? '' : ' (the default)'} to ${newClass}.`,
        'Latency and disk usage will rise if the table is large.',
      ),
      help: 'For a large table, first switch one node at a time with the JMX attribute `CompactionParametersJson`',
    }
  }
}

/** Returns the strategy of a table that does not name one. */
function findDefaultStrategy({ after: cluster }: ClusterEdit): string {
  const setting = cluster && getSetting(cluster.nodes[0]!, 'default_compaction')
  const value = setting?.kind === 'known' ? setting.value : undefined
  const name = typeof value === 'object' && 'class_name' in value ? String(value.class_name) : undefined
  return name?.split('.').at(-1) ?? 'SizeTieredCompactionStrategy'
}
