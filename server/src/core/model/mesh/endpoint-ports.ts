/** Compares the port of an Endpoint with the port that the peer listens on. */

import { classifyIpAddress, formatIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { hasUnresolvedBranches, isInUnresolvedBranch } from '../../source/unresolved-branches.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { getInventoryHost, listOwnAddresses } from './mesh-interfaces.ts'
import { findEndpointHost, indexPeersByEndpointHost } from './mesh-queries.ts'

/**
 * Returns the normalized `host:port` of a peer whose public key is known. Endpoints on the local host are skipped
 * because a forwarder may handle them.
 */
export function findEndpointKey({ endpoint, section }: MeshPeer): string | undefined {
  if (!endpoint || section.publicKey.kind !== 'known' || endpoint.port === 0) return undefined
  const { address, host, port } = endpoint
  if (!address) return `${host.toLowerCase()}:${port}`
  const kind = classifyIpAddress(address)
  if (kind !== 'public' && kind !== 'private') return undefined
  return address.family === 6 ? `[${formatIpAddress(address)}]:${port}` : `${formatIpAddress(address)}:${port}`
}

/** Returns the port that the peer listens on, if the Endpoint has another. It is 0 for a random one. */
export function findOtherListenPort({ iface, remote, endpoint }: MeshPeer): number | undefined {
  // A section with the host's own key is meant for some other host, whose port is unknown.
  if (!remote || remote === iface || !endpoint || endpoint.portKind === 'any') return undefined
  const port = findListenPort(remote)
  return port === endpoint.port || mayRedirectPort(remote, endpoint.port) ? undefined : port
}

/**
 * Returns the listen port of an interface: 0 if it is chosen randomly at every start, and undefined if it is unknown.
 */
export function findListenPort({ file }: MeshInterface): number | undefined {
  const { listenPort, hooks } = file.interface
  if (listenPort.kind === 'unknown' || (file.linesMayBeElsewhere && !hasUnconditionalPort(file))) return undefined
  if (hooks.some(({ fullCommand }) => /\blisten-port\b/.test(fullCommand))) return undefined
  return listenPort.kind === 'known' ? listenPort.value : 0
}

/** Checks whether a rendered file has unresolved conditions, and its only ListenPort is outside them. */
function hasUnconditionalPort({ interface: { settings } }: MeshInterface['file']): boolean {
  const [setting, ...others] = settings.filter(({ key }) => key === 'ListenPort')
  if (!setting || others.length > 0) return false
  const { file, start } = setting.lineSpan
  return hasUnresolvedBranches(file) && !isInUnresolvedBranch(file)(start)
}

/** Checks whether a port other than the listen port is more likely wrong than forwarded. */
export function isLikelyWrongPort(mesh: Mesh, peer: MeshPeer, listenPort: number): boolean {
  const [remote, host, { port }] = [peer.remote!, findEndpointHost(peer)!, peer.endpoint!]
  const peersByRemote = indexPeersByEndpointHost(mesh)
  const peersUsingHost = peersByRemote.get(remote)!.get(host)!
  const agreeing = countPeersUsingPort(peersUsingHost, port)
  if (countPeersUsingPort(peersUsingHost, listenPort) >= agreeing) return true
  // One or two peers may only have saved the port that they last saw, as `SaveConfig` does.
  if (listenPort === 0 && agreeing >= 3) return true
  if (!isOwnAddress(remote, host) && !(agreeing >= 3 && isUsualPort(peer.iface, port))) return false
  // An address that leads to several hosts is a router's.
  return ![...peersByRemote].some(([other, peersByHost]) => other.host !== remote.host && peersByHost.has(host))
}

function countPeersUsingPort(peers: readonly MeshPeer[], port: number): number {
  return peers.filter(({ endpoint }) => endpoint?.port === port).length
}

function mayRedirectPort({ file }: MeshInterface, port: number): boolean {
  return file.interface.hooks.some(
    ({ fullCommand }) => /\b(?:redirect|dnat)\b/i.test(fullCommand) && fullCommand.split(/\D/).includes(String(port)),
  )
}

function isOwnAddress(iface: MeshInterface, host: string): boolean {
  const inventoryHost = getInventoryHost(iface)
  const names = [inventoryHost?.name, inventoryHost?.address]
  return names.some(name => name?.toLowerCase() === host) || listOwnAddresses(iface).includes(host)
}

/** Checks whether an interface listens on a port itself, or uses it for most of its peers. */
function isUsualPort({ file, peers }: MeshInterface, port: number): boolean {
  return (
    knownValue(file.interface.listenPort) === port || countPeersUsingPort(peers, port) > Math.max(1, peers.length / 2)
  )
}
