import { isSeriesBefore, isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/mixed-versions',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  title: 'nodes of one cluster on different Cassandra versions',
  description: joinParagraphs(
    'Reports a cluster whose nodes have different Cassandra versions in your files, such as foretell.yaml.',
    joinSentences(
      'The finding is usually informational.',
      'It is a warning if an upgraded node already has `storage_compatibility_mode: NONE` and other nodes are older',
      'than 5.0.',
    ),
  ),
  rationale: joinSentences(
    'Schema changes, repairs and adding nodes may fail until all nodes run the same version.',
    'Postpone these operations.',
  ),
  remedy: joinParagraphs(
    'Finish the upgrade. Until then, keep `storage_compatibility_mode: CASSANDRA_4` on the 5.0 nodes.',
    joinSentences(
      'If a node has already run with `UPGRADING` or `NONE`, do not switch it back to `CASSANDRA_4`.',
      'The node would not start.',
    ),
  ),
  sources: ['Apache Cassandra NEWS: upgrading', 'Cassandra: StorageCompatibilityMode'],
  supersededBy: [{ rule: 'live/mixed-versions', sharing: 'cluster' }],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
nodes:
  db3: { cassandra: "5.0" }
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/mixed-versions]: 5.0
`,
  moreInvalid: [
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
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const versionedNodes = cluster.nodes.filter(node => node.version.stated)
    const nodesBySeries = new Map<VersionSeries, Node[]>()
    for (const node of versionedNodes) addToGroup(nodesBySeries, node.version.series, node)
    if (nodesBySeries.size < 2) return

    const sortedSeries = [...nodesBySeries.keys()].sort(
      (a, b) => nodesBySeries.get(b)!.length - nodesBySeries.get(a)!.length,
    )
    const minority = sortedSeries.at(-1)!
    const otherNodes = sortedSeries.filter(series => series !== minority).flatMap(series => nodesBySeries.get(series)!)
    const nodes = nodesBySeries.get(minority)!

    const hasPre50Nodes = sortedSeries.some(series => isSeriesBefore(series, '5.0'))
    const incompatible = versionedNodes.find(
      node =>
        isSince(node.version.series, '5.0') &&
        knownValue(getStringSetting(node, 'storage_compatibility_mode')) === 'NONE',
    )
    const reportedNode = incompatible && hasPre50Nodes ? incompatible : nodes[0]!

    yield {
      span: reportedNode.span,
      effect: incompatible && hasPre50Nodes ? 'breaks-later' : 'informs',
      ...(incompatible && hasPre50Nodes
        ? {
            headline: text`Node ${incompatible} has storage_compatibility_mode NONE, so nodes older than 5.0 cannot read what it streams`,
            detail: text`If ${incompatible} has ever run with \`NONE\` or \`UPGRADING\`, it will not start with \`CASSANDRA_4\`, so upgrade the other nodes.`,
            help: text`Set \`CASSANDRA_4\` until all nodes are upgraded, but only if ${incompatible} has never run with \`NONE\` or \`UPGRADING\``,
          }
        : {
            headline: text`[Node|Nodes] ${nodes} [runs|run] Cassandra ${minority}, but ${text`[node|nodes] ${otherNodes} [runs|run]`} ${sortedSeries.slice(0, -1).join(' or ')}`,
            help: 'Finish the upgrade before you change the schema, run repair or add nodes',
          }),
      entities: [cluster],
      relatedEntities: nodes.slice(0, 100),
    }
  },
})
