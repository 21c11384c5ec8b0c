/** Finds cassandra.yaml files that look like nodes on their own but are stock copies or the base of other files. */

import { addToGroup } from '../../collections/groups.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { dirName, isInFolder } from '../../source/source-file.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import type { Node } from './node.ts'
import type { NodeRole } from './standing.ts'

/** What only shows when all files are known: those that are no nodes after all. */
export function findNonNodeRoles(nodes: readonly Node[]): ReadonlyMap<Node, NodeRole> {
  const roles = new Map<Node, NodeRole>()
  for (const node of findDefaultFiles(nodes)) roles.set(node, 'shipped')
  for (const node of findBaseFiles(nodes)) roles.set(node, 'base')
  return roles
}

/** One file as it is shipped may be this machine's node, and two may run on two of its addresses. */
const minCollectionSize = 3

/** Files without a place or a name of their own that all announce one loopback address. */
function findDefaultFiles(nodes: readonly Node[]): readonly Node[] {
  const byAddress = new Map<string, Node[]>()
  for (const node of nodes) {
    const { counted, deployed, yamlIsShared, rackdc, clusterName, addresses, config } = node
    const address = addresses.effectiveBroadcast
    if (!counted || deployed || yamlIsShared || rackdc || config.files || config.address) continue
    if (clusterName.kind !== 'known' || clusterName.value !== defaultClusterName) continue
    if (address.kind === 'known' && isLoopback(address.value)) addToGroup(byAddress, address.value, node)
  }
  return [...byAddress.values()].filter(group => group.length >= minCollectionSize).flat()
}

/**
 * Files that two or more nodes below them were made from: of the same cluster, and without an address that another node
 * could reach.
 */
function findBaseFiles(nodes: readonly Node[]): ReadonlySet<Node> {
  const bases = new Set<Node>()
  const candidates = nodes.filter(node => node.counted && !node.deployed && !node.yamlIsShared && !mayBeReachable(node))
  if (candidates.length === 0) return bases
  const reachable = nodes.filter(node => node.counted && mayBeReachable(node))
  for (const candidate of candidates) {
    const { yaml, clusterName, config } = candidate
    if (!yaml?.root || clusterName.kind !== 'known' || config.files || config.address) continue
    const folder = dirName(yaml.file.path)
    const derived = reachable.filter(
      ({ yaml: otherYaml, clusterName: name }) =>
        otherYaml &&
        isInFolder(otherYaml.file.path, folder) &&
        name.kind === 'known' &&
        name.value === clusterName.value,
    )
    if (derived.length > 1) bases.add(candidate)
  }
  return bases
}

/** Whether others can reach it there, or may: an unknown address is one. */
function mayBeReachable({ addresses: { listen, broadcast } }: Node): boolean {
  const address = broadcast.kind === 'absent' ? listen : broadcast
  return address.kind === 'known' ? !isLoopback(address.value) : address.kind === 'unknown'
}
