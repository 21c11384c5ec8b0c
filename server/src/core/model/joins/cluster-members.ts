/** The basis of the join between nodes and their cluster. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { type Basis, certain, likely } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findCustomClusterName } from '../cluster/cluster-name.ts'
import { getResolvedSeedMap } from '../cluster/seed-map.ts'
import type { Node } from '../node/node.ts'

/**
 * Lists the containers that are in a cluster only because they are declared beside its other nodes: they have the
 * default name, are their own seed, are nobody else's, and are not numbered like another node.
 */
const listNearbyNodes = memoize((cluster: Cluster): readonly Node[] => {
  const { nodes, observed } = cluster
  const candidates = nodes.filter(
    node => node.deployed?.container && !node.config.cluster && !findCustomClusterName(node),
  )
  if (nodes.length < 2 || observed || candidates.length === 0) return []
  const { allLists } = getResolvedSeedMap(cluster)
  const linked = new Set<unknown>()
  for (const [node, seeds] of allLists)
    for (const { target } of seeds) if (target !== node && target !== 'empty') linked.add(node).add(target)
  const siblings = groupBy(nodes, ({ name }) => name.replace(/[-_]?\d+/g, ''))
  const alone = new Set([...siblings.values()].flatMap(group => (group.length === 1 ? group : [])))
  return candidates.filter(
    node => alone.has(node) && allLists.has(node) && !linked.has(node) && knownValue(node.clusterName),
  )
})

/** Returns how sure it is that some nodes are in one cluster. No nodes stand for all of them. */
export function getMembershipBasis(cluster: Cluster, nodes: readonly Node[] = []): Basis {
  const nearby = listNearbyNodes(cluster)
  if (nearby.length === 0 || (nodes.length > 0 && !nodes.some(node => nearby.includes(node)))) return certain
  return likely({ kind: 'nearby-nodes', names: nearby.map(({ name }) => name) })
}
