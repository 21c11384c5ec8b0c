/**
 * Who can send to whom, by following a packet from host to host as wg-quick routes it and WireGuard lets it in. The way
 * is fixed by the files: a loss takes ways away and never makes another.
 */
import type { ClusterSpec, InterfaceSpec, NodeSpec } from './described-cluster.ts'

interface Prefix {
  readonly bits: number
  readonly network: string
}

const binaryCache = new Map<string, string>()

/** An address as a text of binary digits, so that a prefix is a prefix. */
function toBinary(address: string): string {
  const digits = binaryCache.get(address) ?? computeBinary(address)
  binaryCache.set(address, digits)
  return digits
}

function computeBinary(address: string): string {
  if (!address.includes(':'))
    return address
      .split('.')
      .map(part => Number(part).toString(2).padStart(8, '0'))
      .join('')
  const [head, tail] = address.split('::').map(half => half.split(':').filter(part => part !== ''))
  const zeros = tail === undefined ? [] : Array(8 - head!.length - tail.length).fill('0')
  return [...head!, ...zeros, ...(tail ?? [])]
    .map(part => Number.parseInt(part, 16).toString(2).padStart(16, '0'))
    .join('')
}

function parsePrefix(text: string): Prefix {
  const [address, length] = text.split('/')
  const digits = toBinary(address!)
  const bits = length === undefined ? digits.length : Number(length)
  return { bits, network: digits.slice(0, bits) }
}

/** IPv4 and IPv6 never match each other. */
const covers = (prefix: string, address: string) =>
  prefix.includes(':') === address.includes(':') && toBinary(address).startsWith(parsePrefix(prefix).network)

/** The peer whose AllowedIPs hold the address: the longest prefix, and of equal ones the last in the file. */
function findPeerForAddress(iface: InterfaceSpec, address: string): string | undefined {
  let best: { readonly host: string; readonly bits: number } | undefined
  for (const { host, allowedIps } of iface.peers)
    for (const prefix of allowedIps)
      if (covers(prefix, address) && parsePrefix(prefix).bits >= (best?.bits ?? 0))
        best = { host, bits: parsePrefix(prefix).bits }
  return best?.host
}

/** Whether packets to the address enter the tunnel at all: the interface's own network, and what wg-quick adds. */
const isRouted = (iface: InterfaceSpec, address: string) =>
  covers(`${iface.address}/${iface.prefixLength}`, address) ||
  (!iface.tableOff && iface.peers.some(({ allowedIps }) => allowedIps.some(prefix => covers(prefix, address))))

/** Both list each other, and one of them knows where to send the first packet. */
function hasTunnel(a: InterfaceSpec, b: InterfaceSpec): boolean {
  const toB = a.peers.find(peer => peer.host === b.host)
  const toA = b.peers.find(peer => peer.host === a.host)
  return toA !== undefined && toB !== undefined && (toA.hasEndpoint || toB.hasEndpoint)
}

interface PacketPath {
  /** The hosts that a packet passes, both ends included. */
  readonly hosts: readonly string[]
  readonly tunnels: readonly string[]
}

/**
 * Follows a packet; undefined: it does not arrive. What a host without a WireGuard file does is not known, and it counts
 * as reachable. But the files of the others decide about their own packets: what enters an interface of theirs, by its
 * own network too, and belongs to no peer there is dropped, whoever it was for.
 */
function tracePacket(
  interfaces: ReadonlyMap<string, InterfaceSpec>,
  from: NodeSpec,
  to: NodeSpec,
): PacketPath | undefined {
  const hosts = [from.name]
  const tunnels: string[] = []
  while (hosts.at(-1) !== to.name) {
    const current = interfaces.get(hosts.at(-1)!)
    const arrived = { hosts: [...hosts, to.name], tunnels }
    if (!current) return arrived
    // Beside the tunnels nobody finds an address that a tunnel's interface carries.
    if (!isRouted(current, to.address)) return interfaces.has(to.name) ? undefined : arrived
    const peerHost = findPeerForAddress(current, to.address)
    if (peerHost === to.name && !interfaces.has(peerHost)) return arrived
    const next = interfaces.get(peerHost ?? '')
    if (!next || hosts.includes(next.host) || !hasTunnel(current, next)) return undefined
    if (findPeerForAddress(next, from.address) !== current.host) return undefined
    hosts.push(next.host)
    tunnels.push(formatTunnelName(current.host, next.host))
  }
  return { hosts, tunnels }
}

export const formatTunnelName = (a: string, b: string): string => [a, b].sort().join('/')

/** What must live for two nodes to talk. */
export interface ModelRoute {
  readonly hosts: ReadonlySet<string>
  readonly tunnels: ReadonlySet<string>
}

/** Both ways together, by the names of both nodes; undefined: they never talk. */
export type RouteLookup = (from: string, to: string) => ModelRoute | undefined

export function computeRoutes(cluster: ClusterSpec): RouteLookup {
  const interfaces = new Map(cluster.interfaces.map(iface => [iface.host, iface]))
  const routes = new Map<string, ModelRoute | undefined>()
  for (const a of cluster.nodes)
    for (const b of cluster.nodes) {
      const [outbound, inbound] = [tracePacket(interfaces, a, b), tracePacket(interfaces, b, a)]
      const route = outbound &&
        inbound && {
          hosts: new Set([...outbound.hosts, ...inbound.hosts]),
          tunnels: new Set([...outbound.tunnels, ...inbound.tunnels]),
        }
      routes.set(`${a.name} ${b.name}`, route)
    }
  return (from, to) => routes.get(`${from} ${to}`)
}

/** Tunnels that some pair of nodes needs. */
export function listUsedTunnels(cluster: ClusterSpec, getRoute: RouteLookup): readonly string[] {
  const tunnels = cluster.nodes.flatMap(a => cluster.nodes.flatMap(b => [...(getRoute(a.name, b.name)?.tunnels ?? [])]))
  return [...new Set(tunnels)].sort()
}

/** Hosts that forward between two others, be it in one direction only. */
export function listGateways({ interfaces: tunnelEnds, nodes }: ClusterSpec): readonly string[] {
  const interfaces = new Map(tunnelEnds.map(iface => [iface.host, iface]))
  const intermediateHosts = nodes.flatMap(a =>
    nodes.flatMap(b => (tracePacket(interfaces, a, b)?.hosts ?? []).slice(1, -1)),
  )
  return [...new Set(intermediateHosts)].sort()
}
