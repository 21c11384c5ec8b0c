/**
 * What a host does with a packet: which interface routes it, which peer's AllowedIPs carry it, and whether that tunnel
 * can come up.
 */

import { memoize } from '../../cache/memo.ts'
import { type IpAddress, type IpPrefix, PrefixTable, parseIpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { haveSamePresharedKey } from '../../syntax/wireguard/key.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'

/** Peers by AllowedIPs: longest prefix, of equal ones the last. */
export const getCryptokeyTable: (iface: MeshInterface) => PrefixTable<MeshPeer> = memoize(iface => {
  const table = new PrefixTable<MeshPeer>()
  for (const peer of iface.peers) for (const { prefix } of peer.prefixes) table.add(prefix, peer)
  return table
})

/** Which peer of this interface gets packets for an address, and from which alone it takes packets of that source. */
export function findPeerForAddress(iface: MeshInterface, address: IpAddress): MeshPeer | undefined {
  return getCryptokeyTable(iface).find(address)
}

const routingDaemonPattern = /\b(?:bird[6c]?|frr|vtysh|bgpd|ospfd|babeld|quagga|zebra|olsrd|batctl|nebula)\b/i

/** Whether wg-quick makes routes of AllowedIPs that lie in the main table. */
export function routesAllowedIps(iface: MeshInterface): boolean {
  const table = knownValue(iface.file.interface.table)
  return table === undefined || table === 'auto' || table === 'main' || table === '254'
}

/** Something else than wg-quick may make routes: a routing daemon, `ip rule`, or a script that nobody here can read. */
export function mayHaveCustomRouting(iface: MeshInterface): boolean {
  return iface.file.interface.hooks.some(
    ({ key, fullCommand }) =>
      (key === 'PostUp' || key === 'PreUp') &&
      (routingDaemonPattern.test(fullCommand) ||
        /\bip\s+(?:-[46]\s+)?rule\b|\.sh\b|\bsource\b|\bsystemctl\b|\bservice\b/.test(fullCommand)),
  )
}

/** Prefixes that hooks route into this interface. */
export const getHookRoutes: (iface: MeshInterface) => readonly IpPrefix[] = memoize(iface => {
  const routes: IpPrefix[] = []
  for (const { key, command } of iface.file.interface.hooks) {
    if (key !== 'PostUp' && key !== 'PreUp') continue
    for (const match of command.matchAll(
      /\b(?:ip\s+(?:-[46]\s+)?r(?:oute)?\s+(?:add|replace|append|change)|route\s+add(?:\s+-net|\s+-host)?)\s+(?:to\s+)?(\S{1,64})([^;&|]{0,200})/g,
    )) {
      const prefix = match[1] === 'default' ? parseIpPrefix('0.0.0.0/0') : parseIpPrefix(match[1]!)
      const device = /\bdev\s+(\S+)/.exec(match[2]!)?.[1]
      if (prefix && (device === undefined || device === '%i' || device === iface.interfaceName)) routes.push(prefix)
    }
  }
  return routes
})

/** Prefixes that lead into this interface: its own networks, and those that wg-quick or hooks route. */
export function listInterfaceRoutes(iface: MeshInterface): readonly IpPrefix[] {
  const routesPeers = routesAllowedIps(iface) || mayHaveCustomRouting(iface)
  return [
    ...iface.addresses.map(({ network }) => network),
    ...getHookRoutes(iface),
    ...(routesPeers ? iface.peers.flatMap(peer => peer.prefixes.map(({ prefix }) => prefix)) : []),
  ]
}

const getRouteTable: (iface: MeshInterface) => PrefixTable<number> = memoize(iface => {
  const table = new PrefixTable<number>()
  for (const prefix of listInterfaceRoutes(iface)) table.add(prefix, prefix.length)
  return table
})

/** Length of the longest route into this interface that holds the address; undefined when none does. */
export function findLongestRouteLength(iface: MeshInterface, address: IpAddress): number | undefined {
  return getRouteTable(iface).find(address)
}

/** Whether the handshake of a block with its other end can succeed. What is unknown counts as yes. */
export const canTunnelComeUp: (peer: MeshPeer) => boolean = memoize(peer => {
  const { remote, reverse } = peer
  if (!remote) return true
  if (!reverse) {
    if (remote.file.linesMayBeElsewhere) return true
    const isCertain = peer.matchedBy === 'key' && peer.iface.publicKey !== undefined
    // Without keys: where every block over there is known to be for somebody else.
    return !isCertain && !remote.peers.every(other => other.remote)
  }
  if (haveSamePresharedKey(peer.section, reverse.section) === false) return false
  return peer.section.endpoint.kind !== 'absent' || reverse.section.endpoint.kind !== 'absent'
})
