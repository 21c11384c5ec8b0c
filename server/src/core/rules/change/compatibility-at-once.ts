/** storage_compatibility_mode is a staircase, and every node has to be on a step before the next one. */

import { sentences } from '../../format/say.ts'
import { textSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, restoredSetting } from './change-words.ts'

const name = 'storage_compatibility_mode'

export default rule({
  id: 'change/compatibility-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'compatibility with the old release that ends in one step',
  why: 'With NONE a node uses what nodes in the old mode do not understand yet. UPGRADING lies between: new formats on disk, old ones between nodes. From the first new table on there is no way back to 4.x.',
  remedy: 'Write UPGRADING on every node and restart them one after another, then NONE in the same way.',
  sources: ['Cassandra: StorageCompatibilityMode', 'cassandra.yaml: storage_compatibility_mode'],
  bad: `
#- cluster: 1x2
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#                           ^^^^ 💡 warning[change/compatibility-at-once]: UPGRADING
`,
  good: `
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
      const was = knownValue(textSetting(before, name))
      const is = textSetting(after, name)
      if (is.kind !== 'known' || !is.span || is.value !== 'NONE' || !was?.startsWith('CASSANDRA_')) continue
      yield {
        at: is.span,
        message: sentences(
          `${nodeFirst(after)} uses what nodes in mode ${was} do not understand, from its restart on.`,
          'Write UPGRADING on every node first; after that there is no way back to the old release.',
        ),
        about: [settingOf(after, name)],
        concerns: [after],
        fixes: () => [
          { title: 'Write UPGRADING', safe: false, edits: [{ at: is.span!, newText: 'UPGRADING' }] },
          ...restoredSetting(before, after, name),
        ],
      }
    }
  },
})
