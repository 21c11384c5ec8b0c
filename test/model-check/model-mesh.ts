/**
 * Reference model: computes reachability by tracing a packet from host to host, as wg-quick routes it and WireGuard
 * filters it. The files fix each route, so a failure can remove routes but never creates one.
 */
import type { ClusterSpec, InterfaceSpec, NodeSpec } from './cluster-spec.ts'

interface Prefix {
  readonly bits: number
  readonly network: string
}

const binaryCache = new Map<string, string>()

/** Converts an address to a string of binary digits, so that a network prefix is a string prefix. */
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

/**
 * Finds the peer whose AllowedIPs contain the address. The longest prefix wins, and among equal prefixes the last one
 * in the file.
 */
function findPeerForAddress(iface: InterfaceSpec, address: string): string | undefined {
  let best: { readonly host: string; readonly bits: number } | undefined
  for (const { host, allowedIps } of iface.peers)
    for (const prefix of allowedIps)
      if (covers(prefix, address) && parsePrefix(prefix).bits >= (best?.bits ?? 0))
        best = { host, bits: parsePrefix(prefix).bits }
  return best?.host
}

/**
 * Checks whether packets to the address are routed to the interface, by its own network or by a route that wg-quick
 * adds.
 */
const isRouted = (iface: InterfaceSpec, address: string) =>
  covers(`${iface.address}/${iface.prefixLength}`, address) ||
  (!iface.tableOff && iface.peers.some(({ allowedIps }) => allowedIps.some(prefix => covers(prefix, address))))

/** Checks that both interfaces list each other and that at least one has an endpoint for the first packet. */
function hasTunnel(a: InterfaceSpec, b: InterfaceSpec): boolean {
  const toB = a.peers.find(peer => peer.host === b.host)
  const toA = b.peers.find(peer => peer.host === a.host)
  return toA !== undefined && toB !== undefined && (toA.hasEndpoint || toB.hasEndpoint)
}

interface PacketPath {
  /** The hosts that a packet passes through, including the source and the destination. */
  readonly hosts: readonly string[]
  readonly tunnels: readonly string[]
}

/**
 * Traces a packet, and returns undefined if it does not arrive. The behavior of a host without a WireGuard file is
 * unknown, so it counts as reachable. The files of the other hosts still apply to their own packets: a packet that is
 * routed to an interface, even by the interface's own network, and matches no peer is dropped, whatever its
 * destination.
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
    // The address of a tunnel interface is not reachable outside the tunnels.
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

/** The hosts and tunnels that must be up for two nodes to communicate. */
export interface ModelRoute {
  readonly hosts: ReadonlySet<string>
  readonly tunnels: ReadonlySet<string>
}

/**
 * Returns the union of the paths in both directions between two named nodes, or undefined if they can never
 * communicate.
 */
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

/** Lists the tunnels that some pair of nodes needs. */
export function listUsedTunnels(cluster: ClusterSpec, getRoute: RouteLookup): readonly string[] {
  const tunnels = cluster.nodes.flatMap(a => cluster.nodes.flatMap(b => [...(getRoute(a.name, b.name)?.tunnels ?? [])]))
  return [...new Set(tunnels)].sort()
}

/** Lists the hosts that forward packets between two nodes in at least one direction. */
export function listGateways({ interfaces: tunnelEnds, nodes }: ClusterSpec): readonly string[] {
  const interfaces = new Map(tunnelEnds.map(iface => [iface.host, iface]))
  const intermediateHosts = nodes.flatMap(a =>
    nodes.flatMap(b => (tracePacket(interfaces, a, b)?.hosts ?? []).slice(1, -1)),
  )
  return [...new Set(intermediateHosts)].sort()
}
