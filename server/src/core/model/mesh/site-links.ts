/**
 * Tells the tunnels between sites from a VPN that lets laptops or an office into them. Both have a gateway in each
 * site, and once their routes are wrong, only the way in which those are connected differs.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { type IpPrefix, isSamePrefix, prefixContains, prefixesOverlap } from '../../ip/ip-network.ts'
import { getPeersByHost, isExternalHost, listHostPeers, mayBeGateway } from './host-graph.ts'
import { findNamedRole, namesVpnClient } from './host-labels.ts'
import type { Mesh, MeshHost, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { enablesForwarding } from './mesh-routes.ts'

/** Lists the subnets in AllowedIPs that are neither a tunnel network, nor a default route, nor the LAN of any node. */
export function listForeignSubnets(mesh: Mesh, peers: readonly MeshPeer[]): readonly IpPrefix[] {
  return peers
    .flatMap(({ prefixes }) => prefixes.map(({ prefix }) => prefix))
    .filter(
      prefix =>
        isShareableSubnet(prefix) &&
        !mesh.tunnelNetworks.some(network => prefixesOverlap(network, prefix)) &&
        !mesh.lanAddresses.some(address => prefixContains(prefix, address)),
    )
}

/** Lists the sections of other hosts that lead to a host. */
export const listSectionsFor = (mesh: Mesh, host: MeshHost): readonly MeshPeer[] =>
  mesh.hosts.flatMap(other => getPeersByHost(mesh, other).get(host) ?? [])

const arePeers = (mesh: Mesh, a: MeshHost, b: MeshHost): boolean =>
  getPeersByHost(mesh, a).has(b) || getPeersByHost(mesh, b).has(a)

/** Checks whether two gateways are meant to reach each other, whatever their routes are. */
export const areGatewaysLinked = memoizeWithKey(
  (mesh: Mesh, a: MeshHost, b: MeshHost): boolean => {
    if (a === b || isExternalHost(a) || isExternalHost(b)) return false
    // A gateway without peers serves no client either.
    if (arePeers(mesh, a, b) || [a, b].some(host => listHostPeers(host).length === 0)) return true
    return listHubsBetween(mesh, a, b).length > 0
  },
  (mesh, a, b) => [mesh, a, b],
)

export function listHubsBetween(mesh: Mesh, a: MeshHost, b: MeshHost): readonly MeshHost[] {
  return [...getPeersByHost(mesh, a)].flatMap(([host, ofA]) => {
    const ofB = getPeersByHost(mesh, b).get(host)
    return ofB && isHub(mesh, host, ofA, ofB) ? host : []
  })
}

/** An office that two sites let in has a LAN, which both route to it. A hub passes the tunnel network on instead. */
function isHub(mesh: Mesh, host: MeshHost, ofA: readonly MeshPeer[], ofB: readonly MeshPeer[]): boolean {
  const sections = [...ofA, ...ofB]
  const role = host.interfaces[0] ? findNamedRole(host.interfaces[0]) : namesVpnClient(host.name) && 'client'
  const listens = isExternalHost(host) ? sections.some(({ endpoint }) => endpoint) : mayBeGateway(host)
  if (!listens || role === 'client') return false
  if (role === 'hub') return true
  const subnets = listForeignSubnets(mesh, ofB)
  if (listForeignSubnets(mesh, ofA).some(prefix => subnets.some(other => isSamePrefix(prefix, other)))) return false
  return (
    host.interfaces.some(enablesForwarding) ||
    sections.some(({ prefixes }) => prefixes.some(({ prefix }) => isShareableSubnet(prefix)))
  )
}
