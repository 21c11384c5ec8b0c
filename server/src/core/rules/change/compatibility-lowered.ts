/** A mode that reads less than the node has written. */
import { sstableGeneration } from '../../catalog/sstable-generation.ts'
import { sentences } from '../../format/say.ts'
import { textSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { appendLines } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { nodeFirst, restoredSetting } from './change-words.ts'

const name = 'storage_compatibility_mode'

export default rule({
  id: 'change/compatibility-lowered',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'way back to a mode that cannot read the data',
  why: 'In mode NONE or UPGRADING 5.0 writes tables that mode CASSANDRA_4 refuses to read. Without a line the mode is CASSANDRA_4: to delete the line is to go back.',
  remedy: 'Keep the line as it was.',
  sources: [
    'Cassandra: StorageCompatibilityMode, BigFormat',
    'Measured: a restart of 5.0.9 in mode CASSANDRA_4 on data of mode NONE',
  ],
  bad: `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#                           ^^^^^^^^^^^ 💡 error[change/compatibility-lowered]: NONE
`,
  good: `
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
      const { line } = after.release
      if (before === after || before.release.line !== line) continue
      const [was, is] = [textSetting(before, name), textSetting(after, name)]
      if (was.kind !== 'known' || is.kind !== 'known') continue
      if (sstableGeneration(line, is.value) >= sstableGeneration(line, was.value)) continue
      const isGone = is.span === undefined
      yield {
        at: is.span ?? after.span,
        message: sentences(
          `${nodeFirst(after)} refuses to start: in mode ${knownValue(was)} it has written tables`,
          `that ${isGone ? `${is.value}, the mode without a line,` : `mode ${is.value}`} does not read.`,
          `Write ${name}: ${was.value} again.`,
        ),
        about: [settingOf(after, name)],
        concerns: [after],
        fixes: () =>
          isGone && after.yaml?.root
            ? [
                {
                  title: `Write ${name}: ${was.value}`,
                  safe: false,
                  edits: [appendLines(after.yaml.root.span, `${name}: ${was.value}`)],
                },
              ]
            : restoredSetting(before, after, name),
      }
    }
  },
})
