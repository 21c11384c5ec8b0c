/**
 * What a host does with a packet: which interface routes it, which peer's AllowedIPs carry it, and whether that tunnel
 * can come up.
 */

import { memo } from '../../cache/memo.ts'
import { type IpAddress, type IpPrefix, PrefixTable, readPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { samePresharedKey } from '../../syntax/wireguard/key.ts'
import type { MeshEnd, MeshPeer } from './mesh.ts'

/** Peers by AllowedIPs: longest prefix, of equal ones the last. */
export const cryptoTable: (end: MeshEnd) => PrefixTable<MeshPeer> = memo(end => {
  const table = new PrefixTable<MeshPeer>()
  for (const peer of end.peers) for (const { prefix } of peer.prefixes) table.add(prefix, peer)
  return table
})

/** Which peer of this interface gets packets for an address, and from which alone it takes packets of that source. */
export function peerFor(end: MeshEnd, address: IpAddress): MeshPeer | undefined {
  return cryptoTable(end).find(address)
}

const routingDaemon = /\b(?:bird[6c]?|frr|vtysh|bgpd|ospfd|babeld|quagga|zebra|olsrd|batctl|nebula)\b/i

/** Whether wg-quick makes routes of AllowedIPs that lie in the main table. */
export function routesAllowedIps(end: MeshEnd): boolean {
  const table = knownValue(end.file.interface.table)
  return table === undefined || table === 'auto' || table === 'main' || table === '254'
}

/** Something else than wg-quick may make routes: a routing daemon, `ip rule`, or a script that nobody here can read. */
export function mayRouteOtherwise(end: MeshEnd): boolean {
  return end.file.interface.hooks.some(
    ({ key, wholeCommand }) =>
      (key === 'PostUp' || key === 'PreUp') &&
      (routingDaemon.test(wholeCommand) ||
        /\bip\s+(?:-[46]\s+)?rule\b|\.sh\b|\bsource\b|\bsystemctl\b|\bservice\b/.test(wholeCommand)),
  )
}

/** Prefixes that hooks route into this interface. */
export const hookRoutesOf: (end: MeshEnd) => readonly IpPrefix[] = memo(end => {
  const found: IpPrefix[] = []
  for (const { key, command } of end.file.interface.hooks) {
    if (key !== 'PostUp' && key !== 'PreUp') continue
    for (const match of command.matchAll(
      /\b(?:ip\s+(?:-[46]\s+)?r(?:oute)?\s+(?:add|replace|append|change)|route\s+add(?:\s+-net|\s+-host)?)\s+(?:to\s+)?(\S{1,64})([^;&|]{0,200})/g,
    )) {
      const prefix = match[1] === 'default' ? readPrefix('0.0.0.0/0') : readPrefix(match[1]!)
      const device = /\bdev\s+(\S+)/.exec(match[2]!)?.[1]
      if (prefix && (device === undefined || device === '%i' || device === end.interfaceName)) found.push(prefix)
    }
  }
  return found
})

/** Prefixes that lead into this interface: its own networks, and those that wg-quick or hooks route. */
export function routesInto(end: MeshEnd): readonly IpPrefix[] {
  const routed = routesAllowedIps(end) || mayRouteOtherwise(end)
  return [
    ...end.addresses.map(({ network }) => network),
    ...hookRoutesOf(end),
    ...(routed ? end.peers.flatMap(peer => peer.prefixes.map(({ prefix }) => prefix)) : []),
  ]
}

const routeTable: (end: MeshEnd) => PrefixTable<number> = memo(end => {
  const table = new PrefixTable<number>()
  for (const prefix of routesInto(end)) table.add(prefix, prefix.length)
  return table
})

/** Length of the longest route into this interface that holds the address; undefined when none does. */
export function routeLength(end: MeshEnd, address: IpAddress): number | undefined {
  return routeTable(end).find(address)
}

/** Whether the handshake of a block with its other end can succeed. What is unknown counts as yes. */
export const tunnelComesUp: (peer: MeshPeer) => boolean = memo(peer => {
  const { to, back } = peer
  if (!to) return true
  if (!back) {
    if (to.file.linesMayBeElsewhere) return true
    const isSure = peer.by === 'key' && peer.end.publicKey !== undefined
    // Without keys: where every block over there is known to be for somebody else.
    return !isSure && !to.peers.every(other => other.to)
  }
  if (samePresharedKey(peer.peer, back.peer) === false) return false
  return peer.peer.endpoint.kind !== 'absent' || back.peer.endpoint.kind !== 'absent'
})
