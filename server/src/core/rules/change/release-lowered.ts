/** A release reads the tables of older ones, and not those of newer ones. */
import { sstableGeneration } from '../../catalog/sstable-generation.ts'
import { releaseChanges } from '../../changes/release-changes.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { textSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/release-lowered',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'way back to an older release',
  why: 'A node refuses to start when its data were written in a newer format: 4.x writes what 3.11 cannot read, and so does 5.0, unless storage_compatibility_mode is CASSANDRA_4.',
  remedy: 'Stay on the newer release, or restore a backup that was made before the upgrade.',
  sources: [
    'Cassandra: BigFormat, StorageCompatibilityMode',
    'Measured: 3.11.19 on data of 4.1.10, and 4.1.10 on data of 5.0.9 in both modes',
  ],
  bad: `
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
  alsoBad: [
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
  good: `
#- cluster: 1x1
#- foretell.yaml
cassandra: "4.1"
#- edit
#- foretell.yaml
cassandra: "5.0"
`,
  *check(change) {
    for (const { before, after, isLowered, nodes, at } of releaseChanges(change)) {
      if (!isLowered) continue
      const isUnreadable = nodes.some(pair => generationOf(pair.after) < generationOf(pair.before))
      yield {
        at,
        effect: isUnreadable ? 'refuses' : 'breaks-later',
        message: isUnreadable
          ? sentences(
              `Nodes refuse to start: ${before} has written data in a newer format than ${after} reads.`,
              'Stay on it, or restore a backup from before the upgrade.',
            )
          : sentences(
              `Nodes of ${after} read what ${before} has written so far.`,
              'Go back one node after another, and change no schema until all are back.',
            ),
        about: [change.after],
        concerns: nodes.map(pair => pair.after),
      }
    }
  },
})

const generationOf = (node: Node) =>
  sstableGeneration(node.release.line, knownValue(textSetting(node, 'storage_compatibility_mode')))
