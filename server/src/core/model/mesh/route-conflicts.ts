/** Finds networks that two WireGuard interfaces of one node both route. */

import { formatIpPrefix, getIpPrefixMapKey, type IpPrefix, prefixContains } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { MeshHost, MeshInterface } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { routesAllowedIps } from './mesh-routes.ts'
import { areSeparateTunnels } from './shared-keys.ts'

interface Route {
  readonly iface: MeshInterface
  readonly prefix: IpPrefix
  readonly span: Span
  readonly table: string
  /**
   * Whether `ip route add` creates the route, which fails if it already exists. The route of an interface address is
   * added without an error.
   */
  readonly isExplicit: boolean
}

export interface RouteConflict {
  readonly offender: Route
  readonly other: Route
  readonly failsToStart: boolean
}

export function* listRouteConflicts(host: MeshHost): Generator<RouteConflict> {
  if (!host.node || host.interfaces.length < 2) return
  const routes = new Map<string, Route>()
  for (const iface of host.interfaces)
    for (const route of listRoutes(iface)) {
      const key = `${route.table} ${formatIpPrefix(route.prefix)}`
      const existing = routes.get(key)
      if (!existing) routes.set(key, route)
      if (!existing || existing.iface === iface || areAlternatives(existing.iface, iface)) continue
      const conflict = findConflict(existing, route)
      if (conflict) yield conflict
    }
}

function findConflict(existing: Route, route: Route): RouteConflict | undefined {
  // In IPv6, the route of an address has a lower metric than an explicit route, so both can exist.
  const failsToStart =
    route.prefix.family === 6 ? existing.isExplicit && route.isExplicit : existing.isExplicit || route.isExplicit
  // With a separate table, policy routing decides which interface gets the packets.
  if (!failsToStart && ![existing.iface, route.iface].every(routesAllowedIps)) return undefined
  // Blame the route that `ip route add` creates, because it fails if it comes second.
  const [offender, other] = route.isExplicit || !existing.isExplicit ? [route, existing] : [existing, route]
  return { offender, other, failsToStart }
}

function* listRoutes(iface: MeshInterface): Generator<Route> {
  const setting = knownValue(iface.file.interface.table) ?? 'auto'
  if (setting === 'off' || iface.file.interface.table.kind === 'unknown') return
  const table = routesAllowedIps(iface) ? 'main' : setting
  const networks = iface.addresses.filter(({ network, entry }) => entry && isShareableSubnet(network))
  for (const { network, span } of networks) yield { iface, prefix: network, span, table: 'main', isExplicit: false }
  const seen = new Set<string | number>()
  for (const peer of iface.peers)
    for (const { prefix, entry } of peer.prefixes) {
      const key = getIpPrefixMapKey(prefix)
      // Only with `Table = auto` does wg-quick skip a covered prefix and give a default route a table of its own.
      const isSkipped =
        setting === 'auto' && (prefix.length === 0 || networks.some(({ network }) => prefixContains(network, prefix)))
      if (isSkipped || seen.has(key)) continue
      seen.add(key)
      yield { iface, prefix, span: entry.span, table, isExplicit: true }
    }
}

/**
 * Checks whether two files share a private key or a remote host. Such files are alternative connections, and only one
 * is up at a time, unless each listens for a network of its own.
 */
function areAlternatives(a: MeshInterface, b: MeshInterface): boolean {
  const areServers = [a, b].every(({ file }) => file.interface.listenPort.kind === 'known') && areSeparateTunnels(a, b)
  if (a.publicKey !== undefined && a.publicKey === b.publicKey && !areServers) return true
  const peerKeys = new Set(a.peers.map(({ section }) => knownValue(section.publicKey)))
  return b.peers.some(({ section }) => section.publicKey.kind !== 'known' || peerKeys.has(section.publicKey.value))
}
