/**
 * The network model and the failures that can be applied to it.
 *
 * Routes are those from before the failure, because AllowedIPs are static and nothing fails over. Two hosts can
 * communicate only if the routes of both the request and the response are intact. Without a network model, every node
 * reaches every other.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { type ClusterTopology, type RingNode, unknownDatacenter } from '../ring/cluster-topology.ts'
import { filterUsedGroupRoutes, getRouteBetweenNodes, type NodeRouteTable } from './route-table.ts'

/**
 * The kinds of route from one host to another: none, over the underlay, or through one direct tunnel. Any other route
 * is the index of a gateway chain (0 or higher).
 */
export const routeCodes = { none: -1, underlay: -2, tunnel: -3 } as const

/**
 * A route through other hosts. `tunnels` has one entry per hop, so one more than `via`. An entry is true if the hop is
 * a tunnel and false if it uses the underlay.
 */
export interface GatewayChain {
  /** The gateways that forward the traffic, in order. */
  readonly via: readonly number[]
  readonly tunnels: readonly boolean[]
}

export interface NetworkModel {
  /**
   * Host names: first the cluster's nodes in order, then hosts without Cassandra. Hosts are referred to by their index
   * here.
   */
  readonly hosts: readonly string[]
  readonly routes: NodeRouteTable
  readonly chains: readonly GatewayChain[]
  /** The assumptions that were made, such as that a node without WireGuard files is reachable. */
  readonly assumptions: readonly string[]
  /** The keys of all tunnels in the configuration files. Some may carry no traffic between nodes. */
  readonly configuredTunnels?: ReadonlySet<number>
  /** Each has fewer routes than the one before it. Missing if no route is in doubt. */
  readonly doubts?: readonly RouteDoubt[]
}

/** The routes that remain if those that may not work for some reason do not. */
export type RouteDoubt = { readonly routes: NodeRouteTable } & (
  | { readonly kind: 'unconfirmed' }
  /** `mtu` and `maxMtu` are those of the tunnel that is furthest from fitting. */
  | { readonly kind: 'oversized'; readonly hosts: readonly string[]; readonly mtu: number; readonly maxMtu: number }
)

/** The hosts, tunnels and links that are down. A node is the host with the same index. */
export interface Failure {
  /** Failed nodes and gateways. They do not coordinate, respond or forward traffic. */
  readonly hosts: ReadonlySet<number>
  /** Failed tunnels, by `getTunnelId`. */
  readonly tunnels: ReadonlySet<number>
  /** Pairs of datacenters that cannot reach each other. The tunnels of gateways between them are in `tunnels`. */
  readonly links?: readonly DatacenterPair[]
  /** Failed zones. The nodes that are known to be there are in `hosts`. */
  readonly zones?: readonly string[]
  /** The datacenters that have failed as a whole. Their known nodes are in `hosts`. */
  readonly datacenters?: readonly string[]
  /** The `hosts` that stand for a dead node, and whether the node that is replacing it is up. */
  readonly replacements?: readonly { readonly node: number; readonly isUp: boolean }[]
}

/** The indexes of two datacenters, in ascending order. */
export type DatacenterPair = readonly [number, number]

export const noFailure: Failure = { hosts: new Set(), tunnels: new Set() }

export const isAnythingDown = ({ hosts, tunnels, links }: Failure): boolean =>
  hosts.size > 0 || tunnels.size > 0 || links !== undefined

/** Lists the datacenters that failed links separate from one datacenter. */
export function listCutDatacenters({ links = [] }: Failure, datacenter: number): readonly number[] {
  return links.flatMap(pair => (pair.includes(datacenter) ? pair.filter(other => other !== datacenter) : []))
}

export type FailureUnit =
  | { readonly kind: 'node'; readonly name: string }
  | { readonly kind: 'rack'; readonly datacenter: string; readonly rack: string }
  | { readonly kind: 'datacenter'; readonly name: string }
  | { readonly kind: 'zone'; readonly name: string }
  /** With one datacenter, it stands for all links of that datacenter. */
  | { readonly kind: 'link'; readonly between: readonly [string, string] | readonly [string] }
  | { readonly kind: 'tunnel'; readonly between: readonly [string, string] }
  | { readonly kind: 'gateway'; readonly name: string }

/** Returns a number that identifies a tunnel, in either direction. */
export function getTunnelId(hostCount: number, a: number, b: number): number {
  return a < b ? a * hostCount + b : b * hostCount + a
}

export function getTunnelEnds(hostCount: number, key: number): readonly [number, number] {
  return [Math.floor(key / hostCount), key % hostCount]
}

/** Formats a tunnel as `A/B`, with the host names sorted by code unit. */
export function formatTunnelName(names: readonly string[], key: number): string {
  const [a, b] = getTunnelEnds(names.length, key).map(host => names[host]!) as [string, string]
  return a < b ? `${a}/${b}` : `${b}/${a}`
}

export function getNetworkHostNames(topology: ClusterTopology, network: NetworkModel | undefined): readonly string[] {
  return network ? network.hosts : topology.nodes.map(node => node.name)
}

export interface ResolvedFailure {
  readonly failure: Failure
  /** Units that match nothing in the cluster. */
  readonly unknownUnits: readonly FailureUnit[]
  /** Tunnels that exist but are on no route between nodes, so their failure changes nothing. */
  readonly idleTunnels: readonly number[]
}

/** Resolves named failure units to the hosts and tunnels that are down. */
export function resolveFailureUnits(
  topology: ClusterTopology,
  network: NetworkModel | undefined,
  units: readonly FailureUnit[],
): ResolvedFailure {
  const names = getNetworkHostNames(topology, network)
  const hosts = new Set<number>()
  const tunnels = new Set<number>()
  const unknownUnits: FailureUnit[] = []
  const idleTunnels: number[] = []
  const links = new Map<string, DatacenterPair>()

  for (const unit of units) {
    const pairs = unit.kind === 'link' ? listLinkPairs(topology, unit.between) : []
    for (const pair of pairs) links.set(pair.join(), pair)
    const key = unit.kind === 'tunnel' ? findTunnelKey(names, unit.between) : undefined
    const unitHosts = listUnitHosts(unit, topology, names)
    if (key !== undefined && network && usesTunnel(network, topology.nodes.length, key)) tunnels.add(key)
    else if (key !== undefined && network?.configuredTunnels?.has(key)) idleTunnels.push(key)
    else if (unitHosts.length + pairs.length === 0) unknownUnits.push(unit)
    for (const host of unitHosts) hosts.add(host)
  }

  for (const key of listLinkTunnels(topology, network, [...links.values()])) tunnels.add(key)
  const failure = {
    hosts,
    tunnels,
    ...(links.size > 0 && { links: [...links.values()] }),
    ...listWholeUnits(units),
  }
  return { failure, unknownUnits, idleTunnels }
}

/** These may have hosts that are not known. */
function listWholeUnits(units: readonly FailureUnit[]): Pick<Failure, 'zones' | 'datacenters'> {
  const zones = units.flatMap(unit => (unit.kind === 'zone' ? unit.name : []))
  const datacenters = units.flatMap(unit => (unit.kind === 'datacenter' ? unit.name : []))
  return { ...(zones.length > 0 && { zones }), ...(datacenters.length > 0 && { datacenters }) }
}

function listLinkPairs({ datacenters }: ClusterTopology, [from, to]: readonly string[]): readonly DatacenterPair[] {
  const a = datacenters.indexOf(from!)
  return datacenters.flatMap((name, b): DatacenterPair[] =>
    a >= 0 && a !== b && name !== unknownDatacenter && name === (to ?? name) ? [a < b ? [a, b] : [b, a]] : [],
  )
}

/** Lists the tunnels of gateways that run over the links. They may also carry the traffic of other datacenters. */
export function listLinkTunnels(
  topology: ClusterTopology,
  network: NetworkModel | undefined,
  links: readonly DatacenterPair[],
): readonly number[] {
  if (!network || links.length === 0) return []
  const datacenters = locateHosts(topology, network)
  return [...collectChainTunnels(network)].filter(key => {
    const ends = getTunnelEnds(network.hosts.length, key).map(host => datacenters[host])
    return links.some(pair => pair.every(datacenter => ends.includes(datacenter)))
  })
}

/**
 * Returns the datacenter of each host. A gateway is with the nodes that reach it without a tunnel, or else with those
 * that send their traffic to it. If these are in several datacenters, it is in none.
 */
export const locateHosts = memoizeWithKey(
  ({ datacenterByNode }: ClusterTopology, network: NetworkModel): readonly (number | undefined)[] => {
    const neighbors = network.hosts.map(() => ({ underlay: new Set<number>(), tunnel: new Set<number>() }))
    for (const { from, route } of filterUsedGroupRoutes(network.routes, route => route >= 0)) {
      const { via, tunnels } = network.chains[route]!
      for (const node of from) neighbors[via[0]!]![tunnels[0] ? 'tunnel' : 'underlay'].add(datacenterByNode[node]!)
    }
    return neighbors.map(({ underlay, tunnel }, host) => {
      const datacenters = [...(underlay.size > 0 ? underlay : tunnel)]
      return datacenterByNode[host] ?? (datacenters.length === 1 ? datacenters[0] : undefined)
    })
  },
  (_topology, network) => [network],
)

function findTunnelKey(names: readonly string[], between: readonly [string, string]): number | undefined {
  const [a, b] = [names.indexOf(between[0]), names.indexOf(between[1])]
  return a >= 0 && b >= 0 && a !== b ? getTunnelId(names.length, a, b) : undefined
}

function listUnitHosts(unit: FailureUnit, topology: ClusterTopology, names: readonly string[]): readonly number[] {
  const filterNodes = (test: (node: RingNode) => boolean) =>
    [...topology.nodes.keys()].filter(i => test(topology.nodes[i]!))
  switch (unit.kind) {
    case 'node':
      return filterNodes(node => node.name === unit.name)
    case 'gateway':
      return names.flatMap((name, i) => (name === unit.name ? [i] : []))
    case 'rack':
      return filterNodes(node => node.datacenter === unit.datacenter && node.rack === unit.rack)
    case 'datacenter':
      return filterNodes(node => node.datacenter === unit.name)
    case 'zone':
      return filterNodes(node => node.zone === unit.name)
    case 'link':
    case 'tunnel':
      return []
  }
}

export function usesTunnel(network: NetworkModel, nodeCount: number, key: number): boolean {
  const [a, b] = getTunnelEnds(network.hosts.length, key)
  if (
    a < nodeCount &&
    b < nodeCount &&
    (getRouteBetweenNodes(network.routes, a, b) === routeCodes.tunnel ||
      getRouteBetweenNodes(network.routes, b, a) === routeCodes.tunnel)
  )
    return true
  return collectChainTunnels(network).has(key)
}

/** Collects the tunnels that gateway chains use. Direct tunnels between two nodes are not included. */
const collectChainTunnels = memoize((network: NetworkModel): ReadonlySet<number> => {
  const keys = new Set<number>()
  if (network.chains.length === 0) return keys
  for (const { from, to, route } of filterUsedGroupRoutes(network.routes, route => route >= 0)) {
    const chain = network.chains[route]!
    // Tunnels between gateways are the same for all pairs, so one node is enough at an end that has no tunnel.
    const sources = chain.tunnels[0] ? from : from.slice(0, 1)
    const targets = chain.tunnels.at(-1) ? to : to.slice(0, 1)
    for (const a of sources)
      for (const b of targets) for (const key of listGatewayChainTunnels(network, chain, a, b)) keys.add(key)
  }
  return keys
})

export function listGatewayChainTunnels(
  network: NetworkModel,
  chain: GatewayChain,
  from: number,
  to: number,
): readonly number[] {
  const stops = [from, ...chain.via, to]
  return chain.tunnels.flatMap((isTunnel, hop) =>
    isTunnel ? [getTunnelId(network.hosts.length, stops[hop]!, stops[hop + 1]!)] : [],
  )
}

/** Lists the hosts that forward traffic for others, in ascending order. */
export function listGateways(network: NetworkModel): readonly number[] {
  return unique(network.chains.flatMap(chain => chain.via)).sort((a, b) => a - b)
}

/** Lists the keys of all tunnels that some route uses, in ascending order. A full mesh of n nodes has n(n-1)/2. */
export function listUsedTunnels(network: NetworkModel): readonly number[] {
  const keys = new Set(collectChainTunnels(network))
  for (const { from, to } of filterUsedGroupRoutes(network.routes, route => route === routeCodes.tunnel))
    for (const a of from) for (const b of to) if (a !== b) keys.add(getTunnelId(network.hosts.length, a, b))
  return [...keys].sort((a, b) => a - b)
}
