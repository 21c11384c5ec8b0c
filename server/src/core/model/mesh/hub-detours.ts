/**
 * Finds the hub that would carry the traffic of two hosts if they had no [Peer] sections for each other. As long as
 * such a section lists the other's address, it takes the packets, because the longest prefix wins.
 */

import { memoize } from '../../cache/memoize.ts'
import { type IpAddress, type IpPrefix, prefixContains } from '../../ip/ip-network.ts'
import { assessTunnel } from './handshakes.ts'
import { findAllowedRoute, getPeerHost } from './host-graph.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { hasUnknownAllowedIps, isLinkLocal } from './mesh-queries.ts'

export interface HubDetour {
  /** The section for the hub, in the file of the first host. */
  readonly hub: MeshPeer
  /** The sections that the two hosts have for each other. */
  readonly sections: readonly MeshPeer[]
  /** What those sections allow besides, and the hub would not deliver. */
  readonly unrouted: readonly IpPrefix[]
}

export function findHubDetour(mesh: Mesh, { iface, remote }: MeshPeer): HubDetour | undefined {
  if (!remote || remote === iface || hasUnknownAllowedIps([iface, remote])) return undefined

  // Both directions must lead through the same hub, or the receiver rejects the source address.
  const [there, back] = [findRelay(mesh, iface, remote), findRelay(mesh, remote, iface)]
  if (!there || !back || getPeerHost(mesh, there) !== getPeerHost(mesh, back)) return undefined

  const sections = [...listSections(iface, remote), ...listSections(remote, iface)]
  const unrouted = sections.flatMap(section =>
    section.prefixes
      .map(({ prefix }) => prefix)
      .filter(prefix => !delivers(section.iface === iface ? there : back, prefix, section.remote!)),
  )
  return { hub: there, sections, unrouted }
}

const listSections = (from: MeshInterface, to: MeshInterface): readonly MeshPeer[] =>
  from.peers.filter(({ remote }) => remote === to)

/** Finds the section of `from` through which the first address of `to` would be reached. */
function findRelay(mesh: Mesh, from: MeshInterface, to: MeshInterface): MeshPeer | undefined {
  const address = to.addresses.find(assigned => !isLinkLocal(assigned.address))?.address
  if (!address) return undefined

  const relay = listRoutes(from).find(({ peer, prefix }) => peer.remote !== to && prefixContains(prefix, address))?.peer
  return relay && delivers(relay, address, to) && assessTunnel(mesh, relay) !== 'fails' ? relay : undefined
}

/** Lists the entries of AllowedIPs, the longest prefix first. */
const listRoutes = memoize(({ peers }: MeshInterface) =>
  peers
    .flatMap(peer => peer.prefixes.flatMap(({ prefix, isOverridden }) => (isOverridden ? [] : { peer, prefix })))
    .sort((a, b) => b.prefix.length - a.prefix.length),
)

/** A hub without a file is assumed to forward to the hosts that list it, as in simulations. */
function delivers(hub: MeshPeer, destination: IpAddress | IpPrefix, to: MeshInterface): boolean {
  if (!hub.prefixes.some(({ prefix }) => prefixContains(prefix, destination))) return false
  return !hub.remote || findAllowedRoute(hub.remote.host, destination)?.peer.remote === to
}
