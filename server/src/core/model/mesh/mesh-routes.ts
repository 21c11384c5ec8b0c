/**
 * Routing on a WireGuard host: the interface that routes a packet, the peer whose AllowedIPs match it, and whether that
 * tunnel can come up.
 */

import { memoize } from '../../cache/memoize.ts'
import {
  type IpAddress,
  type IpPrefix,
  PrefixTable,
  parseIpAddress,
  parseIpPrefix,
  prefixContains,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { haveSamePresharedKey } from '../../syntax/wireguard/keys.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'

/**
 * Returns the cryptokey routing table of an interface: peers by AllowedIPs. The longest prefix wins; among equal
 * prefixes, the last.
 */
export const getCryptokeyTable: (iface: MeshInterface) => PrefixTable<MeshPeer> = memoize(iface => {
  const table = new PrefixTable<MeshPeer>()
  for (const peer of iface.peers) for (const { prefix } of peer.prefixes) table.add(prefix, peer)
  return table
})

/**
 * Finds the peer to which an interface sends packets for an address. It is also the only peer from which packets with
 * that source are accepted.
 */
export function findPeerForAddress(iface: MeshInterface, address: IpAddress): MeshPeer | undefined {
  return getCryptokeyTable(iface).find(address)
}

const routingDaemonPattern = /\b(?:bird[6c]?|frr|vtysh|bgpd|ospfd|babeld|quagga|zebra|olsrd|batctl|nebula)\b/i

/** Checks whether wg-quick adds routes for AllowedIPs to the main routing table. */
export function routesAllowedIps({ file }: Pick<MeshInterface, 'file'>): boolean {
  const table = knownValue(file.interface.table)
  return table === undefined || table === 'auto' || table === 'main' || table === '254'
}

/**
 * Checks whether something other than wg-quick may add routes: a routing daemon, `ip rule`, or a script that Foretell
 * cannot read.
 */
export function mayHaveCustomRouting(iface: MeshInterface): boolean {
  if (iface.file.managed) return iface.file.managed.hasUnknownRoutes
  return iface.file.interface.hooks.some(
    ({ key, fullCommand }) =>
      (key === 'PostUp' || key === 'PreUp') &&
      (routingDaemonPattern.test(fullCommand) ||
        /\bip\s+(?:-[46]\s+)?rule\b|\.sh\b|\bsource\b|\bsystemctl\b|\bservice\b/.test(fullCommand)),
  )
}

/**
 * Checks whether an AllowedIPs entry is so wide that it is probably only a filter. On an interface that adds no routes
 * for it, a routing daemon then decides what enters the tunnel.
 */
export function mayBeRoutedByDaemon({ family, length }: IpPrefix): boolean {
  return length <= (family === 4 ? 16 : 48)
}

/** Returns the prefixes that hooks route to the interface. */
export const getHookRoutes = (iface: MeshInterface): readonly IpPrefix[] => parseHookRoutes(iface).inside

/** Checks whether a hook routes an address over another link. */
export const isRoutedElsewhere = (iface: MeshInterface, address: IpAddress): boolean =>
  parseHookRoutes(iface).outside.some(prefix => prefix.length > 0 && prefixContains(prefix, address))

const parseHookRoutes = memoize((iface: MeshInterface): Readonly<Record<'inside' | 'outside', readonly IpPrefix[]>> => {
  const routes = { inside: [] as IpPrefix[], outside: [] as IpPrefix[] }
  for (const { key, command } of iface.file.interface.hooks) {
    if (key !== 'PostUp' && key !== 'PreUp') continue
    for (const match of command.matchAll(
      /\b(?:ip\s+(?:-[46]\s+)?r(?:oute)?\s+(?:add|replace|append|change)|route\s+add(?:\s+-net|\s+-host)?)\s+(?:to\s+)?(\S{1,64})([^;&|]{0,200})/g,
    )) {
      const prefix = match[1] === 'default' ? parseIpPrefix('0.0.0.0/0') : parseIpPrefix(match[1]!)
      if (prefix) routes[leadsToInterface(iface, match[2]!) ? 'inside' : 'outside'].push(prefix)
    }
  }
  return routes
})

/** `options` is the part of a route command after the destination. */
function leadsToInterface(iface: MeshInterface, options: string): boolean {
  const device = /\bdev\s+(\S+)/.exec(options)?.[1]
  if (device !== undefined) return device === '%i' || device === iface.interfaceName
  const router = parseIpAddress(/\bvia\s+(\S+)/.exec(options)?.[1] ?? '')
  return (
    !router ||
    findPeerForAddress(iface, router) !== undefined ||
    iface.addresses.some(({ network }) => prefixContains(network, router))
  )
}

/** Lists the prefixes that are routed to the interface: its own networks, and the routes that its files add. */
export function listInterfaceRoutes(iface: MeshInterface): readonly IpPrefix[] {
  const routesPeers = routesAllowedIps(iface) || mayHaveCustomRouting(iface)
  return [
    ...iface.addresses.map(({ network }) => network),
    ...getHookRoutes(iface),
    ...(iface.file.managed?.routes.map(({ value }) => value) ?? []),
    ...(routesPeers ? iface.peers.flatMap(peer => peer.prefixes.map(({ prefix }) => prefix)) : []),
  ]
}

const getRouteTable: (iface: MeshInterface) => PrefixTable<number> = memoize(iface => {
  const table = new PrefixTable<number>()
  for (const prefix of listInterfaceRoutes(iface)) table.add(prefix, prefix.length)
  return table
})

/**
 * Returns the prefix length of the interface's longest route that matches the address, or undefined if none matches.
 */
export function findLongestRouteLength(iface: MeshInterface, address: IpAddress): number | undefined {
  return getRouteTable(iface).find(address)
}

/**
 * Checks whether the handshake between a peer and its remote interface can succeed. Unknown values count as success.
 */
export const canTunnelComeUp: (peer: MeshPeer) => boolean = memoize(peer => {
  const { remote, reverse } = peer
  if (!remote) return true
  if (!reverse) {
    if (remote.file.linesMayBeElsewhere) return true
    const isCertain = peer.matchedBy === 'key' && peer.iface.publicKey !== undefined
    // Without keys, the handshake fails only if every remote [Peer] section is known to refer to another interface.
    return !isCertain && !remote.peers.every(other => other.remote)
  }
  if (haveSamePresharedKey(peer.section, reverse.section) === false) return false
  return peer.section.endpoint.kind !== 'absent' || reverse.section.endpoint.kind !== 'absent'
})
