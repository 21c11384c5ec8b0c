/**
 * Site gateways: the host behind which each node without WireGuard files is. No file states that, so it is where the
 * routes for the node's address end.
 *
 * A wrong route destroys that evidence. The gateway is then likely to be that of the node's neighbors, the host that
 * routes to every other datacenter and has no site, or the one that is named after the datacenter.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import {
  formatIpPrefix,
  getIpPrefixMapKey,
  type IpAddress,
  type IpPrefix,
  isSamePrefix,
  prefixContains,
  prefixesOverlap,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import type { Basis, Joined } from '../../source/basis.ts'
import { certain, likely, onBasis, undecided } from '../../source/basis.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import {
  type AllowedRoute,
  findAllowedRoute,
  getPeerHost,
  getPeersByHost,
  isExternalHost,
  listActiveHosts,
  listHostPeers,
  mayBeGateway,
} from './host-graph.ts'
import { listNameWords } from './host-labels.ts'
import type { FormerGateways, Mesh, MeshHost } from './mesh.ts'
import { getMeshAddressKeys, getNodeInterfaces, isHostPrefix, isInTunnelNetwork, toHostPrefix } from './mesh-queries.ts'
import { routesAllowedIps } from './mesh-routes.ts'
import type { Member, SiteContext } from './site-context.ts'
import { createSiteContext } from './site-context.ts'
import { listForeignSubnets, listHubsBetween, listSectionsFor } from './site-links.ts'

/** Where some nodes are. They share a datacenter, and every host has the same route for them. */
export interface SitePlacement extends Joined {
  /** Empty if nothing shows the gateway. With several, it is unknown which of them the nodes use. */
  readonly gateways: readonly MeshHost[]
  /** The entry with which the gateway sends the traffic for its own nodes into the tunnel. */
  readonly ownRoute: AllowedRoute | undefined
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

/** Returns the network of the usual size for a LAN. */
export const toUsualLan = (address: IpAddress): IpPrefix => toIpPrefix(address, address.family === 4 ? 24 : 64)

/** Checks whether a route is so specific that the connected route of a LAN does not take precedence. */
export const overridesLan = ({ prefix }: AllowedRoute): boolean => prefix.length >= toUsualLan(prefix).length

export const getSiteContext = memoizeWithKey(createSiteContext, (mesh, nodes, former) => [mesh, nodes, former])

export const locateSiteGateways = (
  mesh: Mesh,
  nodes: readonly Node[],
  former?: FormerGateways,
): ReadonlyMap<Node, SitePlacement> => placeNodes(getSiteContext(mesh, nodes, former))

const placeNodes = memoize((context: SiteContext): ReadonlyMap<Node, SitePlacement> => {
  const lans = listLans(context)
  return new Map(
    lans.flatMap(lan => {
      const choice = chooseGateways(context, lan, lans)
      const { gateways } = choice
      const placement = { gateways, ownRoute: findOwnRoute(context, lan, gateways), ...onBasis(weigh(choice, lan)) }
      return lan.members.map(({ node }) => [node, placement] as const)
    }),
  )
})

interface Choice extends Pick<SitePlacement, 'gateways'> {
  /** The routes alone would also allow another place. */
  readonly isInferred: boolean
}

function weigh({ gateways: [gateway, other], isInferred }: Choice, { datacenter }: Lan): Basis {
  if (!gateway || other) return undecided('gateway')
  return isInferred ? likely({ kind: 'site-gateway', gateway: gateway.name, datacenter }) : certain
}

function listLans(context: SiteContext): readonly Lan[] {
  const { mesh, members } = context
  const hosts = listActiveHosts(mesh)
  const isMeshMember = (address: IpAddress): boolean =>
    isInTunnelNetwork(mesh, address) || hosts.some(host => hasOwnSection(host, address))
  const routed = members
    .filter(({ node }) => getNodeInterfaces(mesh, node).length === 0)
    .filter(({ address }) => !getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address))))
    .map(member => ({ member, routes: hosts.flatMap(host => findSiteRoute(context, host, member.address) ?? []) }))
    .filter(({ member, routes }) => routes.length > 0 || !isMeshMember(member.address))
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

const isOnlyForOneHost = ({ prefix, peer }: AllowedRoute): boolean =>
  isHostPrefix(prefix) && peer.prefixes.filter(other => other.prefix.family === prefix.family).length === 1

/** A peer without a file that has this address alone is the node itself, whose file is still missing. */
function hasOwnSection(host: MeshHost, address: IpAddress): boolean {
  const route = findAllowedRoute(host, address)
  return route !== undefined && !route.peer.remote && isOnlyForOneHost(route)
}

/** Finds a host's route for an address, unless it is only that of a tunnel network or of the peer itself. */
function findSiteRoute(
  { mesh, isSummary, isClient }: SiteContext,
  host: MeshHost,
  address: IpAddress,
): AllowedRoute | undefined {
  const route = findAllowedRoute(host, address)
  if (!route || route.prefix.length <= 1) return undefined
  if (isClient(getPeerHost(mesh, route.peer)) && isSummary(route)) return undefined
  const { prefix, peer } = route
  if (!isHostPrefix(prefix))
    return mesh.tunnelNetworks.some(network => isSamePrefix(network, prefix)) ? undefined : route
  const isForPeer = (!peer.remote || peer.remote.node) && isOnlyForOneHost(route)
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

function chooseGateways(context: SiteContext, lan: Lan, lans: readonly Lan[]): Choice {
  const { mesh, isSummary, findSite } = context
  const { ends, loop, routes, datacenter } = lan
  // Other nodes of the datacenter may show the gateway. That is certain only if these share their network.
  const neighbor = findNeighborLan(context, lan, lans)
  if (neighbor) {
    const networks = new Set(neighbor.members.map(({ address }) => toUsualLan(address).bits))
    return {
      gateways: neighbor.ends,
      isInferred: !lan.members.every(({ address }) => networks.has(toUsualLan(address).bits)),
    }
  }

  const hasNoSite = (host: MeshHost) =>
    (!host.node || getNodeDatacenter(host.node) === datacenter) &&
    !lans.some(other => other.datacenter !== datacenter && other.ends.includes(host))
  const isInFolder = (host: MeshHost) => datacenter !== undefined && findSite(host) === datacenter
  const hosts = listActiveHosts(mesh)

  // Wherever the nodes are, these routes are wrong.
  const isCircular = ends.length === 0 && loop.some(host => !isSummary(routes.get(host)!))
  // Next comes the only host that is set up as this LAN's gateway, and then the hosts that are named after it.
  const unlisted = keepBest(
    hosts.filter(
      host => isUnlistedGateway(context, lan, host, hasNoSite(host)) && !isOutsider(context, lan, lans, host),
    ),
    isInFolder,
  )
  if (unlisted.length === 1) return { gateways: unlisted, isInferred: !isCircular }
  const named = isCircular ? [] : listNamedGateways(context, lan, lans)
  if (named.length > 0) return { gateways: named, isInferred: true }

  // Otherwise the routes decide. If they run in a circle, a host with at most one other gateway as its peer is more
  // likely at a site than a hub is.
  const isLeaf = (host: MeshHost) => [...getPeersByHost(mesh, host).keys()].filter(mayBeGateway).length <= 1
  const leaves = keepBest(loop, hasNoSite, isLeaf)
  if (ends.length === 0) return { gateways: isCircular ? keepBest(leaves, isInFolder) : loop, isInferred: !isCircular }
  // A gateway may also list its own LAN more precisely than the others do.
  const isDisplaced =
    leaves.length === 1 && ends.every(end => end !== leaves[0] && loop.includes(end) && !isSummary(routes.get(end)!))
  return { gateways: isDisplaced ? leaves : ends, isInferred: isDisplaced }
}

/** Lists the gateways that are named after the datacenter of a LAN, unless its routes end at a plausible host. */
function listNamedGateways({ mesh, findNamedSite }: SiteContext, lan: Lan, lans: readonly Lan[]): readonly MeshHost[] {
  const { datacenter, ends } = lan
  const hosts = listActiveHosts(mesh).filter(host => findNamedSite(host) !== undefined)
  const named = hosts.filter(host => findNamedSite(host) === datacenter)
  const isImplausible = (end: MeshHost): boolean => {
    const site = findNamedSite(end)
    if (site !== undefined) return site !== datacenter
    return (
      lans.some(other => other.datacenter !== datacenter && other.ends.includes(end)) ||
      named.every(host => listHostPeers(host).length === 0) ||
      named.some(host =>
        hosts.some(other => !named.includes(other) && listHubsBetween(mesh, host, other).includes(end)),
      )
    )
  }
  return named.length > 0 && ends.every(isImplausible) ? named : []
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
  const { members, isSummary, getTraffic, findSite } = context
  const route = routes.get(host)
  // A host with a specific route for this LAN sends that traffic elsewhere, so the LAN is not behind it.
  if (ends.includes(host) || !mayBeGateway(host) || (route && !isSummary(route))) return false
  if (host.node && (ends.length > 0 || getNodeDatacenter(host.node) !== datacenter)) return false
  const { nextHosts, datacenters } = getTraffic(host)
  if (nextHosts.size === 0) return false

  // A host without a site that routes to every datacenter but this one is probably in this one.
  const routesAllOthers =
    !datacenters.has(datacenter) &&
    members.every(other => other.datacenter === datacenter || datacenters.has(other.datacenter))
  if (hasNoSite && routesAllOthers && ends.every(end => nextHosts.has(end))) return true

  // Otherwise its name or folder must put it here, and the hosts at which the routes end must be elsewhere or only pass
  // the traffic on.
  if (datacenter === undefined || findSite(host) !== datacenter) return false
  return ends.every(end => {
    const site = findSite(end)
    return site === undefined ? nextHosts.has(end) || !mayBeGateway(end) : site !== datacenter
  })
}

/**
 * Checks whether a host is more like an office than like the gateway of a LAN that no route leads to. An office with a
 * tunnel to one of two sites has the same routes as a gateway whose subnet the other one has mistyped.
 */
function isOutsider(context: SiteContext, lan: Lan, lans: readonly Lan[], host: MeshHost): boolean {
  const { mesh, findNamedSite, isClient } = context
  if (host.node || isClient(host)) return !host.node
  const site = findNamedSite(host)
  if (site !== undefined) return site !== lan.datacenter && lan.ends.length === 0 && lan.loop.length === 0
  const known = lans.flatMap(other => (other === lan ? [] : other.ends)).filter(end => !isExternalHost(end))
  const words = listNameWords(host.interfaces[0]!)
  const subnets = listForeignSubnets(mesh, listSectionsFor(mesh, host))
  const signsOfGateway = [
    known.some(({ interfaces }) => listNameWords(interfaces[0]!).some(word => words.includes(word))),
    subnets.some(prefix => mayBeMistyped(prefix, lan.address)),
  ]
  const signsOfOffice = [subnets.length > 0, known.some(end => findNamedSite(end) !== undefined)]
  return signsOfOffice.filter(Boolean).length > signsOfGateway.filter(Boolean).length
}

const mayBeMistyped = (prefix: IpPrefix, address: IpAddress): boolean =>
  prefix.family === address.family &&
  (prefixesOverlap(prefix, toUsualLan(address)) ||
    computeEditDistance(formatIpPrefix(prefix), formatIpPrefix(toIpPrefix(address, prefix.length)), 2) <= 1)

function findOwnRoute(
  { isSummary }: SiteContext,
  { routes, ends }: Lan,
  gateways: readonly MeshHost[],
): AllowedRoute | undefined {
  const route = gateways[0] && routes.get(gateways[0])
  if (!route || isSummary(route) || !routesAllowedIps(route.peer.iface)) return undefined
  return overridesLan(route) || !ends.includes(gateways[0]!) ? route : undefined
}
