/**
 * Site gateways: the host behind which each node without WireGuard files is. No file states that, so it is where the
 * routes for the node's address end.
 *
 * A wrong route destroys that evidence. The gateway is then that of the node's neighbors, or the host that routes to
 * every other datacenter and has no site. Folders decide only what the routes leave open.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import {
  getAddressWidth,
  getIpPrefixMapKey,
  type IpAddress,
  type IpPrefix,
  isSamePrefix,
  prefixContains,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { countCommonFolders } from '../cluster/node-layout.ts'
import type { Node } from '../node/node.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import {
  type AllowedRoute,
  findAllowedRoute,
  getPeerHost,
  getPeersByHost,
  isExternalHost,
  mayBeGateway,
} from './host-graph.ts'
import type { Mesh, MeshHost } from './mesh.ts'
import { getMeshAddressKeys, getNodeInterfaces, isInTunnelNetwork, toHostPrefix } from './mesh-queries.ts'
import { routesAllowedIps } from './mesh-routes.ts'

/** Where some nodes are. They share a datacenter, and every host has the same route for them. */
export interface SitePlacement {
  /** Empty if nothing shows the gateway. With several, it is unknown which of them the nodes use. */
  readonly gateways: readonly MeshHost[]
  /** The routes alone would also allow another place. */
  readonly isInferred: boolean
  /** The entry with which the gateway sends the traffic for its own nodes into the tunnel. */
  readonly ownRoute: AllowedRoute | undefined
}

interface Member {
  readonly node: Node
  readonly address: IpAddress
  readonly datacenter: string | undefined
}

interface Lan {
  readonly members: readonly Member[]
  readonly address: IpAddress
  readonly datacenter: string | undefined
  readonly routes: ReadonlyMap<MeshHost, AllowedRoute>
  /** The hosts at which the routes end. */
  readonly ends: readonly MeshHost[]
  /** The hosts that pass the traffic in a circle. */
  readonly loop: readonly MeshHost[]
}

interface SiteContext {
  readonly mesh: Mesh
  readonly members: readonly Member[]
  /** Checks whether an entry covers several sites. A gateway's own LAN takes precedence over such a route. */
  readonly isSummary: (route: AllowedRoute) => boolean
  /** Returns the hosts to which a host sends the traffic for nodes, and the datacenters of those nodes. */
  readonly getTraffic: (host: MeshHost) => {
    readonly nextHosts: ReadonlySet<MeshHost>
    readonly datacenters: ReadonlySet<string | undefined>
  }
  /** Returns the datacenter whose files are nearer to a host's than those of any other. */
  readonly findFolderSite: (host: MeshHost) => string | undefined
}

/** Returns the network of the usual size for a LAN. */
export const toUsualLan = (address: IpAddress): IpPrefix => toIpPrefix(address, address.family === 4 ? 24 : 64)

/** Checks whether a route is so specific that the connected route of a LAN does not take precedence. */
export const overridesLan = ({ prefix }: AllowedRoute): boolean => prefix.length >= toUsualLan(prefix).length

export const locateSiteGateways = memoizeWithKey(
  (mesh: Mesh, nodes: readonly Node[]): ReadonlyMap<Node, SitePlacement> => {
    const context = createSiteContext(mesh, nodes)
    const lans = listLans(context)
    return new Map(
      lans.flatMap(lan => {
        const { gateways, isInferred } = chooseGateways(context, lan, lans)
        const placement = { gateways, isInferred, ownRoute: findOwnRoute(context, lan, gateways) }
        return lan.members.map(({ node }) => [node, placement] as const)
      }),
    )
  },
  (mesh, nodes) => [mesh, nodes],
)

/** Finds the mesh whose gateways carry a cluster in which no node has a WireGuard interface. */
export function findGatewayMesh(meshes: readonly Mesh[], nodes: readonly Node[]): Mesh | undefined {
  const countGateways = (mesh: Mesh): number => {
    const gateways = unique([...locateSiteGateways(mesh, nodes).values()].flatMap(({ gateways }) => gateways))
    const isSiteToSite = mesh.hosts.filter(mayBeGateway).length > 1
    return gateways.filter(host => isSiteToSite || !isExternalHost(host)).length
  }
  const [best, second] = meshes
    .filter(({ hosts }) => hosts.length > 1)
    .map(mesh => ({ mesh, count: countGateways(mesh) }))
    .sort((a, b) => b.count - a.count)
  return best && best.count > (second?.count ?? 0) ? best.mesh : undefined
}

function createSiteContext(mesh: Mesh, nodes: readonly Node[]): SiteContext {
  const members = nodes.flatMap((node): Member[] => {
    const address = findInternodeAddress(node)
    return address ? [{ node, address, datacenter: knownValue(node.location.datacenter) }] : []
  })
  const listDatacenters = (some: readonly Member[]) => unique(some.map(({ datacenter }) => datacenter))
  return {
    mesh,
    members,
    isSummary: memoize(({ prefix }) => {
      if (prefix.length === getAddressWidth(prefix.family)) return false
      const covered = members.filter(({ address }) => prefixContains(prefix, address))
      return covered.length === members.length || listDatacenters(covered).length > 1
    }),
    getTraffic: memoize(host => {
      const routed = members.filter(({ address }) => findAllowedRoute(host, address))
      const nextHosts = new Set(routed.map(({ address }) => getPeerHost(mesh, findAllowedRoute(host, address)!.peer)))
      return { nextHosts, datacenters: new Set(listDatacenters(routed)) }
    }),
    findFolderSite: memoize(({ interfaces }) => {
      const path = interfaces[0]?.file.file.path ?? ''
      const nearest = listDatacenters(keepBest(members, ({ node }) => countCommonFolders(path, node.span.file.path)))
      return nearest.length === 1 && listDatacenters(members).length > 1 ? nearest[0] : undefined
    }),
  }
}

function listLans(context: SiteContext): readonly Lan[] {
  const { mesh, members } = context
  const routed = members
    .filter(({ node }) => getNodeInterfaces(mesh, node).length === 0)
    .filter(({ address }) => !getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address))))
    .map(member => ({ member, routes: mesh.hosts.flatMap(host => findSiteRoute(mesh, host, member.address) ?? []) }))
    .filter(({ member, routes }) => routes.length > 0 || !isInTunnelNetwork(mesh, member.address))
  const identify = ({ peer, prefix }: AllowedRoute) =>
    `${peer.iface.file.file.path} ${peer.section.header.start} ${prefix.length}`
  const groups = groupBy(routed, ({ member, routes }) => `${member.datacenter} ${routes.map(identify).join()}`)
  return [...groups.values()].map(group => {
    const {
      member: { address, datacenter },
      routes,
    } = group[0]!
    return { members: group.map(({ member }) => member), address, datacenter, ...followRoutes(context, routes) }
  })
}

/** Finds a host's route for an address, unless it is only that of a tunnel network or of the peer itself. */
function findSiteRoute(mesh: Mesh, host: MeshHost, address: IpAddress): AllowedRoute | undefined {
  const route = findAllowedRoute(host, address)
  if (!route || route.prefix.length <= 1) return undefined
  const {
    prefix,
    peer: { remote, prefixes },
  } = route
  if (prefix.length < getAddressWidth(prefix.family))
    return mesh.tunnelNetworks.some(network => isSamePrefix(network, prefix)) ? undefined : route
  const isForPeer =
    (!remote || remote.node) && prefixes.filter(other => other.prefix.family === prefix.family).length === 1
  return isForPeer || isInTunnelNetwork(mesh, address) ? undefined : route
}

function followRoutes(
  { mesh, isSummary, getTraffic }: SiteContext,
  all: readonly AllowedRoute[],
): Pick<Lan, 'routes' | 'ends' | 'loop'> {
  const routesNodes = (host: MeshHost) => getTraffic(host).nextHosts.size > 0
  // A summary that leads away from the cluster, as to an office network, says nothing about a node.
  const relevant = keepBest(all, route => !isSummary(route) || routesNodes(getPeerHost(mesh, route.peer)))
  const routes = new Map(relevant.map(route => [route.peer.iface.host, route]))
  const [ends, loop] = [new Set<MeshHost>(), new Set<MeshHost>()]
  for (let host of routes.keys()) {
    const path: MeshHost[] = []
    for (; routes.has(host) && !path.includes(host); host = getPeerHost(mesh, routes.get(host)!.peer)) path.push(host)
    const circle = routes.has(host) ? path.slice(path.indexOf(host)) : []
    for (const member of circle) loop.add(member)
    // In a circle, the LAN is at the host with the least specific route.
    const [end = host, tied] = keepBest(circle, member => -routes.get(member)!.prefix.length)
    if (!tied) ends.add(end)
  }
  return { routes, ends: keepBest([...ends], mayBeGateway, routesNodes), loop: [...loop] }
}

function chooseGateways(context: SiteContext, lan: Lan, lans: readonly Lan[]): Omit<SitePlacement, 'ownRoute'> {
  const { mesh, isSummary, findFolderSite } = context
  const { ends, loop, routes, datacenter } = lan
  const neighbor = findNeighborLan(context, lan, lans)
  if (neighbor) {
    const networks = new Set(neighbor.members.map(({ address }) => toUsualLan(address).bits))
    return {
      gateways: neighbor.ends,
      isInferred: !lan.members.every(({ address }) => networks.has(toUsualLan(address).bits)),
    }
  }
  const hasNoSite = (host: MeshHost) =>
    (!host.node || knownValue(host.node.location.datacenter) === datacenter) &&
    !lans.some(other => other.datacenter !== datacenter && other.ends.includes(host))
  const isInFolder = (host: MeshHost) => datacenter !== undefined && findFolderSite(host) === datacenter
  // Wherever the nodes are, these routes are wrong.
  const isCircular = ends.length === 0 && loop.some(host => !isSummary(routes.get(host)!))
  const unlisted = keepBest(
    mesh.hosts.filter(host => isUnlistedGateway(context, lan, host, hasNoSite(host))),
    isInFolder,
  )
  if (unlisted.length === 1) return { gateways: unlisted, isInferred: !isCircular }
  const isLeaf = (host: MeshHost) => [...getPeersByHost(mesh, host).keys()].filter(mayBeGateway).length <= 1
  const likely = keepBest(loop, hasNoSite, isLeaf)
  if (ends.length === 0) return { gateways: isCircular ? keepBest(likely, isInFolder) : loop, isInferred: !isCircular }
  // A gateway may also list its own LAN more precisely than the others do.
  const isDisplaced =
    likely.length === 1 && ends.every(end => end !== likely[0] && loop.includes(end) && !isSummary(routes.get(end)!))
  return { gateways: isDisplaced ? likely : ends, isInferred: isDisplaced }
}

/** Finds nodes of the same datacenter whose routes lead further, to a gateway that treats both groups alike. */
function findNeighborLan({ isSummary }: SiteContext, lan: Lan, lans: readonly Lan[]): Lan | undefined {
  const neighbors = lans.filter(({ datacenter, ends, routes }) => {
    if (datacenter !== lan.datacenter || ends.length !== 1 || lan.ends.includes(ends[0]!)) return false
    const route = lan.routes.get(ends[0]!)
    const isPassedOn = (end: MeshHost) => routes.has(end) && !isSummary(routes.get(end)!)
    return (!route || route === routes.get(ends[0]!)) && lan.ends.every(isPassedOn)
  })
  const nearest = keepBest(neighbors, ({ address }) => prefixContains(toUsualLan(address), lan.address))
  return unique(nearest.map(({ ends }) => ends[0])).length === 1 ? nearest[0] : undefined
}

/** Checks whether a host is set up as the gateway of a LAN, although no route for that LAN ends there. */
function isUnlistedGateway(
  context: SiteContext,
  { ends, routes, datacenter }: Lan,
  host: MeshHost,
  hasNoSite: boolean,
): boolean {
  const { members, isSummary, getTraffic, findFolderSite } = context
  const route = routes.get(host)
  if (ends.includes(host) || !mayBeGateway(host) || (route && !isSummary(route))) return false
  if (host.node && (ends.length > 0 || knownValue(host.node.location.datacenter) !== datacenter)) return false
  const { nextHosts, datacenters } = getTraffic(host)
  if (nextHosts.size === 0) return false
  const routesAllOthers =
    !datacenters.has(datacenter) &&
    members.every(other => other.datacenter === datacenter || datacenters.has(other.datacenter))
  if (hasNoSite && routesAllOthers && ends.every(end => nextHosts.has(end))) return true
  if (datacenter === undefined || findFolderSite(host) !== datacenter) return false
  return ends.every(end => {
    const site = findFolderSite(end)
    return site === undefined ? nextHosts.has(end) || !mayBeGateway(end) : site !== datacenter
  })
}

function findOwnRoute(
  { isSummary }: SiteContext,
  { routes, ends }: Lan,
  gateways: readonly MeshHost[],
): AllowedRoute | undefined {
  const route = gateways[0] && routes.get(gateways[0])
  if (!route || isSummary(route) || !routesAllowedIps(route.peer.iface)) return undefined
  return overridesLan(route) || !ends.includes(gateways[0]!) ? route : undefined
}
