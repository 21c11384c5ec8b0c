import { getSstableFormatGeneration } from '../../catalog/sstable-format.ts'
import { code } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { defineRule } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'
import { createSettingRevertFixes, describeNodeCapitalized } from './change-advice.ts'

const settingName = 'storage_compatibility_mode'

export default defineRule({
  id: 'change/compatibility-lowered',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'storage_compatibility_mode changed back to an older SSTable format',
  description:
    'Reports an edit of storage_compatibility_mode that selects an older SSTable format, such as `NONE` to ' +
    '`CASSANDRA_4`. In Cassandra 5.0, deleting the setting also selects `CASSANDRA_4`, which is the default.',
  rationale:
    'The node will not start, because it cannot read its own SSTables. In mode `NONE` or `UPGRADING`, Cassandra 5.0 ' +
    'writes a newer format that mode `CASSANDRA_4` cannot read.',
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
        headline: text`${describeNodeCapitalized(after)} will not start, because it cannot read its SSTables in ${isUnset ? 'the default mode' : 'mode'} ${newMode.value}`,
        detail: `It has written them in mode ${oldMode.value}.`,
        help: `Restore ${code(`${settingName}: ${oldMode.value}`)}`,
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () =>
          isUnset && after.yaml?.root
            ? [
                {
                  title: `Set ${settingName} to ${oldMode.value}`,
                  safe: false,
                  edits: [addSetting(after.yaml.root.span, `${settingName}: ${oldMode.value}`)],
                },
              ]
            : createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
