/**
 * Builds meshes from WireGuard files: resolves each [Peer] section to its remote interface and assigns each interface
 * to a mesh. Uses maps, so that one pass over the peers is enough.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatIpAddress, getIpPrefixMapKey, type IpAddress, type IpPrefix } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName, getCommonFolder, isInFolder } from '../../source/source-file.ts'
import type { WireGuardOutput } from '../../syntax/saved-output/saved-output.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import { identifyExternalPeer } from './host-graph.ts'
import type { NamingContext } from './host-labels.ts'
import { createNamingContext, findNamedDatacenter, findNamedRole, listNearestNodes } from './host-labels.ts'
import { findUncompared } from './leftover-peers.ts'
import type { Mesh, MeshInterface, MeshPeer, MeshTunnel } from './mesh.ts'
import {
  createInterfaceDrafts,
  groupInterfacesIntoHosts,
  isInHostFolder,
  isShareableSubnet,
  type MeshInterfaceDraft,
} from './mesh-interfaces.ts'
import { enablesForwarding, findPeerForAddress } from './mesh-routes.ts'
import { findMisdirectedPeers } from './misdirected-peers.ts'
import { matchWireGuardOutputs } from './observed-interfaces.ts'
import { areInSameCluster } from './plausible-peers.ts'
import { findPortConflicts } from './port-conflicts.ts'
import { type PeersByInterface, resolvePeers } from './resolve-peers.ts'
import { areSeparateTunnels } from './shared-keys.ts'
import { findStandbys } from './standby-gateways.ts'

/**
 * Builds every mesh of a workspace, ordered by the path of its first file. A file that no other file refers to is a
 * mesh of one interface.
 */
export function buildMeshes(
  files: readonly ParsedWireGuard[],
  nodes: readonly Node[],
  config: ProjectConfig,
  outputs: readonly WireGuardOutput[] = [],
): readonly Mesh[] {
  const interfaces = createInterfaceDrafts(files, nodes)
  const interfacesByKey = new Map<string, MeshInterfaceDraft[]>()
  for (const iface of interfaces) if (iface.publicKey !== undefined) addToGroup(interfacesByKey, iface.publicKey, iface)

  const naming = createNamingContext(interfaces.length > 0 ? nodes : [])
  const standbys = findStandbys(interfaces, naming)
  const peersByInterface = resolvePeers(interfaces, interfacesByKey, standbys, nodes)
  const groups = findConnectedComponents(interfaces, peersByInterface, { nodes, naming, standbys })
  recordEndpointHosts(interfaces, peersByInterface)

  const observed = matchWireGuardOutputs(interfaces, outputs)
  const lanAddresses = groups.length > 0 ? nodes.flatMap(node => findLanAddress(node) ?? []) : []
  const uncompared = findUncompared(interfaces.filter(iface => !standbys.has(iface)))
  const portConflicts = findPortConflicts(interfaces)
  return groups.map(group => {
    const members = new Set<MeshInterface>(group)
    const selectOwn = <V>(all: ReadonlyMap<MeshInterface, V>): ReadonlyMap<MeshInterface, V> =>
      new Map([...all].filter(([iface]) => members.has(iface)))

    const withKeys = group.filter(({ publicKey }) => publicKey !== undefined)
    const arePeers = (a: MeshInterfaceDraft, b: MeshInterfaceDraft) =>
      [...peersByInterface.get(a)!, ...peersByInterface.get(b)!].some(
        peer => (peer.remote === a || peer.remote === b) && (peer.matchedBy === 'key' || peer.reverse),
      )

    return {
      interfaces: group,
      hosts: groupInterfacesIntoHosts(group, arePeers, areSeparateTunnels),
      tunnels: listTunnels(group, peersByInterface),
      misdirectedPeers: findMisdirectedPeers(group, peersByInterface),
      interfacesByKey: groupBy(withKeys, ({ publicKey }) => publicKey!),
      tunnelNetworks: listTunnelNetworks(group),
      nodes,
      uncompared: selectOwn(uncompared),
      portConflicts: selectOwn(portConflicts),
      standbys: selectOwn(standbys),
      lanAddresses,
      observed: selectOwn(observed),
      config,
    }
  })
}

const findLanAddress = (node: Node): IpAddress | undefined =>
  node.wireguard.length === 0 ? findInternodeAddress(node) : undefined

/** Records an underlay address for an interface if at least two peers use that address as its endpoint. */
function recordEndpointHosts(interfaces: readonly MeshInterfaceDraft[], peersByInterface: PeersByInterface): void {
  const endpointCounts = new Map<MeshInterfaceDraft, Map<string, number>>()
  for (const iface of interfaces)
    for (const { remote, endpoint } of peersByInterface.get(iface)!) {
      if (!remote || !endpoint) continue
      const host = endpoint.address ? formatIpAddress(endpoint.address) : endpoint.host.toLowerCase()
      const counts = endpointCounts.get(remote) ?? new Map<string, number>()
      counts.set(host, (counts.get(host) ?? 0) + 1)
      endpointCounts.set(remote, counts)
    }
  for (const [iface, counts] of endpointCounts)
    for (const [host, count] of counts) if (count >= 2) iface.underlayAddresses.add(host)
}

interface Evidence {
  readonly nodes: readonly Node[]
  readonly naming: NamingContext
  readonly standbys: ReadonlyMap<MeshInterfaceDraft, MeshInterfaceDraft>
}

/**
 * Returns the connected components of the interfaces. Two interfaces are connected if one lists the other as a peer, if
 * they belong to nodes of the same cluster, or if they have the same key. Alternative setups stay apart, so a peer
 * that only another setup has a file for is unresolved again.
 */
function findConnectedComponents(
  interfaces: readonly MeshInterfaceDraft[],
  peersByInterface: PeersByInterface,
  { nodes, naming, standbys }: Evidence,
): (readonly MeshInterfaceDraft[])[] {
  const components = createUnionFind(interfaces)
  const peers = [...peersByInterface.values()].flat()
  for (const { iface, reverse } of peers) if (reverse) components.union(iface, reverse.iface)
  for (const [standby, active] of standbys) components.union(active, standby)
  joinNodesOfClusters(interfaces, components)
  joinGatewaysOfClusters(interfaces, nodes, components)
  const countReusedKeys = createReusedKeyCounter([...groupBy(interfaces, components.find).values()])
  for (const peer of peers) {
    if (!peer.remote || peer.reverse) continue
    // One reused key may be a copy by mistake, which is why the other side does not list this host.
    if (countReusedKeys(peer.iface, peer.remote) < 2) components.union(peer.iface, peer.remote)
    else peer.remote = peer.matchedBy = undefined
  }
  const firstByKey = new Map<string, MeshInterfaceDraft>()
  for (const iface of interfaces) {
    if (iface.publicKey === undefined) continue
    const first = firstByKey.get(iface.publicKey)
    if (!first) firstByKey.set(iface.publicKey, iface)
    else if (countReusedKeys(first, iface) === 0) components.union(first, iface)
  }
  joinNamedGateways(interfaces, { nodes, naming, standbys }, components)
  const groups = groupBy(interfaces, iface => components.find(iface))
  return [...groups.values()]
}

/**
 * Counts the keys that two alternative setups have in common, and returns 0 for interfaces that are not in such setups.
 * `groups` are the interfaces with working tunnels between them. A setup is a group that has a folder to itself.
 */
function createReusedKeyCounter(
  groups: readonly (readonly MeshInterface[])[],
): (a: MeshInterface, b: MeshInterface) => number {
  const setups = new Map<MeshInterface, { readonly folder: string; readonly keys: ReadonlySet<string> }>()
  for (const group of groups) {
    // A host that lists itself has the key of the host that it was meant to reach.
    if (group.length < 2 || group.some(iface => iface.peers.some(({ remote }) => remote === iface))) continue
    const folder = getCommonFolder(group.map(({ file }) => file.file.path))
    const setup = { folder, keys: new Set(group.flatMap(({ publicKey }) => publicKey ?? [])) }
    for (const iface of group) setups.set(iface, setup)
  }
  return (a, b) => {
    const [first, second] = [setups.get(a), setups.get(b)]
    if (!first || !second || isInFolder(first.folder, second.folder) || isInFolder(second.folder, first.folder))
      return 0
    return [...first.keys].filter(key => second.keys.has(key)).length
  }
}

interface UnionFind {
  find(iface: MeshInterfaceDraft): MeshInterfaceDraft
  union(a: MeshInterfaceDraft, b: MeshInterfaceDraft): void
}

function createUnionFind(interfaces: readonly MeshInterfaceDraft[]): UnionFind {
  const parent = new Map<MeshInterfaceDraft, MeshInterfaceDraft>(interfaces.map(iface => [iface, iface]))
  const find = (iface: MeshInterfaceDraft): MeshInterfaceDraft => {
    let root = iface
    while (parent.get(root) !== root) root = parent.get(root)!
    for (let current = iface; current !== root; ) {
      const next = parent.get(current)!
      parent.set(current, root)
      current = next
    }
    return root
  }
  return { find, union: (a, b) => parent.set(find(b), find(a)) }
}

function joinNodesOfClusters(interfaces: readonly MeshInterfaceDraft[], components: UnionFind): void {
  const withNodes = interfaces.filter(iface => iface.node !== undefined)
  for (const [index, iface] of withNodes.entries())
    for (let i = index + 1; i < withNodes.length; i++) {
      const other = withNodes[i]!
      if (
        components.find(iface) !== components.find(other) &&
        (iface.node === other.node || areInSameCluster(iface.node!, other.node!))
      )
        components.union(iface, other)
    }
}

/** Joins the interfaces that route the nodes of one cluster, if they are on one host or use one hub without a file. */
function joinGatewaysOfClusters(
  interfaces: readonly MeshInterfaceDraft[],
  nodes: readonly Node[],
  components: UnionFind,
): void {
  if (new Set(interfaces.map(components.find)).size <= 1) return
  const addresses = nodes.map(findLanAddress)
  const interfaceByLink = new Map<string, MeshInterfaceDraft>()
  const listLinks = (iface: MeshInterface, peer: MeshPeer): readonly string[] => [
    ...(isInHostFolder(iface) ? [`host ${dirName(iface.file.file.path)}`] : []),
    ...(!peer.remote && identifyExternalPeer(peer) ? [`hub ${identifyExternalPeer(peer)}`] : []),
  ]
  for (const iface of interfaces) {
    const nodeByPeer = new Map(
      addresses.map((address, i) => [address && findPeerForAddress(iface, address), nodes[i]!]),
    )
    for (const [peer, node] of nodeByPeer)
      for (const link of peer?.prefixes.every(({ prefix }) => prefix.length > 1) ? listLinks(iface, peer) : []) {
        const key = `${link} ${knownValue(node.clusterName)}`
        components.union(interfaceByLink.get(key) ?? iface, iface)
        interfaceByLink.set(key, iface)
      }
  }
}

/**
 * Joins gateways that are named after datacenters, although no tunnel between them works: those in one tunnel network,
 * and redundant sets for one cluster. An address that occurs twice shows that they are alternative setups instead.
 */
function joinNamedGateways(
  interfaces: readonly MeshInterfaceDraft[],
  { nodes, naming, standbys }: Evidence,
  components: UnionFind,
): void {
  if (naming.datacenters.length < 2 || new Set(interfaces.map(components.find)).size <= 1) return

  const listNamed = (group: readonly MeshInterfaceDraft[]): readonly MeshInterfaceDraft[] => {
    const sites = group.map(iface => findNamedDatacenter(iface, group, naming))
    const isNamed = (iface: MeshInterface, i: number) =>
      sites[i] !== undefined &&
      (findNamedRole(iface, sites[i]) ?? (enablesForwarding(iface) && 'gateway')) === 'gateway'
    return new Set(sites.filter((_, i) => isNamed(group[i]!, i))).size > 1 ? group.filter(isNamed) : []
  }

  const join = (group: readonly MeshInterfaceDraft[]): void => {
    const addresses = group.flatMap(iface => iface.addresses.map(({ address }) => formatIpAddress(address)))
    if (new Set(addresses).size === addresses.length) for (const iface of group) components.union(group[0]!, iface)
  }

  const candidates = interfaces.filter(iface => !iface.node && !standbys.has(iface) && iface.addresses.length > 0)
  for (const group of groupBy(candidates, ({ addresses }) => getIpPrefixMapKey(addresses[0]!.network)).values())
    join(listNamed(group))

  // Servers that only have clients in common are no redundant set.
  const sets = [...groupBy(candidates, components.find).values()]
    .map(listNamed)
    .filter(set => set.some(({ peers }) => peers.some(({ remote }) => set.some(other => other === remote))))
    .flat()

  const listClusters = (iface: MeshInterface) =>
    unique(listNearestNodes(iface, nodes).map(({ clusterName }) => knownValue(clusterName)))
  for (const group of groupBy(sets, iface => listClusters(iface).join()).values())
    if (listClusters(group[0]!).length === 1) join(group)
}

function listTunnels(interfaces: readonly MeshInterfaceDraft[], peersByInterface: PeersByInterface): MeshTunnel[] {
  const order = new Map<MeshInterface, number>(interfaces.map((iface, index) => [iface, index]))
  const tunnels: MeshTunnel[] = []
  for (const iface of interfaces)
    for (const peer of peersByInterface.get(iface)!)
      if (peer.remote && peer.reverse && peer.reverse.reverse === peer && order.get(iface)! < order.get(peer.remote)!)
        tunnels.push({ a: peer, b: peer.reverse })
  return tunnels
}

function listTunnelNetworks(interfaces: readonly MeshInterfaceDraft[]): IpPrefix[] {
  const networks = new Map<string | number, IpPrefix>()
  for (const iface of interfaces)
    for (const { network } of iface.addresses)
      if (isShareableSubnet(network)) networks.set(getIpPrefixMapKey(network), network)
  return [...networks.values()]
}
