import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'disk/auto-snapshot-off',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'production',
  title: 'no snapshot before DROP or TRUNCATE',
  description: 'Reports `auto_snapshot: false`, which makes DROP and TRUNCATE irreversible.',
  rationale: joinSentences(
    'With `auto_snapshot: false`, an accidental DROP or TRUNCATE deletes the data immediately on every node.',
    'By default, Cassandra first takes a snapshot of the table.',
  ),
  remedy: joinParagraphs(
    'Set auto_snapshot to `true`, or remove the line.',
    joinSentences(
      'If snapshots use too much disk space, delete old ones with the steps below.',
      'Do not omit `-t NAME`, or Cassandra 3.11 will delete all snapshots, including your backups.',
    ),
    numberedList(
      'List the snapshots with `nodetool listsnapshots`.',
      'Delete each one that you no longer need with `nodetool clearsnapshot -t NAME`.',
    ),
  ),
  sources: ['cassandra.yaml: auto_snapshot', 'Cassandra: ColumnFamilyStore.truncateBlocking'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_snapshot: false
#              ^^^^^ 💡 warning[disk/auto-snapshot-off]: TRUNCATE
`,
  valid: { replace: 'auto_snapshot: false', with: 'auto_snapshot: true' },
  *check(node) {
    const setting = getBooleanSetting(node, 'auto_snapshot')
    if (setting.kind !== 'known' || knownValue(setting) !== false || !setting.span) return
    const span = setting.span
    yield {
      span,
      headline: text`An accidental DROP or TRUNCATE cannot be undone on ${nameNode(node)}`,
      detail: 'With `auto_snapshot: false`, Cassandra takes no snapshot to restore the table from.',
      help: 'Set auto_snapshot to true',
      entities: [nodeSettingEntity(node, 'auto_snapshot')],
      relatedEntities: [node],
      fixes: () => [{ title: 'Set auto_snapshot to true', safe: false, edits: [{ span, newText: 'true' }] }],
    }
  },
})
