/** Finds the mesh whose gateways carry a cluster in which no node has a WireGuard interface. */

import { unique } from '../../collections/lists.ts'
import type { Node } from '../node/node.ts'
import { findAllowedRoute, isExternalHost, mayBeGateway } from './host-graph.ts'
import { findNamedRole } from './host-labels.ts'
import type { Mesh, MeshHost } from './mesh.ts'
import { getSiteContext, locateSiteGateways } from './site-gateways.ts'
import { areGatewaysLinked } from './site-links.ts'

export function findGatewayMesh(meshes: readonly Mesh[], nodes: readonly Node[]): Mesh | undefined {
  const [best, second] = meshes
    .map(mesh => ({ mesh, count: countGateways(mesh, nodes) }))
    .sort((a, b) => b.count - a.count)
  return best && best.count > (second?.count ?? 0) ? best.mesh : undefined
}

/** Returns 0 for a mesh that only lets clients reach the nodes. */
function countGateways(mesh: Mesh, nodes: readonly Node[]): number {
  if (!mesh.hosts.some(mayBeGateway) && mesh.interfaces.every(iface => findNamedRole(iface) !== 'gateway')) return 0

  const context = getSiteContext(mesh, nodes, undefined)
  const servers = mesh.hosts.filter(
    host => context.findNamedSite(host) !== undefined || (mayBeGateway(host) && !context.isClient(host)),
  )
  // By itself, the file of a gateway cannot be told from that of any other server, except by its name.
  if (servers.length === 0 || (mesh.hosts.length === 1 && context.findNamedSite(servers[0]!) === undefined)) return 0

  const placements = locateSiteGateways(mesh, nodes)
  const gateways = unique([...placements.values()].flatMap(({ gateways }) => gateways))

  // The mesh carries the cluster if a gateway routes the nodes of another site, or if two sites' gateways are linked. A
  // default route does not count, because a client's VPN has one too.
  const routesOtherSite = (host: MeshHost): boolean =>
    context.members.some(({ node, address }) => {
      const route = findAllowedRoute(host, address)
      if (!route || route.prefix.length <= 1) return false
      return !context.isSummary(route) || placements.get(node)?.gateways.some(gateway => gateway !== host)
    })

  const sites = unique([...placements.values()].map(({ gateways }) => gateways))
  const isLinked = (a: readonly MeshHost[], b: readonly MeshHost[]): boolean =>
    a.some(from => !b.includes(from) && b.some(to => areGatewaysLinked(mesh, from, to)))
  const carriesNodes =
    gateways.some(routesOtherSite) ||
    sites.some(a => sites.some(b => isLinked(a, b))) ||
    // With only summaries, the routes of all sites end at a hub without a file.
    (servers.filter(routesOtherSite).length > 1 && gateways.some(isExternalHost))

  return carriesNodes ? gateways.filter(host => servers.length > 1 || !isExternalHost(host)).length : 0
}
