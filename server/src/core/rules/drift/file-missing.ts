import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { findListSource } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'
import { supersededByDriftRootCause } from '../shared/supersessions.ts'

const fileKinds: readonly {
  readonly name: string
  readonly isPresent: (node: Node) => boolean
  readonly isNeeded: (node: Node) => boolean
  /** The facts that foretell.yaml can declare instead of the file. */
  readonly alternative: string
}[] = [
  {
    name: 'cassandra-rackdc.properties',
    isPresent: ({ rackdc }) => rackdc !== undefined,
    isNeeded: ({ config }) => config.datacenter === undefined && config.rack === undefined,
    alternative: 'datacenter and rack',
  },
  {
    name: 'WireGuard file',
    isPresent: ({ wireguard }) => wireguard.length > 0,
    isNeeded: ({ config }) => config.address === undefined,
    alternative: 'address',
  },
]

export default defineRule({
  id: 'drift/file-missing',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'configuration file that is missing for one node',
  description:
    'Reports a node that has no cassandra-rackdc.properties or no WireGuard file, although all other nodes have ' +
    'that file. Checks clusters of three or more nodes.',
  rationale: joinParagraphs(
    'You cannot recreate the node from your repository. The missing file may exist only on the node, or not at all.',
    joinSentences(
      "Without cassandra-rackdc.properties, Foretell does not know the node's datacenter and rack.",
      'Without the WireGuard file, it does not know how the node is reached.',
    ),
  ),
  remedy: joinParagraphs(
    'Add the missing file to your repository. If you cannot, set these values under `nodes.NAME` in foretell.yaml:',
    bulletList(
      'For a missing cassandra-rackdc.properties: `datacenter` and `rack`.',
      'For a missing WireGuard file: `address`.',
    ),
  ),
  sources: [
    'Montecristo (Apache Cassandra health checks): configuration drift',
    'Cassandra: GossipingPropertyFileSnitch',
  ],
  supersededBy: supersededByDriftRootCause,
  invalid: `
#- cluster: 1x3
#- removed: dc1/db3/cassandra-rackdc.properties
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[drift/file-missing]: db3
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const nodes = cluster.nodes.filter(node => !findListSource(node))
    if (nodes.length < 3 || cluster.templates.length > 0) return
    for (const { name, isPresent, isNeeded, alternative } of fileKinds) {
      const nodesWithoutFile = nodes.filter(node => !isPresent(node))
      const [outlier] = nodesWithoutFile
      if (!outlier || nodesWithoutFile.length > 1 || !isNeeded(outlier)) continue
      yield {
        span: outlier.span,
        headline: text`Node ${outlier} has no ${name}, but the other ${nodes.length - 1} nodes have one`,
        help: `Add the file, or declare the ${alternative} of the node in foretell.yaml`,
        entities: [outlier],
      }
    }
  },
})
