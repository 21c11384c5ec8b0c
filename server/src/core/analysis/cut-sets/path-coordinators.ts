/** What each coordinator of a datacenter must reach for a request, and which units cut it off from that. */

import { getTunnelEnds, getTunnelKey, listChainTunnels, routeKind } from '../network/reachability.ts'
import type { RouteClasses } from '../network/route-classes.ts'
import { getRoute } from '../network/routes.ts'
import type { Operation } from '../requests/consistency-level.ts'
import { countNeededReplicas } from '../requests/request-answer.ts'
import type { Requirement } from '../requests/request-checks.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'
import type { PathCoordinator, PathThreshold } from './fatal-path-search.ts'
import { type FailureUnitKind, isDatacenterCounted, listReplicaThresholds } from './unit-rows.ts'

export interface PatternReplica {
  readonly node: number
  readonly isFull: boolean
}

/** One request from one datacenter, and the kind of units that are lost. */
export interface PathQuery {
  readonly topology: ClusterTopology
  readonly classes: RouteClasses
  readonly clientDatacenter: string
  readonly requirements: readonly Requirement[]
  readonly operation: Operation
  readonly kind: FailureUnitKind
  /** Units that cut one node off from another; undefined where the two do not talk as it is. Kept between patterns. */
  readonly pathCache: Map<number, readonly number[] | undefined>
}

/**
 * Who decides whether a range is served: the nodes of the client's datacenter; of a counter those that hold it, where
 * some do.
 */
export function listDecidingNodes(
  { topology, clientDatacenter, operation }: PathQuery,
  replicaNodes: ReadonlySet<number>,
): readonly number[] {
  const nodes = topology.nodesByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  const leaders = operation === 'counter' ? nodes.filter(node => replicaNodes.has(node)) : []
  return leaders.length > 0 ? leaders : nodes
}

/**
 * The coordinators of the client's datacenter with what they need to serve all of `ranges`. Of a class of more than
 * `limit` nodes that are no replicas some node keeps all that is its own, whatever is lost: one such node stands for
 * the class. Each is there once for every choice of who passes its writes on.
 */
export function buildPathCoordinators(
  query: PathQuery,
  ranges: readonly (readonly PatternReplica[])[],
  { limit, choices }: { readonly limit: number; readonly choices: readonly PassingReplicas[] },
): readonly PathCoordinator[] {
  const { topology, classes } = query
  const replicaNodes = new Set(ranges.flatMap(replicas => replicas.map(({ node }) => node)))
  const deciding = new Set(listDecidingNodes(query, replicaNodes))
  // Tunnels take no node, so that those that decide stay.
  const nodes =
    query.kind === 'tunnels'
      ? [...deciding]
      : topology.nodesByDatacenter[topology.datacenters.indexOf(query.clientDatacenter)]!
  const coordinators = new Set(nodes)
  const individual = nodes.filter(node => replicaNodes.has(node))
  const representatives: number[] = []
  // The batchlog is lost with all nodes but one.
  const maxFailed = query.requirements.some(({ kind }) => kind === 'batchlog') ? limit + 1 : limit
  for (const classId of new Set(nodes.map(node => classes.classByNode[node]!))) {
    // A class is of those that talk alike: new nodes are among them, and coordinate nothing yet.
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
  /** Nodes that stand for a class. */
  readonly representatives: ReadonlySet<number>
  readonly limit: number
  readonly forwarders?: PassingReplicas
}

/** One coordinator, whatever else is alive: `own` is never lost. */
export function buildIsolatedCoordinator(
  query: PathQuery,
  node: number,
  ranges: readonly (readonly PatternReplica[])[],
): PathCoordinator {
  const thresholds = ranges.flatMap(replicas => resolveReplicaThresholds(query, replicas))
  return { ...buildCoordinator(query, node, thresholds, { representatives: new Set(), limit: 0 }), ownUnit: -1 }
}

function buildCoordinator(
  query: PathQuery,
  node: number,
  replicaThresholds: readonly NodeThreshold[],
  options: CoordinatorOptions,
): PathCoordinator {
  const { kind, classes } = query
  const isRepresentative = options.representatives.has(node)
  const failsAsGroup = kind === 'racks' || kind === 'datacenters'
  const getDirectPath = (to: number): readonly number[] | undefined => {
    const path = getPathUnits(query, node, to)
    if (!isRepresentative || failsAsGroup) return path
    if (to === node) return []
    return kind === 'tunnels' ? path?.filter(key => !isTunnelEnd(classes, key, node)) : path
  }
  const getForwardedPath = (to: number): readonly number[] | undefined => {
    const forwarder = options.forwarders?.get(query.topology.datacenterByNode[to]!)
    if (forwarder === undefined || forwarder === to) return getDirectPath(to)
    const [toForwarder, fromForwarder, direct] = [
      getDirectPath(forwarder),
      getPathUnits(query, forwarder, to),
      getDirectPath(to),
    ]
    return toForwarder && fromForwarder && direct && [...new Set([...toForwarder, ...fromForwarder, ...direct])]
  }
  const toPathThreshold = ({ nodes, needed }: NodeThreshold, getPath: typeof getDirectPath): PathThreshold => ({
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

export function resolveReplicaThresholds(
  { topology, requirements }: PathQuery,
  replicas: readonly PatternReplica[],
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
 * What is needed besides replicas: a second node of the datacenter for the batchlog, every node for TRUNCATE. Of many
 * alike nodes a few more than can be lost one by one tell as much as all.
 */
function listNodeThresholds(
  { topology, classes, requirements, clientDatacenter }: PathQuery,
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

function isTunnelEnd(classes: RouteClasses, tunnel: number, host: number): boolean {
  const [a, b] = getTunnelEnds(classes.network.hosts.length, tunnel)
  return a === host || b === host
}

/** The number of the unit that a host is lost with, or -1. Tunnels: none is lost with a host. */
export function getHostUnit({ topology, classes, kind, clientDatacenter }: PathQuery, host: number): number {
  if (kind === 'tunnels') return -1
  if (kind === 'gateways') return classes.gateways.includes(host) ? host : -1
  if (host >= topology.nodes.length) return -1
  if (kind === 'nodes') return host
  if (kind === 'racks') return topology.rackByNode[host]!
  return topology.nodes[host]!.datacenter === clientDatacenter ? -1 : topology.datacenterByNode[host]!
}

/** Units that cut one node off from another, `to` itself among them; undefined where they do not talk as it is. */
export function getPathUnits(query: PathQuery, from: number, to: number): readonly number[] | undefined {
  const { pathCache, topology } = query
  const key = from * topology.nodes.length + to
  if (pathCache.has(key)) return pathCache.get(key)
  const units = collectPathUnits(query, from, to)
  pathCache.set(key, units)
  return units
}

function collectPathUnits(query: PathQuery, from: number, to: number): readonly number[] | undefined {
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
    const route = getRoute(network.routes, a, b)
    if (route === routeKind.none) return undefined
    if (route === routeKind.tunnel && kind === 'tunnels') add(getTunnelKey(network.hosts.length, a, b))
    if (route < 0) continue
    const chain = network.chains[route]!
    for (const host of chain.via) add(getHostUnit(query, host))
    if (kind === 'tunnels') for (const tunnel of listChainTunnels(network, chain, a, b)) add(tunnel)
  }
  return [...units]
}

/** By datacenter: the replica that passes writes on there. None where that makes no difference. */
export type PassingReplicas = ReadonlyMap<number, number>
