/** Reports a node whose `cluster_name` differs from that of the other nodes, which prevents gossip between them. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { groupByValue } from '../../model/node/value-groups.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { entrypointBypassedRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'identity/cluster-name-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'nodes of one cluster with different cluster names',
  rationale: joinSentences(
    'A gossip message that names another cluster is dropped unread,',
    'so a node with a different cluster_name never sees the others. Names are compared letter by letter.',
  ),
  remedy: joinSentences(
    'Give a new node the name of the others. A node that already holds data refuses to start under another name:',
    'find out first which cluster it belongs to.',
  ),
  sources: [
    'Cassandra: GossipDigestSynVerbHandler (ClusterName mismatch)',
    'Cassandra: SystemKeyspace (Saved cluster name)',
  ],
  supersededBy: [{ rule: 'deploy/names-collide', sharing: 'node' }, entrypointBypassedRule],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
cluster_name: Prod
#             ^^^^ error[identity/cluster-name-differs]: prod
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const [majority, ...otherGroups] = groupByValue(cluster.nodes, node => node.clusterName)
    if (!majority) return
    const reference = majority.nodes[0]!
    for (const group of otherGroups)
      for (const { node, span } of group.nodes) {
        const reportSpan = span ?? node.span
        yield {
          span: reportSpan,
          message: joinSentences(
            msg`${node} calls its cluster "${group.value}", the other nodes "${majority.value}".`,
            msg`They ignore its gossip: ${node} never joins. Write the same name on all nodes.`,
          ),
          related: reference.span ? [{ span: reference.span, message: `"${majority.value}" here` }] : [],
          entities: [nodeSettingEntity(node, 'cluster_name')],
          relatedEntities: [node],
          fixes: () =>
            span && reference.span
              ? [
                  {
                    title: `Write ${getSpanText(reference.span)} (only if ${node.name} is new)`,
                    safe: false,
                    edits: [{ span, newText: getSpanText(reference.span) }],
                  },
                ]
              : [],
        }
      }
  },
})
