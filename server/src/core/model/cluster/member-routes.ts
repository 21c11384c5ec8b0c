/**
 * What the WireGuard files show about the routes of members that have none. A simulation takes such a member to be
 * reachable, and takes a peer without a file to be no member. This says where either may be wrong.
 */

import { groupBy } from '../../collections/group-by.ts'
import {
  getAddressWidth,
  getIpPrefixMapKey,
  type IpAddress,
  type IpPrefix,
  prefixContains,
  prefixesOverlap,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { findInternodeAddress } from '../mesh/forwarding-tables.ts'
import { findAllowedRoute, listClaimants, listHostPeers } from '../mesh/host-graph.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from '../mesh/mesh.ts'
import { getMeshAddressKeys, isHostPrefix, isSameAddress, toHostPrefix } from '../mesh/mesh-queries.ts'
import { enablesForwarding } from '../mesh/mesh-routes.ts'
import { hasOnlyBlankedKeys, isInterfaceRejected } from '../mesh/node-faults.ts'
import type { Node } from '../node/node.ts'
import type { Cluster } from './cluster.ts'

export interface PossibleGateway {
  readonly node: Node
  /**
   * The traffic that would stop without it: `remote` is that between datacenters. With `unknown`, nothing points to
   * this member more than to a machine of its own.
   */
  readonly carries: 'all' | 'remote' | 'unknown'
}

export interface RouteKnowledge {
  /**
   * `traced`: every member has a file. `assumed`: some have none, and each host that has one has a peer for them.
   * `open`: the `hostsLackingPeers` have not, so a tunnel is missing or leads through an unknown host.
   */
  readonly state: 'no-tunnels' | 'traced' | 'assumed' | 'open'
  readonly hostsLackingPeers: readonly Node[]
  /** The hosts whose own file shows that a tunnel to a member without a file carries nothing. */
  readonly hostsWithFaults: readonly MeshHost[]
  readonly possibleGateways: readonly PossibleGateway[]
}

interface Member {
  readonly node: Node
  readonly address: IpAddress | undefined
  readonly hasFile: boolean
}

/** A host with a WireGuard file, and the members that its sections lead to. */
interface HostView {
  readonly host: MeshHost
  readonly own: Member | undefined
  /** Set if the host is a member that listens on its tunnel address. */
  readonly network: IpPrefix | undefined
  /** The members without a peer are under `undefined`. */
  readonly byPeer: ReadonlyMap<MeshPeer | undefined, readonly Member[]>
  /** The members without a file or an address, which any section may be for. */
  readonly unaddressed: readonly Member[]
}

export function judgeRoutes({ mesh, nodes }: Cluster): RouteKnowledge {
  const settled = { hostsLackingPeers: [], hostsWithFaults: [], possibleGateways: [] }
  if (!mesh) return { state: 'no-tunnels', ...settled }
  if (nodes.every(({ wireguard }) => wireguard.length > 0)) return { state: 'traced', ...settled }

  const all = nodes.map(node => toMember(mesh, node))
  const suspects = all.every(({ hasFile }) => hasFile) ? [] : mesh.hosts
  const hostsWithFaults = suspects.filter(host => hasFaultyTunnel(mesh, viewFrom(host, all)))

  // Assumed nodes have their own limits, and no program acts on a result that rests on them.
  const members = all.filter(({ node }) => !node.isAssumed)
  const views = members.every(({ hasFile }) => hasFile) ? [] : mesh.hosts.map(host => viewFrom(host, members))

  const hostsLackingPeers = views.filter(lacksPeers).map(({ own }) => own!.node)
  // Every host of a datacenter names the same gateways.
  const named = groupBy(views.flatMap(listPossibleGateways), ({ node, carries }) => `${carries} ${node.name}`)
  const possibleGateways = [...named.values()].map(([first]) => first!)
  return {
    state: hostsLackingPeers.length > 0 ? 'open' : 'assumed',
    hostsLackingPeers,
    hostsWithFaults,
    possibleGateways,
  }
}

function toMember(mesh: Mesh, node: Node): Member {
  const address = findInternodeAddress(node)
  const isOnInterface = address !== undefined && getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address)))
  return { node, address, hasFile: node.wireguard.length > 0 || isOnInterface }
}

function viewFrom(host: MeshHost, members: readonly Member[]): HostView {
  const own = host.node && members.find(({ node }) => (node.declared ?? node) === host.node)
  const others = members.filter(member => member !== own)
  return {
    host,
    own,
    network: own?.address && findTunnelNetwork(host, own.address),
    byPeer: groupBy(
      others.filter(({ address }) => address),
      ({ address }) => findAllowedRoute(host, address!)?.peer,
    ),
    unaddressed: others.filter(({ address, hasFile }) => !address && !hasFile),
  }
}

/** `Address = 10.8.1.1/32` names no network, so the addresses that share its first half count. */
function findTunnelNetwork({ interfaces }: MeshHost, address: IpAddress): IpPrefix | undefined {
  const network = interfaces
    .flatMap(({ addresses }) => addresses)
    .find(own => isSameAddress(own.address, address))?.network
  return network && isHostPrefix(network) ? toIpPrefix(address, getAddressWidth(address.family) / 2) : network
}

function lacksPeers({ host, network, byPeer, unaddressed }: HostView): boolean {
  if (!network) return false
  if (byPeer.get(undefined)?.some(({ hasFile }) => !hasFile)) return true

  // A laptop has no `Endpoint`, and a server in another network is no member.
  const spare = listHostPeers(host).filter(
    peer =>
      !byPeer.has(peer) &&
      !peer.remote?.node &&
      peer.section.endpoint.kind !== 'absent' &&
      peer.prefixes.some(({ prefix }) => prefixesOverlap(prefix, network)),
  )
  return spare.length < unaddressed.length
}

/** Routes are traced only between files, so these faults would go unnoticed if the other end has none. */
function hasFaultyTunnel(mesh: Mesh, view: HostView): boolean {
  const { host, own, network } = view
  const needed = (peer: MeshPeer): boolean => mayLeadToMemberWithoutFile(view, peer)
  if (host.interfaces.flatMap(listPeersSharingKeys).some(needed)) return true
  // The routes of a gateway are traced as far as the nodes behind it.
  if (!own) return false

  const isRejected = (iface: MeshInterface): boolean =>
    isInterfaceRejected(mesh, iface) &&
    !hasOnlyBlankedKeys(mesh, iface) &&
    (iface.addresses.some(({ address }) => own.address && isSameAddress(address, own.address)) ||
      iface.peers.some(needed))
  const losesRange = (peer: MeshPeer): boolean =>
    peer.prefixes.some(
      ({ prefix, entry, isOverridden }) =>
        isOverridden &&
        network &&
        prefixesOverlap(prefix, network) &&
        listClaimants({ peer, prefix, entry }).some(other => other !== peer && !haveSameKey(other, peer)),
    )
  return host.interfaces.some(isRejected) || listHostPeers(host).some(peer => losesRange(peer) && needed(peer))
}

/** Placeholders are no equal keys, even if they are spelled alike. */
const haveSameKey = ({ section: a }: MeshPeer, { section: b }: MeshPeer): boolean =>
  a.publicKey.kind === 'known' && a.publicKey.value === knownValue(b.publicKey)

/** wg makes one peer of the sections that have one key. That is harmless only if they have the same AllowedIPs. */
function listPeersSharingKeys({ peers, file }: MeshInterface): readonly MeshPeer[] {
  if (file.linesMayBeElsewhere) return []
  const describe = ({ prefixes }: MeshPeer): string =>
    prefixes
      .map(({ prefix }) => getIpPrefixMapKey(prefix))
      .sort()
      .join()
  const byKey = groupBy(peers, peer => knownValue(peer.section.publicKey) ?? peer)
  return [...byKey.values()].filter(group => group.length > 1 && new Set(group.map(describe)).size > 1).flat()
}

function mayLeadToMemberWithoutFile({ network, byPeer, unaddressed }: HostView, peer: MeshPeer): boolean {
  // The default route of a host that does not listen on the tunnel is for the internet.
  const prefixes = peer.prefixes.map(({ prefix }) => prefix).filter(({ length }) => network || length > 0)
  const isCovered = ({ address, hasFile }: Member): boolean =>
    !hasFile && prefixes.some(prefix => prefixContains(prefix, address!))
  if ([...byPeer.values()].some(members => members.some(isCovered))) return true

  // A laptop has no `Endpoint`.
  const isServer = peer.section.endpoint.kind !== 'absent'
  return unaddressed.length > 0 && isServer && prefixes.some(prefix => network && prefixesOverlap(prefix, network))
}

function listPossibleGateways(view: HostView): readonly PossibleGateway[] {
  const { host, own, network } = view
  const peers = listHostPeers(host)
  const forwards = host.interfaces.some(enablesForwarding)
  const relays = peers.filter(peer => !peer.remote && leadsToSeveral(view, peer, forwards))
  const remote = relays.flatMap(peer => listMembersBehind(view, peer))
  if (!own) return remote

  // The members without files may send their traffic through this one. A hub has a peer for each, as in a full mesh.
  if (forwards && relays.length > 0) return [...remote, { node: own.node, carries: 'remote' }]
  const mayBeHub = network && (forwards || peers.every(({ section }) => section.endpoint.kind === 'absent'))
  return mayBeHub && peers.length > 1 ? [...remote, { node: own.node, carries: 'unknown' }] : remote
}

/** Checks whether the host of a section must forward packets, because it cannot be all the members that it covers. */
function leadsToSeveral({ own, network, byPeer, unaddressed }: HostView, peer: MeshPeer, forwards: boolean): boolean {
  if ((byPeer.get(peer)?.length ?? 0) > 1) return true
  if (!own || unaddressed.length === 0) return false

  const prefixes = peer.prefixes.map(({ prefix }) => prefix)
  if (!network) return forwards && !prefixes.every(isHostPrefix)
  const inside = prefixes.filter(prefix => prefixesOverlap(prefix, network))
  return inside.length > 1 || !inside.every(isHostPrefix)
}

/** Lists the members that the host of a section may be, and those that may forward for it at the other end. */
function listMembersBehind({ own, byPeer, unaddressed }: HostView, peer: MeshPeer): readonly PossibleGateway[] {
  const covered = byPeer.get(peer) ?? []
  const candidates = [...covered, ...unaddressed].filter(({ hasFile }) => !hasFile)
  const named = candidates.filter(({ node }) => node.name === peer.section.name)
  // The far end of a dedicated gateway is most likely another one.
  if (!own) return named.map(({ node }) => ({ node, carries: 'remote' }))

  // A hub's section covers the whole network, the host's own address included.
  const isHub = own.address !== undefined && peer.prefixes.some(({ prefix }) => prefixContains(prefix, own.address!))
  if (!isHub) return candidates.map(({ node }) => ({ node, carries: 'remote' }))
  return named.length > 0
    ? named.map(({ node }) => ({ node, carries: 'all' }))
    : candidates.map(({ node }) => ({ node, carries: 'unknown' }))
}
