/** Reports a cluster that runs Cassandra 5.0 on all nodes but is still in storage compatibility mode for 4.x. */

import { memoize } from '../../cache/memoize.ts'
import { isBetween, listSeriesBetween } from '../../catalog/cassandra-version.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { isClusterComplete } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'

const settingName = 'storage_compatibility_mode'

const getCompatibilityMode = memoize((node: Node) => getStringSetting(node, settingName))

export default defineRule({
  id: 'migration/compatibility-mode-left',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesBetween('5.0', '6.0'),
  title: 'compatibility with 4.x after the upgrade',
  rationale:
    'With CASSANDRA_4, which is the default, 5.0 gives up what 4.x could not read: times to live end in 2038, and the format bti is refused.',
  remedy: 'When no node will go back to 4.x, set UPGRADING on all nodes, and when all run with it, NONE.',
  sources: ['Cassandra: StorageCompatibilityMode (Deletion times will be limited to 2038)'],
  invalid: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#                           ^^^^^^^^^^^ info[migration/compatibility-mode-left]: 2038
`,
  valid: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/*/cassandra.yaml (patch)
storage_compatibility_mode: NONE
`,
  *check(cluster) {
    const { nodes, config } = cluster
    if (nodes.length < 2 || !isClusterComplete(cluster) || config.upgradeTo) return
    const spans: Span[] = []
    for (const node of nodes) {
      const mode = getCompatibilityMode(node)
      const isVersion5 = node.version.stated && isBetween(node.version.series, '5.0', '6.0')
      if (!isVersion5 || mode.kind !== 'known' || mode.value !== 'CASSANDRA_4') return
      // If an image generates the file, the user cannot edit it in this workspace.
      if (!node.yaml || isRendered(node.yaml.file)) return
      if (mode.span) spans.push(mode.span)
    }
    yield {
      span: spans[0] ?? nodes[0]!.span,
      message: joinSentences(
        msg`All ${nodes.length} nodes run 5.0 and still write for 4.x:`,
        'times to live end in 2038, and the format bti is refused.',
        'When no node will go back, set UPGRADING on all nodes, and when all run with it, NONE.',
      ),
      entities: [cluster],
    }
  },
})
