/** Nodes of one cluster that state different releases. */
import { isBefore, isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { addTo } from '../../collections/groups.ts'
import { say, sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { textSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'migration/mixed-versions',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'nodes of one cluster on different releases',
  why: 'While releases are mixed, schema changes, repairs and new nodes wait: each may fail between nodes that speak different versions.',
  remedy: 'Finish the upgrade. Until then leave 5.0 nodes in their compatibility mode.',
  sources: ['Apache Cassandra NEWS: upgrading', 'Cassandra: StorageCompatibilityMode'],
  bad: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
nodes:
  db3: { cassandra: "5.0" }
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/mixed-versions]: 5.0
`,
  alsoBad: [
    `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
nodes:
  db3: { cassandra: "5.0" }
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[migration/mixed-versions]: CASSANDRA_4
storage_compatibility_mode: NONE
`,
  ],
  good: '#- cluster: 1x3',
  *check(cluster) {
    const stated = cluster.nodes.filter(node => node.release.stated)
    const byLine = new Map<ReleaseLine, Node[]>()
    for (const node of stated) addTo(byLine, node.release.line, node)
    if (byLine.size < 2) return
    const lines = [...byLine.keys()].sort((a, b) => byLine.get(b)!.length - byLine.get(a)!.length)
    const odd = lines.at(-1)!
    const rest = lines.filter(line => line !== odd).flatMap(line => byLine.get(line)!)
    const nodes = byLine.get(odd)!
    const old = lines.some(line => isBefore(line, '5.0'))
    const strict = stated.find(
      node =>
        isSince(node.release.line, '5.0') && knownValue(textSetting(node, 'storage_compatibility_mode')) === 'NONE',
    )
    const at = strict && old ? strict : nodes[0]!
    yield {
      at: at.span,
      effect: strict && old ? 'breaks-later' : 'informs',
      message:
        strict && old
          ? sentences(
              `${strict.name} runs ${strict.release.line} with storage_compatibility_mode NONE beside older nodes,`,
              'which cannot read what it streams. Write CASSANDRA_4 until all nodes are upgraded.',
            )
          : sentences(
              say`${nodes} [runs|run] ${odd}, but ${rest} ${lines.filter(line => line !== odd).join(', ')}.`,
              'Finish the upgrade before you change the schema, repair or add nodes.',
            ),
      about: [cluster],
      concerns: nodes.slice(0, 100),
    }
  },
})
