/** Reports a downgrade of Cassandra. A version can read older SSTable formats, but not newer ones. */
import { getSstableFormatGeneration } from '../../catalog/sstable-format.ts'
import { listVersionChanges } from '../../changes/version-changes.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/release-lowered',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'way back to an older release',
  rationale:
    'A node refuses to start when its data were written in a newer format: 4.x writes what 3.11 cannot read, and so does 5.0, unless storage_compatibility_mode is CASSANDRA_4.',
  remedy: 'Stay on the newer release, or restore a backup that was made before the upgrade.',
  sources: [
    'Cassandra: BigFormat, StorageCompatibilityMode',
    'Measured: 3.11.19 on data of 4.1.10, and 4.1.10 on data of 5.0.9 in both modes',
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#- foretell.yaml
cassandra: "5.0"
#- edit
#- dc1/db1/cassandra.yaml (patch, without storage_compatibility_mode)
#- foretell.yaml
cassandra: "4.1"
#^^^^^^^^^^^^^^^ error[change/release-lowered]: newer
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- foretell.yaml
cassandra: "5.0"
#- edit
#- foretell.yaml
cassandra: "4.1"
#^^^^^^^^^^^^^^^ warning[change/release-lowered]: 4.1 read
`,
  ],
  valid: `
#- cluster: 1x1
#- foretell.yaml
cassandra: "4.1"
#- edit
#- foretell.yaml
cassandra: "5.0"
`,
  *check(change) {
    for (const { before, after, isDowngrade, nodes, span } of listVersionChanges(change)) {
      if (!isDowngrade) continue
      const isUnreadable = nodes.some(pair => getFormatGeneration(pair.after) < getFormatGeneration(pair.before))
      yield {
        span,
        effect: isUnreadable ? 'refuses' : 'breaks-later',
        message: isUnreadable
          ? joinSentences(
              `Nodes refuse to start: ${before} has written data in a newer format than ${after} reads.`,
              'Stay on it, or restore a backup from before the upgrade.',
            )
          : joinSentences(
              `Nodes of ${after} read what ${before} has written so far.`,
              'Go back one node after another, and change no schema until all are back.',
            ),
        entities: [change.after],
        relatedEntities: nodes.map(pair => pair.after),
      }
    }
  },
})

const getFormatGeneration = (node: Node) =>
  getSstableFormatGeneration(node.version.series, knownValue(getStringSetting(node, 'storage_compatibility_mode')))
