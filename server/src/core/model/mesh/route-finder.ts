/** Traces the route of a packet between two nodes of a mesh, hop by hop, following the AllowedIPs of each host. */

import { type GatewayChain, routeCodes } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import { type ForwardingTables, specialNextHops } from './forwarding-tables.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { canTunnelComeUp } from './mesh-routes.ts'
import type { NetworkNoteCollector } from './network-notes.ts'
import { findBlockedStoragePort, isInterfaceRejected } from './node-faults.ts'

/** The default TTL of Linux. A packet is dropped after this many hops. */
const maxHops = 64

export interface MeshRoutingContext {
  readonly mesh: Mesh
  readonly tables: ForwardingTables
  readonly attachments: readonly NodeNetworkAttachment[]
  readonly names: readonly string[]
  /** The hosts, by their index in the network. */
  readonly hosts: readonly (MeshHost | undefined)[]
  /** The multi-hop routes. Newly found ones are appended. */
  readonly chains: GatewayChain[]
  readonly notes: NetworkNoteCollector
}

/** Creates a function that returns the route between two nodes: a `route` constant, or an index into `chains`. */
export function createRouteFinder(context: MeshRoutingContext): (from: number, to: number) => number {
  const { attachments } = context
  const internChain = createChainInterner(context)
  const nextStep = createStepFunction(context)
  return (from, to) => {
    const source = attachments[from]!
    if (attachments[to]!.addressIndex < 0) return routeCodes.underlay
    const path = tracePath(source, current => nextStep(current, to, source.addressIndex))
    return typeof path === 'number' ? path : internChain(path)
  }
}

function tracePath(
  { host, gateway }: NodeNetworkAttachment,
  nextStep: (current: MeshHost) => HopResult,
): HostPath | number {
  const first = host ?? gateway
  if (!first) return routeCodes.underlay
  let current = first
  const via = host ? [] : [first]
  const tunnels = host ? [] : [false]
  for (let hops = 0; hops < maxHops; hops++) {
    const step = nextStep(current)
    if (step === 'there') return { via: via.slice(0, -1), tunnels }
    if (step === 'outside') return current === first ? routeCodes.underlay : { via, tunnels: [...tunnels, false] }
    if (step === 'lost' || via.includes(step)) return routeCodes.none
    current = step
    via.push(current)
    tunnels.push(true)
  }
  return routeCodes.none
}

/** Like a `GatewayChain`, but with hosts instead of their indexes. */
interface HostPath {
  readonly via: readonly MeshHost[]
  readonly tunnels: readonly boolean[]
}

/**
 * The next step of a packet at a host: it has arrived (`there`), is forwarded to another host, continues `outside` the
 * tunnels, or is dropped (`lost`).
 */
type HopResult = MeshHost | 'there' | 'outside' | 'lost'

function createStepFunction(
  context: MeshRoutingContext,
): (current: MeshHost, targetIndex: number, sourceAddress: number) => HopResult {
  const { tables, attachments, names, notes } = context
  const crossTunnel = createTunnelCrossing(context)
  return (current, targetIndex, sourceAddress) => {
    const target = attachments[targetIndex]!
    if (current === target.host) return 'there'
    // Another host has the same address, and keeps the packets that were intended for the node.
    if (tables.hostsByAddress.get(target.addressIndex)?.includes(current)) return target.host ? 'lost' : 'there'
    const next = tables.nextHops.get(current)![target.addressIndex]!
    if (next >= 0) return crossTunnel(tables.peers[next]!, sourceAddress, target)
    if (next === specialNextHops.dropped) return 'lost'
    if (next === specialNextHops.unknown) notes.add('unread-peers', current.name)
    else if (target.gateway && target.gateway !== current) notes.add('beside-tunnels', names[targetIndex]!)
    return 'outside'
  }
}

/**
 * Creates a function that sends a packet through a peer's tunnel. It succeeds if the tunnel comes up and the remote
 * interface accepts the source address.
 */
function createTunnelCrossing({
  mesh,
  tables,
  notes,
}: MeshRoutingContext): (peer: MeshPeer, sourceAddress: number, target: NodeNetworkAttachment) => HopResult {
  const misdirected = new Set(mesh.misdirectedPeers.map(({ peer }) => peer))
  const isDown = memoize((iface: MeshInterface) => isInterfaceRejected(mesh, iface))
  const isBlocked = memoize((iface: MeshInterface) => findBlockedStoragePort(mesh, iface) !== undefined)
  return (peer, sourceAddress, target) => {
    const { remote, reverse, iface } = peer
    if (!remote) {
      if (misdirected.has(peer)) return 'lost'
      notes.add('foreign-peers', iface.host.name)
      return 'outside'
    }
    if (isDown(remote) || !canTunnelComeUp(peer) || (remote.host === target.host && isBlocked(remote))) return 'lost'
    if (peer.matchedBy === 'likely') notes.add('likely-peers', iface.host.name)
    // The receiver's AllowedIPs must map the source address back to the sending peer.
    const isChecked = sourceAddress >= 0 && reverse && !reverse.section.allowedIpsUnknown
    return isChecked && tables.peers[tables.sourcePeers.get(remote)![sourceAddress]!] !== reverse ? 'lost' : remote.host
  }
}

/** Creates a function that interns paths, so that chains with the same hosts and tunnels have the same index. */
function createChainInterner({ hosts, chains }: MeshRoutingContext): (path: HostPath) => number {
  const hostIndexes = new Map(hosts.map((host, index) => [host, index]))
  const chainIndexes = new Map<string | number, number>()
  const base = 2 * hosts.length + 2
  return ({ via, tunnels }) => {
    if (via.length === 0) return tunnels[0] ? routeCodes.tunnel : routeCodes.underlay
    const steps = [...via.map((host, i) => 2 * hostIndexes.get(host)! + Number(tunnels[i])), Number(tunnels.at(-1))]
    const key = steps.length <= 4 ? steps.reduce((sum, step) => sum * base + step + 1, 0) : steps.join()
    let chainIndex = chainIndexes.get(key)
    if (chainIndex === undefined) {
      chainIndex = chains.push({ via: via.map(host => hostIndexes.get(host)!), tunnels }) - 1
      chainIndexes.set(key, chainIndex)
    }
    return chainIndex
  }
}

/** How a node is attached to the network. */
export interface NodeNetworkAttachment {
  readonly host: MeshHost | undefined
  /** The host that routes for a node without WireGuard files. */
  readonly gateway: MeshHost | undefined
  /** The index of the address at which other nodes connect to this one, or -1 if it is unknown. */
  readonly addressIndex: number
}
