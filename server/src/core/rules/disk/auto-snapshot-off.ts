/** Reports `auto_snapshot: false`, which makes DROP and TRUNCATE irreversible. */

import { nodeSettingEntity } from '../../model/entity.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'disk/auto-snapshot-off',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'production',
  title: 'dropped and truncated tables without a snapshot',
  rationale:
    'Before a table is dropped or truncated Cassandra keeps a snapshot of it. With auto_snapshot: false the data is gone with the statement, on every node at once.',
  remedy: 'Take the line out, and remove old snapshots with nodetool clearsnapshot.',
  sources: ['cassandra.yaml: auto_snapshot', 'Cassandra: ColumnFamilyStore.truncateBlocking'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_snapshot: false
#              ^^^^^ 💡 warning[disk/auto-snapshot-off]: TRUNCATE
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_snapshot: true
`,
  *check(node) {
    const setting = getBooleanSetting(node, 'auto_snapshot')
    if (setting.kind !== 'known' || knownValue(setting) !== false || !setting.span) return
    const span = setting.span
    yield {
      span,
      message: `After a mistaken DROP or TRUNCATE ${describeNode(node)} has nothing to restore the table from. Write true.`,
      entities: [nodeSettingEntity(node, 'auto_snapshot')],
      relatedEntities: [node],
      fixes: () => [{ title: 'Write true', safe: false, edits: [{ span, newText: 'true' }] }],
    }
  },
})
