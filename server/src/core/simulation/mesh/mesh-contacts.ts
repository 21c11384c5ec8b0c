/**
 * Finds which hosts of a standalone mesh can reach each other's tunnel addresses, and through which hosts.
 *
 * A request and its response are traced hop by hop. At each host the routing table selects the interface, AllowedIPs
 * select the peer, and the receiver checks the source address. A host without files is assumed to match its peers.
 */

import { memoize } from '../../cache/memoize.ts'
import type { IpPrefix } from '../../ip/ip-network.ts'
import { type IpAddress, prefixContains } from '../../ip/ip-network.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { allowsOnlyLans, hasUnknownAllowedIps, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import {
  findLongestRouteLength,
  findPeerForAddress,
  mayBeRoutedByDaemon,
  mayHaveCustomRouting,
} from '../../model/mesh/mesh-routes.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'

/** The hosts that packets pass, including both ends. Each step is a tunnel. */
export type HostPath = readonly StandaloneHost[]

/** Why a packet is dropped at `host`. */
export type ContactProblem = { readonly host: StandaloneHost } & (
  | { readonly kind: 'rejected' }
  | { readonly kind: 'no-handshake'; readonly peer: StandaloneHost }
  | { readonly kind: 'not-allowed' | 'no-route' | 'duplicate-address' | 'loop'; readonly address: IpAddress }
  | { readonly kind: 'source-not-allowed'; readonly peer: StandaloneHost; readonly address: IpAddress }
)

export type Contact =
  /** Each round trip is enough by itself. */
  | { readonly kind: 'connected'; readonly roundTrips: readonly HostPath[] }
  | { readonly kind: 'broken'; readonly problem: ContactProblem }
  /** Neither host lists the address of the other, as is common for the clients of a VPN. */
  | { readonly kind: 'not-configured' }
  /** The tunnel comes up, but one end or both allow only these networks behind the other. */
  | { readonly kind: 'lans-only'; readonly networks: readonly IpPrefix[] }
  | { readonly kind: 'unknown' }

export interface HostPair {
  readonly a: StandaloneHost
  readonly b: StandaloneHost
  readonly contact: Contact
}

/** Lists the pairs in which at least one host has files. Nothing is known about the other pairs. */
export const listHostPairs: (mesh: StandaloneMesh) => readonly HostPair[] = memoize(mesh =>
  mesh.hosts.flatMap((a, index) =>
    isPeerOnly(a) ? [] : mesh.hosts.slice(index + 1).map(b => ({ a, b, contact: findContact(mesh, a, b) })),
  ),
)

/** Lists the hosts that forward traffic between other hosts. */
export const listHubs: (mesh: StandaloneMesh) => ReadonlySet<StandaloneHost> = memoize(mesh => {
  const hubs = new Set<StandaloneHost>()
  for (const { a, b, contact } of listHostPairs(mesh))
    if (contact.kind === 'connected')
      for (const path of contact.roundTrips) for (const host of path) if (host !== a && host !== b) hubs.add(host)
  return hubs
})

type Trace = HostPath | ContactProblem | 'unknown'

const isPath = (trace: Trace): trace is HostPath => Array.isArray(trace)

function findContact(mesh: StandaloneMesh, a: StandaloneHost, b: StandaloneHost): Contact {
  // One round trip is contact, whichever host starts it.
  const forward = listRoundTrips(mesh, a, b)
  const traces = forward.some(isPath) || isPeerOnly(b) ? forward : [...forward, ...listRoundTrips(mesh, b, a)]
  const roundTrips = traces.filter(isPath)
  if (roundTrips.length > 0) return { kind: 'connected', roundTrips }

  const directPeer = findPeer(mesh, a, b) ?? findPeer(mesh, b, a)
  const problems = traces.filter((trace): trace is ContactProblem => trace !== 'unknown')
  const isUnlisted = ({ kind, host }: ContactProblem) => kind === 'not-allowed' && (host === a || host === b)
  const lanPeers = [findPeer(mesh, a, b), findPeer(mesh, b, a)].filter(peer => !!peer).filter(allowsOnlyLans)
  const isIntended = ({ kind, host }: ContactProblem): boolean =>
    (kind === 'not-allowed' || kind === 'source-not-allowed') &&
    lanPeers.some(({ iface }) => host.interfaces.includes(iface))

  // Without addresses to trace, or with AllowedIPs that are meant for LANs only, the tunnel itself decides.
  if (directPeer && (traces.length === 0 || (lanPeers.length > 0 && problems.every(isIntended)))) {
    const problem = findTunnelProblem(mesh, findPeer(mesh, a, b) ? a : b, directPeer)
    if (problem) return { kind: 'broken', problem }
    return isPeerOnly(b) && traces.length === 0
      ? { kind: 'connected', roundTrips: [[a, b, a]] }
      : findLanContact(mesh, directPeer, lanPeers, problems)
  }

  // One trace that may arrive is enough to leave the pair undecided.
  if (problems.length < traces.length || traces.length === 0) return { kind: 'unknown' }
  if (!directPeer && problems.every(isUnlisted)) return { kind: 'not-configured' }

  // A hop that drops the packet explains more than an end that does not list the other.
  return { kind: 'broken', problem: problems.find(problem => !isUnlisted(problem)) ?? problems[0]! }
}

function findLanContact(
  mesh: StandaloneMesh,
  peer: MeshPeer,
  lanPeers: readonly MeshPeer[],
  problems: readonly ContactProblem[],
): Contact {
  if (problems.length === 0 || !peer.reverse || mesh.assessTunnel(peer) !== 'works') return { kind: 'unknown' }
  return { kind: 'lans-only', networks: lanPeers.flatMap(({ prefixes }) => prefixes.map(({ prefix }) => prefix)) }
}

export function findPeer(mesh: StandaloneMesh, host: StandaloneHost, remote: StandaloneHost): MeshPeer | undefined {
  if (!mesh.neighbors.get(host)!.has(remote)) return undefined
  return host.interfaces.flatMap(({ peers }) => peers).findLast(peer => mesh.hostByPeer.get(peer) === remote)
}

/** Traces a request to each address of `to`, and its response. */
function listRoundTrips(mesh: StandaloneMesh, from: StandaloneHost, to: StandaloneHost): readonly Trace[] {
  return to.addresses.flatMap((destination): readonly Trace[] => {
    const source = chooseSourceAddress(mesh, from, destination)
    if (!source) return []
    const request = tracePacket(mesh, from, to, { source, destination })
    if (!isPath(request)) return [request]
    // A host without files is assumed to respond through the tunnel that the request came from.
    const responder = isPeerOnly(to) ? request.at(-2)! : to
    const response = tracePacket(mesh, responder, from, { source: destination, destination: source })
    return [isPath(response) ? [...request, ...response.slice(responder === to ? 1 : 0)] : response]
  })
}

/** Linux prefers an address of the outgoing interface, and among those one in the network of the destination. */
function chooseSourceAddress(
  mesh: StandaloneMesh,
  host: StandaloneHost,
  destination: IpAddress,
): IpAddress | undefined {
  const candidates = host.addresses.filter(({ family }) => family === destination.family)
  if (candidates.length <= 1) return candidates[0]
  const assigned = (selectInterface(mesh, host, destination)?.addresses ?? []).filter(({ address }) =>
    candidates.some(candidate => isSameAddress(candidate, address)),
  )
  return (assigned.find(({ network }) => prefixContains(network, destination)) ?? assigned[0])?.address ?? candidates[0]
}

interface Packet {
  readonly source: IpAddress
  readonly destination: IpAddress
}

function tracePacket(mesh: StandaloneMesh, from: StandaloneHost, to: StandaloneHost, packet: Packet): Trace {
  const path = [from]
  const address = packet.destination
  for (let host = from; host !== to; ) {
    if (host.addresses.some(own => isSameAddress(own, address))) return { kind: 'duplicate-address', host, address }
    const next = isPeerOnly(host) ? deliverFromPeer(mesh, host, to, packet) : forwardPacket(mesh, host, packet)
    if (next === 'unknown' || 'kind' in next) return next
    if (path.includes(next)) return { kind: 'loop', host, address }
    path.push(next)
    host = next
  }
  return path
}

type Hop = StandaloneHost | ContactProblem | 'unknown'

function forwardPacket(mesh: StandaloneMesh, host: StandaloneHost, { source, destination }: Packet): Hop {
  const iface = selectInterface(mesh, host, destination)
  const peer = iface && findPeerForAddress(iface, destination)
  if (!peer) return explainMissingPeer(mesh, host, destination)
  const problem = findTunnelProblem(mesh, host, peer)
  if (problem) return problem
  const next = mesh.hostByPeer.get(peer)!
  const { remote, reverse } = peer
  if (!remote || (reverse && findPeerForAddress(remote, source) === reverse))
    return mesh.assessTunnel(peer) === 'works' ? next : 'unknown'
  if (!reverse || hasUnknownAllowedIps([remote])) return 'unknown'
  return { kind: 'source-not-allowed', host: next, peer: host, address: source }
}

/** Selects the interface with the longest route to an address. */
function selectInterface(mesh: StandaloneMesh, host: StandaloneHost, address: IpAddress): MeshInterface | undefined {
  let [best, bestLength]: [MeshInterface | undefined, number] = [undefined, -1]
  for (const iface of host.interfaces) {
    const length = mesh.rejectedInterfaces.has(iface) ? undefined : findLongestRouteLength(iface, address)
    if (length !== undefined && length > bestLength) [best, bestLength] = [iface, length]
  }
  return best
}

function explainMissingPeer(mesh: StandaloneMesh, host: StandaloneHost, address: IpAddress): Hop {
  const { interfaces } = host
  if (interfaces.every(iface => mesh.rejectedInterfaces.has(iface))) return { kind: 'rejected', host }
  if (hasUnknownAllowedIps(interfaces)) return 'unknown'
  const peer = interfaces.map(iface => findPeerForAddress(iface, address)).find(Boolean)
  if (!peer) return { kind: 'not-allowed', host, address }
  if (mesh.rejectedInterfaces.has(peer.iface)) return { kind: 'rejected', host }
  const mayHaveRoute =
    interfaces.some(iface => mayHaveCustomRouting(iface) || iface.file.interface.addressesUnknown) ||
    peer.iface.addresses.length === 0 ||
    peer.prefixes.some(({ prefix }) => prefixContains(prefix, address) && mayBeRoutedByDaemon(prefix))
  return mayHaveRoute ? 'unknown' : { kind: 'no-route', host, address }
}

function findTunnelProblem(mesh: StandaloneMesh, host: StandaloneHost, peer: MeshPeer): ContactProblem | undefined {
  const remoteHost = mesh.hostByPeer.get(peer)!
  if (mesh.rejectedInterfaces.has(peer.iface)) return { kind: 'rejected', host }
  if (peer.remote && mesh.rejectedInterfaces.has(peer.remote)) return { kind: 'rejected', host: remoteHost }
  const comesUp = !mesh.misdirectedPeers.has(peer) && mesh.assessTunnel(peer) !== 'fails'
  return comesUp ? undefined : { kind: 'no-handshake', host, peer: remoteHost }
}

/** A hub without files is assumed to forward packets to the hosts that list it. */
function deliverFromPeer(mesh: StandaloneMesh, hub: StandaloneHost, to: StandaloneHost, { source }: Packet): Hop {
  const peer = findPeer(mesh, to, hub)
  if (!peer) return 'unknown'
  if (mesh.rejectedInterfaces.has(peer.iface)) return { kind: 'rejected', host: to }
  if (findPeerForAddress(peer.iface, source) === peer) return to
  return hasUnknownAllowedIps([peer.iface])
    ? 'unknown'
    : { kind: 'source-not-allowed', host: to, peer: hub, address: source }
}
