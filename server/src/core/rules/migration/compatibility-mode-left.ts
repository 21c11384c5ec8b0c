import { memoize } from '../../cache/memoize.ts'
import { isSeriesBetween, listSeriesBetween } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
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
  title: 'storage compatibility mode still enabled after the upgrade',
  description:
    'Reports a cluster in which all nodes run Cassandra 5.0 and storage_compatibility_mode is still `CASSANDRA_4`.',
  rationale: joinSentences(
    'You cannot use TTLs that end after 2038, or the BTI SSTable format.',
    'With `storage_compatibility_mode: CASSANDRA_4`, the default, Cassandra 5.0 writes only data that 4.x can read.',
  ),
  remedy: joinParagraphs(
    'Wait until you no longer need to roll back to 4.x. Then:',
    numberedList(
      'Set `storage_compatibility_mode: UPGRADING` on all nodes, and do a rolling restart.',
      'Change the value to `NONE`, and do another rolling restart.',
    ),
  ),
  errorMessages: [
    'Request on table … exceeds maximum supported expiration date of …',
    "Selected sstable format '…' is not available when in storage compatibility mode '…'.",
  ],
  sources: ['Cassandra: StorageCompatibilityMode (Deletion times will be limited to 2038)'],
  invalid: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#                           ^^^^^^^^^^^ info[migration/compatibility-mode-left]: 2038
`,
  valid: {
    replace: '#- dc1/db1/cassandra.yaml (patch)\nstorage_compatibility_mode: CASSANDRA_4',
    with: '#- dc1/*/cassandra.yaml (patch)\nstorage_compatibility_mode: NONE',
  },
  *check(cluster) {
    const { nodes, config } = cluster
    if (nodes.length < 2 || !isClusterComplete(cluster) || config.upgradeTo) return
    const spans: Span[] = []
    for (const node of nodes) {
      const mode = getCompatibilityMode(node)
      const isVersion5 = node.version.stated && isSeriesBetween(node.version.series, '5.0', '6.0')
      if (!isVersion5 || mode.kind !== 'known' || mode.value !== 'CASSANDRA_4') return
      // If an image generates the file, the user cannot edit it in this workspace.
      if (!node.yaml || isRendered(node.yaml.file)) return
      if (mode.span) spans.push(mode.span)
    }
    yield {
      span: spans[0] ?? nodes[0]!.span,
      headline: `All ${nodes.length} nodes run Cassandra 5.0, but storage_compatibility_mode is still CASSANDRA_4`,
      detail: 'This prevents TTLs past 2038 and the BTI SSTable format.',
      help: 'When you no longer need to roll back to 4.x, do one rolling restart with `UPGRADING`, then one with `NONE`',
      entities: [cluster],
    }
  },
})
