/**
 * The order in which the nodes of a new cluster start.
 *
 * A node needs a running seed, unless it is one. Token allocation refuses a second node in a rack while the ring has
 * more than one rack in that datacenter, but fewer than the RF (TokenAllocation.createStrategy).
 */

import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'
import { findTokenAllocationRf } from '../node/token-allocation-rf.ts'
import type { Cluster, Datacenter, Rack } from './cluster.ts'
import { getResolvedSeedMap, isOwnSeed } from './seed-map.ts'

/** Seeds come first, as far as token allocation allows it. */
export function listStartOrder(cluster: Cluster): readonly Node[] {
  const isSeed = (node: Node): boolean => isOwnSeed(cluster, node)
  const putSeedsFirst = (nodes: readonly Node[]) => [...nodes.filter(isSeed), ...nodes.filter(node => !isSeed(node))]
  const queues = [
    ...cluster.datacenters.map(datacenter => orderByRack(datacenter, putSeedsFirst(datacenter.nodes))),
    putSeedsFirst(cluster.nodesWithoutDatacenter),
  ]

  const leading = new Set(queues.flatMap(queue => takeWhile(queue, isSeed)))
  return [...leading, ...queues.flat().filter(node => !leading.has(node))]
}

function takeWhile(nodes: readonly Node[], test: (node: Node) => boolean): readonly Node[] {
  const end = nodes.findIndex(node => !test(node))
  return end < 0 ? nodes : nodes.slice(0, end)
}

function orderByRack(datacenter: Datacenter, nodes: readonly Node[]): readonly Node[] {
  // With too few racks, a rack can grow only while it is the only one.
  const [crowded] = listCrowdedRacks(datacenter)
  const byRack = groupBy(nodes, node => knownValue(node.location.rack))
  const first = new Set(
    crowded
      ? nodes.filter(node => crowded.nodes.includes(node))
      : [...byRack.values()].map(inRack => inRack.find(node => lacksRacks(datacenter, node)) ?? inRack[0]!),
  )
  // Another rack may then have one node that allocates its tokens, as its first.
  const rest = nodes.filter(node => !first.has(node))
  return [
    ...first,
    ...rest.filter(node => lacksRacks(datacenter, node)),
    ...rest.filter(node => !lacksRacks(datacenter, node)),
  ]
}

/** Checks whether a node allocates its tokens for more racks than its datacenter has. One rack is always enough. */
export const lacksRacks = ({ racks }: Datacenter, node: Node): boolean =>
  racks.length > 1 && racks.length < (findTokenAllocationRf(node) ?? 0)

/** Lists the racks that must be complete before any other gets a node. No order works if there are two. */
export const listCrowdedRacks = (datacenter: Datacenter): readonly Rack[] =>
  datacenter.racks.filter(({ nodes }) => nodes.filter(node => lacksRacks(datacenter, node)).length > 1)

/** Checks whether a node may find a seed before any of `later` have started. It may be its own. */
export function canStartBefore(cluster: Cluster, node: Node, later: ReadonlySet<Node>): boolean {
  const seeds = getResolvedSeedMap(cluster).allLists.get(node)
  return (
    !seeds ||
    seeds.some(({ target }) =>
      typeof target === 'string' ? target !== 'empty' : target === node || !later.has(target),
    )
  )
}
