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
  title: 'storage compatibility mode that skips UPGRADING',
  description:
    'Reports a storage_compatibility_mode that changes directly from a mode such as CASSANDRA_4 to NONE. Applies ' +
    'only to clusters with more than one node.',
  rationale:
    'In mode NONE, a node uses features that nodes in the old mode do not support. UPGRADING is the step between ' +
    'the two modes. In mode UPGRADING, a node writes the new formats to disk but stays compatible with the other ' +
    'nodes. Once a node has written an SSTable in the new format, you cannot roll back to 4.x.',
  remedy:
    'Set storage_compatibility_mode to `UPGRADING` on every node and do a rolling restart. Then set it to `NONE` ' +
    'and do another rolling restart.',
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
          `${describeNodeCapitalized(after)} will restart in mode NONE`,
          `and use features that nodes in mode ${oldMode} do not support.`,
          'Set storage_compatibility_mode to `UPGRADING` on every node first.',
          'Once a node runs in mode UPGRADING, you cannot roll back to the previous version.',
        ),
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => [
          {
            title: `Set ${settingName} to UPGRADING`,
            safe: false,
            edits: [{ span: newMode.span!, newText: 'UPGRADING' }],
          },
          ...createSettingRevertFixes(before, after, settingName),
        ],
      }
    }
  },
})
