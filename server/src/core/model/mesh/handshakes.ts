/** Whether the handshake of a tunnel can succeed, given the keys and the endpoints of its two ends. */

import { memoize } from '../../cache/memoize.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  type IpAddress,
  type IpPrefix,
  prefixContains,
} from '../../ip/ip-network.ts'
import { haveSamePresharedKey } from '../../syntax/wireguard/keys.ts'
import type { MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { isSameAddress } from './mesh-queries.ts'
import { findPeerForAddress, isRoutedElsewhere, routesAllowedIps } from './mesh-routes.ts'

/** Why an Endpoint cannot lead to the peer. A loopback address can, through a forwarder. */
export type EndpointProblem =
  | { readonly kind: 'unspecified' | 'multicast' | 'local' }
  | { readonly kind: 'inside-tunnel'; readonly prefix: IpPrefix }

export const findEndpointProblem = memoize((peer: MeshPeer): EndpointProblem | undefined => {
  const address = peer.endpoint?.address
  const kind = address && classifyIpAddress(address)
  if (!address || kind === 'loopback') return undefined
  if (kind === 'unspecified') return { kind }
  if (kind === 'multicast' || kind === 'broadcast') return { kind: 'multicast' }
  if (isLocalAddress(peer, address)) return { kind: 'local' }
  const prefix = findTunnelPrefix(peer, address)
  return prefix && { kind: 'inside-tunnel', prefix }
})

function isLocalAddress({ iface, remote }: MeshPeer, address: IpAddress): boolean {
  if (iface.addresses.some(assigned => isSameAddress(assigned.address, address))) return true
  if (!remote || remote === iface) return false
  const addressText = formatIpAddress(address)
  return iface.underlayAddresses.has(addressText) && !remote.underlayAddresses.has(addressText)
}

function findTunnelPrefix({ iface }: MeshPeer, address: IpAddress): IpPrefix | undefined {
  if (isRoutedElsewhere(iface, address)) return undefined
  const assigned = iface.addresses.find(({ network }) => isShareableSubnet(network) && prefixContains(network, address))
  const hasRoute = iface.file.managed?.routes.some(({ value }) => value.length > 1 && prefixContains(value, address))
  const routedPeer = (hasRoute ?? routesAllowedIps(iface)) ? findPeerForAddress(iface, address) : undefined
  const allowed = routedPeer?.prefixes.find(({ prefix }) => prefix.length > 1 && prefixContains(prefix, address))
  return assigned?.network ?? allowed?.prefix
}

/**
 * Checks whether the handshake between a peer and its remote interface can succeed. Unknown values count as success.
 * One usable Endpoint is enough, because the other end replies to the address that the handshake came from.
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
  return [peer, reverse].some(end => end.section.endpoint.kind !== 'absent' && !findEndpointProblem(end))
})
