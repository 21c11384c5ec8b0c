/** Nodes that come take over data from the others, one at a time. */

import { say, sentences } from '../../format/say.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/node-joining',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'node that has yet to join',
  why: 'A new node copies its part of the data while it joins, and 3.11 to 5.0 refuse a second one meanwhile. The others keep what they no longer own until a cleanup.',
  remedy:
    'Start new nodes one after another. When all have joined, run `nodetool cleanup` on the others of the datacenter.',
  sources: [
    'Cassandra: StorageService (Other bootstrapping/leaving/moving nodes detected)',
    'Apache Cassandra documentation: adding nodes (nodetool cleanup)',
  ],
  bad: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[change/node-joining]: cleanup
`,
  good: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check({ before, after, added }) {
    for (const datacenter of after.datacenters) {
      if (!before.datacenters.some(({ name }) => name === datacenter.name)) continue
      const coming = datacenter.nodes.filter(
        node => added.includes(node) && knownValue(booleanSetting(node, 'auto_bootstrap')) !== false,
      )
      if (coming.length === 0) continue
      yield {
        at: coming[0]!.span,
        message: sentences(
          say`${coming} [takes|take] over a part of the data of ${datacenter} while [it joins|they join].`,
          coming.length > 1 && 'Start them one after another.',
          say`Then run \`nodetool cleanup\` on the others there.`,
        ),
        about: [datacenter],
        concerns: coming,
      }
    }
  },
})
