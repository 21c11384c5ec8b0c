/**
 * Builds the input of the cut set search: the nodes that each coordinator of a datacenter must reach for a request, and
 * the failure units on the path to each of them.
 */

import { getTunnelEnds, getTunnelId, listGatewayChainTunnels, routeCodes } from '../network/reachability.ts'
import type { RouteEquivalenceClasses } from '../network/route-classes.ts'
import { getRouteBetweenNodes } from '../network/route-table.ts'
import type { RequestOperation } from '../requests/consistency-level.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { CutSetCoordinator, ReplicaReachabilityRequirement } from './cut-set-search.ts'
import { type FailureUnitKind, isDatacenterCounted, listReplicaThresholds } from './failure-units.ts'

export interface CutSetPatternReplica {
  readonly node: number
  readonly isFull: boolean
}

/** One request from one datacenter, and the kind of unit that fails. */
export interface NetworkCutSetQuery {
  readonly topology: ClusterTopology
  readonly classes: RouteEquivalenceClasses
  readonly clientDatacenter: string
  readonly requirements: readonly RequestRequirement[]
  readonly operation: RequestOperation
  readonly kind: FailureUnitKind
  /** Results of `getFailureUnitsOnRoute`, shared between replica patterns. */
  readonly pathCache: Map<number, readonly number[] | undefined>
}

/**
 * Lists the nodes that decide whether a range is available: all nodes in the client's datacenter. For a counter write,
 * only the replicas among them decide, if there are any.
 */
export function listDecidingCoordinators(
  { topology, clientDatacenter, operation }: NetworkCutSetQuery,
  replicaNodes: ReadonlySet<number>,
): readonly number[] {
  const nodes = topology.nodesByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  const leaders = operation === 'counter' ? nodes.filter(node => replicaNodes.has(node)) : []
  return leaders.length > 0 ? leaders : nodes
}

/**
 * Builds the coordinators of the client's datacenter, with the thresholds they must meet to serve all of `ranges`.
 *
 * If a route class has more than `limit` nodes that are not replicas, every failure within the limit leaves one of them
 * and its own tunnels intact, so one such node represents the class. Each coordinator appears once per choice of
 * forwarders.
 */
export function buildCutSetCoordinators(
  query: NetworkCutSetQuery,
  ranges: readonly (readonly CutSetPatternReplica[])[],
  { limit, choices }: { readonly limit: number; readonly choices: readonly ForwarderByDatacenter[] },
): readonly CutSetCoordinator[] {
  const { topology, classes } = query
  const replicaNodes = new Set(ranges.flatMap(replicas => replicas.map(({ node }) => node)))
  const deciding = new Set(listDecidingCoordinators(query, replicaNodes))
  // A tunnel failure takes no node down, so no fallback coordinators are needed.
  const nodes =
    query.kind === 'tunnels'
      ? [...deciding]
      : topology.nodesByDatacenter[topology.datacenters.indexOf(query.clientDatacenter)]!
  const coordinators = new Set(nodes)
  const individual = nodes.filter(node => replicaNodes.has(node))
  const representatives: number[] = []
  // The batchlog is already unavailable when a single node remains.
  const maxFailed = query.requirements.some(({ kind }) => kind === 'batchlog') ? limit + 1 : limit
  for (const classId of new Set(nodes.map(node => classes.classByNode[node]!))) {
    // A route class can also contain new nodes, which do not coordinate requests yet.
    const nonReplicas = classes.members[classId]!.filter(node => coordinators.has(node) && !replicaNodes.has(node))
    if (nonReplicas.length > maxFailed) representatives.push(nonReplicas[0]!)
    else individual.push(...nonReplicas)
  }
  const options = { representatives: new Set(representatives), limit }
  const thresholds = ranges.flatMap(replicas => resolveReplicaThresholds(query, replicas))
  return [...individual, ...representatives].flatMap(node =>
    choices.map(forwarders => {
      const coordinator = buildCoordinator(query, node, thresholds, { ...options, forwarders })
      return deciding.has(node) ? coordinator : { ...coordinator, isFallback: true }
    }),
  )
}

interface CoordinatorOptions {
  /** Nodes that represent a whole route class. */
  readonly representatives: ReadonlySet<number>
  readonly limit: number
  readonly forwarders?: ForwarderByDatacenter
}

/** Builds one coordinator in isolation from the others. The coordinator itself never fails. */
export function buildIsolatedCutSetCoordinator(
  query: NetworkCutSetQuery,
  node: number,
  ranges: readonly (readonly CutSetPatternReplica[])[],
): CutSetCoordinator {
  const thresholds = ranges.flatMap(replicas => resolveReplicaThresholds(query, replicas))
  return { ...buildCoordinator(query, node, thresholds, { representatives: new Set(), limit: 0 }), ownUnit: -1 }
}

function buildCoordinator(
  query: NetworkCutSetQuery,
  node: number,
  replicaThresholds: readonly NodeThreshold[],
  options: CoordinatorOptions,
): CutSetCoordinator {
  const { kind, classes } = query
  const isRepresentative = options.representatives.has(node)
  const failsAsGroup = kind === 'racks' || kind === 'datacenters'
  const getDirectPath = (to: number): readonly number[] | undefined => {
    const path = getFailureUnitsOnRoute(query, node, to)
    if (!isRepresentative || failsAsGroup) return path
    if (to === node) return []
    return kind === 'tunnels' ? path?.filter(key => !isTunnelEnd(classes, key, node)) : path
  }
  const getForwardedPath = (to: number): readonly number[] | undefined => {
    const forwarder = options.forwarders?.get(query.topology.datacenterByNode[to]!)
    if (forwarder === undefined || forwarder === to) return getDirectPath(to)
    const [toForwarder, fromForwarder, direct] = [
      getDirectPath(forwarder),
      getFailureUnitsOnRoute(query, forwarder, to),
      getDirectPath(to),
    ]
    return toForwarder && fromForwarder && direct && [...new Set([...toForwarder, ...fromForwarder, ...direct])]
  }
  const toPathThreshold = (
    { nodes, needed }: NodeThreshold,
    getPath: typeof getDirectPath,
  ): ReplicaReachabilityRequirement => ({
    paths: nodes.flatMap(target => {
      const path = getPath(target)
      return path ? [path] : []
    }),
    needed,
  })
  const thresholds = [
    ...replicaThresholds.map(threshold => toPathThreshold(threshold, getForwardedPath)),
    ...listNodeThresholds(query, node, options).map(threshold => toPathThreshold(threshold, getDirectPath)),
  ]
  return { ownUnit: isRepresentative && !failsAsGroup ? -1 : getHostUnit(query, node), thresholds }
}

interface NodeThreshold {
  readonly nodes: readonly number[]
  readonly needed: number
}

/** Resolves the request's replica thresholds to the nodes of one replica set. */
export function resolveReplicaThresholds(
  { topology, requirements }: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
): readonly NodeThreshold[] {
  return listReplicaThresholds(requirements).flatMap(threshold => {
    const counted = replicas.filter(
      ({ node, isFull }) =>
        isDatacenterCounted(threshold, topology.nodes[node]!.datacenter) && (isFull || !threshold.fullOnly),
    )
    const count = countNeededReplicas(threshold.needed, counted.length)
    return count > 0 ? [{ nodes: counted.map(({ node }) => node), needed: count }] : []
  })
}

/**
 * Lists the nodes that a request needs besides replicas: a second node in the datacenter for the batchlog, or every
 * node for TRUNCATE. From a large route class, a few more nodes than can fail give the same result as all of them.
 */
function listNodeThresholds(
  { topology, classes, requirements, clientDatacenter }: NetworkCutSetQuery,
  node: number,
  options: CoordinatorOptions,
): NodeThreshold[] {
  const thresholds: NodeThreshold[] = []
  if (requirements.some(requirement => requirement.kind === 'every node'))
    thresholds.push({ nodes: [...topology.nodes.keys()], needed: topology.nodes.length })
  const owners = topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  if (requirements.some(requirement => requirement.kind === 'batchlog') && owners.length > 1) {
    const takenByClass = new Map<number, number>()
    const nodes = owners.filter(owner => {
      if (owner === node) return true
      const taken = takenByClass.get(classes.classByNode[owner]!) ?? 0
      if (options.representatives.has(owner) || (options.limit > 0 && taken > options.limit + 1)) return false
      takenByClass.set(classes.classByNode[owner]!, taken + 1)
      return true
    })
    thresholds.push({ nodes, needed: 2 })
  }
  return thresholds
}

function isTunnelEnd(classes: RouteEquivalenceClasses, tunnel: number, host: number): boolean {
  const [a, b] = getTunnelEnds(classes.network.hosts.length, tunnel)
  return a === host || b === host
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

/** For each datacenter, the replica that forwards writes there. Absent where the choice makes no difference. */
export type ForwarderByDatacenter = ReadonlyMap<number, number>
