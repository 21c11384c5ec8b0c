/** Decides whether a cluster may have more nodes than its files show. Seeds and peers name none, but can show that. */

import { memoize } from '../../cache/memoize.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { formatIpAddress, isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { listMapFactors } from '../keyspace/map-replicas.ts'
import { standsForSeveral } from '../members/shared-settings.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import { type Cluster, isStatedNode, type Keyspace, unnamedDatacenter } from './cluster.ts'
import { copyCluster } from './copy-cluster.ts'
import { createHostNameResolver, indexNodesByAddress } from './seed-targets.ts'

/**
 * Checks whether a loopback address, such as 127.0.0.2, suggests another node on the same machine. 127.0.0.1 does not,
 * because it is in every default file.
 */
function isOtherLocalNode(address: string, nodes: readonly Node[]): boolean {
  if (address === '127.0.0.1' || address === '::1') return false
  return !nodes.some(node => knownValue(node.addresses.effectiveBroadcast) === address)
}

const indexNodes = memoize(
  (nodes: readonly Node[]) => [indexNodesByAddress(nodes), createHostNameResolver(nodes)] as const,
)

/** Checks for a deployment that is scaled elsewhere, or for a seed that may be a node without files. */
export function mayHaveExternalNodes(nodes: readonly Node[], ignoredSeeds?: ReadonlySet<string>): boolean {
  if (nodes[0]?.draft.observedCluster?.hasAllMembers) return false
  if (isListedInTopology(nodes) || areAllStated(nodes)) return false
  if (nodes.length === 1 && (nodes[0]!.yaml?.isExcerpt || listensToPeers(nodes[0]!))) return true
  const mayHideSeeds = ({ seeds, yaml, draft }: Node): boolean =>
    seeds.kind === 'unknown' && (!!yaml || !(draft.ownPath ?? draft.listed))
  if (nodes.some(node => node.deployment?.isScaled || mayHideSeeds(node) || standsForSeveral(node, nodes))) return true
  const unmatched = listUnmatchedSeeds(nodes).filter(seed => !ignoredSeeds?.has(seed))
  const unaddressed = nodes.filter(
    ({ deployed, addresses, broadcastHostName }) =>
      !deployed && addresses.effectiveBroadcast.kind !== 'known' && !broadcastHostName,
  )
  return unmatched.length > (nodes.length > 1 ? unaddressed.length : 0)
}

/** An entry under `nodes` describes one host, and does not say that there are no others. */
const areAllStated = (nodes: readonly Node[]): boolean => nodes.every(({ draft }) => draft.listed?.isOfWholeDatacenter)

export const areIsolated = (nodes: readonly Node[]): boolean =>
  nodes.every(node => isIsolated(node, nodes) && !node.deployment!.isScaled)

const isListedInTopology = (nodes: readonly Node[]): boolean =>
  nodes.some(({ draft }) => draft.listed?.source === 'topology')

const listUnmatchedSeeds = memoize((nodes: readonly Node[]): readonly string[] => {
  const [byAddress, resolveHostName] = indexNodes(nodes)
  const isUnmatched = (node: Node, { text, host, address }: SeedEntry): boolean => {
    if (text === '' || host === 'localhost') return false
    if (address === undefined)
      return resolveHostName(node, host).length === 0 && !isOwnOrdinal(node, host, resolveHostName)
    return isLoopback(address) ? isOtherLocalNode(address, nodes) : !byAddress.has(address)
  }
  const seeds = nodes.flatMap(node =>
    isIsolated(node, nodes) ? [] : (knownValue(node.seeds) ?? []).filter(({ value }) => isUnmatched(node, value)),
  )
  return unique(seeds.map(({ value }) => value.address ?? value.host))
})

/**
 * Checks whether the members are complete enough for an answer, but not for the gate or an assertion. A topology file
 * or a count beyond the hosts' files may have a node that is gone, and a seed may be none of the hosts whose addresses
 * are unknown.
 */
export function hasUnconfirmedMembers({ nodes, observed, stated, mayHaveExternalNodes }: Cluster): boolean {
  if (mayHaveExternalNodes || observed?.hasAllMembers) return false
  if (stated?.filesShowAll && nodes.some(({ draft }) => isOnlyListed(draft))) return true
  if (areAllStated(nodes)) return false
  return (
    isListedInTopology(nodes) ||
    nodes.some(({ yaml, draft }) => draft.ownPath && !yaml) ||
    listUnmatchedSeeds(nodes).length > 0
  )
}
/** A node that has no other nodes to talk to would not listen for them on a tunnel. */
const listensToPeers = ({ addresses, wireguard }: Node): boolean =>
  wireguard.some(
    file =>
      file.peers.length > 0 &&
      file.interface.addresses.some(address => formatIpAddress(address) === knownValue(addresses.effectiveBroadcast)),
  )

/** No other machine can reach such a container, so only its own project can start the nodes that its seeds name. */
function isIsolated(node: Node, nodes: readonly Node[]): boolean {
  const { deployed, deployment, storagePort, wireguard, seeds } = node
  const service = deployed?.container?.composeService
  if (!service?.bridgeNetworks || service.hasCustomDns || wireguard.length > 0) return false
  const isPublished = [knownValue(storagePort) ?? 7000, 7001].some(port => service.publishedPorts.includes(port))
  // A service with an unknown image may be a node.
  const namesOtherService = knownValue(seeds)?.some(({ value }) => deployment!.nonNodeNames.includes(value.host))
  return !isPublished && !namesOtherService && !joinsOthers(node, nodes)
}

/** Without any seed of its own project, a container cannot form a cluster there. */
function joinsOthers(node: Node, nodes: readonly Node[]): boolean {
  const [byAddress, resolve] = indexNodes(nodes)
  const seeds = knownValue(node.seeds)?.map(({ value }) => value)
  return !!seeds?.every(({ address, host }) => (address ? !byAddress.has(address) : resolve(node, host).length === 0))
}

/** With `replicas: 2`, `db-2.db` is a pod that was scaled away, if `db-0.db` is one of the same StatefulSet. */
function isOwnOrdinal(node: Node, host: string, resolve: ReturnType<typeof createHostNameResolver>): boolean {
  const name = node.deployed?.container?.statefulSet?.name.value
  if (name === undefined || !host.startsWith(`${name}-`)) return false
  return resolve(node, name + host.slice(name.length).replace(/^-\d+/, '-0')).length > 0
}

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
