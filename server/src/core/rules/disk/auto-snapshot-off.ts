/** DROP and TRUNCATE without a way back. */
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'disk/auto-snapshot-off',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'production',
  title: 'dropped and truncated tables without a snapshot',
  why: 'Before a table is dropped or truncated Cassandra keeps a snapshot of it. With auto_snapshot: false the data is gone with the statement, on every node at once.',
  remedy: 'Take the line out, and remove old snapshots with nodetool clearsnapshot.',
  sources: ['cassandra.yaml: auto_snapshot', 'Cassandra: ColumnFamilyStore.truncateBlocking'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_snapshot: false
#              ^^^^^ 💡 warning[disk/auto-snapshot-off]: TRUNCATE
`,
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_snapshot: true
`,
  *check(node) {
    const setting = booleanSetting(node, 'auto_snapshot')
    if (setting.kind !== 'known' || knownValue(setting) !== false || !setting.span) return
    const at = setting.span
    yield {
      at,
      message: `After a mistaken DROP or TRUNCATE ${sayNode(node)} has nothing to restore the table from. Write true.`,
      about: [settingOf(node, 'auto_snapshot')],
      concerns: [node],
      fixes: () => [{ title: 'Write true', safe: false, edits: [{ at, newText: 'true' }] }],
    }
  },
})
