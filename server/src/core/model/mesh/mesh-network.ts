/**
 * Converts a WireGuard mesh into the network that the reachability analysis uses.
 *
 * Routing is static: AllowedIPs choose the peer before a failure, and nothing fails over. The address of a mesh
 * interface is reached through tunnels or not at all; only other addresses use the underlay. A node without WireGuard
 * files is behind the only gateway that routes its address, or is assumed to be reachable.
 */

import { type GatewayChain, getTunnelId, type NetworkModel, routeCodes } from '../../analysis/network/reachability.ts'
import {
  createRouteTableFromNodeGroups,
  isolateNodes,
  type NodeRouteTable,
} from '../../analysis/network/route-table.ts'
import { addToGroup } from '../../collections/group-by.ts'
import {
  getAddressWidth,
  getIpPrefixMapKey,
  type IpAddress,
  type IpPrefix,
  prefixContains,
} from '../../ip/ip-network.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findDuplicateNodeAddresses } from '../cluster/duplicate-endpoints.ts'
import type { Node } from '../node/node.ts'
import { type ForwardingTables, findInternodeAddress, getForwardingTables } from './forwarding-tables.ts'
import type { Mesh, MeshHost } from './mesh.ts'
import { getNodeInterfaces } from './mesh-queries.ts'
import { createNetworkNoteCollector, type NetworkNote, type NetworkNoteCollector } from './network-notes.ts'
import {
  findBlockedStoragePort,
  findUnbindableAddresses,
  findUnboundBroadcastAddress,
  isInterfaceRejected,
} from './node-faults.ts'
import { createRouteFinder, type NodeNetworkAttachment } from './route-finder.ts'

export interface MeshNetwork {
  readonly network: Omit<NetworkModel, 'assumptions'>
  /** The assumptions that were made, and the faults that are certain to cut nodes off. */
  readonly notes: readonly NetworkNote[]
}

/**
 * Builds the network of a cluster. Returns undefined if there are no WireGuard files, in which case every node reaches
 * every other.
 */
export function buildMeshNetwork(cluster: Cluster, nodes: readonly Node[]): MeshNetwork | undefined {
  const { mesh } = cluster
  if (!mesh) return undefined
  const notes = createNetworkNoteCollector()
  const hostByNode = new Map(mesh.hosts.flatMap(host => (host.node ? [[host.node, host] as const] : [])))
  const nodeSet = new Set(nodes)
  const otherHosts = mesh.hosts.filter(({ node }) => !node || !nodeSet.has(node))
  const hosts = [...nodes.map(node => hostByNode.get(node)), ...otherHosts]
  const addresses = nodes.map(findInternodeAddress)
  const tables = getForwardingTables(cluster)
  const findGateway = createGatewayFinder(mesh, notes)
  const attachments = nodes.map((node, i): NodeNetworkAttachment => {
    const host = hosts[i]
    const gateway = host ? undefined : findGateway(addresses[i], node.name)
    return { host, gateway, addressIndex: tables.addresses.indexOf(addresses[i]) }
  })
  const chains: GatewayChain[] = []
  const findRoute = createRouteFinder({
    mesh,
    tables,
    attachments,
    names: nodes.map(({ name }) => name),
    hosts,
    chains,
    notes,
  })
  const allRoutes = buildClassRoutes(groupEquivalentNodes(attachments, tables), findRoute)
  const routes = isolateNodes(allRoutes, findFaultyNodes(cluster, mesh, nodes, notes), routeCodes.none)
  const names = [...nodes.map(({ name }) => name as string), ...otherHosts.map(({ name }) => name)]
  const hostIndexes = new Map(hosts.map((host, index) => [host, index]))
  const configuredTunnels = new Set(
    mesh.tunnels.map(({ a, b }) =>
      getTunnelId(hosts.length, hostIndexes.get(a.iface.host)!, hostIndexes.get(b.iface.host)!),
    ),
  )
  return { network: { hosts: names, routes, chains, configuredTunnels }, notes: notes.list() }
}

/**
 * Groups nodes that every host treats alike, so that one route represents all routes between two classes. These are
 * usually the nodes behind one gateway. A node with its own interfaces is a class by itself.
 */
function groupEquivalentNodes(
  attachments: readonly NodeNetworkAttachment[],
  { nextHops, sourcePeers }: ForwardingTables,
): readonly number[][] {
  const columns = [...nextHops.values(), ...sourcePeers.values()]
  const classes = new Map<unknown, number[]>()
  for (const [node, { host, gateway, addressIndex }] of attachments.entries()) {
    const key = host ?? `${gateway?.name} ${addressIndex < 0 ? '' : columns.map(column => column[addressIndex]).join()}`
    addToGroup(classes, key, node)
  }
  return [...classes.values()]
}

function buildClassRoutes(
  classes: readonly (readonly number[])[],
  findRoute: (from: number, to: number) => number,
): NodeRouteTable {
  return createRouteTableFromNodeGroups(classes, (from, to) => {
    const target = from === to ? classes[to]![1] : classes[to]![0]
    return target === undefined ? routeCodes.underlay : findRoute(classes[from]![0]!, target)
  })
}

/** Returns the indexes of the nodes that their own configuration makes unreachable, whatever the routes are. */
function findFaultyNodes(
  cluster: Cluster,
  mesh: Mesh,
  nodes: readonly Node[],
  notes: NetworkNoteCollector,
): readonly number[] {
  const duplicates = new Set(findDuplicateNodeAddresses(cluster).map(({ node }) => node))
  const faulty: number[] = []
  for (const [index, node] of nodes.entries()) {
    const interfaces = getNodeInterfaces(mesh, node)
    if (interfaces.some(iface => isInterfaceRejected(mesh, iface))) notes.add('refused-files', node.name)
    if (interfaces.some(iface => findBlockedStoragePort(mesh, iface))) notes.add('blocked-ports', node.name)
    const fault =
      (duplicates.has(node) && 'shared-addresses') ||
      (findUnbindableAddresses(mesh, node).length > 0 && 'unbound-addresses') ||
      (findUnboundBroadcastAddress(node) && 'unheard-addresses')
    if (!fault) continue
    notes.add(fault, node.name)
    faulty.push(index)
  }
  return faulty
}

interface RoutedNetwork {
  readonly prefix: IpPrefix
  readonly host: MeshHost
}

/**
 * Creates a function that finds the only host to which peers route a network that contains an address. If there is no
 * such host, or several, the function records a note and returns undefined.
 */
function createGatewayFinder(
  mesh: Mesh,
  notes: NetworkNoteCollector,
): (address: IpAddress | undefined, name: string) => MeshHost | undefined {
  let networks: readonly RoutedNetwork[] | undefined
  return (address, name) => {
    networks ??= listRoutedNetworks(mesh)
    const gateways = new Set(
      networks.flatMap(({ prefix, host }) => (address && prefixContains(prefix, address) ? [host] : [])),
    )
    if (gateways.size === 1) return [...gateways][0]
    notes.add(gateways.size > 1 ? 'several-gateways' : 'no-files', name)
    return undefined
  }
}

/** Lists the networks that peers route to a host, excluding the tunnel networks. */
function listRoutedNetworks(mesh: Mesh): readonly RoutedNetwork[] {
  const tunnelNetworkKeys = new Set(mesh.tunnelNetworks.map(getIpPrefixMapKey))
  const networks = new Map<string, RoutedNetwork>()
  for (const iface of mesh.interfaces)
    for (const { remote, prefixes } of iface.peers)
      for (const { prefix } of remote ? prefixes : []) {
        const isNetwork = prefix.length > 0 && prefix.length < getAddressWidth(prefix.family)
        if (isNetwork && !tunnelNetworkKeys.has(getIpPrefixMapKey(prefix)))
          networks.set(`${getIpPrefixMapKey(prefix)} ${remote!.host.name}`, { prefix, host: remote!.host })
      }
  return [...networks.values()]
}
