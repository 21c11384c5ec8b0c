import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { findWitness } from '../../model/cluster/rank-sides.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { listFormerlyBlamed } from '../shared/former-blame.ts'
import { supersededByEntrypointBypassed } from '../shared/supersessions.ts'

const subject = { rule: 'identity/cluster-name-differs', key: 'cluster_name' }

export default defineRule({
  id: 'identity/cluster-name-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'its-nodes',
  fixGround: 'repair',
  traits: ['only-compares'],
  title: 'different cluster names in one cluster',
  description: joinSentences(
    'Reports a node whose cluster_name differs from the name that the other nodes in its cluster use.',
    'A name that you chose outranks the shipped `Test Cluster`, unless saved output shows the cluster running with that.',
  ),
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
    const ranking = rankValues(cluster, 'cluster_name', node => node.clusterName)
    const [right, ...otherGroups] = ranking.sides
    if (!right) return
    const reference = right.nodes[0]!
    for (const group of otherGroups) {
      const isOutnumbered = group.isPlaceholder && group.nodes.length > right.nodes.length
      const mayBeRunning = isOutnumbered && !findWitness(cluster, ranking, group)
      const formerFindings = listFormerlyBlamed(cluster, subject, ranking.sides, group)
      for (const { node, span } of group.nodes) {
        const reportSpan = span ?? node.span
        yield {
          span: reportSpan,
          headline: isOutnumbered
            ? text`Node ${node} still has cluster_name "${group.value}", but [node|nodes] ${right.members} [has|have] "${right.value}"`
            : text`Node ${node} has cluster_name "${group.value}", but the other nodes have "${right.value}"`,
          detail: isOutnumbered
            ? 'Nodes with different names ignore the gossip of each other, so they will never form one cluster.'
            : text`They will ignore its gossip, so ${node} will never join the cluster.`,
          help: `Set cluster_name to ${right.value}`,
          helpNote: mayBeRunning
            ? msg`If the cluster already runs as ${group.value}, give that name to ${right.members} instead`
            : undefined,
          changesStored: [{ nodes: [node], property: 'cluster_name', value: right.value }],
          related: reference.span ? [{ span: reference.span, message: `cluster_name "${right.value}"` }] : [],
          entities: [nodeSettingEntity(node, 'cluster_name')],
          relatedEntities: [node],
          formerFindings,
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
    }
  },
})
