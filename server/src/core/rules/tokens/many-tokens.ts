/** The more tokens a node has, the more nodes share ranges with it. */

import { linesSince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange } from '../yields.ts'

export default rule({
  id: 'tokens/many-tokens',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  releases: linesSince('4.0'),
  title: 'many tokens on each node',
  why: 'Each token makes a node share ranges with its neighbours on the ring. With 256 of them it shares with every node of the other racks, so that two lost nodes of different racks lose a quorum of something; repairs and streams are cut into many pieces too.',
  remedy:
    'Use 16 with allocation, or 4, in a new datacenter. A datacenter that holds data keeps its number: add one beside it and move over.',
  sources: [
    'cassandra.yaml: num_tokens',
    'Lynch and Snyder: Cassandra Availability with Virtual Nodes',
    'NEWS 4.0: num_tokens is now 16 by default',
  ],
  yieldsTo: [unlessOutOfRange],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
num_tokens: 256
#           ^^^ info[tokens/many-tokens]: 256
#- foretell.yaml
cassandra: "4.1"
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    if (cluster.nodes.length < 2) return
    const many = cluster.nodes.filter(node => (knownValue(node.tokenCount) ?? 0) > 32)
    const [first, ...rest] = placesOf(many, node => placeOf(node.tokenCount))
    if (!first) return
    const tokens = knownValue(first.nodes[0]!.tokenCount)!
    const neighbours = Math.max(...cluster.datacenters.map(datacenter => neighboursIn(datacenter, tokens)))
    if (neighbours < 2) return
    yield {
      at: first.at,
      message: sentences(
        say`With ${tokens} tokens a node shares data with up to ${neighbours} others.`,
        'When it and one of them are down, part of the data has lost two copies.',
        'Only a new datacenter can have another number.',
      ),
      see: rest
        .slice(0, 20)
        .map(place => ({ at: place.at, message: `and ${list(place.nodes.map(node => node.name))}` })),
      about: [cluster],
      concerns: many.flatMap(node => [node, settingOf(node, 'num_tokens')]),
    }
  },
})

/** Nodes that hold copies of a node's data: with three racks and more, the copies are in other racks. */
function neighboursIn({ nodes, racks }: Datacenter, tokens: number): number {
  const smallest = Math.min(...racks.map(rack => rack.nodes.length))
  const others = racks.length >= 3 ? nodes.length - smallest : nodes.length - 1
  return Math.min(others, 4 * tokens)
}
