/** Splits the nodes of a cluster into the groups that find each other through their seed lists. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import type { Node } from '../node/node.ts'
import type { Cluster } from './cluster.ts'
import { type Ranking, rankSides, type Side } from './rank-sides.ts'
import { getResolvedSeedMap, getSeedNodes } from './seed-map.ts'

/** Lists the groups in path order. A seed outside the workspace links the nodes that list it. */
export const listSeedGroups: (cluster: Cluster) => readonly (readonly Node[])[] = memoize(cluster => {
  const neighbors = new Map<Node | string, (Node | string)[]>()
  for (const [node, seeds] of getResolvedSeedMap(cluster).editableLists)
    for (const { entry, target } of seeds.filter(seed => seed.target !== 'empty')) {
      const seed = typeof target === 'string' ? entry.value.host : target
      addToGroup(neighbors, node, seed)
      addToGroup(neighbors, seed, node)
    }
  const groups: Node[][] = []
  const groupByMember = new Map<Node | string, Node[]>()
  for (const node of cluster.nodes) {
    if (!groupByMember.has(node)) {
      const group: Node[] = []
      groups.push(group)
      const reached = new Set<Node | string>([node])
      for (const member of reached) {
        groupByMember.set(member, group)
        for (const next of neighbors.get(member) ?? []) reached.add(next)
      }
    }
    groupByMember.get(node)!.push(node)
  }
  return groups
})

/** Ranks the groups that would each form a ring, if the seed lists certainly split the cluster. */
export function findIslands(cluster: Cluster): Ranking<Side> | undefined {
  const { isComplete, editableLists } = getResolvedSeedMap(cluster)
  // A node made from a template may have seeds in both groups.
  if (!isComplete || cluster.templates.length > 0) return undefined
  const sides = listSeedGroups(cluster).map(members => ({ members }))
  const hasSeed = ({ members }: Side) => members.some(node => getSeedNodes(editableLists.get(node)!).size > 0)
  return sides.length > 1 && sides.every(hasSeed) ? rankSides(cluster, sides) : undefined
}
