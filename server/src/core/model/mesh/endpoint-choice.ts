/**
 * Chooses the Endpoint that a fix adds. The address that most peers dial is not enough: it may be private to another
 * datacenter, or be a mistake that the fix would copy.
 */

import { tunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import { holds, type IpAddress, kindOfAddress, readAddress, showAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Mesh, MeshEnd, MeshPeer } from './mesh.ts'
import { diallersOf, formatEndpoint, hostOfEndpoint, inTunnelNetwork } from './mesh-facts.ts'
import { tightestBudget, writtenMtu } from './mesh-mtu.ts'
import { peerFor } from './mesh-routes.ts'
import {
  datacenterOfEnd,
  findPublicAlternative,
  isContainerBridge,
  sharePrivateNetwork,
  useOnlyPrivateNetwork,
} from './private-endpoints.ts'

/** The `host:port` at which `from` can dial `to`, or undefined if the files show none that is safe to use. */
export function chooseEndpoint(mesh: Mesh, from: MeshEnd, to: MeshEnd): string | undefined {
  const { listenPort } = to.file.interface
  for (const { host, peers } of listCandidates(mesh, from, to)) {
    const port = listenPort.kind === 'unknown' ? peers[0]?.endpoint?.port : knownValue(listenPort)
    // A port other than ListenPort is either forwarded or wrong, and the files do not say which.
    if (!port || peers.some(({ endpoint }) => endpoint!.port !== port)) continue
    if (isUsedForAnotherHost(mesh, { from, to }, host, port)) continue
    const address = readAddress(host)
    const isSafe = address
      ? isUsableAddress(mesh, from, to, address) && isReachable(mesh, { from, to }, address, peers)
      : acceptsHostName(from)
    if (isSafe) return formatEndpoint(host, port)
  }
  return undefined
}

interface Connection {
  readonly from: MeshEnd
  readonly to: MeshEnd
}

function isUsedForAnotherHost(mesh: Mesh, { from, to }: Connection, host: string, port: number): boolean {
  const peers = [...diallersOf(mesh).values()].flatMap(byHost => byHost.get(host) ?? [])
  return [...peers, ...from.peers].some(
    peer => peer.to !== to && peer.endpoint?.port === port && hostOfEndpoint(peer) === host,
  )
}

interface Candidate {
  readonly host: string
  /** The peers that already dial it. */
  readonly peers: readonly MeshPeer[]
}

/** Hosts that the caller's own datacenter dials come first, then the most used ones. */
function listCandidates(mesh: Mesh, from: MeshEnd, to: MeshEnd): readonly Candidate[] {
  const dialed = [...(diallersOf(mesh).get(to) ?? [])].map(([host, peers]) => ({ host, peers }))
  const localUse = ({ peers }: Candidate) => Number(isDialedFromDatacenterOf(from, peers))
  if (dialed.length > 0) return dialed.sort((a, b) => localUse(b) - localUse(a) || b.peers.length - a.peers.length)
  // The address that Cassandra broadcasts belongs inside the tunnel.
  const host = to.node?.declared.address?.value
  return host === undefined || host === knownValue(to.node!.addresses.effectiveBroadcast) ? [] : [{ host, peers: [] }]
}

function isDialedFromDatacenterOf(from: MeshEnd, peers: readonly MeshPeer[]): boolean {
  return peers.some(({ end }) => datacenterOfEnd(end) === datacenterOfEnd(from))
}

/** A host name makes the whole interface of a Cassandra node depend on DNS, so a fix never adds the first one. */
function acceptsHostName({ node, peers }: MeshEnd): boolean {
  return !node || peers.some(({ endpoint }) => endpoint?.form === 'name')
}

function isUsableAddress(mesh: Mesh, from: MeshEnd, to: MeshEnd, address: IpAddress): boolean {
  const kind = kindOfAddress(address)
  if ((kind !== 'public' && kind !== 'private') || isContainerBridge(address)) return false
  const isOwn = from.underlayAddresses.has(showAddress(address)) && !to.underlayAddresses.has(showAddress(address))
  const isRoutedIntoTunnel = peerFor(from, address)?.prefixes.some(
    ({ prefix }) => prefix.length > 1 && holds(prefix, address),
  )
  if (isOwn || isRoutedIntoTunnel || inTunnelNetwork(mesh, address)) return false
  return address.family === 4 || (fitsIpv6Header(mesh, from) && fitsIpv6Header(mesh, to))
}

function fitsIpv6Header(mesh: Mesh, end: MeshEnd): boolean {
  const budget = tightestBudget(mesh, end)
  return !budget || budget.outer === 6 || (writtenMtu(end) ?? 0) <= budget.underlay - tunnelOverhead(6)
}

function isReachable(mesh: Mesh, { from, to }: Connection, address: IpAddress, peers: readonly MeshPeer[]): boolean {
  if (datacenterOfEnd(from) === datacenterOfEnd(to)) return true
  if (kindOfAddress(address) === 'public') return !useOnlyPrivateNetwork(mesh, from, to)
  if (sharePrivateNetwork(mesh, from, to)) return true
  const trusted = peers.filter(peer => !findPublicAlternative(mesh, peer))
  return isDialedFromDatacenterOf(from, trusted)
}
