import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { supersededByEntrypointBypassed } from '../shared/supersessions.ts'

export default defineRule({
  id: 'identity/cluster-name-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'different cluster names in one cluster',
  description: 'Reports a node whose cluster_name differs from the name that the other nodes in its cluster use.',
  rationale: joinSentences(
    'The node will never see the other nodes, because Cassandra ignores gossip with a different cluster name.',
    'Names must match exactly, including case.',
  ),
  remedy: joinParagraphs(
    'Give the node the same cluster_name as the other nodes, if it last ran with that name or its data directory is empty.',
    'A node stores its cluster name at its first start, even a failed one, and then starts only with that name:',
    bulletList(
      'If it has stored a typo, it has never joined this cluster. The help of the finding says how it can start over.',
      "If its data is from another cluster, keep the name, and use that cluster's seeds.",
    ),
  ),
  errorMessages: [
    'ClusterName mismatch from …',
    'Unable to gossip with any peers',
    'Saved cluster name … != configured name …',
  ],
  sources: [
    'Cassandra: GossipDigestSynVerbHandler (ClusterName mismatch)',
    'Cassandra: SystemKeyspace (Saved cluster name)',
  ],
  supersededBy: [{ rule: 'deploy/names-collide', sharing: 'node' }, supersededByEntrypointBypassed],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
cluster_name: Prod
#             ^^^^ error[identity/cluster-name-differs]: prod
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const [right, ...otherGroups] = rankValues(cluster, 'cluster_name', node => node.clusterName).sides
    if (!right) return
    const reference = right.nodes[0]!
    for (const group of otherGroups)
      for (const { node, span } of group.nodes) {
        const reportSpan = span ?? node.span
        yield {
          span: reportSpan,
          headline: text`Node ${node} has cluster_name "${group.value}", but the other nodes have "${right.value}"`,
          detail: text`They will ignore its gossip, so ${node} will never join the cluster.`,
          help: `Set cluster_name to ${right.value}`,
          changesStored: [{ nodes: [node], property: 'cluster_name', value: right.value }],
          related: reference.span ? [{ span: reference.span, message: `cluster_name "${right.value}"` }] : [],
          entities: [nodeSettingEntity(node, 'cluster_name')],
          relatedEntities: [node],
          fixes: () =>
            span && reference.span
              ? [
                  {
                    title: msg`Set cluster_name to ${getSpanText(reference.span)}`,
                    safe: false,
                    edits: [{ span, newText: getSpanText(reference.span) }],
                  },
                ]
              : [],
        }
      }
  },
})
