/** Splits the nodes of a cluster into the groups that find each other through their seed lists. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import type { Node } from '../node/node.ts'
import type { Cluster } from './cluster.ts'
import { getResolvedSeedMap } from './seed-map.ts'

/**
 * Lists the groups, the largest first, and each in path order. A seed outside the workspace links the nodes that list
 * it.
 */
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
  return groups.sort((a, b) => b.length - a.length)
})
