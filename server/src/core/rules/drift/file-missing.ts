/** A file that every other node has. */

import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { rule } from '../rule.ts'
import { unlessWrongThere } from '../yields.ts'

const kinds: readonly {
  readonly name: string
  readonly has: (node: Node) => boolean
  readonly needed: (node: Node) => boolean
}[] = [
  {
    name: 'cassandra-rackdc.properties',
    has: ({ rackdc }) => rackdc !== undefined,
    needed: ({ declared }) => declared.datacenter === undefined && declared.rack === undefined,
  },
  {
    name: 'WireGuard file',
    has: ({ wireguard }) => wireguard.length > 0,
    needed: ({ declared }) => declared.address === undefined,
  },
]

export default rule({
  id: 'drift/file-missing',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'file that every other node has',
  why: 'A node whose rackdc or WireGuard file is not in the repository is configured by hand, or not at all: nothing here can tell where it stands or how it is reached, and rebuilding it from the repository fails.',
  remedy: 'Add the file, or say in foretell.yaml where the node stands.',
  sources: [
    'Montecristo (Apache Cassandra health checks): configuration drift',
    'Cassandra: GossipingPropertyFileSnitch',
  ],
  yieldsTo: unlessWrongThere,
  bad: `
#- cluster: 1x3
#- removed: dc1/db3/cassandra-rackdc.properties
#- dc1/db3/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[drift/file-missing]: db3
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const { nodes } = cluster
    if (nodes.length < 3 || cluster.templates.length > 0) return
    for (const { name, has, needed } of kinds) {
      const without = nodes.filter(node => !has(node))
      const [odd] = without
      if (!odd || without.length > 1 || !needed(odd)) continue
      yield {
        at: odd.span,
        message: sentences(
          `${odd.name} has no ${name} here, and the ${nodes.length - 1} other nodes have one.`,
          'Add the file of that host, or say in foretell.yaml where it stands.',
        ),
        about: [odd],
      }
    }
  },
})
