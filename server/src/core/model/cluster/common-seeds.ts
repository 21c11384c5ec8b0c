/** One seed list for a whole cluster, made of what its lists already say. */

import { memo } from '../../cache/memo.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { seedCandidates, seedMap, seedNodes, seedTextOf } from './seed-map.ts'

/** How many lists name a node. */
const votesForSeeds: (cluster: Cluster) => ReadonlyMap<Node, number> = memo(cluster => {
  const votes = new Map<Node, number>()
  for (const list of seedMap(cluster).listOf.values())
    for (const node of seedNodes(list)) votes.set(node, (votes.get(node) ?? 0) + 1)
  return votes
})

/** The node stands in its own list by the address that it announces, and in nobody else's. */
export function isSeedForItselfOnly(cluster: Cluster, node: Node): boolean {
  const list = seedMap(cluster).listOf.get(node)
  if (!list || votesForSeeds(cluster).get(node) !== 1 || seedNodes(list).size < 2) return false
  const address = knownValue(node.addresses.effectiveBroadcast)
  return address !== undefined && list.some(({ entry }) => entry.value.address === address)
}

/**
 * Two seeds of each datacenter, in different racks where it has several: those that most lists name, then others. Fewer
 * where all nodes of a datacenter would be seeds. Empty when some node's datacenter is not known.
 */
export function commonSeeds(cluster: Cluster): readonly string[] {
  if (cluster.nodesWithoutDatacenter.length > 0) return []
  const votes = votesForSeeds(cluster)
  const seeds = cluster.datacenters.map(datacenter => twoOf(datacenter, votes))
  return seeds.some(own => own.length === 0) ? [] : seeds.flat()
}

function twoOf(datacenter: Datacenter, votes: ReadonlyMap<Node, number>): readonly string[] {
  const named = datacenter.nodes
    .filter(node => votes.has(node) && seedTextOf(node) !== undefined)
    .sort((a, b) => votes.get(b)! - votes.get(a)!)
  const first = named[0] ?? seedCandidates(datacenter, new Set())[0]
  if (!first) return []
  const inAnotherRack = (node: Node) => knownValue(node.location.rack) !== knownValue(first.location.rack)
  const second = named.slice(1).find(inAnotherRack) ?? seedCandidates(datacenter, new Set([first]))[0]
  return [first, ...(second && datacenter.nodes.length > 2 ? [second] : [])].map(node => seedTextOf(node)!)
}
