import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'identity/partitioner-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'its-nodes',
  fixGround: 'repair',
  traits: ['only-compares'],
  title: 'different partitioners in one cluster',
  description: 'Reports a node that uses a different partitioner than the other nodes in its cluster.',
  rationale: joinSentences(
    'The node will never join the cluster, because Cassandra ignores gossip from nodes with a different partitioner.',
    'The partitioner decides where each row is stored, so all nodes must use the same one.',
  ),
  remedy: joinSentences(
    'If the node is new, give it the same partitioner as the other nodes.',
    'A node that has data cannot change its partitioner.',
  ),
  errorMessages: ['Partitioner mismatch from …', 'Unable to gossip with any peers'],
  sources: ['Cassandra: GossipDigestSynVerbHandler (Partitioner mismatch)', 'Cassandra: DatabaseDescriptor'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ error[identity/partitioner-differs]: Murmur3Partitioner
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const [right, ...otherGroups] = rankValues(cluster, 'partitioner', node => node.partitioner).sides
    if (!right) return
    const reference = right.nodes[0]!
    for (const group of otherGroups)
      for (const { node, span } of group.nodes)
        yield {
          span: span ?? node.span,
          headline: text`Node ${node} uses ${group.value}, but the other nodes use ${right.value}`,
          detail: text`They will ignore its gossip, so ${node} will never join the cluster.`,
          help: `Set partitioner to ${right.value}`,
          changesStored: [{ nodes: [node], property: 'partitioner', value: right.value }],
          related: reference.span ? [{ span: reference.span, message: `uses ${right.value}` }] : [],
          entities: [nodeSettingEntity(node, 'partitioner')],
          relatedEntities: [node],
          fixes: () =>
            span && reference.span
              ? [
                  {
                    title: `Set partitioner to ${right.value}`,
                    safe: false,
                    edits: [{ span, newText: getSpanText(reference.span) }],
                  },
                ]
              : [],
        }
  },
})
