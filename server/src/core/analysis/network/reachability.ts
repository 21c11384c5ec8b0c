/**
 * Who can talk to whom after a loss. The network is given as it routes before the loss: static AllowedIPs choose the
 * way, nothing fails over. Talking needs both ways: the request's and the answer's. Without a network everyone reaches
 * everyone.
 */
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import { createGroupRoutes, filterUsedRoutes, getRoute, type RouteTable } from './routes.ts'

/**
 * How a host gets to another: not at all, over no tunnel, through one tunnel between the two; or the index of a chain
 * (0 and up).
 */
export const routeKind = { none: -1, underlay: -2, tunnel: -3 } as const

/**
 * A way over other hosts. `tunnels` has one entry for each hop, one more than `via`: whether the hop is a tunnel or
 * goes over the underlay.
 */
export interface GatewayChain {
  /** Hosts in between, in order: the gateways that route on. */
  readonly via: readonly number[]
  readonly tunnels: readonly boolean[]
}

export interface Network {
  /**
   * Names of hosts: the nodes of the cluster in their order, then hosts without Cassandra. Hosts are spoken of by
   * index.
   */
  readonly hosts: readonly string[]
  readonly routes: RouteTable
  readonly chains: readonly GatewayChain[]
  /** What was taken for granted: `db3 has no WireGuard files: taken as reachable`. */
  readonly assumptions: readonly string[]
  /** Every tunnel that the files describe, by `tunnelKey`: some may carry nothing between nodes. */
  readonly configuredTunnels?: ReadonlySet<number>
}

/** What is lost; hosts and nodes by index (a node is the host of the same index). */
export interface Failure {
  /** Lost hosts: nodes and gateways. They neither coordinate, answer nor route on. */
  readonly hosts: ReadonlySet<number>
  /** Lost tunnels by `tunnelKey`. */
  readonly tunnels: ReadonlySet<number>
}

export const noFailure: Failure = { hosts: new Set(), tunnels: new Set() }

export type FailureUnit =
  | { readonly kind: 'node'; readonly name: string }
  | { readonly kind: 'rack'; readonly datacenter: string; readonly rack: string }
  | { readonly kind: 'datacenter'; readonly name: string }
  | { readonly kind: 'tunnel'; readonly between: readonly [string, string] }
  | { readonly kind: 'gateway'; readonly name: string }

/** A tunnel's number, the same for both directions. */
export function getTunnelKey(hostCount: number, a: number, b: number): number {
  return a < b ? a * hostCount + b : b * hostCount + a
}

export function getTunnelEnds(hostCount: number, key: number): readonly [number, number] {
  return [Math.floor(key / hostCount), key % hostCount]
}

/** `A/B`, the names in order of code unit. */
export function formatTunnelName(names: readonly string[], key: number): string {
  const [a, b] = getTunnelEnds(names.length, key).map(host => names[host]!) as [string, string]
  return a < b ? `${a}/${b}` : `${b}/${a}`
}

export function getHostNames(topology: ClusterTopology, network: Network | undefined): readonly string[] {
  return network ? network.hosts : topology.nodes.map(node => node.name)
}

export interface ResolvedFailure {
  readonly failure: Failure
  /** Units that name nothing known. */
  readonly unknownUnits: readonly FailureUnit[]
  /** Tunnels that are known and that no way between nodes uses: without them nothing changes. */
  readonly idleTunnels: readonly number[]
}

/** The loss that the units make together. */
export function resolveFailureUnits(
  topology: ClusterTopology,
  network: Network | undefined,
  units: readonly FailureUnit[],
): ResolvedFailure {
  const names = getHostNames(topology, network)
  const hosts = new Set<number>()
  const tunnels = new Set<number>()
  const unknownUnits: FailureUnit[] = []
  const idleTunnels: number[] = []
  for (const unit of units) {
    const key = unit.kind === 'tunnel' ? findTunnelKey(names, unit.between) : undefined
    const unitHosts = listUnitHosts(unit, topology, names)
    if (key !== undefined && network && usesTunnel(network, topology.nodes.length, key)) tunnels.add(key)
    else if (key !== undefined && network?.configuredTunnels?.has(key)) idleTunnels.push(key)
    else if (unitHosts.length === 0) unknownUnits.push(unit)
    for (const host of unitHosts) hosts.add(host)
  }
  return { failure: { hosts, tunnels }, unknownUnits, idleTunnels }
}

function findTunnelKey(names: readonly string[], between: readonly [string, string]): number | undefined {
  const [a, b] = [names.indexOf(between[0]), names.indexOf(between[1])]
  return a >= 0 && b >= 0 && a !== b ? getTunnelKey(names.length, a, b) : undefined
}

function listUnitHosts(unit: FailureUnit, topology: ClusterTopology, names: readonly string[]): readonly number[] {
  const filterNodes = (test: (node: { datacenter: string; rack: string }) => boolean) =>
    topology.nodes.flatMap((node, i) => (test(node) ? [i] : []))
  switch (unit.kind) {
    case 'node':
      return topology.nodes.flatMap((node, i) => (node.name === unit.name ? [i] : []))
    case 'gateway':
      return names.flatMap((name, i) => (name === unit.name ? [i] : []))
    case 'rack':
      return filterNodes(node => node.datacenter === unit.datacenter && node.rack === unit.rack)
    case 'datacenter':
      return filterNodes(node => node.datacenter === unit.name)
    case 'tunnel':
      return []
  }
}

function usesTunnel(network: Network, nodeCount: number, key: number): boolean {
  const [a, b] = getTunnelEnds(network.hosts.length, key)
  if (
    a < nodeCount &&
    b < nodeCount &&
    (getRoute(network.routes, a, b) === routeKind.tunnel || getRoute(network.routes, b, a) === routeKind.tunnel)
  )
    return true
  return collectChainTunnels(network).has(key)
}

/** Tunnels that chains use; those between two nodes that talk directly are not listed. */
function collectChainTunnels(network: Network): ReadonlySet<number> {
  const keys = new Set<number>()
  if (network.chains.length === 0) return keys
  for (const { from, to, route } of filterUsedRoutes(network.routes, route => route >= 0)) {
    const chain = network.chains[route]!
    // Between hosts on the way it is the same one for all.
    const sources = chain.tunnels[0] ? from : from.slice(0, 1)
    const targets = chain.tunnels.at(-1) ? to : to.slice(0, 1)
    for (const a of sources)
      for (const b of targets) for (const key of listChainTunnels(network, chain, a, b)) keys.add(key)
  }
  return keys
}

export function listChainTunnels(network: Network, chain: GatewayChain, from: number, to: number): readonly number[] {
  const stops = [from, ...chain.via, to]
  return chain.tunnels.flatMap((isTunnel, hop) =>
    isTunnel ? [getTunnelKey(network.hosts.length, stops[hop]!, stops[hop + 1]!)] : [],
  )
}

/** Hosts that route on for others, ascending. */
export function listGateways(network: Network): readonly number[] {
  return [...new Set(network.chains.flatMap(chain => chain.via))].sort((a, b) => a - b)
}

/** Every tunnel that some route uses, ascending by key. A full mesh of n nodes has n(n-1)/2. */
export function listUsedTunnels(network: Network): readonly number[] {
  const keys = new Set(collectChainTunnels(network))
  for (const { from, to } of filterUsedRoutes(network.routes, route => route === routeKind.tunnel))
    for (const a of from) for (const b of to) if (a !== b) keys.add(getTunnelKey(network.hosts.length, a, b))
  return [...keys].sort((a, b) => a - b)
}

/** A network in which every pair of nodes has a tunnel of its own. */
export function createFullMesh(topology: ClusterTopology): Network {
  return {
    hosts: topology.nodes.map(node => node.name),
    routes: createGroupRoutes([topology.nodes.map((_, node) => node)], () => routeKind.tunnel),
    chains: [],
    assumptions: [],
  }
}
