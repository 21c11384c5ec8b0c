/** Broken routes: which of them the files prove, and which pairs of nodes they separate. */

import { routeCodes } from '../../analysis/network/reachability.ts'
import { createRouteTableFromNodeGroups, type NodeRouteTable } from '../../analysis/network/route-table.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { isGuessed } from '../../source/basis.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import { findAllowedRoute, getPeerHost } from './host-graph.ts'
import type { Mesh, MeshHost } from './mesh.ts'
import { isInTunnelNetwork } from './mesh-queries.ts'
import type { NetworkNoteCollector } from './network-notes.ts'
import { type BrokenPair, findRouteFaults, type RouteEnd, type RouteFault } from './route-faults.ts'
import { isBrokenRoute, listPossibleGateways, type NodeNetworkAttachment, strayRoute } from './route-finder.ts'

/** A group of a route table, without the nodes that their own configuration cuts off. */
export interface NodeGroup extends NodeNetworkAttachment {
  readonly nodes: readonly Node[]
}

/** Counts a route as working if another link may carry it, or if it is broken only for an inferred gateway. */
export function assumeUnprovenRoutes(
  traced: NodeRouteTable,
  groups: readonly NodeGroup[],
  notes: NetworkNoteCollector,
): NodeRouteTable {
  if (!groups.some(({ site }) => site)) return traced
  const getRoute = (from: number, to: number): number => traced.matrix[from * groups.length + to]!
  return createRouteTableFromNodeGroups(traced.groups, (from, to) => {
    const route = getRoute(from, to)
    const isInferred = isGuessed(groups[from]!.site) || isGuessed(groups[to]!.site)
    if (route !== strayRoute) return route === routeCodes.none && isInferred ? routeCodes.underlay : route
    if (getRoute(to, from) === routeCodes.none && !isInferred) return routeCodes.none
    for (const { name } of groups[to]!.nodes) notes.add('beside-tunnels', name)
    return routeCodes.underlay
  })
}

/** Cuts the routes that `assumeUnprovenRoutes` let pass, unless the files show that they need no tunnel. */
export function cutUnprovenRoutes(
  groups: readonly NodeGroup[],
  { traced, assumed }: { readonly traced: NodeRouteTable; readonly assumed: NodeRouteTable },
  faults: readonly RouteFault[],
): NodeRouteTable {
  const matrix = assumed.matrix.map((route, index) =>
    traced.matrix[index] === routeCodes.none ? routeCodes.none : route,
  )
  const groupByNodes = new Map(groups.map(({ nodes }, index) => [nodes, index]))
  const listBrokenRoutes = ({ sources, targets, kind }: RouteFault): readonly number[] =>
    [...sources].flatMap(source =>
      [...targets].flatMap(target => {
        const [a, b] = [groupByNodes.get(source.nodes)!, groupByNodes.get(target.nodes)!]
        const indexes = [a * groups.length + b, b * groups.length + a]
        return kind === 'loop' || indexes.some(index => isBrokenRoute(traced.matrix[index]!)) ? indexes : []
      }),
    )

  // The overruled faults come first, so that another fault of the same route still cuts it.
  for (const fault of faults.toSorted((a, b) => Number(!a.isOverruled) - Number(!b.isOverruled)))
    for (const index of listBrokenRoutes(fault))
      matrix[index] = fault.isOverruled ? assumed.matrix[index]! : routeCodes.none
  return { ...assumed, matrix }
}

export function explainBrokenRoutes(
  cluster: Cluster,
  groups: readonly NodeGroup[],
  traced: NodeRouteTable,
  assumed: NodeRouteTable,
): readonly RouteFault[] {
  const mesh = cluster.mesh!
  const hasRoute = ({ matrix }: NodeRouteTable, a: number, b: number, route: number): boolean =>
    matrix[a * groups.length + b] === route || matrix[b * groups.length + a] === route
  // Sorted by address, so that the result does not depend on the order of folders.
  const ends = groups
    .flatMap((group, index) =>
      (group.host ? [group.host] : listPossibleGateways(group)).flatMap(host => {
        const end = findRouteEnd(mesh, toRouteEnd(group, host), groups)
        return end ? { ...end, index } : []
      }),
    )
    .sort((a, b) => compareAscending(a.address.bits, b.address.bits))
  function* listPairs(): Generator<BrokenPair> {
    for (const [position, a] of ends.entries())
      for (const b of ends.slice(position + 1))
        if (hasRoute(traced, a.index, b.index, routeCodes.none) || hasRoute(traced, a.index, b.index, strayRoute))
          yield { a, b, isProven: hasRoute(assumed, a.index, b.index, routeCodes.none) }
  }
  return [
    ...findRouteFaults({ mesh, ...omitUndefined({ formerGateways: cluster.formerGateways }) }, ends, listPairs()),
    ...groups.flatMap(group => findLoop(mesh, group, groups) ?? []),
  ].map(fault => (isHostOverruled(mesh, fault.host) ? { ...fault, isOverruled: true } : fault))
}

export const isHostOverruled = ({ overruled }: Mesh, host: MeshHost): boolean =>
  overruled !== undefined && host.interfaces.some(({ peers }) => peers.some(peer => overruled.has(peer)))

function toRouteEnd({ nodes, site }: NodeGroup, host: MeshHost | undefined): RouteEnd | undefined {
  const address = nodes[0] && findInternodeAddress(nodes[0])
  return host && address && { nodes, address, host, site }
}

/** A node may have WireGuard for another purpose. It is an end only if the mesh carries its internode address. */
function findRouteEnd(mesh: Mesh, end: RouteEnd | undefined, groups: readonly NodeGroup[]): RouteEnd | undefined {
  if (!end || end.site || isInTunnelNetwork(mesh, end.address)) return end
  if (groups.some(({ gateway }) => gateway === end.host)) return end
  return mesh.hosts.some(host => findAllowedRoute(host, end.address)?.peer.remote?.host === end.host) ? end : undefined
}

/** Finds two gateways that route a LAN to each other, so that it is unknown which of them has it. */
function findLoop(mesh: Mesh, group: NodeGroup, groups: readonly NodeGroup[]): RouteFault | undefined {
  const route = group.gateway ? undefined : group.site?.ownRoute
  const target = route && toRouteEnd(group, route.peer.iface.host)
  if (!target) return undefined
  const next = getPeerHost(mesh, route.peer)
  const sources = new Set(groups.flatMap(other => (other !== group && toRouteEnd(other, next)) || []))
  return {
    kind: 'loop',
    host: target.host,
    next,
    sources,
    targets: new Set([target]),
    isProven: false,
    isDirect: false,
  }
}
