/** Finds the routes that may or may not work. A request that needs one of them is unknown. */

import { type RouteDoubt, routeCodes } from '../../analysis/network/reachability.ts'
import type { NodeRouteTable } from '../../analysis/network/route-table.ts'
import { memoize } from '../../cache/memoize.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import { getNodeDatacenter } from '../node/node.ts'
import { assessTunnel, findEndpointProblem } from './handshakes.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { findOversizedMtu } from './mesh-mtu.ts'
import { isInterfaceRejected } from './node-faults.ts'
import { createRouteFinder, type MeshRoutingContext, traceRoutes } from './route-finder.ts'
import { hasSameRoutes } from './standby-gateways.ts'

/** `proven` lacks the routes of `assumed` that are broken unless the sites have another link or other gateways. */
export function listRouteDoubts(
  context: MeshRoutingContext,
  isOneDatacenter: boolean,
  { assumed, proven }: { readonly assumed: NodeRouteTable; readonly proven: NodeRouteTable },
): readonly RouteDoubt[] {
  const { mesh } = context
  const confirmed = cutTunnels(context, proven, createUncertaintyTest(mesh)).routes
  const { routes, crossed } = cutTunnels(context, confirmed, peer => isOversized(mesh, peer, isOneDatacenter))
  const doubts: RouteDoubt[] = differ(assumed, confirmed) ? [{ kind: 'unconfirmed', routes: confirmed }] : []
  if (!differ(confirmed, routes)) return doubts
  const sizes = crossed.map(peer => findOversizedMtu(mesh, peer)!)
  const hosts = unique(crossed.map(({ iface }) => iface.host.name)).sort(compareNaturally)
  const { mtu, maxMtu } = keepBest(sizes, size => size.mtu - size.maxMtu)[0]!
  return [...doubts, { kind: 'oversized', routes, hosts, mtu, maxMtu }]
}

/**
 * The MTU of a network is that of its narrowest path, which is taken to be between datacenters. Within one, a tunnel
 * counts only if foretell.yaml states an MTU that can be about no other path.
 */
function isOversized(mesh: Mesh, peer: MeshPeer, isOneDatacenter: boolean): boolean {
  const oversized = findOversizedMtu(mesh, peer)
  if (!oversized) return false
  const [local, remote] = [peer.iface, peer.remote].map(end => end?.node && getNodeDatacenter(end.node))
  return local === undefined || local !== remote || (isOneDatacenter && oversized.isConfigured)
}

const differ = (a: NodeRouteTable, b: NodeRouteTable): boolean =>
  a.matrix !== b.matrix && a.matrix.some((route, index) => route !== b.matrix[index])

/**
 * Creates a test for a tunnel that may not come up. With an Endpoint inside the tunnel, it works only if the peer calls
 * first, from another address. A key that was left out may be filled in, and a faulty standby may never take over.
 */
function createUncertaintyTest(mesh: Mesh): (peer: MeshPeer) => boolean {
  const isUncertain = memoize(
    (iface: MeshInterface): boolean =>
      isInterfaceRejected(mesh, iface) ||
      [...mesh.standbys].some(
        ([standby, active]) =>
          active === iface && (isInterfaceRejected(mesh, standby) || !hasSameRoutes(standby, active)),
      ),
  )
  const isOverruled = (peer: MeshPeer): boolean => [peer, peer.reverse].some(end => end && mesh.overruled?.has(end))
  return peer =>
    !isOverruled(peer) &&
    (isUncertain(peer.iface) ||
      assessTunnel(mesh, peer) === 'uncertain' ||
      findEndpointProblem(peer)?.kind === 'inside-tunnel')
}

/** Removes the routes that use a selected section, and lists the sections that some route has reached. */
function cutTunnels(
  context: MeshRoutingContext,
  table: NodeRouteTable,
  isSelected: (peer: MeshPeer) => boolean,
): { readonly routes: NodeRouteTable; readonly crossed: readonly MeshPeer[] } {
  const selected = new Set(context.tables.peers.filter(isSelected))
  if (selected.size === 0) return { routes: table, crossed: [] }
  const crossed = new Set<MeshPeer>()
  const isCut = (peer: MeshPeer): boolean => selected.has(peer) && Boolean(crossed.add(peer))
  const { matrix } = traceRoutes(table.groups, createRouteFinder({ ...context, isCut }))
  const remaining = table.matrix.map((route, index) => (matrix[index] === routeCodes.none ? routeCodes.none : route))
  return { routes: { ...table, matrix: remaining }, crossed: [...crossed] }
}
