/** Decides whether a cluster may have more nodes than its files show. Seeds and peers name none, but can show that. */

import { sumBy, unique } from '../../collections/lists.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { listMapFactors } from '../keyspace/map-replicas.ts'
import type { Node } from '../node/node.ts'
import {
  areAllStated,
  type Cluster,
  isListedInTopology,
  isStatedNode,
  type Keyspace,
  unnamedDatacenter,
} from './cluster.ts'
import { copyCluster } from './copy-cluster.ts'
import { countUnaddressedCopies } from './duplicate-endpoints.ts'
import { standsForSeveral } from './shared-settings.ts'
import { isIsolated, listUnmatchedSeeds } from './unmatched-seeds.ts'

/** Checks for a deployment that is scaled elsewhere, or for a seed that may be a node without files. */
export function mayHaveExternalNodes(nodes: readonly Node[], ignoredSeeds?: ReadonlySet<string>): boolean {
  if (nodes[0]?.draft.observedCluster?.hasAllMembers) return false
  if (isListedInTopology(nodes) || areAllStated(nodes)) return false

  if (nodes.length === 1 && (nodes[0]!.yaml?.isExcerpt || listensToPeers(nodes[0]!))) return true

  const mayHideSeeds = ({ seeds, yaml, draft }: Node): boolean =>
    seeds.kind === 'unknown' && (!!yaml || !(draft.ownPath ?? draft.listed))
  if (nodes.some(node => node.deployment?.isScaled || mayHideSeeds(node) || standsForSeveral(node, nodes))) return true

  // A seed that matches no node may be a known node whose address the files do not show. With two such nodes, only a
  // third unmatched seed points to a further one.
  const unmatched = listUnmatchedSeeds(nodes).filter(seed => !ignoredSeeds?.has(seed))
  const unaddressed = nodes.filter(
    ({ deployed, addresses, broadcastHostName }) =>
      !deployed && addresses.effectiveBroadcast.kind !== 'known' && !broadcastHostName,
  )
  if (unmatched.length === 0) return false
  return nodes.length === 1 || unmatched.length > unaddressed.length + countUnaddressedCopies(nodes)
}

/**
 * Checks whether only seeds such as `db1` or `db1.example.com` leave a cluster open, and each has the name of a host's
 * folder. A folder's name proves nothing, so the cluster stays open.
 */
export function areSeedsNamedAfterFolders(cluster: Cluster): boolean {
  const { nodes, templates } = cluster
  if (!cluster.mayHaveExternalNodes || templates.length > 0 || mayLackHosts(cluster)) return false

  const names = new Set(nodes.map(({ name }) => name.toLowerCase()))
  const named = listUnmatchedSeeds(nodes).filter(seed => names.has(seed.toLowerCase().split('.', 1)[0]!))
  return named.length > 0 && !mayHaveExternalNodes(nodes, new Set(named))
}

export const areIsolated = (nodes: readonly Node[]): boolean =>
  nodes.every(node => isIsolated(node, nodes) && !node.deployment!.isScaled)

/** A node that has no other nodes to talk to would not listen for them on a tunnel. */
const listensToPeers = ({ addresses, wireguard }: Node): boolean =>
  wireguard.some(
    file =>
      file.peers.length > 0 &&
      file.interface.addresses.some(address => formatIpAddress(address) === knownValue(addresses.effectiveBroadcast)),
  )

/**
 * Checks whether the tunnels that the nodes listen on lead to at least as many further servers as there are nodes. A
 * laptop has no `Endpoint`, and one monitoring host is too few.
 */
export function hasFurtherPeers({ mesh, nodes }: Cluster): boolean {
  const own = (mesh?.interfaces ?? []).filter(({ node }) => node && nodes.includes(node) && listensToPeers(node))
  const addresses = new Set(nodes.flatMap(({ knownAddresses }) => knownAddresses))
  const further = own
    .flatMap(({ file }) => file.peers)
    .filter(({ endpoint }) => endpoint.kind !== 'absent')
    .map(({ allowedIps }) => allowedIps.map(formatIpAddress))
    .flatMap(allowed => (allowed.some(address => addresses.has(address)) ? [] : allowed.slice(0, 1)))
  return unique(further).length >= nodes.length
}

/** Checks that a map needs no further node. A datacenter that it misspells may be any that it does not name. */
export function fitsNodes(keyspace: Keyspace, { nodes, datacenters, nodesWithoutDatacenter }: Cluster): boolean {
  const factors = listMapFactors(keyspace)
  // Nine nodes without rack files do not show that each of two datacenters has three.
  if (factors.length > 1 && nodesWithoutDatacenter.length > 0) return false
  const countNodes = (name: string): number => datacenters.find(other => other.name === name)?.nodes.length ?? 0
  const spare = nodes.length - sumBy(factors, ([name]) => countNodes(name))
  const unplaced = sumBy(factors, ([name, rf = 0]) => (name !== unnamedDatacenter && countNodes(name) === 0 ? rf : 0))
  return unplaced <= spare && factors.every(([name, rf = 0]) => rf <= (countNodes(name) || nodes.length))
}

/**
 * Decides again once the keyspaces are known, if the nodes are too few for one. Peers then show further hosts, and
 * unknown seeds no longer stand for containers that the project does not start.
 */
export function weighMissingReplicas(cluster: Cluster): Cluster {
  const { observed, keyspaces, nodes } = cluster
  if (observed || keyspaces.every(keyspace => fitsNodes(keyspace, cluster) && !needsUnstatedNodes(keyspace, cluster)))
    return cluster
  const mayHaveMore = cluster.mayHaveExternalNodes ? !areIsolated(nodes) : mayLackHosts(cluster)
  return mayHaveMore === cluster.mayHaveExternalNodes
    ? cluster
    : copyCluster(cluster, { mayHaveExternalNodes: mayHaveMore, nodes })
}

function mayLackHosts(cluster: Cluster): boolean {
  const { nodes, stated, keyspaces } = cluster
  if (stated && !stated.filesShowAll && nodes.some(isStatedNode))
    return keyspaces.some(keyspace => needsUnstatedNodes(keyspace, cluster))
  if (nodes.some(({ deployed }) => deployed) || isListedInTopology(nodes) || areAllStated(nodes)) return false
  return nodes.every(({ yaml }) => !yaml) || hasFurtherPeers(cluster)
}

/** The size of one datacenter says nothing about another. */
function needsUnstatedNodes(keyspace: Keyspace, { stated, datacenters, nodes }: Cluster): boolean {
  if (!stated) return false
  return listMapFactors(keyspace).some(([name, rf = 1]) =>
    name === unnamedDatacenter
      ? rf > nodes.length && !areAllStated(nodes)
      : !stated.sizes.has(name) && rf > (datacenters.find(other => other.name === name)?.nodes.length ?? 0),
  )
}
