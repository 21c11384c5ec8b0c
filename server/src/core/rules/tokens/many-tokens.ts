import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { getDatacenterSize, hasSeveralNodes } from '../../model/cluster/cluster-extent.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/many-tokens',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  versions: listSeriesSince('4.0'),
  title: 'high num_tokens',
  description: 'Reports nodes with more than 32 tokens in a cluster that runs Cassandra 4.0 or later.',
  rationale: joinParagraphs(
    joinSentences(
      'Two failed nodes are more likely to make data unavailable.',
      'With 256 tokens, a node shares data with every node in the other racks.',
      'With RF 3, any two failed nodes in different racks then break LOCAL_QUORUM for some data.',
    ),
    'Repair and streaming are also split into many small ranges.',
  ),
  remedy: joinParagraphs(
    'In a new datacenter, use token allocation and set num_tokens to 4 or 16.',
    joinSentences(
      'You cannot change num_tokens in a datacenter that already has data.',
      'Instead, add a new datacenter and migrate to it.',
    ),
  ),
  sources: [
    'cassandra.yaml: num_tokens',
    'Lynch and Snyder: Cassandra Availability with Virtual Nodes',
    'NEWS 4.0: num_tokens is now 16 by default',
  ],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
num_tokens: 256
#           ^^^ info[tokens/many-tokens]: 256
#- foretell.yaml
cassandra: "4.1"
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    if (!hasSeveralNodes(cluster)) return
    const affectedNodes = cluster.nodes.filter(node => (knownValue(node.tokenCount) ?? 0) > 32)
    const [first, ...rest] = listSpansByFile(affectedNodes, node => findFactSpan(node.tokenCount))
    if (!first) return
    const tokens = knownValue(first.nodes[0]!.tokenCount)!
    const maxNeighbors = Math.max(
      ...completeCluster(cluster).datacenters.map(datacenter => countMaxNeighbors(datacenter, tokens)),
    )
    if (maxNeighbors < 2) return
    yield {
      span: first.span,
      headline: `In a growing cluster, ${tokens} tokens per node make two failed nodes more likely to share data`,
      detail: 'A node that has already joined cannot change num_tokens.',
      help: 'To use fewer tokens, migrate to a new datacenter with token allocation and 4 or 16 tokens per node',
      related: rest.map(group => ({ span: group.span, message: msg`also on [node|nodes] ${group.nodes}` })),
      entities: [cluster],
      relatedEntities: affectedNodes.flatMap(node => [node, nodeSettingEntity(node, 'num_tokens')]),
    }
  },
})

/**
 * Bounds the number of nodes that hold replicas of one node's data. With three or more racks, those replicas are in
 * other racks.
 */
function countMaxNeighbors({ cluster, name, racks }: Datacenter, tokens: number): number {
  const { nodes } = getDatacenterSize(cluster, name)
  const minRackSize = Math.min(...racks.map(rack => rack.nodes.length))
  const candidateCount = racks.length >= 3 ? nodes - minRackSize : nodes - 1
  return Math.min(candidateCount, 4 * tokens)
}
