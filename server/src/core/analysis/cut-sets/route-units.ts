/** The failure units on the routes between nodes. */

import { unique } from '../../collections/lists.ts'
import { getTunnelId, listGatewayChainTunnels, routeCodes } from '../network/reachability.ts'
import type { RouteEquivalenceClasses } from '../network/route-classes.ts'
import { getRouteBetweenNodes } from '../network/route-table.ts'
import type { RequestOperation } from '../requests/consistency-level.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { FailureUnitKind } from './failure-units.ts'

/** One request from one datacenter, and the kind of unit that fails. */
export interface NetworkCutSetQuery {
  readonly topology: ClusterTopology
  readonly classes: RouteEquivalenceClasses
  readonly clientDatacenter: string
  readonly requirements: readonly RequestRequirement[]
  readonly operation: RequestOperation
  readonly kind: FailureUnitKind
  /** The units on each path, shared between replica patterns. */
  readonly pathCache: Map<number, readonly number[] | undefined>
}

/** Returns the number of the unit that a host fails with, or -1. No host fails with a tunnel. */
export function getHostUnit({ topology, classes, kind, clientDatacenter }: NetworkCutSetQuery, host: number): number {
  if (kind === 'tunnels') return -1
  if (kind === 'gateways') return classes.gateways.includes(host) ? host : -1
  if (host >= topology.nodes.length) return -1
  if (kind === 'nodes') return host
  if (kind === 'racks') return topology.rackByNode[host]!
  return topology.nodes[host]!.datacenter === clientDatacenter ? -1 : topology.datacenterByNode[host]!
}

/**
 * Returns the units whose failure cuts one node off from another, including the unit of `to`. Returns undefined if the
 * nodes cannot communicate even without a failure.
 */
export function getFailureUnitsOnRoute(
  query: NetworkCutSetQuery,
  from: number,
  to: number,
): readonly number[] | undefined {
  const { pathCache, topology } = query
  const key = from * topology.nodes.length + to
  if (pathCache.has(key)) return pathCache.get(key)
  const units = collectPathUnits(query, from, to)
  pathCache.set(key, units)
  return units
}

/** Returns the units that keep a write from a replica through a forwarder, or its response from the coordinator. */
export function getFailureUnitsThrough(
  query: NetworkCutSetQuery,
  from: number,
  forwarder: number,
  to: number,
): readonly number[] | undefined {
  const { pathCache, topology } = query
  const { length } = topology.nodes
  const key = ((forwarder + 1) * length + from) * length + to
  const cached = pathCache.get(key)
  if (cached || pathCache.has(key)) return cached
  const legs = [
    getFailureUnitsOnRoute(query, from, to),
    getFailureUnitsOnRoute(query, from, forwarder),
    getFailureUnitsOnRoute(query, forwarder, to),
  ]
  const units = legs.includes(undefined) ? undefined : unique(legs.flatMap(leg => leg!))
  pathCache.set(key, units)
  return units
}

function collectPathUnits(query: NetworkCutSetQuery, from: number, to: number): readonly number[] | undefined {
  const { classes, kind } = query
  const units = new Set<number>()
  const add = (unit: number) => {
    if (unit >= 0) units.add(unit)
  }
  add(getHostUnit(query, to))
  if (from === to) return [...units]
  const { network } = classes
  for (const [a, b] of [
    [from, to],
    [to, from],
  ] as const) {
    const route = getRouteBetweenNodes(network.routes, a, b)
    if (route === routeCodes.none) return undefined
    if (route === routeCodes.tunnel && kind === 'tunnels') add(getTunnelId(network.hosts.length, a, b))
    if (route < 0) continue
    const chain = network.chains[route]!
    for (const host of chain.via) add(getHostUnit(query, host))
    if (kind === 'tunnels') for (const tunnel of listGatewayChainTunnels(network, chain, a, b)) add(tunnel)
  }
  return [...units]
}
