/**
 * Route classes: equivalence classes of nodes that the network treats identically.
 *
 * Swapping two nodes of a class changes no route, so a result for one replica set also holds for all symmetric ones.
 */
import { memoizeWithKey } from '../../cache/memoize.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import { listGateways, listUsedTunnels, type NetworkModel, routeCodes } from './reachability.ts'
import { filterUsedGroupRoutes, getDistinctRoutes, type NodeRouteTable } from './route-table.ts'

export interface RouteEquivalenceClasses {
  readonly network: NetworkModel
  /**
   * The class of each node. The nodes of a class share a datacenter and, if requested, a rack. Either all of them
   * accept clients, or none does. A node that forwards traffic is alone in its class.
   */
  readonly classByNode: Int32Array
  /** The nodes of each class: token owners first, then the others, each in ascending order. */
  readonly members: readonly (readonly number[])[]
  readonly gateways: readonly number[]
  /** The number of distinct tunnels. */
  readonly tunnelCount: number
}

/**
 * Returns the route classes of a network. `byRack` puts different racks in different classes, as rack failures require.
 */
export const getNodeRouteClasses = memoizeWithKey(
  (topology: ClusterTopology, network: NetworkModel, byRack: boolean = false): RouteEquivalenceClasses =>
    computeRouteClasses(topology, deduplicateChains(network), byRack),
  (topology, network, byRack = false) => [network, topology, byRack],
)

/** Gives identical gateway chains the same index. */
function deduplicateChains(network: NetworkModel): NetworkModel {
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

function computeRouteClasses(
  topology: ClusterTopology,
  network: NetworkModel,
  byRack: boolean,
): RouteEquivalenceClasses {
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
    // A node that accepts no clients cannot take the place of a coordinator, even if it has the same routes.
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
  }
}

/** Returns a test for whether swapping two nodes leaves all routes unchanged. */
function createSymmetryTest({ groupByNode, groups, matrix }: NodeRouteTable): (a: number, b: number) => boolean {
  const count = groups.length
  return (a, b) => {
    const [groupA, groupB] = [groupByNode[a]!, groupByNode[b]!]
    if (groupA === groupB) return true
    if (matrix[groupA * count + groupB] !== matrix[groupB * count + groupA]) return false
    // Compare in place. This runs for nearly every pair of nodes in a rack, and an entry per group would allocate
    // gigabytes.
    for (let third = 0; third < count; third++) {
      if (groups[third]!.length === Number(third === groupA) + Number(third === groupB)) continue
      if (matrix[groupA * count + third] !== matrix[groupB * count + third]) return false
      if (matrix[third * count + groupA] !== matrix[third * count + groupB]) return false
    }
    return true
  }
}

function countTunnels(network: NetworkModel): number {
  const { groupByNode, groups, matrix } = network.routes
  let count = 0
  if ([...getDistinctRoutes(network.routes)].some(route => route >= 0)) return listUsedTunnels(network).length
  for (const { from, to } of filterUsedGroupRoutes(network.routes, route => route === routeCodes.tunnel)) {
    const [a, b] = [groupByNode[from[0]!]!, groupByNode[to[0]!]!]
    // A tunnel that is used in both directions is counted once.
    if (a === b) count += (from.length * (from.length - 1)) / 2
    else if (a < b || matrix[b * groups.length + a] !== routeCodes.tunnel) count += from.length * to.length
  }
  return count
}
