/** The way of a packet from one node of a mesh to another: from host to host, as their AllowedIPs send it. */

import { type GatewayChain, routeKind } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memo.ts'
import { type ForwardingTables, nextHop } from './forwarding-tables.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { canTunnelComeUp } from './mesh-routes.ts'
import type { NetworkNoteCollector } from './network-notes.ts'
import { findBlockedStoragePort, isInterfaceRejected } from './node-faults.ts'

/** More hops than any real mesh has. */
const maxHops = 8

export interface RoutingContext {
  readonly mesh: Mesh
  readonly tables: ForwardingTables
  readonly attachments: readonly Place[]
  readonly names: readonly string[]
  /** Hosts by their number in the network. */
  readonly hosts: readonly (MeshHost | undefined)[]
  /** Ways over other hosts; new ones are put here. */
  readonly chains: GatewayChain[]
  readonly notes: NetworkNoteCollector
}

/** Answers with a `route`, or with the index of a chain. */
export function createRouteFinder(context: RoutingContext): (from: number, to: number) => number {
  const { attachments } = context
  const internChain = createChainInterner(context)
  const nextStep = createStepFunction(context)
  return (from, to) => {
    const source = attachments[from]!
    if (attachments[to]!.addressIndex < 0) return routeKind.underlay
    const path = tracePath(source, current => nextStep(current, to, source.addressIndex))
    return typeof path === 'number' ? path : internChain(path)
  }
}

function tracePath({ host, gateway }: Place, nextStep: (current: MeshHost) => HopResult): HostPath | number {
  const first = host ?? gateway
  if (!first) return routeKind.underlay
  let current = first
  const via = host ? [] : [first]
  const tunnels = host ? [] : [false]
  for (let hops = 0; hops < maxHops; hops++) {
    const step = nextStep(current)
    if (step === 'there') return { via: via.slice(0, -1), tunnels }
    if (step === 'outside') return current === first ? routeKind.underlay : { via, tunnels: [...tunnels, false] }
    if (step === 'lost' || via.includes(step)) return routeKind.none
    current = step
    via.push(current)
    tunnels.push(true)
  }
  return routeKind.none
}

/** As a `Chain`, by hosts. */
interface HostPath {
  readonly via: readonly MeshHost[]
  readonly tunnels: readonly boolean[]
}

/**
 * What becomes of a packet for a node at a host: it is `there`, goes on to another host, goes on `outside` of the
 * tunnels, or is `lost`.
 */
type HopResult = MeshHost | 'there' | 'outside' | 'lost'

function createStepFunction(
  context: RoutingContext,
): (current: MeshHost, targetIndex: number, sourceAddress: number) => HopResult {
  const { tables, attachments, names, notes } = context
  const crossTunnel = createTunnelCrossing(context)
  return (current, targetIndex, sourceAddress) => {
    const target = attachments[targetIndex]!
    if (current === target.host) return 'there'
    // Another host has the address, too, and keeps what was meant for the node.
    if (tables.hostsByAddress.get(target.addressIndex)?.includes(current)) return target.host ? 'lost' : 'there'
    const next = tables.nextHops.get(current)![target.addressIndex]!
    if (next >= 0) return crossTunnel(tables.peers[next]!, sourceAddress, target)
    if (next === nextHop.dropped) return 'lost'
    if (next === nextHop.unknown) notes.add('unread-peers', current.name)
    else if (target.gateway && target.gateway !== current) notes.add('beside-tunnels', names[targetIndex]!)
    return 'outside'
  }
}

/** Through the tunnel of a peer, if it comes up and its other end takes packets of the source. */
function createTunnelCrossing({
  mesh,
  tables,
  notes,
}: RoutingContext): (peer: MeshPeer, sourceAddress: number, target: Place) => HopResult {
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
    // The receiver's own AllowedIPs must send the source's address back to us.
    const isChecked = sourceAddress >= 0 && reverse && !reverse.section.allowedIpsUnknown
    return isChecked && tables.peers[tables.sourcePeers.get(remote)![sourceAddress]!] !== reverse ? 'lost' : remote.host
  }
}

/** Chains of the same hosts and tunnels have one number. */
function createChainInterner({ hosts, chains }: RoutingContext): (path: HostPath) => number {
  const hostIndexes = new Map(hosts.map((host, index) => [host, index]))
  const chainIndexes = new Map<string | number, number>()
  const base = 2 * hosts.length + 2
  return ({ via, tunnels }) => {
    if (via.length === 0) return tunnels[0] ? routeKind.tunnel : routeKind.underlay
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

/** A node's place in the network. */
export interface Place {
  readonly host: MeshHost | undefined
  /** The host that routes for a node without WireGuard files. */
  readonly gateway: MeshHost | undefined
  /** Number of the address at which others dial it; -1 when not known. */
  readonly addressIndex: number
}
