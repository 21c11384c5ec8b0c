/** Finds cassandra.yaml files that look like nodes on their own but are stock copies or the base of other files. */

import { addTo } from '../../collections/groups.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { folderOf, isInFolder } from '../../source/source-file.ts'
import { stockClusterName } from '../cluster/cluster-name.ts'
import type { Node } from './node.ts'
import type { Standing } from './standing.ts'

/** What only shows when all files are known: those that are no nodes after all. */
export function noNodesAmong(nodes: readonly Node[]): ReadonlyMap<Node, Standing> {
  const found = new Map<Node, Standing>()
  for (const node of shippedAmong(nodes)) found.set(node, 'shipped')
  for (const node of basesAmong(nodes)) found.set(node, 'base')
  return found
}

/** One file as it is shipped may be this machine's node, and two may run on two of its addresses. */
const fewestOfCollection = 3

/** Files without a place or a name of their own that all announce one loopback address. */
function shippedAmong(nodes: readonly Node[]): readonly Node[] {
  const byAddress = new Map<string, Node[]>()
  for (const node of nodes) {
    const { counted, deployed, yamlIsShared, rackdc, clusterName, addresses, declared } = node
    const address = addresses.effectiveBroadcast
    if (!counted || deployed || yamlIsShared || rackdc || declared.files || declared.address) continue
    if (clusterName.kind !== 'known' || clusterName.value !== stockClusterName) continue
    if (address.kind === 'known' && isLoopback(address.value)) addTo(byAddress, address.value, node)
  }
  return [...byAddress.values()].filter(alike => alike.length >= fewestOfCollection).flat()
}

/**
 * Files that two or more nodes below them were made from: of the same cluster, and without an address that another node
 * could reach.
 */
function basesAmong(nodes: readonly Node[]): ReadonlySet<Node> {
  const bases = new Set<Node>()
  const candidates = nodes.filter(node => node.counted && !node.deployed && !node.yamlIsShared && !hasOwnAddress(node))
  if (candidates.length === 0) return bases
  const reachable = nodes.filter(node => node.counted && hasOwnAddress(node))
  for (const candidate of candidates) {
    const { yaml, clusterName, declared } = candidate
    if (!yaml?.root || clusterName.kind !== 'known' || declared.files || declared.address) continue
    const folder = folderOf(yaml.file.path)
    const made = reachable.filter(
      ({ yaml: other, clusterName: name }) =>
        other && isInFolder(other.file.path, folder) && name.kind === 'known' && name.value === clusterName.value,
    )
    if (made.length > 1) bases.add(candidate)
  }
  return bases
}

/** Whether others can reach it there, or may: an unknown address is one. */
function hasOwnAddress({ addresses: { listen, broadcast } }: Node): boolean {
  const address = broadcast.kind === 'absent' ? listen : broadcast
  return address.kind === 'known' ? !isLoopback(address.value) : address.kind === 'unknown'
}
