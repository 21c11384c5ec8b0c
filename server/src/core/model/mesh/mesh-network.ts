/**
 * Converts a WireGuard mesh into the network that the reachability analysis uses.
 *
 * Routing is static: AllowedIPs choose the peer before a failure, and nothing fails over. The address of a mesh
 * interface is reached through tunnels or not at all; only other addresses use the underlay. A node without WireGuard
 * files is behind the gateway of its site, or is assumed to be reachable.
 */

import { type GatewayChain, getTunnelId, type NetworkModel, routeCodes } from '../../analysis/network/reachability.ts'
import { isolateNodes, type NodeRouteTable } from '../../analysis/network/route-table.ts'
import { lazy } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import { isGuessed } from '../../source/basis.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findDuplicateNodeAddresses } from '../cluster/duplicate-endpoints.ts'
import type { Node } from '../node/node.ts'
import { assumeUnprovenRoutes, cutUnprovenRoutes, explainBrokenRoutes, type NodeGroup } from './broken-routes.ts'
import {
  computeForwardingTables,
  type ForwardingTables,
  findInternodeAddress,
  getForwardingTables,
} from './forwarding-tables.ts'
import { isExternalHost } from './host-graph.ts'
import type { MeshHost } from './mesh.ts'
import { getNodeInterfaces } from './mesh-queries.ts'
import { createNetworkNoteCollector, type NetworkNote, type NetworkNoteCollector } from './network-notes.ts'
import {
  findBlockedStoragePort,
  findUnbindableAddresses,
  findUnboundBroadcastAddress,
  isInterfaceDown,
  isInterfaceRejected,
} from './node-faults.ts'
import { listRouteDoubts } from './route-doubts.ts'
import type { RouteFault } from './route-faults.ts'
import { createRouteFinder, type NodeNetworkAttachment, traceRoutes } from './route-finder.ts'
import { locateSiteGateways, type SitePlacement } from './site-gateways.ts'

export interface MeshNetwork {
  readonly network: Omit<NetworkModel, 'assumptions'>
  /** The assumptions that were made, and the faults that are certain to cut nodes off. */
  readonly notes: readonly NetworkNote[]
  /** Returns the causes of the routes that are broken, or that only an unknown link could complete. */
  readonly listFaults: () => readonly RouteFault[]
}

/**
 * Builds the network of a cluster. Returns undefined if there are no WireGuard files, in which case every node reaches
 * every other.
 *
 * `running` has the addresses at which saved output shows nodes as up. Those in their files count only after a restart.
 */
export function buildMeshNetwork(
  cluster: Cluster,
  nodes: readonly Node[],
  running: ReadonlyMap<Node, IpAddress>,
  setAside: ReadonlySet<Node> = new Set(),
): MeshNetwork | undefined {
  const { mesh } = cluster
  if (!mesh) return undefined

  const notes = createNetworkNoteCollector()
  const hostByNode = new Map(mesh.hosts.flatMap(host => (host.node ? [[host.node, host] as const] : [])))
  const nodeSet = new Set(nodes)
  const otherHosts = mesh.hosts.filter(({ node }) => !node || !nodeSet.has(node))
  const hosts = [...nodes.map(node => hostByNode.get(node)), ...otherHosts]

  const findAddress = (node: Node) => running.get(node) ?? findInternodeAddress(node)
  const tables =
    running.size > 0 ? computeForwardingTables(mesh, cluster.nodes.map(findAddress)) : getForwardingTables(cluster)
  const sites = locateSiteGateways(mesh, cluster.nodes, cluster.formerGateways)
  const attachments = nodes.map((node, i): NodeNetworkAttachment => {
    const [host, site] = [hosts[i], sites.get(node)]
    const gateway = host ? undefined : findGateway(node, site, notes)
    // The tunnels in the files say nothing about the way to a member that the files leave out.
    const isUnrouted = !site && setAside.has(node)
    return { host, gateway, site, addressIndex: isUnrouted ? -1 : tables.addresses.indexOf(findAddress(node)) }
  })

  const chains: GatewayChain[] = []
  const context = { mesh, tables, attachments, hosts, chains, notes }
  const traced = traceRoutes(groupEquivalentNodes(attachments, tables), createRouteFinder(context))
  const faultyNodes = findFaultyNodes(cluster, nodes, running, notes)

  const groups = traced.groups.map(
    (group): NodeGroup => ({
      ...attachments[group[0]!]!,
      nodes: group.filter(node => !faultyNodes.includes(node)).map(node => nodes[node]!),
    }),
  )
  const assumed = assumeUnprovenRoutes(traced, groups, notes)
  const listFaults = lazy(() => explainBrokenRoutes(cluster, groups, traced, assumed))
  const proven = assumed === traced ? traced : cutUnprovenRoutes(groups, { traced, assumed }, listFaults())

  const isolate = (table: NodeRouteTable) => isolateNodes(table, faultyNodes, routeCodes.none)
  const routes = isolate(assumed)
  const doubts = listRouteDoubts(context, cluster.datacenters.length === 1, { assumed, proven }).map(doubt => ({
    ...doubt,
    routes: isolate(doubt.routes),
  }))

  for (const { host } of mesh.interfaces.filter(iface => !iface.node && isInterfaceDown(mesh, iface)))
    if (attachments.some(({ site }) => site?.gateways.includes(host))) notes.add('refused-files', host.name)

  const names = nameHosts(nodes, hosts)
  const hostIndexes = new Map(hosts.map((host, index) => [host, index]))
  const configuredTunnels = new Set(
    mesh.tunnels.map(({ a, b }) =>
      getTunnelId(hosts.length, hostIndexes.get(a.iface.host)!, hostIndexes.get(b.iface.host)!),
    ),
  )
  return {
    network: { hosts: names, routes, chains, configuredTunnels, ...(doubts.length > 0 && { doubts }) },
    notes: notes.list(),
    listFaults,
  }
}

/** A host without files is named after a comment, which may also be the name of another host. */
function nameHosts(nodes: readonly Node[], hosts: readonly (MeshHost | undefined)[]): readonly string[] {
  const names: string[] = nodes.map(({ name }) => name)
  for (const host of hosts.slice(nodes.length))
    names.push(isExternalHost(host!) && names.includes(host!.name) ? `${host!.name}-peer${names.length}` : host!.name)
  return names
}

/** Returns the only gateway of a site, and records what is assumed about it. */
function findGateway(node: Node, site: SitePlacement | undefined, notes: NetworkNoteCollector): MeshHost | undefined {
  const [gateway, other] = site?.gateways ?? []
  if (!gateway || isExternalHost(gateway)) notes.add('no-files', node.name)
  else if (other) notes.add('several-gateways', node.name)
  else if (isGuessed(site)) notes.add('likely-gateways', gateway.name)
  return other ? undefined : gateway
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
  for (const [node, { host, site, addressIndex }] of attachments.entries()) {
    const place = site && `${site.gateways.map(({ name }) => name).join()} ${isGuessed(site)}`
    const key = host ?? `${place} ${addressIndex < 0 ? '' : columns.map(column => column[addressIndex]).join()}`
    addToGroup(classes, key, node)
  }
  return [...classes.values()]
}

/** Returns the indexes of the nodes that their own configuration makes unreachable, whatever the routes are. */
function findFaultyNodes(
  cluster: Cluster,
  nodes: readonly Node[],
  running: ReadonlyMap<Node, IpAddress>,
  notes: NetworkNoteCollector,
): readonly number[] {
  const mesh = cluster.mesh!
  const duplicates = new Set(findDuplicateNodeAddresses(cluster).map(({ node }) => node))
  const faulty: number[] = []
  for (const [index, node] of nodes.entries()) {
    const interfaces = getNodeInterfaces(mesh, node)
    if (interfaces.some(iface => isInterfaceRejected(mesh, iface))) notes.add('refused-files', node.name)
    if (interfaces.some(iface => findBlockedStoragePort(mesh, iface))) notes.add('blocked-ports', node.name)
    if (running.has(node)) continue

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
