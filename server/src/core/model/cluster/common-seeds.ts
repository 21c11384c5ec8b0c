/** Proposes one seed list for a whole cluster, based on the nodes' existing seed lists. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Node } from '../node/node.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { formatSeedAddress, getResolvedSeedMap, getSeedNodes, isNewcomer, listSeedCandidates } from './seed-map.ts'

/** Counts the seed lists that name each node. */
export const countSeedVotes: (cluster: Cluster) => ReadonlyMap<Node, number> = memoize(cluster => {
  const votes = new Map<Node, number>()
  for (const seedList of getResolvedSeedMap(cluster).editableLists.values())
    for (const node of getSeedNodes(seedList)) votes.set(node, (votes.get(node) ?? 0) + 1)
  return votes
})

/** Finds the host name by which the seed lists name each node most often. A name for several nodes does not count. */
const getListedNames = memoize((cluster: Cluster): ReadonlyMap<Node, string> => {
  const named = [...getResolvedSeedMap(cluster).editableLists.values()]
    .flat()
    .filter(({ entry }) => entry.value.address === undefined && !isDeploymentDefault(entry.span))
  const byFrequency = [...groupBy(named, ({ entry }) => entry.value.text)].sort((a, b) => a[1].length - b[1].length)
  return new Map(
    byFrequency.flatMap(([name, seeds]) => {
      const [node, other] = getSeedNodes(seeds)
      return node && !other && seeds[0]!.entry.value.host !== 'localhost' ? [[node, name] as const] : []
    }),
  )
})

/** Formats a node as a seed. One that the lists already name keeps that name. */
export const spellSeed = (cluster: Cluster, node: Node): string | undefined =>
  getListedNames(cluster).get(node) ?? formatSeedAddress(node)

/** Checks whether a node lists its own broadcast address as a seed while no other node lists it. */
export function isSeedForItselfOnly(cluster: Cluster, node: Node): boolean {
  const seedList = getResolvedSeedMap(cluster).editableLists.get(node)
  if (!seedList || countSeedVotes(cluster).get(node) !== 1 || getSeedNodes(seedList).size < 2) return false
  // The seed lists of nodes without files are unknown.
  if (cluster.nodes.some(({ yaml }) => !yaml)) return false
  const address = knownValue(node.addresses.effectiveBroadcast)
  return address !== undefined && seedList.some(({ entry }) => entry.value.address === address)
}

/**
 * Chooses two seeds for each datacenter, in different racks if it has several. Prefers the nodes that the most lists
 * already name.
 *
 * Chooses fewer if all nodes of a datacenter would be seeds. Returns an empty list if the datacenter of some node is
 * unknown.
 */
export const chooseCommonSeeds = memoize((cluster: Cluster): readonly string[] => {
  if (cluster.nodesWithoutDatacenter.length > 0) return []
  const votes = countSeedVotes(cluster)
  const seeds = cluster.datacenters.map(datacenter => chooseDatacenterSeeds(datacenter, votes))
  return seeds.some(localSeeds => localSeeds.length === 0) ? [] : seeds.flat()
})

function chooseDatacenterSeeds(datacenter: Datacenter, votes: ReadonlyMap<Node, number>): readonly string[] {
  const { cluster } = datacenter
  // A node that only its own list names may be new, and would join without its data if it stayed a seed.
  const isSettled = (node: Node) => !isSeedForItselfOnly(cluster, node) && !isNewcomer(cluster, node)
  const listedNodes = datacenter.nodes
    .filter(node => votes.has(node) && isSettled(node) && spellSeed(cluster, node) !== undefined)
    .sort((a, b) => votes.get(b)! - votes.get(a)!)
  const first = listedNodes[0] ?? listSeedCandidates(datacenter, new Set())[0]
  if (!first) return []
  const isInAnotherRack = (node: Node) => knownValue(node.location.rack) !== knownValue(first.location.rack)
  const second =
    listedNodes.slice(1).find(isInAnotherRack) ?? listSeedCandidates(datacenter, new Set([first])).find(isSettled)
  return [first, ...(second && datacenter.nodes.length > 2 ? [second] : [])].map(node => spellSeed(cluster, node)!)
}
