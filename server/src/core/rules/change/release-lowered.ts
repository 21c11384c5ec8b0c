/** Reports a downgrade of Cassandra. A version can read older SSTable formats, but not newer ones. */
import { getSstableFormatGeneration } from '../../catalog/sstable-format.ts'
import { listVersionChanges } from '../../changes/version-changes.ts'
import { bulletList, joinParagraphs } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/release-lowered',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  title: 'downgrade to an older Cassandra version',
  description:
    'Reports nodes whose Cassandra version is lowered. The finding is an error if the older version cannot read the ' +
    'SSTables that the nodes have written.',
  rationale: joinParagraphs(
    'A node will not start if its SSTables are too new for its Cassandra version:',
    bulletList(
      'Cassandra 3.11 cannot read the SSTables of any later version.',
      'Cassandra 4.x can read the SSTables of 5.0 only if they were written with ' +
        '`storage_compatibility_mode: CASSANDRA_4`.',
    ),
  ),
  remedy: 'Stay on the newer version, or restore a backup from before the upgrade.',
  errorMessages: ['Detected unreadable sstables …'],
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
#^^^^^^^^^^^^^^^ warning[change/release-lowered]: 4.1 can read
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
        ...(isUnreadable
          ? {
              headline: `Nodes will not start on Cassandra ${after}, because ${before} has written SSTables in a newer format`,
              help: `Stay on ${before}, or restore a backup from before the upgrade`,
            }
          : {
              headline: `This edit downgrades Cassandra from ${before} to ${after}`,
              detail: `Version ${after} can read the SSTables written so far.`,
              help: 'Downgrade one node at a time, and do not change the schema until all nodes are done',
            }),
        entities: [change.after],
        relatedEntities: nodes.map(pair => pair.after),
      }
    }
  },
})

const getFormatGeneration = (node: Node) =>
  getSstableFormatGeneration(node.version.series, knownValue(getStringSetting(node, 'storage_compatibility_mode')))
