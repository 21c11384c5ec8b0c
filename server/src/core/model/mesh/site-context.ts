/** The evidence about the hosts of a mesh that site-gateways.ts weighs, for the nodes of one cluster. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import { getAddressWidth, prefixContains } from '../../ip/ip-network.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import {
  type AllowedRoute,
  findAllowedRoute,
  getPeerHost,
  isExternalHost,
  listHostPeers,
  mayBeGateway,
} from './host-graph.ts'
import {
  createNamingContext,
  findNamedDatacenter,
  findNamedRole,
  listNearestNodes,
  namesVpnClient,
} from './host-labels.ts'
import type { FormerGateways, Mesh, MeshHost } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { enablesForwarding } from './mesh-routes.ts'

export interface Member {
  readonly node: Node
  readonly address: IpAddress
  readonly datacenter: string | undefined
}

export interface SiteContext {
  readonly mesh: Mesh
  readonly members: readonly Member[]
  /** Checks whether an entry covers several sites. A gateway's own LAN takes precedence over such a route. */
  readonly isSummary: (route: AllowedRoute) => boolean
  /** Returns the hosts to which a host sends the traffic for nodes, and the datacenters of those nodes. */
  readonly getTraffic: (host: MeshHost) => {
    readonly nextHosts: ReadonlySet<MeshHost>
    readonly datacenters: ReadonlySet<string | undefined>
  }
  /** Returns the datacenter of a gateway that is named after it, or that served it before an edit. */
  readonly findNamedSite: (host: MeshHost) => string | undefined
  /** Like `findNamedSite`, but falls back on the datacenter whose files are nearer than those of any other. */
  readonly findSite: (host: MeshHost) => string | undefined
  /** Checks whether a host is named like an office or a laptop. */
  readonly isClient: (host: MeshHost) => boolean
}

export function createSiteContext(mesh: Mesh, nodes: readonly Node[], former: FormerGateways | undefined): SiteContext {
  const members = nodes.flatMap((node): Member[] => {
    const address = findInternodeAddress(node)
    return address ? [{ node, address, datacenter: getNodeDatacenter(node) }] : []
  })
  const listDatacenters = (some: readonly Member[]) => unique(some.map(({ datacenter }) => datacenter))

  // A name such as `gw-east` places a gateway only if the cluster has several datacenters and the mesh is its own.
  const getNaming = lazy(() => createNamingContext(nodes))
  const getLabel = memoize(({ interfaces: [iface], node }: MeshHost) => {
    if (!iface || node) return undefined
    const site = findNamedDatacenter(iface, mesh.interfaces, getNaming())
    return { site, role: findNamedRole(iface, site) }
  })
  const trustsNames = lazy(() => getNaming().datacenters.length > 1 && !isForAnotherCluster(mesh, nodes))
  const findNamedSite = memoize((host: MeshHost) => {
    const { site, role } = getLabel(host) ?? {}
    // `redis-east` is in that site, but is no gateway unless it acts as one.
    const isGateway = () =>
      role === 'gateway'
        ? mayBeGateway(host) || !isVpnProfile(host)
        : !role && mayBeGateway(host) && actsAsGateway(mesh, host)
    return former?.get(host) ?? (site !== undefined && isGateway() && trustsNames() ? site : undefined)
  })

  const findFolderSite = ({ interfaces }: MeshHost) => {
    const path = interfaces[0]?.file.file.path ?? ''
    const nearest = listDatacenters(keepBest(members, ({ node }) => countCommonFolders(path, node.span.file.path)))
    return nearest.length === 1 && listDatacenters(members).length > 1 ? nearest[0] : undefined
  }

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
    findNamedSite,
    findSite: memoize(host => findNamedSite(host) ?? findFolderSite(host)),
    isClient: host =>
      isExternalHost(host)
        ? namesVpnClient(host.name) && !getNaming().datacenters.some(namesVpnClient)
        : !former?.has(host) && getLabel(host)?.role === 'client',
  }
}

/** Checks for the settings with which a client uses a VPN, in a file that may be named after the site it dials. */
const isVpnProfile = ({ interfaces }: MeshHost): boolean =>
  interfaces.some(
    ({ file, peers }) =>
      file.interface.settings.some(({ key }) => key === 'DNS') ||
      peers.some(({ prefixes }) => prefixes.some(({ prefix }) => prefix.length <= 1)),
  )

const actsAsGateway = (mesh: Mesh, host: MeshHost): boolean =>
  host.interfaces.some(enablesForwarding) ||
  listHostPeers(host).some(({ prefixes }) =>
    prefixes.some(
      ({ prefix }) => isShareableSubnet(prefix) && !mesh.tunnelNetworks.some(n => prefixContains(n, prefix)),
    ),
  )

/** Clusters may share the names of their datacenters. Routes, or else folders, show which one a mesh serves. */
function isForAnotherCluster(mesh: Mesh, nodes: readonly Node[]): boolean {
  const paths = new Set(nodes.map(({ span }) => span.file.path))
  // A scenario has copies of the nodes.
  const isOwn = ({ span }: Node): boolean => paths.has(span.file.path)
  if (mesh.nodes.every(isOwn)) return false
  const routed = mesh.nodes.filter(node => {
    const address = findInternodeAddress(node)
    return address && mesh.hosts.some(host => (findAllowedRoute(host, address)?.prefix.length ?? 0) > 1)
  })
  const served = routed.length > 0 ? routed : listNearestNodes(mesh.interfaces[0]!, mesh.nodes)
  return !served.some(isOwn)
}
