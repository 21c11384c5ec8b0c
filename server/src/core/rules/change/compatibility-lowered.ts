/**
 * Reports a change to a `storage_compatibility_mode` that cannot read the SSTables that the node has already written.
 */
import { getSstableFormatGeneration } from '../../catalog/sstable-format.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { appendLines } from '../line-edits.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized } from './change-messages.ts'

const settingName = 'storage_compatibility_mode'

export default defineRule({
  id: 'change/compatibility-lowered',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'storage compatibility mode lowered after new SSTables were written',
  description:
    'Reports a storage_compatibility_mode that changes to a mode with an older SSTable format. The node has already ' +
    'been writing SSTables in a newer format.',
  rationale:
    'In mode NONE or UPGRADING, Cassandra 5.0 writes SSTables in a newer format. In mode CASSANDRA_4, the node ' +
    'cannot read these SSTables and will not start. In 5.0, deleting the setting also selects CASSANDRA_4, ' +
    'because that mode is the default.',
  remedy: 'Restore the previous value of storage_compatibility_mode.',
  errorMessages: ['Detected unreadable sstables …'],
  sources: [
    'Cassandra: StorageCompatibilityMode, BigFormat',
    'Measured: a restart of 5.0.9 in mode CASSANDRA_4 on data of mode NONE',
  ],
  invalid: `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#                           ^^^^^^^^^^^ 💡 error[change/compatibility-lowered]: NONE
`,
  valid: `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      const { series } = after.version
      if (before === after || before.version.series !== series) continue
      const [oldMode, newMode] = [getStringSetting(before, settingName), getStringSetting(after, settingName)]
      if (oldMode.kind !== 'known' || newMode.kind !== 'known') continue
      if (getSstableFormatGeneration(series, newMode.value) >= getSstableFormatGeneration(series, oldMode.value))
        continue
      const isUnset = newMode.span === undefined
      yield {
        span: newMode.span ?? after.span,
        message: joinSentences(
          `${describeNodeCapitalized(after)} will not start.`,
          `It has written SSTables in mode ${knownValue(oldMode)}`,
          `that it cannot read in ${isUnset ? 'the default mode' : 'mode'} ${newMode.value}.`,
          `Restore ${code(`${settingName}: ${oldMode.value}`)}.`,
        ),
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () =>
          isUnset && after.yaml?.root
            ? [
                {
                  title: `Set ${settingName} to ${oldMode.value}`,
                  safe: false,
                  edits: [appendLines(after.yaml.root.span, `${settingName}: ${oldMode.value}`)],
                },
              ]
            : createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
