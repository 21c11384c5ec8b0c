/** Reports nodes with many tokens, which makes each node share token ranges with many others. */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { outOfRangeRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'tokens/many-tokens',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  versions: listSeriesSince('4.0'),
  title: 'many tokens on each node',
  rationale:
    'Each token makes a node share ranges with its neighbours on the ring. With 256 of them it shares with every node of the other racks, so that two lost nodes of different racks lose a quorum of something; repairs and streams are cut into many pieces too.',
  remedy:
    'Use 16 with allocation, or 4, in a new datacenter. A datacenter that holds data keeps its number: add one beside it and move over.',
  sources: [
    'cassandra.yaml: num_tokens',
    'Lynch and Snyder: Cassandra Availability with Virtual Nodes',
    'NEWS 4.0: num_tokens is now 16 by default',
  ],
  supersededBy: [outOfRangeRule],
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
    if (cluster.nodes.length < 2) return
    const affectedNodes = cluster.nodes.filter(node => (knownValue(node.tokenCount) ?? 0) > 32)
    const [first, ...rest] = listSpansByFile(affectedNodes, node => findFactSpan(node.tokenCount))
    if (!first) return
    const tokens = knownValue(first.nodes[0]!.tokenCount)!
    const maxNeighbors = Math.max(...cluster.datacenters.map(datacenter => countMaxNeighbors(datacenter, tokens)))
    if (maxNeighbors < 2) return
    yield {
      span: first.span,
      message: joinSentences(
        msg`With ${tokens} tokens a node shares data with up to ${maxNeighbors} others.`,
        'When it and one of them are down, part of the data has lost two copies.',
        'Only a new datacenter can have another number.',
      ),
      related: rest
        .slice(0, 20)
        .map(group => ({ span: group.span, message: `and ${formatList(group.nodes.map(node => node.name))}` })),
      entities: [cluster],
      relatedEntities: affectedNodes.flatMap(node => [node, nodeSettingEntity(node, 'num_tokens')]),
    }
  },
})

/**
 * Bounds the number of nodes that hold replicas of one node's data. With three or more racks, those replicas are in
 * other racks.
 */
function countMaxNeighbors({ nodes, racks }: Datacenter, tokens: number): number {
  const minRackSize = Math.min(...racks.map(rack => rack.nodes.length))
  const candidateCount = racks.length >= 3 ? nodes.length - minRackSize : nodes.length - 1
  return Math.min(candidateCount, 4 * tokens)
}
