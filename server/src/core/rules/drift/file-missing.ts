/** Reports a node that lacks a rackdc or WireGuard file that every other node has. */

import { joinSentences } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule } from '../rule.ts'
import { driftRootCauseRules } from '../shared-supersessions.ts'

const fileKinds: readonly {
  readonly name: string
  readonly isPresent: (node: Node) => boolean
  readonly isNeeded: (node: Node) => boolean
}[] = [
  {
    name: 'cassandra-rackdc.properties',
    isPresent: ({ rackdc }) => rackdc !== undefined,
    isNeeded: ({ config }) => config.datacenter === undefined && config.rack === undefined,
  },
  {
    name: 'WireGuard file',
    isPresent: ({ wireguard }) => wireguard.length > 0,
    isNeeded: ({ config }) => config.address === undefined,
  },
]

export default defineRule({
  id: 'drift/file-missing',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'file that every other node has',
  rationale:
    'A node whose rackdc or WireGuard file is not in the repository is configured by hand, or not at all: nothing here can tell where it stands or how it is reached, and rebuilding it from the repository fails.',
  remedy: 'Add the file, or say in foretell.yaml where the node stands.',
  sources: [
    'Montecristo (Apache Cassandra health checks): configuration drift',
    'Cassandra: GossipingPropertyFileSnitch',
  ],
  supersededBy: driftRootCauseRules,
  invalid: `
#- cluster: 1x3
#- removed: dc1/db3/cassandra-rackdc.properties
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[drift/file-missing]: db3
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const { nodes } = cluster
    if (nodes.length < 3 || cluster.templates.length > 0) return
    for (const { name, isPresent, isNeeded } of fileKinds) {
      const nodesWithoutFile = nodes.filter(node => !isPresent(node))
      const [outlier] = nodesWithoutFile
      if (!outlier || nodesWithoutFile.length > 1 || !isNeeded(outlier)) continue
      yield {
        span: outlier.span,
        message: joinSentences(
          `${outlier.name} has no ${name} here, and the ${nodes.length - 1} other nodes have one.`,
          'Add the file of that host, or say in foretell.yaml where it stands.',
        ),
        entities: [outlier],
      }
    }
  },
})
