/**
 * Chooses the Endpoint that a fix adds. The address that most peers use is not always right: it may be private to
 * another datacenter, or be a mistake that the fix would copy.
 */

import { getTunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  type IpAddress,
  parseIpAddress,
  prefixContains,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { findExplicitMtu, findTightestMtuBudget } from './mesh-mtu.ts'
import { findEndpointHost, formatEndpoint, indexPeersByEndpointHost, isInTunnelNetwork } from './mesh-queries.ts'
import { findPeerForAddress } from './mesh-routes.ts'
import {
  areDatacentersLinkedPrivately,
  findInterfaceDatacenter,
  findPeerWithPublicEndpoint,
  isContainerBridge,
  sharePrivateNetwork,
} from './private-endpoints.ts'

/** Returns the `host:port` at which `from` can reach `to`, or undefined if the files show none that is safe to use. */
export function chooseEndpoint(mesh: Mesh, from: MeshInterface, to: MeshInterface): string | undefined {
  const { listenPort } = to.file.interface
  for (const { host, peers } of listCandidates(mesh, from, to)) {
    const port = listenPort.kind === 'unknown' ? peers[0]?.endpoint?.port : knownValue(listenPort)
    // A port other than ListenPort is either forwarded or wrong, and the files do not say which.
    if (!port || peers.some(({ endpoint }) => endpoint!.port !== port)) continue
    if (isUsedForAnotherHost(mesh, { from, to }, host, port)) continue
    const address = parseIpAddress(host)
    const isSafe = address
      ? isUsableAddress(mesh, from, to, address) && isReachable(mesh, { from, to }, address, peers)
      : acceptsHostName(from)
    if (isSafe) return formatEndpoint(host, port)
  }
  return undefined
}

interface Connection {
  readonly from: MeshInterface
  readonly to: MeshInterface
}

function isUsedForAnotherHost(mesh: Mesh, { from, to }: Connection, host: string, port: number): boolean {
  const peers = [...indexPeersByEndpointHost(mesh).values()].flatMap(byHost => byHost.get(host) ?? [])
  return [...peers, ...from.peers].some(
    peer => peer.remote !== to && peer.endpoint?.port === port && findEndpointHost(peer) === host,
  )
}

interface Candidate {
  readonly host: string
  /** The peers that already use this host as their endpoint. */
  readonly peers: readonly MeshPeer[]
}

/**
 * Lists the candidate hosts. Those used from the datacenter of `from` come first, then the most frequently used ones.
 */
function listCandidates(mesh: Mesh, from: MeshInterface, to: MeshInterface): readonly Candidate[] {
  const candidates = [...(indexPeersByEndpointHost(mesh).get(to) ?? [])].map(([host, peers]) => ({ host, peers }))
  const rankLocalUse = ({ peers }: Candidate) => Number(isUsedFromSameDatacenter(from, peers))
  if (candidates.length > 0)
    return candidates.sort((a, b) => rankLocalUse(b) - rankLocalUse(a) || b.peers.length - a.peers.length)
  // The address that Cassandra broadcasts belongs inside the tunnel.
  const host = to.node?.config.address?.value
  return host === undefined || host === knownValue(to.node!.addresses.effectiveBroadcast) ? [] : [{ host, peers: [] }]
}

function isUsedFromSameDatacenter(from: MeshInterface, peers: readonly MeshPeer[]): boolean {
  return peers.some(({ iface }) => findInterfaceDatacenter(iface) === findInterfaceDatacenter(from))
}

/**
 * Checks whether a fix may use a host name. A host name makes the whole interface of a Cassandra node depend on DNS, so
 * a fix never adds the first one.
 */
function acceptsHostName({ node, peers }: MeshInterface): boolean {
  return !node || peers.some(({ endpoint }) => endpoint?.form === 'name')
}

function isUsableAddress(mesh: Mesh, from: MeshInterface, to: MeshInterface, address: IpAddress): boolean {
  const kind = classifyIpAddress(address)
  if ((kind !== 'public' && kind !== 'private') || isContainerBridge(address)) return false
  const isOwn =
    from.underlayAddresses.has(formatIpAddress(address)) && !to.underlayAddresses.has(formatIpAddress(address))
  const isRoutedIntoTunnel = findPeerForAddress(from, address)?.prefixes.some(
    ({ prefix }) => prefix.length > 1 && prefixContains(prefix, address),
  )
  if (isOwn || isRoutedIntoTunnel || isInTunnelNetwork(mesh, address)) return false
  return address.family === 4 || (fitsIpv6Header(mesh, from) && fitsIpv6Header(mesh, to))
}

function fitsIpv6Header(mesh: Mesh, iface: MeshInterface): boolean {
  const budget = findTightestMtuBudget(mesh, iface)
  return (
    !budget || budget.outerFamily === 6 || (findExplicitMtu(iface) ?? 0) <= budget.underlayMtu - getTunnelOverhead(6)
  )
}

function isReachable(mesh: Mesh, { from, to }: Connection, address: IpAddress, peers: readonly MeshPeer[]): boolean {
  if (findInterfaceDatacenter(from) === findInterfaceDatacenter(to)) return true
  if (classifyIpAddress(address) === 'public') return !areDatacentersLinkedPrivately(mesh, from, to)
  if (sharePrivateNetwork(mesh, from, to)) return true
  const trusted = peers.filter(peer => !findPeerWithPublicEndpoint(mesh, peer))
  return isUsedFromSameDatacenter(from, trusted)
}
