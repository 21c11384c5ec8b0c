/**
 * Nodes that a network treats alike: exchanging two of a class changes no way between any nodes, so what holds for one
 * replica set holds for its like.
 */
import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import { gatewaysOf, type Network, route, tunnelsOf } from './reachability.ts'
import { type Routes, usedWays, waysTaken } from './routes.ts'

export interface RouteClasses {
  readonly network: Network
  /**
   * Class of each node; nodes of a class share their datacenter (and rack, where asked), and none routes on for others.
   */
  readonly classOf: Int32Array
  /** Members of each class, token owners first, each ascending. */
  readonly members: readonly (readonly number[])[]
  readonly gateways: readonly number[]
  /** Number of different tunnels. */
  readonly tunnels: number
  /** Whether every pair of nodes has a tunnel of its own. */
  readonly mesh: boolean
  /** By datacenter: whether its nodes and all others talk directly, over no third host. */
  readonly direct: readonly boolean[]
}

/** `byRack` keeps racks apart, for whoever loses racks. */
export const routeClasses = memoizeWithKey(
  (shape: ClusterShape, network: Network, byRack: boolean = false): RouteClasses =>
    classesOf(shape, withOneNumberPerChain(network), byRack),
  (shape, network, byRack = false) => [network, shape, byRack],
)

/** Chains of the same hosts and tunnels get the same number. */
function withOneNumberPerChain(network: Network): Network {
  if (network.chains.length === 0) return network
  const first = new Map<string, number>()
  const renumbered = network.chains.map((chain, index) => {
    const key = `${chain.via.join()} ${chain.tunnels.join()}`
    const number = first.get(key) ?? index
    first.set(key, number)
    return number
  })
  const { routes } = network
  return { ...network, routes: { ...routes, ways: routes.ways.map(way => (way >= 0 ? renumbered[way]! : way)) } }
}

function classesOf(shape: ClusterShape, network: Network, byRack: boolean): RouteClasses {
  const size = shape.nodes.length
  const { routes } = network
  const gateways = gatewaysOf(network)
  const routesOn = new Set(gateways)
  const classOf = new Int32Array(size)
  const members: number[][] = []
  const representatives = new Map<string, number[]>()
  const alike = alikeIn(routes)
  for (let node = 0; node < size; node++) {
    const { datacenter, rack, coordinates = true } = shape.nodes[node]!
    const key = JSON.stringify([datacenter, coordinates, byRack ? rack : ''])
    const candidates = representatives.get(key) ?? []
    representatives.set(key, candidates)
    const like = routesOn.has(node) ? undefined : candidates.find(other => alike(other, node))
    if (like !== undefined) {
      classOf[node] = classOf[like]!
      members[classOf[like]!]!.push(node)
    } else {
      classOf[node] = members.length
      members.push([node])
      if (!routesOn.has(node)) candidates.push(node)
    }
  }
  const owner = new Set(shape.ownersOfDatacenter.flat())
  for (const each of members) each.sort((a, b) => Number(owner.has(b)) - Number(owner.has(a)) || a - b)
  return {
    network,
    classOf,
    members,
    gateways,
    tunnels: countTunnels(network),
    mesh: [...waysTaken(routes)].every(way => way === route.tunnel),
    direct: talkDirectly(shape, routes),
  }
}

/** By datacenter: whether its nodes and all others talk over no third host. */
function talkDirectly({ nodesOfDatacenter, datacenterOf }: ClusterShape, { groups, ways }: Routes): readonly boolean[] {
  const direct = nodesOfDatacenter.map(() => true)
  const isRoundabout = new Uint8Array(groups.length)
  for (let from = 0, at = 0; from < groups.length; from++)
    for (let to = 0; to < groups.length; to++) {
      const way = ways[at++]!
      if (way === route.underlay || way === route.tunnel || (from === to && groups[from]!.length < 2)) continue
      isRoundabout[from] = isRoundabout[to] = 1
    }
  for (const [group, nodes] of groups.entries())
    if (isRoundabout[group]) for (const node of nodes) direct[datacenterOf[node]!] = false
  return direct
}

/** Whether exchanging two nodes changes no way. */
function alikeIn({ groupOf, groups, ways }: Routes): (a: number, b: number) => boolean {
  const count = groups.length
  return (a, b) => {
    const [one, other] = [groupOf[a]!, groupOf[b]!]
    if (one === other) return true
    if (ways[one * count + other] !== ways[other * count + one]) return false
    // Asked for nearly every two nodes of a rack: an entry for each group would be gigabytes.
    for (let third = 0; third < count; third++) {
      if (groups[third]!.length === Number(third === one) + Number(third === other)) continue
      if (ways[one * count + third] !== ways[other * count + third]) return false
      if (ways[third * count + one] !== ways[third * count + other]) return false
    }
    return true
  }
}

function countTunnels(network: Network): number {
  const { groupOf, groups, ways } = network.routes
  let direct = 0
  if ([...waysTaken(network.routes)].some(way => way >= 0)) return tunnelsOf(network).length
  for (const { from, to } of usedWays(network.routes, way => way === route.tunnel)) {
    const [a, b] = [groupOf[from[0]!]!, groupOf[to[0]!]!]
    // A tunnel that both ends use is counted from one of them.
    if (a === b) direct += (from.length * (from.length - 1)) / 2
    else if (a < b || ways[b * groups.length + a] !== route.tunnel) direct += from.length * to.length
  }
  return direct
}
