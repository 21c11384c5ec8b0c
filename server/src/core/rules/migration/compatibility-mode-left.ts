/** Nodes of 5.0 that write for 4.x, which is gone. */

import { memo } from '../../cache/memo.ts'
import { isBetween, linesBetween } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { textSetting } from '../../model/node/setting.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'

const setting = 'storage_compatibility_mode'

const modeOf = memo((node: Node) => textSetting(node, setting))

export default rule({
  id: 'migration/compatibility-mode-left',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  releases: linesBetween('5.0', '6.0'),
  title: 'compatibility with 4.x after the upgrade',
  why: 'With CASSANDRA_4, which is the default, 5.0 gives up what 4.x could not read: times to live end in 2038, and the format bti is refused.',
  remedy: 'When no node will go back to 4.x, set UPGRADING on all nodes, and when all run with it, NONE.',
  sources: ['Cassandra: StorageCompatibilityMode (Deletion times will be limited to 2038)'],
  bad: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#                           ^^^^^^^^^^^ info[migration/compatibility-mode-left]: 2038
`,
  good: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/*/cassandra.yaml (patch)
storage_compatibility_mode: NONE
`,
  *check(cluster) {
    const { nodes, declared } = cluster
    if (nodes.length < 2 || !isComplete(cluster) || declared.upgradeTo) return
    const places: Span[] = []
    for (const node of nodes) {
      const mode = modeOf(node)
      const isNew = node.release.stated && isBetween(node.release.line, '5.0', '6.0')
      if (!isNew || mode.kind !== 'known' || mode.value !== 'CASSANDRA_4') return
      // Where an image writes the file, nobody here can change it.
      if (!node.yaml || isRendered(node.yaml.file)) return
      if (mode.span) places.push(mode.span)
    }
    yield {
      at: places[0] ?? nodes[0]!.span,
      message: sentences(
        say`All ${nodes.length} nodes run 5.0 and still write for 4.x:`,
        'times to live end in 2038, and the format bti is refused.',
        'When no node will go back, set UPGRADING on all nodes, and when all run with it, NONE.',
      ),
      about: [cluster],
    }
  },
})
