/**
 * Minimal cut sets for clusters whose network paths can fail: tunnels, gateways and nodes that forward traffic.
 *
 * A cut set makes some requests for some token range fail for good on some live coordinator. The search runs once per
 * replica pattern. The cut sets of the other replica sets with that pattern follow by symmetry.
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
import { isForwardedWrite, type RequestRequirement } from '../requests/request-requirements.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { expandCutSets, isFixedFailureUnit, type PatternCutSets, swapHosts } from './cut-set-expansion.ts'
import { type CutSetSearchBudget, type CutSetSearchResult, searchCutSets } from './cut-set-search.ts'
import { computeCutSizeLowerBound } from './cut-size-lower-bound.ts'
import { maxCountedSets } from './distinct-set-counter.ts'
import type { FailureUnitKind, MinimalCutSets } from './failure-units.ts'
import { type CoordinatorThreshold, listPathThresholds } from './path-thresholds.ts'
import { maxListedSets } from './replica-matrix.ts'
import { listPossibleReplicaPatterns, listRingReplicaPatterns, type ReplicaPattern } from './replica-patterns.ts'
import type { NetworkCutSetQuery } from './route-units.ts'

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
/** The cut sets of more interchangeable coordinators than this are not counted. */
const maxListedCoordinators = 50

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
  return combineResults(pathQuery, results, ring && { ring, parts }, upperBound)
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
  if (outcome.verdict !== 'survives' || (outcome.dependsOnCoordinator && cluster.ring)) return 'no'
  const mayMissWrites = query.paths.hasUnreachablePairs && isForwardedWrite(requirements)
  return outcome.dependsOnCoordinator || mayMissWrites ? 'unknown' : 'yes'
})

interface PatternResult {
  readonly pattern: ReplicaPattern
  /** The size of the smallest cut sets that were found. Infinity if there are none. */
  size: number
  sets: (readonly number[])[]
  /** The smallest size at which cut sets may have been missed. */
  unfinishedFrom: number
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
  let limit = atMost ?? maxSearchDepth
  return patterns.map(pattern => {
    const best: PatternResult = {
      pattern,
      size: Number.POSITIVE_INFINITY,
      sets: [],
      unfinishedFrom: Number.POSITIVE_INFINITY,
    }
    for (const threshold of listPathThresholds({ ...query, replicas: pattern.replicas, budget })) {
      if (budget.remaining <= 0) return { ...best, unfinishedFrom: atLeast }
      addResult(query, best, threshold, searchCutSets(threshold, limit, budget))
      limit = Math.min(limit, best.size)
    }
    return best
  })
}

function addResult(
  query: NetworkCutSetQuery,
  best: PatternResult,
  { coordinators, isBound }: CoordinatorThreshold,
  result: CutSetSearchResult,
): void {
  if (result.kind === 'unfinished') best.unfinishedFrom = Math.min(best.unfinishedFrom, result.atLeast)
  if (result.kind !== 'found') return
  if (isBound || coordinators.length > maxListedCoordinators)
    best.unfinishedFrom = Math.min(best.unfinishedFrom, result.size)
  if (isBound) return
  if (result.size < best.size) best.sets = []
  best.size = result.size
  best.sets.push(...result.sets)
  for (const other of coordinators.slice(1, maxListedCoordinators))
    best.sets.push(...result.sets.map(set => swapHosts(query, set, coordinators[0]!, other)))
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
  placement: RingPlacement | undefined,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const sizes = results.map(result => result.size)
  const size = findMin(sizes)
  const minUnfinished = findMin(results.map(({ unfinishedFrom }) => unfinishedFrom))
  if (size > minUnfinished) return createBoundedResult(minUnfinished, upperBound)
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  // Without tokens, each pattern occurs in some token assignment, but a pattern is only certain to occur if it is the
  // only one.
  const basis = placement || sizes.every(patternSize => patternSize === size) ? 'exact' : 'bounds'
  if (size === 0) return { size: 0, count: basis === 'exact' ? 1 : null, sets: basis === 'exact' ? [[]] : [], basis }
  const patternSets = results.filter(result => result.size === size)
  if (!placement)
    return { size, count: null, sets: basis === 'exact' ? findCertainSets(query, patternSets) : [], basis }
  const { sets, isComplete } = expandCutSets(query, patternSets, placement)
  const isCountExact = isComplete && size < minUnfinished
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
