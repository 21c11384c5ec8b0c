/**
 * Minimal cut sets for clusters whose network paths can fail: tunnels, gateways and nodes that forward traffic.
 *
 * A token range is unavailable when no live coordinator in the client's datacenter reaches enough of its replicas. A
 * scan fails when each coordinator reaches too few replicas of some range. The search runs once per replica pattern.
 * The cut sets of the other replica sets with that pattern follow by symmetry.
 */

import { memoize } from '../../cache/memoize.ts'
import { getLiveCoordinators } from '../failure/live-coordinators.ts'
import { createRequestEvaluator, findCertainOutcome } from '../failure/request-evaluator.ts'
import type { SimulatedCluster } from '../failure/simulated-cluster.ts'
import { noFailure, routeCodes } from '../network/reachability.ts'
import { getNodeRouteClasses, type RouteEquivalenceClasses } from '../network/route-classes.ts'
import { getDistinctRoutes } from '../network/route-table.ts'
import { getPlacementParts, type ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { RequestOperation } from '../requests/consistency-level.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { expandCutSets, isFixedFailureUnit, type PatternCutSets } from './cut-set-expansion.ts'
import { type CutSetSearchBudget, type CutSetSearchResult, searchCutSets } from './cut-set-search.ts'
import { computeCutSizeLowerBound } from './cut-size-lower-bound.ts'
import { maxCountedSets } from './distinct-set-counter.ts'
import type { FailureUnitKind, MinimalCutSets } from './failure-units.ts'
import { listForwarderChoices } from './forwarder-choices.ts'
import {
  buildCutSetCoordinators,
  buildIsolatedCutSetCoordinator,
  type NetworkCutSetQuery,
} from './path-coordinators.ts'
import { maxListedSets } from './replica-matrix.ts'
import { listPossibleReplicaPatterns, listRingReplicaPatterns, type ReplicaPattern } from './replica-patterns.ts'
import { computeTunnelCutSize } from './tunnel-cut-size.ts'

/** A summary of a cluster's network. `classes` is undefined if the cluster has no network model. */
export interface ClusterNetworkSummary {
  readonly classes: RouteEquivalenceClasses | undefined
  readonly tunnelCount: number
  readonly gateways: readonly number[]
  /** Whether some pair of nodes cannot communicate even without a failure. */
  readonly hasUnreachablePairs: boolean
  /** Whether some Cassandra node forwards traffic for other hosts. */
  readonly hasGatewayNodes: boolean
}

export function summarizeClusterNetwork({ topology, network }: SimulatedCluster): ClusterNetworkSummary {
  if (!network)
    return { classes: undefined, tunnelCount: 0, gateways: [], hasUnreachablePairs: false, hasGatewayNodes: false }
  const classes = getNodeRouteClasses(topology, network)
  const nodeCount = topology.nodes.length
  return {
    classes,
    tunnelCount: classes.tunnelCount,
    gateways: classes.gateways,
    hasUnreachablePairs: getDistinctRoutes(network.routes).has(routeCodes.none),
    hasGatewayNodes: classes.gateways.some(host => host < nodeCount),
  }
}

/** Returns whether failures of this kind of unit can cut paths, or some pair of nodes already cannot communicate. */
export function needsNetworkPathAnalysis(paths: ClusterNetworkSummary, kind: FailureUnitKind): boolean {
  if (!paths.classes) return false
  if (kind === 'tunnels') return paths.tunnelCount > 0 || paths.hasUnreachablePairs
  if (kind === 'gateways') return paths.gateways.length > 0 || paths.hasUnreachablePairs
  return paths.hasGatewayNodes || paths.hasUnreachablePairs
}

export interface PathCutSetQuery {
  readonly cluster: SimulatedCluster
  readonly paths: ClusterNetworkSummary
  readonly replication: RingReplication
  readonly clientDatacenter: string
  readonly requirements: readonly RequestRequirement[]
  readonly operation: RequestOperation
}

/** Larger cut sets are not searched for, unless a larger one is known to exist. */
const maxSearchDepth = 6
/** The search budget for one result, in replicas visited. */
const maxSearchSteps = 400_000
/** The largest product of coordinators and replica sets for which a scan is searched exactly. */
const maxScanPairs = 2_000

/**
 * Finds the minimal cut sets of one kind of unit, taking network paths into account. `upperBound` holds cut sets that
 * are valid for any network. It exists for nodes, racks and datacenters.
 */
export function findPathCutSets(
  query: PathCutSetQuery,
  kind: FailureUnitKind,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const result = searchPathCutSets(query, kind, upperBound)
  if (result.atLeast === undefined) return result
  const lowerBound = computeCutSizeLowerBound(query, kind)
  if (lowerBound <= result.atLeast) return result
  // Infinity means that even all units together cut off too few replicas.
  return lowerBound === Number.POSITIVE_INFINITY
    ? { size: null, count: 0, sets: [], basis: 'exact' }
    : createBoundedResult(lowerBound, upperBound)
}

function searchPathCutSets(
  query: PathCutSetQuery,
  kind: FailureUnitKind,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const { cluster, paths, replication, clientDatacenter, requirements, operation } = query
  const { topology, ring } = cluster
  const healthyAvailability = getHealthyAvailability(query)
  if (healthyAvailability === 'no') return { size: 0, count: 1, sets: [[]], basis: 'exact' }
  const classes = kind === 'racks' ? getNodeRouteClasses(topology, cluster.network!, true) : paths.classes!
  const pathQuery: NetworkCutSetQuery = {
    topology,
    classes,
    clientDatacenter,
    requirements,
    operation,
    kind,
    pathCache: new Map(),
  }
  const parts = ring ? getPlacementParts(ring, replication) : []
  const nodeClasses = { classByNode: classes.classByNode, classCount: classes.members.length }
  const patterns = ring
    ? listRingReplicaPatterns(ring, parts, nodeClasses)
    : listPossibleReplicaPatterns(topology, replication, classes.classByNode)
  const atLeast = healthyAvailability === 'yes' ? 1 : 0
  if (!patterns) return createBoundedResult(atLeast, upperBound)
  const results = searchPatterns(pathQuery, patterns, { atLeast, atMost: upperBound?.size ?? undefined })
  const rangeCuts = combineResults(pathQuery, results, ring && { ring, parts }, upperBound)
  // A scan needs one coordinator that can serve every range.
  return operation === 'scan' && rangeCuts.size !== 0
    ? findScanCutSets(pathQuery, patterns, rangeCuts, ring && { ring, parts })
    : rangeCuts
}

/**
 * Returns whether every range is available without a failure. If tokens are unknown, `yes` and `no` hold for every
 * token assignment.
 */
const getHealthyAvailability = memoize((query: PathCutSetQuery): 'yes' | 'no' | 'unknown' => {
  const { cluster, replication, clientDatacenter, requirements, operation } = query
  const groups = getLiveCoordinators(cluster, noFailure, clientDatacenter)
  const request = { operation, requirements, replication }
  const outcome =
    groups.length > 0 ? findCertainOutcome(cluster, createRequestEvaluator(cluster), groups, request) : undefined
  if (!outcome) return 'unknown'
  return outcome.verdict === 'survives' ? 'yes' : 'no'
})

interface PatternResult {
  readonly pattern: ReplicaPattern
  readonly result: CutSetSearchResult | { readonly kind: 'counted'; readonly size: number }
}

/** Bounds on the size of a cut set that are known before the search. */
interface SizeBounds {
  readonly atLeast: number
  readonly atMost: number | undefined
}

function searchPatterns(
  query: NetworkCutSetQuery,
  patterns: readonly ReplicaPattern[],
  { atLeast, atMost }: SizeBounds,
): readonly PatternResult[] {
  const budget: CutSetSearchBudget = { remaining: maxSearchSteps }
  const initialLimit = atMost ?? maxSearchDepth
  let limit = initialLimit
  return patterns.map(pattern => {
    const { replicas } = pattern
    if (budget.remaining <= 0) return { pattern, result: { kind: 'unfinished', atLeast } }
    const choices = listForwarderChoices(query, replicas)
    if (!choices) return { pattern, result: { kind: 'unfinished', atLeast } }
    const isForwarded = choices.length > 1
    const tunnelCut = isLargeMesh(query) && !isForwarded ? computeTunnelCutSize(query, replicas, budget) : undefined
    if (tunnelCut) return { pattern, result: toPatternResult(tunnelCut, 0) }
    const coordinators = buildCutSetCoordinators(query, [replicas], { limit, choices })
    // Building the paths costs more than visiting them once.
    budget.remaining -= 5 * coordinators.length * replicas.length
    const result = searchCutSets(coordinators, limit, budget)
    if (result.kind === 'found') limit = Math.min(limit, result.size)
    const lowerBound = limit === initialLimit ? getTunnelLowerBound(query, result, limit) : 0
    if (lowerBound <= limit) return { pattern, result }
    if (isForwarded) return { pattern, result: { kind: 'unfinished', atLeast: lowerBound } }
    return { pattern, result: toPatternResult(computeTunnelCutSize(query, replicas, budget), lowerBound) }
  })
}

/** Returns a lower bound on the number of tunnels if a search up to `limit` was inconclusive, and 0 otherwise. */
function getTunnelLowerBound(query: NetworkCutSetQuery, result: CutSetSearchResult, limit: number): number {
  if (query.kind !== 'tunnels') return 0
  if (result.kind === 'unfinished') return result.atLeast
  // The search assumes that a node representing more than `limit` others keeps its own tunnels, but a larger failure
  // can cut them all.
  return result.kind === 'never' && hasMoreCoordinatorsThan(query, limit) ? limit + 1 : 0
}

/** In a full mesh every coordinator has a tunnel to each node, so counting is exact and faster than searching. */
function isLargeMesh(query: NetworkCutSetQuery): boolean {
  return query.kind === 'tunnels' && query.classes.isFullMesh && hasMoreCoordinatorsThan(query, 2 * maxSearchDepth)
}

/** Returns whether the client's datacenter has more than `count` nodes. */
function hasMoreCoordinatorsThan({ topology, clientDatacenter }: NetworkCutSetQuery, count: number): boolean {
  return topology.nodesByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!.length > count
}

function toPatternResult(
  tunnelCut: ReturnType<typeof computeTunnelCutSize>,
  lowerBound: number,
): PatternResult['result'] {
  if (tunnelCut === 'never') return { kind: 'never' }
  if ('size' in tunnelCut) return { kind: 'counted', size: tunnelCut.size }
  return { kind: 'unfinished', atLeast: Math.max(lowerBound, tunnelCut.atLeast) }
}

/** The actual replica sets, to which the cut sets found for a pattern are mapped. */
interface RingPlacement {
  readonly ring: TokenRing
  readonly parts: readonly ReplicaPlacementPart[]
}

/**
 * Returns the smallest cut sets over all patterns. If the searches did not get far enough, returns the known bounds.
 */
function combineResults(
  query: NetworkCutSetQuery,
  results: readonly PatternResult[],
  placement: RingPlacement | 'as found' | undefined,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const sizes = results.map(({ result }) => ('size' in result ? result.size : Number.POSITIVE_INFINITY))
  const size = findMin(sizes)
  const minUnfinished = findMin(
    results.map(({ result }) => (result.kind === 'unfinished' ? result.atLeast : Number.POSITIVE_INFINITY)),
  )
  if (size > minUnfinished) return createBoundedResult(minUnfinished, upperBound)
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  // Without tokens, each pattern occurs in some token assignment, but a pattern is only certain to occur if it is the
  // only one.
  const basis = placement || sizes.every(patternSize => patternSize === size) ? 'exact' : 'bounds'
  if (size === 0) return { size: 0, count: basis === 'exact' ? 1 : null, sets: basis === 'exact' ? [[]] : [], basis }
  const patternSets = results.flatMap(({ pattern, result }): readonly PatternCutSets[] =>
    result.kind === 'found' && result.size === size ? [{ pattern, sets: result.sets }] : [],
  )
  if (!placement)
    return { size, count: null, sets: basis === 'exact' ? findCertainSets(query, patternSets) : [], basis }
  const { sets, isComplete } = expandCutSets(query, patternSets, placement === 'as found' ? undefined : placement)
  const isCountExact =
    isComplete && size < minUnfinished && results.every(({ result }) => result.kind !== 'counted' || result.size > size)
  return {
    size,
    count: isCountExact && sets.length <= maxCountedSets ? sets.length : null,
    sets: sets.slice(0, maxListedSets),
    basis,
  }
}

function findMin(sizes: readonly number[]): number {
  return sizes.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
}

/** Finds the sets that are valid for unknown tokens: they cut every pattern and contain no interchangeable host. */
function findCertainSets(query: NetworkCutSetQuery, patternSets: readonly PatternCutSets[]): MinimalCutSets['sets'] {
  const [first, ...rest] = patternSets.map(({ sets }) => new Map(sets.map(set => [set.join(), set])))
  const certain = [...(first ?? [])].flatMap(([key, set]) =>
    rest.every(sets => sets.has(key)) && set.every(unit => isFixedFailureUnit(query, unit)) ? [set] : [],
  )
  return expandCutSets(query, [{ pattern: { replicas: [] }, sets: certain }], undefined).sets.slice(0, maxListedSets)
}

/**
 * Reports that no cut set is smaller than `atLeast`. If a cut set of exactly that size is known, returns it instead.
 */
function createBoundedResult(atLeast: number, upperBound: MinimalCutSets | undefined): MinimalCutSets {
  if (upperBound && upperBound.size !== null && upperBound.size <= atLeast) return { ...upperBound, count: null }
  return { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}

// Scans

/**
 * Finds the minimal cut sets of a scan. `rangeCuts` is the result for single ranges, whose cut sets also break a scan.
 */
function findScanCutSets(
  query: NetworkCutSetQuery,
  patterns: readonly ReplicaPattern[],
  rangeCuts: MinimalCutSets,
  placement: RingPlacement | undefined,
): MinimalCutSets {
  const { topology, clientDatacenter, classes } = query
  const nodes = topology.nodesByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  const budget: CutSetSearchBudget = { remaining: maxSearchSteps }
  const singletonClasses = { classByNode: Int32Array.from(topology.nodes.keys()), classCount: topology.nodes.length }
  const ranges = placement ? listRingReplicaPatterns(placement.ring, placement.parts, singletonClasses) : []
  if (placement && ranges && ranges.length * nodes.length <= maxScanPairs) {
    const limit = rangeCuts.size ?? maxSearchDepth
    const coordinators = buildCutSetCoordinators(
      query,
      ranges.map(({ replicas }) => replicas),
      { limit, choices: [new Map()] },
    )
    const result = searchCutSets(coordinators, limit, budget)
    return combineResults(query, [{ pattern: ranges[0]!, result }], 'as found', rangeCuts)
  }
  const search = { limit: rangeCuts.size ?? maxSearchDepth, budget }
  const classIds = [...new Set(nodes.map(node => classes.classByNode[node]!))]
  const lowerBound = findMin(
    classIds.map(classId => boundScanCutForClass(query, classes.members[classId]!, patterns, search)),
  )
  return lowerBound === Number.POSITIVE_INFINITY ? rangeCuts : createBoundedResult(lowerBound, rangeCuts)
}

/**
 * Returns a lower bound on the failures that leave one coordinator of a class with too few replicas of some range.
 * Tries a coordinator that is a replica of the range and one that is not.
 */
function boundScanCutForClass(
  query: NetworkCutSetQuery,
  classMembers: readonly number[],
  patterns: readonly ReplicaPattern[],
  { limit, budget }: { readonly limit: number; readonly budget: CutSetSearchBudget },
): number {
  const costs = patterns.flatMap(({ replicas }) => {
    const isReplica = (node: number) => replicas.some(replica => replica.node === node)
    const nodes = [classMembers.find(isReplica), classMembers.find(node => !isReplica(node))].filter(
      node => node !== undefined,
    )
    return nodes.map(node => {
      // The budget is used up, so nothing is known about this coordinator.
      if (budget.remaining <= 0) return 0
      budget.remaining -= replicas.length
      const result = searchCutSets([buildIsolatedCutSetCoordinator(query, node, [replicas])], limit, budget)
      if (result.kind === 'never') return Number.POSITIVE_INFINITY
      return result.kind === 'found' ? result.size : result.atLeast
    })
  })
  return findMin(costs)
}
