/**
 * Nodes that a network treats alike: exchanging two of a class changes no way between any nodes, so what holds for one
 * replica set holds for its like.
 */
import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import { listGateways, listUsedTunnels, type Network, routeKind } from './reachability.ts'
import { filterUsedRoutes, getDistinctRoutes, type RouteTable } from './routes.ts'

export interface RouteClasses {
  readonly network: Network
  /**
   * Class of each node; nodes of a class share their datacenter (and rack, where asked), and none routes on for others.
   */
  readonly classByNode: Int32Array
  /** Members of each class, token owners first, each ascending. */
  readonly members: readonly (readonly number[])[]
  readonly gateways: readonly number[]
  /** Number of different tunnels. */
  readonly tunnelCount: number
  /** Whether every pair of nodes has a tunnel of its own. */
  readonly isFullMesh: boolean
  /** By datacenter: whether its nodes and all others talk directly, over no third host. */
  readonly isDirect: readonly boolean[]
}

/** `byRack` keeps racks apart, for whoever loses racks. */
export const getRouteClasses = memoizeWithKey(
  (topology: ClusterTopology, network: Network, byRack: boolean = false): RouteClasses =>
    computeRouteClasses(topology, deduplicateChains(network), byRack),
  (topology, network, byRack = false) => [network, topology, byRack],
)

/** Chains of the same hosts and tunnels get the same number. */
function deduplicateChains(network: Network): Network {
  if (network.chains.length === 0) return network
  const firstIndexes = new Map<string, number>()
  const renumbered = network.chains.map((chain, index) => {
    const key = `${chain.via.join()} ${chain.tunnels.join()}`
    const firstIndex = firstIndexes.get(key) ?? index
    firstIndexes.set(key, firstIndex)
    return firstIndex
  })
  const { routes } = network
  return {
    ...network,
    routes: { ...routes, matrix: routes.matrix.map(route => (route >= 0 ? renumbered[route]! : route)) },
  }
}

function computeRouteClasses(topology: ClusterTopology, network: Network, byRack: boolean): RouteClasses {
  const nodeCount = topology.nodes.length
  const { routes } = network
  const gateways = listGateways(network)
  const gatewaySet = new Set(gateways)
  const classByNode = new Int32Array(nodeCount)
  const members: number[][] = []
  const representatives = new Map<string, number[]>()
  const areSymmetric = createSymmetryTest(routes)
  for (let node = 0; node < nodeCount; node++) {
    const { datacenter, rack, coordinates = true } = topology.nodes[node]!
    const key = JSON.stringify([datacenter, coordinates, byRack ? rack : ''])
    const candidates = representatives.get(key) ?? []
    representatives.set(key, candidates)
    const match = gatewaySet.has(node) ? undefined : candidates.find(other => areSymmetric(other, node))
    if (match !== undefined) {
      classByNode[node] = classByNode[match]!
      members[classByNode[match]!]!.push(node)
    } else {
      classByNode[node] = members.length
      members.push([node])
      if (!gatewaySet.has(node)) candidates.push(node)
    }
  }
  const owners = new Set(topology.ownersByDatacenter.flat())
  for (const nodes of members) nodes.sort((a, b) => Number(owners.has(b)) - Number(owners.has(a)) || a - b)
  return {
    network,
    classByNode,
    members,
    gateways,
    tunnelCount: countTunnels(network),
    isFullMesh: [...getDistinctRoutes(routes)].every(route => route === routeKind.tunnel),
    isDirect: findDirectDatacenters(topology, routes),
  }
}

/** By datacenter: whether its nodes and all others talk over no third host. */
function findDirectDatacenters(
  { nodesByDatacenter, datacenterByNode }: ClusterTopology,
  { groups, matrix }: RouteTable,
): readonly boolean[] {
  const isDirect = nodesByDatacenter.map(() => true)
  const isIndirect = new Uint8Array(groups.length)
  for (let from = 0, index = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++) {
      const route = matrix[index++]!
      if (route === routeKind.underlay || route === routeKind.tunnel || (from === to && groups[from]!.length < 2))
        continue
      isIndirect[from] = isIndirect[to] = 1
    }
  for (const [group, nodes] of groups.entries())
    if (isIndirect[group]) for (const node of nodes) isDirect[datacenterByNode[node]!] = false
  return isDirect
}

/** Whether exchanging two nodes changes no way. */
function createSymmetryTest({ groupByNode, groups, matrix }: RouteTable): (a: number, b: number) => boolean {
  const count = groups.length
  return (a, b) => {
    const [groupA, groupB] = [groupByNode[a]!, groupByNode[b]!]
    if (groupA === groupB) return true
    if (matrix[groupA * count + groupB] !== matrix[groupB * count + groupA]) return false
    // Asked for nearly every two nodes of a rack: an entry for each group would be gigabytes.
    for (let third = 0; third < count; third++) {
      if (groups[third]!.length === Number(third === groupA) + Number(third === groupB)) continue
      if (matrix[groupA * count + third] !== matrix[groupB * count + third]) return false
      if (matrix[third * count + groupA] !== matrix[third * count + groupB]) return false
    }
    return true
  }
}

function countTunnels(network: Network): number {
  const { groupByNode, groups, matrix } = network.routes
  let count = 0
  if ([...getDistinctRoutes(network.routes)].some(route => route >= 0)) return listUsedTunnels(network).length
  for (const { from, to } of filterUsedRoutes(network.routes, route => route === routeKind.tunnel)) {
    const [a, b] = [groupByNode[from[0]!]!, groupByNode[to[0]!]!]
    // A tunnel that both ends use is counted from one of them.
    if (a === b) count += (from.length * (from.length - 1)) / 2
    else if (a < b || matrix[b * groups.length + a] !== routeKind.tunnel) count += from.length * to.length
  }
  return count
}
