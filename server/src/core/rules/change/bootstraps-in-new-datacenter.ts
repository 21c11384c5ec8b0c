/** The first nodes of a datacenter have nothing to copy when they join. */

import { say, sentences } from '../../format/say.ts'
import { seedMap, seedNodes } from '../../model/cluster/seed-map.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, setting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { appendLines } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/bootstraps-in-new-datacenter',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'new datacenter whose nodes bootstrap',
  why: 'A node that bootstraps copies what keyspaces keep in its datacenter, and none keeps anything there yet. The nodes wait for each other and copy nothing.',
  remedy:
    'Write `auto_bootstrap: false` for them, add the datacenter to the keyspaces once they have joined, and run `nodetool rebuild -- OLD` on each. Then take the line out.',
  sources: ['Cassandra: StorageService.shouldBootstrap', 'cassandra.yaml: auto_bootstrap'],
  bad: `
#- cluster: 2x3
#- removed: dc2
#- edit
#- cluster: 2x3
#- dc2/*/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ 💡 info[change/bootstraps-in-new-datacenter]: nothing to copy
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
`,
  good: `
#- cluster: 2x2
#- edit
#- cluster: 2x2
`,
  *check({ before, after, added }) {
    const settled = new Set(before.datacenters.map(({ name }) => name as string))
    for (const datacenter of after.datacenters) {
      if (settled.has(datacenter.name) || datacenter.declared?.state !== undefined) continue
      if (after.keyspaces.some(keyspace => (factorsOf(keyspace)?.get(datacenter.name)?.total ?? 0) > 0)) continue
      const waiting = datacenter.nodes.filter(
        node =>
          added.includes(node) &&
          knownValue(booleanSetting(node, 'auto_bootstrap')) !== false &&
          !seedNodes(seedMap(after).resolved.get(node) ?? []).has(node),
      )
      if (waiting.length === 0) continue
      yield {
        at: waiting[0]!.span,
        message: sentences(
          say`${waiting} [is|are] to bootstrap in ${datacenter}, where no keyspace has copies yet:`,
          'there is nothing to copy.',
          'Write auto_bootstrap: false, and run `nodetool rebuild` once keyspaces name the datacenter.',
        ),
        about: [datacenter],
        concerns: waiting,
        fixes: () => [
          {
            title: 'Write auto_bootstrap: false',
            safe: false,
            edits: [...new Map(waiting.map(node => [node.yaml, node])).values()].flatMap(editOf),
          },
        ],
      }
    }
  },
})

function editOf(node: Node) {
  const written = setting(node, 'auto_bootstrap')
  if (written.kind === 'known' && written.span) return [{ at: written.span, newText: 'false' }]
  return node.yaml?.root ? [appendLines(node.yaml.root.span, 'auto_bootstrap: false')] : []
}
