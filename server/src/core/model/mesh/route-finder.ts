/** Traces the route of a packet between two nodes of a mesh, hop by hop, following the AllowedIPs of each host. */

import { type GatewayChain, routeCodes } from '../../analysis/network/reachability.ts'
import type { NodeRouteTable } from '../../analysis/network/route-table.ts'
import { createRouteTableFromNodeGroups } from '../../analysis/network/route-table.ts'
import { memoize } from '../../cache/memoize.ts'
import { type ForwardingTables, specialNextHops } from './forwarding-tables.ts'
import { assessTunnel } from './handshakes.ts'
import { getPeerHost, getPeersByHost, isExternalHost } from './host-graph.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { hasUnknownAllowedIps } from './mesh-queries.ts'
import { isRoutedDynamically } from './mesh-routes.ts'
import type { NetworkNoteCollector } from './network-notes.ts'
import { findBlockedStoragePort, isInterfaceDown } from './node-faults.ts'
import { overridesLan, type SitePlacement } from './site-gateways.ts'

/** The default TTL of Linux. A packet is dropped after this many hops. */
const maxHops = 64

export interface MeshRoutingContext {
  readonly mesh: Mesh
  readonly tables: ForwardingTables
  readonly attachments: readonly NodeNetworkAttachment[]
  /** The hosts, by their index in the network. Gateways without files are appended when a route uses them. */
  readonly hosts: (MeshHost | undefined)[]
  /** The multi-hop routes. Newly found ones are appended. */
  readonly chains: GatewayChain[]
  readonly notes: NetworkNoteCollector
  /** Selects the sections whose tunnel is taken to carry nothing. */
  readonly isCut?: (peer: MeshPeer) => boolean
}

/** The route of a packet that leaves the tunnels before it is at its site. Only another link could deliver it. */
export const strayRoute = -4

/** Creates a lookup of the route between two nodes: a route code, `strayRoute` or an index into `chains`. */
export function createRouteFinder(context: MeshRoutingContext): (from: number, to: number) => number {
  const { attachments } = context
  const internChain = createChainInterner(context)
  const nextStep = createStepFunction(context)
  const withStandby = new Set([...context.mesh.standbys.values()].map(({ host }) => host))
  return (from, to) => {
    const [source, target] = [attachments[from]!, attachments[to]!]
    const firsts = source.host ? [source.host] : listPossibleGateways(source)
    if (target.addressIndex < 0 || firsts.length === 0 || firsts[0] === (target.host ?? target.gateway))
      return routeCodes.underlay
    const paths = firsts.map(first =>
      tracePath(first, !source.host, current => nextStep(current, target, source.addressIndex)),
    )
    const path = paths[0]!
    // Of several gateways, any that works may be the one in use.
    if (paths.length > 1) return paths.every(isBrokenRoute) ? (path as number) : routeCodes.underlay
    if (typeof path === 'number') return path
    const redundant = path.via.filter(host => withStandby.has(host))
    for (const { name } of redundant) context.notes.add('standby-gateways', name)
    return internChain(redundant.reduce(bypassHost, path))
  }
}

/** Traces one route between each two classes of equivalent nodes. */
export function traceRoutes(
  classes: readonly (readonly number[])[],
  findRoute: (from: number, to: number) => number,
): NodeRouteTable {
  return createRouteTableFromNodeGroups(classes, (from, to) => {
    const target = from === to ? classes[to]![1] : classes[to]![0]
    return target === undefined ? routeCodes.underlay : findRoute(classes[from]![0]!, target)
  })
}

export const isBrokenRoute = (route: HostPath | number): boolean => route === routeCodes.none || route === strayRoute

/** Lists the gateways that a node may use. Two that route its LAN to each other are a fault instead. */
export function listPossibleGateways({ gateway, site }: NodeNetworkAttachment): readonly MeshHost[] {
  if (gateway) return [gateway]
  return site && !site.ownRoute ? site.gateways : []
}

/** Takes a gateway and its tunnels out of a path, because their failure need not break it. */
function bypassHost({ via, tunnels }: HostPath, host: MeshHost): HostPath {
  const index = via.indexOf(host)
  return { via: via.toSpliced(index, 1), tunnels: tunnels.toSpliced(index, 2, false) }
}

function tracePath(first: MeshHost, isGateway: boolean, nextStep: (current: MeshHost) => HopResult): HostPath | number {
  let current = first
  const via = isGateway ? [first] : []
  const tunnels = isGateway ? [false] : []
  for (let hops = 0; hops < maxHops; hops++) {
    const step = nextStep(current)
    if (step === 'there') return { via: via.slice(0, -1), tunnels }
    if (step === 'stray') return strayRoute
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
 * tunnels, leaves them too early (`stray`), or is dropped (`lost`).
 */
type HopResult = MeshHost | 'there' | 'outside' | 'stray' | 'lost'

function createStepFunction(
  context: MeshRoutingContext,
): (current: MeshHost, target: NodeNetworkAttachment, sourceAddress: number) => HopResult {
  const { mesh, tables, notes } = context
  const crossTunnel = createTunnelCrossing(context)
  const isDynamic = memoize(({ node, interfaces }: MeshHost) => !node && interfaces.some(isRoutedDynamically))
  const isUnread = memoize(({ interfaces }: MeshHost) => hasUnknownAllowedIps(interfaces))
  const hasNoTunnel = memoize(({ interfaces }: MeshHost) => interfaces.every(iface => isInterfaceDown(mesh, iface)))
  const leaveUnread = ({ name }: MeshHost): HopResult => {
    notes.add('unread-peers', name)
    return 'outside'
  }

  /** Decides on a packet that no route sends into a tunnel. */
  const leaveTunnels = (current: MeshHost, target: NodeNetworkAttachment): HopResult => {
    if (listPossibleGateways(target).length === 0) return 'outside'
    // The target is behind a gateway. The packet is lost if the interface that allows its address is down, and strays
    // if no route was ever meant for it.
    const allowing = current.interfaces.filter(iface => tables.sourcePeers.get(iface)![target.addressIndex]! >= 0)
    if (allowing.some(iface => isInterfaceDown(mesh, iface))) return 'lost'
    if (hasNoTunnel(current)) return isUnread(current) ? 'lost' : 'stray'
    return isUnread(current) || isDynamic(current) ? leaveUnread(current) : 'stray'
  }

  const forward = (current: MeshHost, target: NodeNetworkAttachment, sourceAddress: number): HopResult => {
    const next = tables.nextHops.get(current)![target.addressIndex]!
    if (next === specialNextHops.dropped) return 'lost'
    if (next === specialNextHops.underlay) return leaveTunnels(current, target)
    if (next === specialNextHops.unknown || (target.site && isDynamic(current))) return leaveUnread(current)
    return crossTunnel(tables.peers[next]!, sourceAddress, target)
  }

  return (current, target, sourceAddress) => {
    if (current === target.host) return 'there'
    if (target.site?.gateways.includes(current)) return arriveAtSite(target.site)
    if (isExternalHost(current)) return leaveExternalHost(context, current, target, sourceAddress)
    // Another host has the same address, and keeps the packets that were intended for the node.
    if (tables.hostsByAddress.get(target.addressIndex)?.includes(current)) return target.host ? 'lost' : 'there'
    return forward(current, target, sourceAddress)
  }
}

function arriveAtSite({ ownRoute }: SitePlacement): HopResult {
  if (!ownRoute) return 'outside'
  return overridesLan(ownRoute) ? 'lost' : 'stray'
}

/** A peer without files may be the target itself, unless the target is behind it or lists it too. */
function findExternalGateway(mesh: Mesh, peer: MeshPeer, target: NodeNetworkAttachment): MeshHost | undefined {
  const [host, last] = [getPeerHost(mesh, peer), target.host ?? target.gateway]
  return last && (last === host || getPeersByHost(mesh, last).has(host)) ? host : undefined
}

/** A host without files is assumed to forward to the hosts that list it. Their own AllowedIPs still apply. */
function leaveExternalHost(
  { mesh, tables }: MeshRoutingContext,
  current: MeshHost,
  target: NodeNetworkAttachment,
  sourceAddress: number,
): HopResult {
  const last = target.host ?? target.gateway
  const peers = last && getPeersByHost(mesh, last).get(current)
  if (!peers) return 'outside'
  return peers.some(peer => acceptsSource(tables, peer, sourceAddress)) ? last : 'lost'
}

/** The receiver's AllowedIPs must map the source address back to the sending peer. */
function acceptsSource(tables: ForwardingTables, peer: MeshPeer, sourceAddress: number): boolean {
  return (
    sourceAddress < 0 ||
    peer.section.allowedIpsUnknown ||
    tables.peers[tables.sourcePeers.get(peer.iface)![sourceAddress]!] === peer
  )
}

/**
 * Creates a function that sends a packet through a peer's tunnel. It succeeds if the tunnel comes up and the remote
 * interface accepts the source address.
 */
function createTunnelCrossing({
  mesh,
  tables,
  notes,
  isCut,
}: MeshRoutingContext): (peer: MeshPeer, sourceAddress: number, target: NodeNetworkAttachment) => HopResult {
  const misdirected = new Set(mesh.misdirectedPeers.map(({ peer }) => peer))
  const isDown = memoize((iface: MeshInterface) => isInterfaceDown(mesh, iface))
  const isBlocked = memoize((iface: MeshInterface) => findBlockedStoragePort(mesh, iface) !== undefined)
  const isDead = (peer: MeshPeer): boolean =>
    (peer.remote ? isDown(peer.remote) : misdirected.has(peer)) || assessTunnel(mesh, peer) === 'fails'
  return (peer, sourceAddress, target) => {
    const { remote, reverse, iface } = peer
    if (isDead(peer)) return 'lost'
    if (!remote) {
      if (isCut?.(peer)) return 'lost'
      notes.add('foreign-peers', iface.host.name)
      return findExternalGateway(mesh, peer, target) ?? 'outside'
    }
    if ((remote.host === target.host && isBlocked(remote)) || isCut?.(peer)) return 'lost'
    if (peer.matchedBy === 'likely') notes.add('likely-peers', iface.host.name)
    const isAccepted = reverse
      ? acceptsSource(tables, reverse, sourceAddress)
      : remote.file.linesMayBeElsewhere ||
        remote.peers.some(other => !other.remote && acceptsSource(tables, other, sourceAddress))
    return isAccepted ? remote.host : 'lost'
  }
}

/** Creates a function that interns paths, so that chains with the same hosts and tunnels have the same index. */
function createChainInterner({ hosts, chains, tables }: MeshRoutingContext): (path: HostPath) => number {
  const hostIndexes = new Map(hosts.map((host, index) => [host, index]))
  const chainIndexes = new Map<string | number, number>()
  const base = 2 * (hosts.length + tables.peers.length) + 2
  return ({ via, tunnels }) => {
    if (via.length === 0) return tunnels[0] ? routeCodes.tunnel : routeCodes.underlay
    for (const host of via) if (!hostIndexes.has(host)) hostIndexes.set(host, hosts.push(host) - 1)
    const steps = [...via.map((host, i) => 2 * hostIndexes.get(host)! + Number(tunnels[i])), Number(tunnels.at(-1))]
    const key =
      base ** steps.length <= Number.MAX_SAFE_INTEGER
        ? steps.reduce((sum, step) => sum * base + step + 1, 0)
        : steps.join()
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
  readonly site: SitePlacement | undefined
  /** The index of the address at which other nodes connect to this one, or -1 if it is unknown. */
  readonly addressIndex: number
}
