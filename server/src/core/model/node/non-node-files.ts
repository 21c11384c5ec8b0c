/**
 * Finds cassandra.yaml files that look like nodes in isolation, but are copies of the default file or the base of other
 * files.
 */

import { addToGroup } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { dirName, isInFolder } from '../../source/source-file.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import type { Node } from './node.ts'
import type { NodeConfigRole } from './node-role.ts'

/** Finds the nodes that turn out not to be nodes once all files are known, with their actual roles. */
export function findNonNodeConfigRoles(nodes: readonly Node[]): ReadonlyMap<Node, NodeConfigRole> {
  const roles = new Map<Node, NodeConfigRole>()
  for (const node of findDefaultFiles(nodes)) roles.set(node, 'shipped')
  for (const node of findBaseFiles(nodes)) roles.set(node, 'base')
  return roles
}

/** One default file may be the node on this machine, and two may run on two of its addresses. */
const minCollectionSize = 3

/** Finds files without a location or cluster name of their own that all broadcast the same loopback address. */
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
 * Finds files that two or more nodes below them were derived from. Such a file has the same cluster name and no address
 * that another node could reach.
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

/** Checks whether other nodes can, or might, reach the node at its address. An unknown address counts as reachable. */
function mayBeReachable({ addresses: { listen, broadcast } }: Node): boolean {
  const address = broadcast.kind === 'absent' ? listen : broadcast
  return address.kind === 'known' ? !isLoopback(address.value) : address.kind === 'unknown'
}
