/**
 * Reports a change of `storage_compatibility_mode` that skips UPGRADING. Every node must reach one mode before any node
 * moves on to the next.
 */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized } from './change-messages.ts'

const settingName = 'storage_compatibility_mode'

export default defineRule({
  id: 'change/compatibility-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'compatibility with the old release that ends in one step',
  rationale:
    'With NONE a node uses what nodes in the old mode do not understand yet. UPGRADING lies between: new formats on disk, old ones between nodes. From the first new table on there is no way back to 4.x.',
  remedy: 'Write UPGRADING on every node and restart them one after another, then NONE in the same way.',
  sources: ['Cassandra: StorageCompatibilityMode', 'cassandra.yaml: storage_compatibility_mode'],
  invalid: `
#- cluster: 1x2
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#                           ^^^^ 💡 warning[change/compatibility-at-once]: UPGRADING
`,
  valid: `
#- cluster: 1x2
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: UPGRADING
`,
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      if (before === after) continue
      const oldMode = knownValue(getStringSetting(before, settingName))
      const newMode = getStringSetting(after, settingName)
      if (newMode.kind !== 'known' || !newMode.span || newMode.value !== 'NONE' || !oldMode?.startsWith('CASSANDRA_'))
        continue
      yield {
        span: newMode.span,
        message: joinSentences(
          `${describeNodeCapitalized(after)} uses what nodes in mode ${oldMode} do not understand, from its restart on.`,
          'Write UPGRADING on every node first; after that there is no way back to the old release.',
        ),
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => [
          { title: 'Write UPGRADING', safe: false, edits: [{ span: newMode.span!, newText: 'UPGRADING' }] },
          ...createSettingRevertFixes(before, after, settingName),
        ],
      }
    }
  },
})
