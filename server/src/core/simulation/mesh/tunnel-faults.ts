/**
 * Finds the tunnels that the files break, and the place that must change for each. The simulations decide whether a
 * tunnel or a route works. This only attributes their result to a tunnel and a file.
 */

import { memoize } from '../../cache/memoize.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { assessEndpoints, assessTunnel } from '../../model/mesh/handshakes.ts'
import { getPeerHost, getPeersByHost, listHostPeers } from '../../model/mesh/host-graph.ts'
import { assessDisputedKey } from '../../model/mesh/key-disputes.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { arePeersMatchedByKey, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { findMissingPeerGroups } from '../../model/mesh/missing-peers.ts'
import { isInterfaceDown } from '../../model/mesh/node-faults.ts'
import type { RouteFault } from '../../model/mesh/route-faults.ts'
import type { StandaloneHost, StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { doPresharedKeysMatch, findPresharedKeySpan } from '../../model/mesh/wireguard-keys.ts'
import type { Span } from '../../source/span.ts'
import { listRouteFaults } from '../scenario/cluster-projection.ts'
import { findPeer, type HostPair, listHostPairs } from './mesh-contacts.ts'

/** `host` is the one whose file has `span`, and `other` is the other end of the tunnel. */
export interface TunnelFault<Host> {
  readonly kind:
    | 'rejected'
    | 'no-peer'
    | 'no-peers'
    | 'unlisted-address'
    | 'wrong-key'
    | 'preshared-key'
    | 'no-endpoint'
    | 'unusable-key'
    | 'not-allowed'
    | 'no-route'
    | 'own-lan'
  readonly host: Host
  readonly other: Host
  readonly span: Span
  /** Set for a fault of a route: an address that it fails for. */
  readonly address?: IpAddress
  /** Why the fault is only likely: how the peers were matched, or that the nodes may have another link. */
  readonly doubt?: 'keys' | 'link' | undefined
}

/** The fault of one section. Its own file has it, unless it `isRemote`. */
type SectionFault = Pick<TunnelFault<never>, 'kind' | 'span' | 'doubt'> & { readonly isRemote?: true }

/** Yields the faults of handshakes first, because they also break the routes. A tunnel may have several faults. */
export function* findClusterTunnelFaults(cluster: Cluster): Generator<TunnelFault<MeshHost>> {
  const { mesh } = cluster
  if (!mesh) return

  for (const [peer, fault] of findSectionFaults(mesh, iface => isInterfaceDown(mesh, iface)))
    yield orient(fault, peer.iface.host, getPeerHost(mesh, peer))

  const routeFaults = listRouteFaults(cluster)
  for (const fault of routeFaults) if (fault.host.interfaces.length > 0) yield fromRouteFault(mesh, fault)

  for (const { kind, member, others } of findMissingPeerGroups(cluster, routeFaults))
    for (const other of others) {
      const [lacking, missing] = kind === 'unknown' ? [other, member] : [member, other]
      const [host, target] = [lacking.interfaces[0]!.host, missing.interfaces[0]!.host]
      const peer = getPeersByHost(mesh, host).get(target)?.at(-1)
      const span = peer ? locateAllowedIps(peer) : lacking.interfaces[0]!.span
      yield { kind: peer ? 'not-allowed' : classifyAbsence(host), host, other: target, span, address: missing.address }
    }
}

/** Like `findClusterTunnelFaults`. `meshes` are those of the workspace, of which `standalone` joins some. */
export function* findMeshTunnelFaults(
  standalone: StandaloneMesh,
  meshes: readonly Mesh[],
): Generator<TunnelFault<StandaloneHost>> {
  const owners = new Map(standalone.hosts.flatMap(host => host.interfaces.map(iface => [iface, host] as const)))

  for (const mesh of meshes.filter(({ interfaces }) => interfaces.some(iface => owners.has(iface))))
    for (const [peer, fault] of findSectionFaults(mesh, iface => standalone.rejectedInterfaces.has(iface)))
      yield orient(fault, owners.get(peer.iface)!, standalone.hostByPeer.get(peer)!)

  for (const pair of listHostPairs(standalone)) {
    const fault = findRouteFault(standalone, pair)
    if (fault) yield fault
  }
}

/** Checks whether a fault of some tunnel explains why a pair has no contact. */
export const hasTunnelFault = (mesh: StandaloneMesh, pair: HostPair): boolean =>
  pair.contact.kind === 'broken' &&
  (['rejected', 'no-handshake'].includes(pair.contact.problem.kind) || findRouteFault(mesh, pair) !== undefined)

const orient = <Host>({ isRemote, ...fault }: SectionFault, local: Host, remote: Host): TunnelFault<Host> =>
  isRemote ? { ...fault, host: remote, other: local } : { ...fault, host: local, other: remote }

function* findSectionFaults(
  mesh: Mesh,
  isDown: (iface: MeshInterface) => boolean,
): Generator<readonly [MeshPeer, SectionFault]> {
  // The other end of a wrong key looks as if it were not listed, so these are first.
  for (const { peer } of mesh.misdirectedPeers) yield [peer, { kind: 'wrong-key', span: locateKey(peer) }]

  // Peers refer to the active gateway, so no section answers those of a standby.
  for (const iface of mesh.interfaces.filter(iface => !mesh.standbys.has(iface))) {
    const rejection = isDown(iface) && (iface.file.errors[0]?.span ?? iface.span)
    for (const peer of iface.peers) {
      if (rejection) yield [peer, { kind: 'rejected', span: rejection }]
      else if (assessTunnel(mesh, peer) === 'fails' && !(peer.remote && isDown(peer.remote)))
        yield [peer, explainFailedHandshake(mesh, peer)]
    }
  }
}

function explainFailedHandshake(mesh: Mesh, peer: MeshPeer): SectionFault {
  const { iface, remote, reverse } = peer
  const isByKey = arePeersMatchedByKey(peer, reverse) && iface.publicKey !== undefined
  const doubt = isByKey || !remote ? undefined : 'keys'
  const blame = (kind: SectionFault['kind'], end: MeshPeer, span: Span): SectionFault => ({
    kind,
    span,
    doubt,
    ...(end !== peer && { isRemote: true }),
  })

  const ends = reverse ? [peer, reverse] : [peer]
  const disputed = ends.find(end => assessDisputedKey(mesh, end) === 'wrong')
  if (disputed) return blame('wrong-key', disputed, locateKey(disputed))
  if (remote && !reverse) return { kind: 'no-peer', span: remote.span, doubt, isRemote: true }

  if (reverse && doPresharedKeysMatch(peer, reverse) === false) {
    // Of two different keys either may be wrong, but a missing one is the likelier mistake.
    const end = ends.find(end => !findPresharedKeySpan(end)) ?? peer
    return blame('preshared-key', end, findPresharedKeySpan(end) ?? end.section.header)
  }

  if (assessEndpoints(mesh, peer) === 'fails') {
    const end = ends.find(({ endpoint }) => endpoint) ?? peer
    return blame('no-endpoint', end, locateSetting(end, 'Endpoint'))
  }

  return blame('unusable-key', peer, locateKey(peer))
}

/** A section that was matched to no host may be the missing one, with the wrong AllowedIPs. */
const classifyAbsence = memoize((host: MeshHost): TunnelFault<never>['kind'] =>
  listHostPeers(host).every(({ remote }) => remote) ? 'no-peer' : 'unlisted-address',
)

const routeFaultKinds: { readonly [K in Exclude<RouteFault['kind'], 'peer'>]: TunnelFault<never>['kind'] } = {
  route: 'not-allowed',
  table: 'no-route',
  tunnel: 'no-peers',
  'own-lan': 'own-lan',
  loop: 'own-lan',
}

function fromRouteFault(mesh: Mesh, { kind, host, next, targets, isProven }: RouteFault): TunnelFault<MeshHost> {
  const peer = getPeersByHost(mesh, host).get(next)?.at(-1)
  const [target] = targets
  return {
    kind: kind === 'peer' ? classifyAbsence(host) : routeFaultKinds[kind],
    host,
    other: next,
    span: peer ? locateAllowedIps(peer) : host.interfaces[0]!.span,
    address: target!.address,
    doubt: (!isProven && 'link') || (arePeersMatchedByKey(peer) ? undefined : 'keys'),
  }
}

/** Finds the tunnel whose AllowedIPs or route drop the packets of a pair. Not every such pair has one. */
function findRouteFault(mesh: StandaloneMesh, { a, b, contact }: HostPair): TunnelFault<StandaloneHost> | undefined {
  if (contact.kind !== 'broken') return undefined
  const { problem } = contact
  if (problem.kind !== 'not-allowed' && problem.kind !== 'no-route' && problem.kind !== 'source-not-allowed')
    return undefined

  // A packet is meant for the tunnel to its destination or, from a spoke, for the only tunnel that it has.
  const { host, address } = problem
  const destination = a.addresses.some(own => isSameAddress(own, address)) ? a : b
  const neighbors = mesh.neighbors.get(host)!
  const [onlyNeighbor] = neighbors.size === 1 ? neighbors : []
  const intended = neighbors.has(destination) ? destination : onlyNeighbor

  const other = problem.kind === 'source-not-allowed' ? problem.peer : intended
  const peer = other && findPeer(mesh, host, other)
  if (!peer) return undefined

  const kind = problem.kind === 'no-route' ? 'no-route' : 'not-allowed'
  const doubt = peer.matchedBy === 'likely' ? 'keys' : undefined
  return { kind, host, other, span: locateAllowedIps(peer), address, doubt }
}

const locateKey = ({ section }: MeshPeer): Span => section.publicKeySpan ?? section.header

const locateAllowedIps = (peer: MeshPeer): Span => locateSetting(peer, 'AllowedIPs')

const locateSetting = ({ section }: MeshPeer, name: string): Span =>
  section.settings.findLast(({ key }) => key === name)?.valueSpan ?? section.header
