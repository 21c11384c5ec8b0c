/**
 * Reports nodes that are added to an existing datacenter. They take over data from the other nodes and must join one at
 * a time.
 */

import { joinSentences, msg } from '../../format/message-template.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/node-joining',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'node that has yet to join',
  rationale:
    'A new node copies its part of the data while it joins, and 3.11 to 5.0 refuse a second one meanwhile. The others keep what they no longer own until a cleanup.',
  remedy:
    'Start new nodes one after another. When all have joined, run `nodetool cleanup` on the others of the datacenter.',
  sources: [
    'Cassandra: StorageService (Other bootstrapping/leaving/moving nodes detected)',
    'Apache Cassandra documentation: adding nodes (nodetool cleanup)',
  ],
  invalid: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[change/node-joining]: cleanup
`,
  valid: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check({ before, after, added }) {
    for (const datacenter of after.datacenters) {
      if (!before.datacenters.some(({ name }) => name === datacenter.name)) continue
      const joining = datacenter.nodes.filter(
        node => added.includes(node) && knownValue(getBooleanSetting(node, 'auto_bootstrap')) !== false,
      )
      if (joining.length === 0) continue
      yield {
        span: joining[0]!.span,
        message: joinSentences(
          msg`${joining} [takes|take] over a part of the data of ${datacenter} while [it joins|they join].`,
          joining.length > 1 && 'Start them one after another.',
          msg`Then run \`nodetool cleanup\` on the others there.`,
        ),
        entities: [datacenter],
        relatedEntities: joining,
      }
    }
  },
})
