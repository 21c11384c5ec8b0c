/** Nodes that are to gossip must hash keys the same way. */

import { say, sentences } from '../../format/say.ts'
import { groupByValue } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { textAt } from '../../source/span.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'identity/partitioner-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'nodes of one cluster with different partitioners',
  why: sentences(
    'The partitioner decides which token a key has. Nodes with another partitioner would look for data elsewhere,',
    'so Cassandra drops gossip between them.',
  ),
  remedy: 'Give a new node the partitioner of the others. On a node with data it cannot be changed.',
  sources: ['Cassandra: GossipDigestSynVerbHandler (Partitioner mismatch)', 'Cassandra: DatabaseDescriptor'],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ error[identity/partitioner-differs]: Murmur3Partitioner
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const [most, ...others] = groupByValue(cluster.nodes, node => node.partitioner)
    if (!most) return
    const pattern = most.nodes[0]!
    for (const other of others)
      for (const { node, span } of other.nodes)
        yield {
          at: span ?? node.span,
          message: sentences(
            say`${node} uses ${other.value}, the other nodes ${most.value}.`,
            say`They ignore its gossip: ${node} never joins. Use one partitioner on all nodes.`,
          ),
          see: pattern.span ? [{ at: pattern.span, message: `${most.value} here` }] : [],
          about: [settingOf(node, 'partitioner')],
          concerns: [node],
          fixes: () =>
            span && pattern.span
              ? [
                  {
                    title: `Write ${most.value} (only if ${node.name} is new)`,
                    safe: false,
                    edits: [{ at: span, newText: textAt(pattern.span) }],
                  },
                ]
              : [],
        }
  },
})
