/** Nodes that are to gossip must carry one cluster name. */

import { say, sentences } from '../../format/say.ts'
import { groupByValue } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { textAt } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { unlessEntryPointBypassed } from '../yields.ts'

export default rule({
  id: 'identity/cluster-name-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'nodes of one cluster with different cluster names',
  why: sentences(
    'A gossip message that names another cluster is dropped unread,',
    'so a node with a different cluster_name never sees the others. Names are compared letter by letter.',
  ),
  remedy: sentences(
    'Give a new node the name of the others. A node that already holds data refuses to start under another name:',
    'find out first which cluster it belongs to.',
  ),
  sources: [
    'Cassandra: GossipDigestSynVerbHandler (ClusterName mismatch)',
    'Cassandra: SystemKeyspace (Saved cluster name)',
  ],
  yieldsTo: [{ rule: 'deploy/names-collide', sharing: 'node' }, unlessEntryPointBypassed],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
cluster_name: Prod
#             ^^^^ error[identity/cluster-name-differs]: prod
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const [most, ...others] = groupByValue(cluster.nodes, node => node.clusterName)
    if (!most) return
    const pattern = most.nodes[0]!
    for (const other of others)
      for (const { node, span } of other.nodes) {
        const at = span ?? node.span
        yield {
          at,
          message: sentences(
            say`${node} calls its cluster "${other.value}", the other nodes "${most.value}".`,
            say`They ignore its gossip: ${node} never joins. Write the same name on all nodes.`,
          ),
          see: pattern.span ? [{ at: pattern.span, message: `"${most.value}" here` }] : [],
          about: [settingOf(node, 'cluster_name')],
          concerns: [node],
          fixes: () =>
            span && pattern.span
              ? [
                  {
                    title: `Write ${textAt(pattern.span)} (only if ${node.name} is new)`,
                    safe: false,
                    edits: [{ at: span, newText: textAt(pattern.span) }],
                  },
                ]
              : [],
        }
      }
  },
})
