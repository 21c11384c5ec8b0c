/** Reports a node whose partitioner differs from that of the other nodes, which prevents gossip between them. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { groupByValue } from '../../model/node/value-groups.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'identity/partitioner-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'nodes of one cluster with different partitioners',
  rationale: joinSentences(
    'The partitioner decides which token a key has. Nodes with another partitioner would look for data elsewhere,',
    'so Cassandra drops gossip between them.',
  ),
  remedy: 'Give a new node the partitioner of the others. On a node with data it cannot be changed.',
  sources: ['Cassandra: GossipDigestSynVerbHandler (Partitioner mismatch)', 'Cassandra: DatabaseDescriptor'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ error[identity/partitioner-differs]: Murmur3Partitioner
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const [majority, ...otherGroups] = groupByValue(cluster.nodes, node => node.partitioner)
    if (!majority) return
    const reference = majority.nodes[0]!
    for (const group of otherGroups)
      for (const { node, span } of group.nodes)
        yield {
          span: span ?? node.span,
          message: joinSentences(
            msg`${node} uses ${group.value}, the other nodes ${majority.value}.`,
            msg`They ignore its gossip: ${node} never joins. Use one partitioner on all nodes.`,
          ),
          related: reference.span ? [{ span: reference.span, message: `${majority.value} here` }] : [],
          entities: [nodeSettingEntity(node, 'partitioner')],
          relatedEntities: [node],
          fixes: () =>
            span && reference.span
              ? [
                  {
                    title: `Write ${majority.value} (only if ${node.name} is new)`,
                    safe: false,
                    edits: [{ span, newText: getSpanText(reference.span) }],
                  },
                ]
              : [],
        }
  },
})
