/** Whether a tunnel comes up, given the keys, endpoints and ports of its ends. Rules and simulations both ask here. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  type IpAddress,
  type IpPrefix,
  prefixContains,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { findEndpointKey, findOtherListenPort, isLikelyWrongPort } from './endpoint-ports.ts'
import { listForgottenKeys } from './forgotten-keys.ts'
import { listDoubtfulInterfaces } from './interface-doubts.ts'
import { assessDisputedKey } from './key-disputes.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { isShareableSubnet } from './mesh-interfaces.ts'
import { isLeftoverPair, isSameAddress } from './mesh-queries.ts'
import { findPeerForAddress, isRoutedElsewhere, routesAllowedIps } from './mesh-routes.ts'
import { findPeerWithPublicEndpoint } from './private-endpoints.ts'
import { doPresharedKeysMatch, hasUnansweredKeyHook } from './wireguard-keys.ts'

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

/** Checks that neither a setting nor a hook gives the peer an endpoint. */
export function hasNoEndpoint({ section, iface }: MeshPeer): boolean {
  if (section.endpoint.kind !== 'absent' || iface.file.linesMayBeElsewhere) return false
  if (section.settings.some(({ key }) => key === 'Endpoint')) return false
  return !iface.file.interface.hooks.some(({ fullCommand }) => /\bendpoint\b/.test(fullCommand))
}

const forwarderPattern = /udp2raw|phantun|wstunnel|socat|udptunnel|obfs|shadowsocks|ssh\b|stunnel|proxy/i

/** Checks for a loopback Endpoint of a known host, in a file that mentions nothing that could relay the packets. */
export const lacksForwarder = ({ iface, endpoint, remote }: MeshPeer): boolean =>
  !!remote &&
  !!endpoint?.address &&
  classifyIpAddress(endpoint.address) === 'loopback' &&
  !forwarderPattern.test(iface.file.file.text)

export type TunnelState = 'works' | 'uncertain' | 'fails'

/** Decides whether the tunnel of a section comes up. Values that a template fills in are taken to be right. */
export const assessTunnel = (mesh: Mesh, peer: MeshPeer): TunnelState => getTunnelStates(mesh)(peer)

const getTunnelStates = memoize((mesh: Mesh) =>
  memoize((peer: MeshPeer): TunnelState => {
    const ends = peer.reverse ? [peer, peer.reverse] : [peer]
    const keys = ends.map(end => assessDisputedKey(mesh, end))
    if (!haveMatchingKeys(peer) || keys.includes('wrong') || ends.some(end => isSkipped(mesh, end))) return 'fails'

    const state = assessEndpoints(mesh, peer)
    const doubtful = listDoubtfulInterfaces(mesh)
    const isInDoubt =
      isLeftoverPair(peer) ||
      (!peer.remote && mesh.interfacesByKey.has(knownValue(peer.section.publicKey) ?? '')) ||
      (!peer.reverse && peer.remote !== undefined && hasUndecidedSection(peer.remote, peer.iface)) ||
      keys.includes('doubtful') ||
      [peer.iface, peer.remote].some(end => end && (doubtful.has(end) || hasUnansweredKeyHook(end)))
    return state === 'works' && isInDoubt ? 'uncertain' : state
  }),
)

/** Checks for a section in which systemd-networkd finds a word instead of a key. */
const isSkipped = (mesh: Mesh, { iface, section }: MeshPeer): boolean =>
  !!iface.file.managed && listForgottenKeys(mesh, iface).some(setting => section.settings.includes(setting))

const hasUndecidedSection = ({ peers }: MeshInterface, { publicKey }: MeshInterface): boolean =>
  publicKey !== undefined && peers.some(({ remote, section }) => !remote && knownValue(section.publicKey) === publicKey)

export const allZeroKey = `${'A'.repeat(43)}=`

function haveMatchingKeys(peer: MeshPeer): boolean {
  const { iface, section, remote, reverse, matchedBy } = peer
  const key = knownValue(section.publicKey)
  if (key === allZeroKey || [iface, remote].some(end => end && knownValue(end.file.interface.privateKey)?.isZero))
    return false
  if (key !== undefined && key === iface.publicKey) return false
  if (reverse) return doPresharedKeysMatch(peer, reverse) !== false
  if (!remote || remote.file.linesMayBeElsewhere) return true
  // The section for this host may fit several interfaces that have its key.
  if (hasUndecidedSection(remote, iface)) return true
  const isCertain = matchedBy === 'key' && iface.publicKey !== undefined
  // Without keys, the handshake fails only if every remote [Peer] section is known to refer to another interface.
  return !isCertain && !remote.peers.every(other => other.remote)
}

/** One usable Endpoint is enough, because the other end replies to the address that the handshake came from. */
export function assessEndpoints(mesh: Mesh, peer: MeshPeer): TunnelState {
  const own = assessCall(mesh, peer)
  if (own === 'works') return own
  // The other end is unknown. A section without an Endpoint expects it to call, and one with a bad Endpoint does not.
  if (!peer.reverse) return peer.endpoint ? 'uncertain' : 'works'
  const other = assessCall(mesh, peer.reverse)
  return other === 'fails' ? own : other
}

/** Decides whether one end can start the handshake. */
export function assessCall(mesh: Mesh, peer: MeshPeer): TunnelState {
  const { section, endpoint, reverse } = peer
  if (section.endpoint.kind === 'absent') return hasNoEndpoint(peer) ? 'fails' : 'uncertain'
  const port = findOtherListenPort(peer)
  // A router can forward a port to another one, but not to a random one.
  if (findEndpointProblem(peer) || port === 0 || (endpoint?.portKind === 'number' && endpoint.port === 0))
    return 'fails'
  if (port !== undefined && isLikelyWrongPort(mesh, peer, port))
    return reverse && hasNoEndpoint(reverse) ? 'fails' : 'uncertain'
  const isTruncated = Number(endpoint?.portText) > 65_535
  return isTruncated || lacksForwarder(peer) || sharesEndpoint(peer) || findPeerWithPublicEndpoint(mesh, peer)
    ? 'uncertain'
    : 'works'
}

const sharesEndpoint = (peer: MeshPeer): boolean => listPeersSharingEndpoints(peer.iface).has(peer)

const listPeersSharingEndpoints = memoize(({ peers }: MeshInterface): ReadonlySet<MeshPeer> => {
  const hasSeveralKeys = (group: readonly MeshPeer[]): boolean =>
    group.length > 1 && new Set(group.map(({ section }) => knownValue(section.publicKey))).size > 1
  return new Set(
    [...groupBy(peers, findEndpointKey)].flatMap(([key, group]) => (key && hasSeveralKeys(group) ? group : [])),
  )
})
