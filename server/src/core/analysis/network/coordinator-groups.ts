/** Computes reachability between nodes during a failure, and groups the coordinators that reach the same nodes. */

import { memoize } from '../../cache/memoize.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import {
  type Failure,
  getTunnelEnds,
  getTunnelId,
  listCutDatacenters,
  type NetworkModel,
  routeCodes,
} from './reachability.ts'
import { getRouteBetweenNodes } from './route-table.ts'

/** Coordinators in one datacenter that reach the same nodes. */
export interface CoordinatorGroup {
  readonly coordinators: readonly number[]
  /** 1 for each live node that the coordinators reach, including themselves. */
  readonly reaches: Uint8Array
}

/** Groups the live coordinators of a datacenter by the nodes that they reach. Returns no groups if all are down. */
export function groupCoordinatorsByReach(
  topology: ClusterTopology,
  network: NetworkModel | undefined,
  failure: Failure,
  datacenter: number,
): readonly CoordinatorGroup[] {
  const live = topology.nodesByDatacenter[datacenter]!.filter(node => !failure.hosts.has(node))
  if (live.length === 0) return []

  const nodeCount = topology.nodes.length
  const cutOff = listCutDatacenters(failure, datacenter)
  const clearCutOff = (row: Uint8Array): Uint8Array =>
    cutOff.length === 0 ? row : row.map((bit, node) => (cutOff.includes(topology.datacenterByNode[node]!) ? 0 : bit))
  if (!network)
    return [{ coordinators: live, reaches: clearCutOff(clearFailedHosts(new Uint8Array(nodeCount).fill(1), failure)) }]

  const matrix = createReachabilityMatrix(network, nodeCount, failure)
  const groups = new Map<number, { readonly coordinators: number[]; readonly reaches: Uint8Array }[]>()
  const groupByClass = new Map<number, { readonly coordinators: number[] }>()
  for (const from of live) {
    const classId = matrix.getClass(from)
    const existing = classId === undefined ? undefined : groupByClass.get(classId)
    if (existing) {
      existing.coordinators.push(from)
      continue
    }

    const reaches = clearCutOff(matrix.getRow(from))
    const hash = hashRow(reaches)
    const candidates = groups.get(hash) ?? []
    groups.set(hash, candidates)
    let group = candidates.find(candidate => candidate.reaches.every((bit, to) => bit === reaches[to]))
    if (group) group.coordinators.push(from)
    else {
      group = { coordinators: [from], reaches }
      candidates.push(group)
    }
    if (classId !== undefined) groupByClass.set(classId, group)
  }

  return [...groups.values()].flat()
}

function clearFailedHosts(row: Uint8Array, { hosts }: Failure): Uint8Array {
  for (const host of hosts) if (host < row.length) row[host] = 0
  return row
}

function hashRow(row: Uint8Array): number {
  let hash = 0
  for (let to = 0; to < row.length; to++) hash = (Math.imul(hash, 31) + (row[to] ? to + 1 : 0)) | 0
  return hash
}

interface ReachabilityMatrix {
  /** Returns the same number for nodes known to have the same row, or undefined if the node's row must be computed. */
  getClass(node: number): number | undefined
  /** Returns an array with 1 for each node that the node reaches, including itself. */
  getRow(node: number): Uint8Array
}

function createReachabilityMatrix(network: NetworkModel, nodeCount: number, failure: Failure): ReachabilityMatrix {
  const { groupByNode, groups } = network.routes
  const cutPeers = findCutPeers(network, failure)

  // If no route through a gateway is affected, a row is the healthy one without the failed hosts and tunnels.
  if (cutPeers) {
    const { connected, classByGroup } = getHealthyConnectivity(network)
    return {
      getClass: node => (cutPeers.has(node) ? undefined : classByGroup[groupByNode[node]!]),
      getRow(node) {
        const offset = groupByNode[node]! * groups.length
        const row = new Uint8Array(nodeCount)
        for (let to = 0; to < nodeCount; to++) row[to] = connected[offset + groupByNode[to]!]!
        row[node] = 1
        for (const peer of cutPeers.get(node) ?? []) row[peer] = 0
        return clearFailedHosts(row, failure)
      },
    }
  }

  // Otherwise the routes are tested. The nodes of a route group have the same routes, so few tests are needed.
  const isConnected = createConnectivityTest(network, failure)
  const tunnelHosts = new Set([...failure.tunnels].flatMap(key => getTunnelEnds(network.hosts.length, key)))
  const isUnaffected = (node: number) => !tunnelHosts.has(node) && !failure.hosts.has(node)
  // If the nodes of a group cannot reach each other, each reaches only itself in the group, so their rows differ.
  const classes = groups.map((nodes, group) => {
    const a = nodes.find(isUnaffected)
    const b = nodes.find(node => node !== a && isUnaffected(node))
    return a === undefined || b === undefined || isConnected(a, b) ? group : undefined
  })

  return {
    getClass: node => (tunnelHosts.has(node) ? undefined : classes[groupByNode[node]!]),
    getRow(node) {
      const row = new Uint8Array(nodeCount)
      for (const nodes of groups) {
        // One node represents all nodes of its group that are up and have no failed tunnel.
        const representative = nodes.find(to => to !== node && isUnaffected(to))
        if (representative !== undefined && isConnected(node, representative)) for (const to of nodes) row[to] = 1
      }
      for (const to of tunnelHosts) if (to < nodeCount && to !== node) row[to] = Number(isConnected(node, to))
      clearFailedHosts(row, failure)[node] = 1
      return row
    },
  }
}

/**
 * Maps each node to the peers that it can no longer reach, if the failure only affects direct tunnels. Returns
 * undefined if the failure may affect a route through a gateway.
 */
function findCutPeers(network: NetworkModel, failure: Failure): ReadonlyMap<number, readonly number[]> | undefined {
  if (network.chains.length === 0) return collectTunnelPeers(network, failure)
  return failure.tunnels.size === 0 && !findBrokenChains(network, failure).includes(1) ? new Map() : undefined
}

/** Connectivity between route groups without a failure. */
interface HealthyConnectivity {
  /**
   * A `groups × groups` matrix with 1 where the nodes can communicate. The diagonal is for two nodes of the same group.
   */
  readonly connected: Uint8Array
  /** The same number for groups that reach the same nodes. Undefined if each node of the group needs its own row. */
  readonly classByGroup: readonly (number | undefined)[]
}

const getHealthyConnectivity = memoize((network: NetworkModel): HealthyConnectivity => {
  const { groups, matrix } = network.routes
  const size = groups.length
  const connected = new Uint8Array(size * size).fill(1)
  for (let from = 0; from < size; from++)
    for (let to = 0; to < size; to++) {
      const isAlone = from === to && groups[from]!.length < 2
      if (!isAlone && matrix[from * size + to] === routeCodes.none)
        connected[from * size + to] = connected[to * size + from] = 0
    }
  const byHash = new Map<number, number[]>()
  const classByGroup = groups.map((_, group) => {
    if (!connected[group * size + group]) return undefined
    const row = connected.subarray(group * size, (group + 1) * size)
    const hash = hashRow(row)
    const candidates = byHash.get(hash) ?? []
    byHash.set(hash, candidates)
    const match = candidates.find(other => row.every((bit, to) => bit === connected[other * size + to]))
    if (match === undefined) candidates.push(group)
    return match ?? group
  })
  return { connected, classByGroup }
})

/** Maps each node to the peers that it reached through a failed tunnel. The network must have no gateway chains. */
function collectTunnelPeers({ hosts, routes }: NetworkModel, failure: Failure): ReadonlyMap<number, readonly number[]> {
  const peers = new Map<number, number[]>()
  const nodeCount = routes.groupByNode.length
  for (const key of failure.tunnels) {
    const [a, b] = getTunnelEnds(hosts.length, key)
    if (a >= nodeCount || b >= nodeCount) continue
    if (
      getRouteBetweenNodes(routes, a, b) !== routeCodes.tunnel &&
      getRouteBetweenNodes(routes, b, a) !== routeCodes.tunnel
    )
      continue
    peers.set(a, [...(peers.get(a) ?? []), b])
    peers.set(b, [...(peers.get(b) ?? []), a])
  }
  return peers
}

/**
 * Returns 1 for each chain with a failed gateway or a failed tunnel between two gateways. The first and the last tunnel
 * are not checked here, because they differ for each pair of nodes.
 */
function findBrokenChains(network: NetworkModel, failure: Failure): Uint8Array {
  const broken = new Uint8Array(network.chains.length)
  if (failure.hosts.size === 0 && failure.tunnels.size === 0) return broken
  network.chains.forEach((chain, index) => {
    if (chain.via.some(host => failure.hosts.has(host))) broken[index] = 1
    for (let hop = 1; hop < chain.via.length; hop++) {
      if (
        chain.tunnels[hop] &&
        failure.tunnels.has(getTunnelId(network.hosts.length, chain.via[hop - 1]!, chain.via[hop]!))
      )
        broken[index] = 1
    }
  })
  return broken
}

/**
 * Returns a test for whether a live node can communicate with another one. The routes in both directions must be
 * intact.
 */
function createConnectivityTest(network: NetworkModel, failure: Failure): (from: number, to: number) => boolean {
  const broken = findBrokenChains(network, failure)
  const isTunnelDown = (a: number, b: number) => failure.tunnels.has(getTunnelId(network.hosts.length, a, b))
  const isRouteIntact = (from: number, to: number): boolean => {
    const route = getRouteBetweenNodes(network.routes, from, to)
    if (route === routeCodes.none) return false
    if (route === routeCodes.underlay) return true
    if (route === routeCodes.tunnel) return !isTunnelDown(from, to)
    if (broken[route]) return false
    const { via, tunnels } = network.chains[route]!
    return !(tunnels[0] && isTunnelDown(from, via[0]!)) && !(tunnels.at(-1) && isTunnelDown(via.at(-1)!, to))
  }
  return (from, to) => !failure.hosts.has(to) && isRouteIntact(from, to) && isRouteIntact(to, from)
}

/** Returns whether two nodes are up and can communicate during the failure. */
export function canNodesCommunicate(
  { network }: { readonly network?: NetworkModel | undefined },
  failure: Failure,
  a: number,
  b: number,
): boolean {
  if (failure.hosts.has(a) || failure.hosts.has(b)) return false
  return a === b || !network || createConnectivityTest(network, failure)(a, b)
}
