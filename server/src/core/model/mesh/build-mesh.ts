/**
 * Builds meshes from WireGuard files: resolves each [Peer] section to its remote interface and assigns each interface
 * to a mesh. Uses maps, so that one pass over the peers is enough.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { formatIpAddress, getIpPrefixMapKey, type IpPrefix } from '../../ip/ip-network.ts'
import type { WireGuardOutput } from '../../syntax/saved-output/saved-output.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'
import type { ProjectConfig } from '../project-config/project-config.ts'
import type { Mesh, MeshInterface, MeshTunnel } from './mesh.ts'
import {
  createInterfaceDrafts,
  groupInterfacesIntoHosts,
  isShareableSubnet,
  type MeshInterfaceDraft,
} from './mesh-interfaces.ts'
import { findMisdirectedPeers } from './misdirected-peers.ts'
import { matchWireGuardOutputs } from './observed-interfaces.ts'
import { areInSameCluster, type PeersByInterface, resolvePeers } from './resolve-peers.ts'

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

  const peersByInterface = resolvePeers(interfaces, interfacesByKey)
  recordEndpointHosts(interfaces, peersByInterface)

  const observed = matchWireGuardOutputs(interfaces, outputs)
  const groups = findConnectedComponents(interfaces, peersByInterface)
  return groups.map(group => {
    const members = new Set<MeshInterface>(group)
    const arePeers = (a: MeshInterfaceDraft, b: MeshInterfaceDraft) =>
      [...peersByInterface.get(a)!, ...peersByInterface.get(b)!].some(
        peer => (peer.remote === a || peer.remote === b) && peer.matchedBy === 'key',
      )
    return {
      interfaces: group,
      hosts: groupInterfacesIntoHosts(group, arePeers),
      tunnels: listTunnels(group, peersByInterface),
      misdirectedPeers: findMisdirectedPeers(group, peersByInterface),
      interfacesByKey: new Map([...interfacesByKey].filter(([, keyOwners]) => members.has(keyOwners[0]!))),
      tunnelNetworks: listTunnelNetworks(group),
      observed: new Map([...observed].filter(([iface]) => members.has(iface))),
      config,
    }
  })
}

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

/**
 * Returns the connected components of the interfaces. Two interfaces are connected if one lists the other as a peer, if
 * they belong to nodes of the same cluster, or if they have the same key.
 */
function findConnectedComponents(
  interfaces: readonly MeshInterfaceDraft[],
  peersByInterface: PeersByInterface,
): (readonly MeshInterfaceDraft[])[] {
  const components = createUnionFind(interfaces)
  for (const iface of interfaces)
    for (const { remote } of peersByInterface.get(iface)!) if (remote) components.union(iface, remote)
  joinNodesOfClusters(interfaces, components)
  const firstByKey = new Map<string, MeshInterfaceDraft>()
  for (const iface of interfaces) {
    if (iface.publicKey === undefined) continue
    const first = firstByKey.get(iface.publicKey)
    if (first) components.union(first, iface)
    else firstByKey.set(iface.publicKey, iface)
  }
  const groups = groupBy(interfaces, iface => components.find(iface))
  return [...groups.values()]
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
