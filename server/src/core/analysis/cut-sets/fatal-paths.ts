/**
 * Smallest fatal sets where paths matter: tunnels, gateways, and hosts that route on for others. A range is unserved
 * when every live coordinator of the client's datacenter is short; a scan, when each is short of some range. Searched
 * once for each kind of replica set that the network tells apart; the sets of all alike ones follow by exchange.
 */

import { memoize } from '../../cache/memo.ts'
import type { SimulatedCluster } from '../failure/cluster-view.ts'
import { getLiveCoordinators } from '../failure/coordinators-after-loss.ts'
import { createRequestEvaluator, findCertainOutcome } from '../failure/request-judge.ts'
import { noFailure, routeKind } from '../network/reachability.ts'
import { getRouteClasses, type RouteClasses } from '../network/route-classes.ts'
import { getDistinctRoutes } from '../network/routes.ts'
import { getPlacementParts, type PlacementPart } from '../replicas/replica-placement.ts'
import type { Operation } from '../requests/consistency-level.ts'
import type { Requirement } from '../requests/request-checks.ts'
import type { RingReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { maxListedSets } from './cut-set-rows.ts'
import { maxCountedSets } from './distinct-sets.ts'
import { type CutSetSearchResult, type SearchBudget, searchCutSets } from './fatal-path-search.ts'
import { computeCutSizeLowerBound } from './fewest-by-reach.ts'
import { computeTunnelCutSize } from './many-tunnels.ts'
import { listForwarderChoices } from './passing-choices.ts'
import { buildIsolatedCoordinator, buildPathCoordinators, type PathQuery } from './path-coordinators.ts'
import { expandCutSets, isFixedUnit, type PatternCutSets } from './path-set-names.ts'
import { listPossiblePatterns, listRingPatterns, type ReplicaPattern } from './replica-patterns.ts'
import type { FailureUnitKind, MinimalCutSets } from './unit-rows.ts'

export interface PathContext {
  readonly classes: RouteClasses | undefined
  readonly tunnelCount: number
  readonly gateways: readonly number[]
  /** Whether some pair of nodes does not talk as it is. */
  readonly hasUnreachablePairs: boolean
  /** Whether some node routes on for others. */
  readonly hasGatewayNodes: boolean
}

export function createPathContext({ topology, network }: SimulatedCluster): PathContext {
  if (!network)
    return { classes: undefined, tunnelCount: 0, gateways: [], hasUnreachablePairs: false, hasGatewayNodes: false }
  const classes = getRouteClasses(topology, network)
  const nodeCount = topology.nodes.length
  return {
    classes,
    tunnelCount: classes.tunnelCount,
    gateways: classes.gateways,
    hasUnreachablePairs: getDistinctRoutes(network.routes).has(routeKind.none),
    hasGatewayNodes: classes.gateways.some(host => host < nodeCount),
  }
}

/** Whether losing units of this kind can cut paths, or some pair does not talk as it is. */
export function needsPathAnalysis(paths: PathContext, kind: FailureUnitKind): boolean {
  if (!paths.classes) return false
  if (kind === 'tunnels') return paths.tunnelCount > 0 || paths.hasUnreachablePairs
  if (kind === 'gateways') return paths.gateways.length > 0 || paths.hasUnreachablePairs
  return paths.hasGatewayNodes || paths.hasUnreachablePairs
}

export interface CutSetQuery {
  readonly cluster: SimulatedCluster
  readonly paths: PathContext
  readonly replication: RingReplication
  readonly clientDatacenter: string
  readonly requirements: readonly Requirement[]
  readonly operation: Operation
}

/** Sets of more units than this are not searched for unless a larger loss is known to be fatal. */
const maxSearchDepth = 6
/** Replicas that are looked at for one answer. */
const maxSearchSteps = 400_000
/** Coordinators times replica sets that a scan is searched over. */
const maxScanPairs = 2_000

/** `atMost`: a fatal set that is known to be one whatever the paths are; nodes, racks and datacenters have one. */
export function findPathCutSets(
  query: CutSetQuery,
  kind: FailureUnitKind,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const result = searchPathCutSets(query, kind, upperBound)
  if (result.atLeast === undefined) return result
  const lowerBound = computeCutSizeLowerBound(query, kind)
  if (lowerBound <= result.atLeast) return result
  // All units together take too few copies.
  return lowerBound === Number.POSITIVE_INFINITY
    ? { size: null, count: 0, sets: [], basis: 'exact' }
    : createBoundedResult(lowerBound, upperBound)
}

function searchPathCutSets(
  query: CutSetQuery,
  kind: FailureUnitKind,
  upperBound: MinimalCutSets | undefined,
): MinimalCutSets {
  const { cluster, paths, replication, clientDatacenter, requirements, operation } = query
  const { topology, ring } = cluster
  const healthyAvailability = getHealthyAvailability(query)
  if (healthyAvailability === 'no') return { size: 0, count: 1, sets: [[]], basis: 'exact' }
  const classes = kind === 'racks' ? getRouteClasses(topology, cluster.network!, true) : paths.classes!
  const pathQuery: PathQuery = {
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
    ? listRingPatterns(ring, parts, nodeClasses)
    : listPossiblePatterns(topology, replication, classes.classByNode)
  const atLeast = healthyAvailability === 'yes' ? 1 : 0
  if (!patterns) return createBoundedResult(atLeast, upperBound)
  const results = searchPatterns(pathQuery, patterns, { atLeast, atMost: upperBound?.size ?? undefined })
  const rangeCuts = combineResults(pathQuery, results, ring && { ring, parts }, upperBound)
  // One coordinator must serve every range.
  return operation === 'scan' && rangeCuts.size !== 0
    ? findScanCutSets(pathQuery, patterns, rangeCuts, ring && { ring, parts })
    : rangeCuts
}

/** Whether every range is served with nothing lost; without tokens, for every assignment of them or for none. */
const getHealthyAvailability = memoize((query: CutSetQuery): 'yes' | 'no' | 'unknown' => {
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

/** Sizes that are known before any search. */
interface SizeBounds {
  readonly atLeast: number
  readonly atMost: number | undefined
}

function searchPatterns(
  query: PathQuery,
  patterns: readonly ReplicaPattern[],
  { atLeast, atMost }: SizeBounds,
): readonly PatternResult[] {
  const budget: SearchBudget = { remaining: maxSearchSteps }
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
    const coordinators = buildPathCoordinators(query, [replicas], { limit, choices })
    // To find what cuts them off costs more than a look at them.
    budget.remaining -= 5 * coordinators.length * replicas.length
    const result = searchCutSets(coordinators, limit, budget)
    if (result.kind === 'found') limit = Math.min(limit, result.size)
    const lowerBound = limit === initialLimit ? getTunnelLowerBound(query, result, limit) : 0
    if (lowerBound <= limit) return { pattern, result }
    if (isForwarded) return { pattern, result: { kind: 'unfinished', atLeast: lowerBound } }
    return { pattern, result: toPatternResult(computeTunnelCutSize(query, replicas, budget), lowerBound) }
  })
}

/** So many tunnels it takes at least, where a search of up to `limit` leaves that open; else 0. */
function getTunnelLowerBound(query: PathQuery, result: CutSetSearchResult, limit: number): number {
  if (query.kind !== 'tunnels') return 0
  if (result.kind === 'unfinished') return result.atLeast
  // A node that stands for more than `limit` others keeps its own tunnels: all of them may lose theirs.
  return result.kind === 'never' && hasMoreCoordinatorsThan(query, limit) ? limit + 1 : 0
}

/** In a mesh every coordinator has a tunnel to each node: counting is exact, and quicker than searching. */
function isLargeMesh(query: PathQuery): boolean {
  return query.kind === 'tunnels' && query.classes.isFullMesh && hasMoreCoordinatorsThan(query, 2 * maxSearchDepth)
}

/** Whether the client's datacenter has more nodes than this. */
function hasMoreCoordinatorsThan({ topology, clientDatacenter }: PathQuery, count: number): boolean {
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

/** Known replica sets, to which what was found for one of a kind is carried over. */
interface RingPlacement {
  readonly ring: TokenRing
  readonly parts: readonly PlacementPart[]
}

/** The smallest of all patterns; as far as the searches went, else what is known without them. */
function combineResults(
  query: PathQuery,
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
  // Without tokens some assignment has each pattern, and none has to have it but the only one.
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

/** Without tokens: sets that are fatal to every pattern, and whose hosts no other could stand for. */
function findCertainSets(query: PathQuery, patternSets: readonly PatternCutSets[]): MinimalCutSets['sets'] {
  const [first, ...rest] = patternSets.map(({ sets }) => new Map(sets.map(set => [set.join(), set])))
  const certain = [...(first ?? [])].flatMap(([key, set]) =>
    rest.every(sets => sets.has(key)) && set.every(unit => isFixedUnit(query, unit)) ? [set] : [],
  )
  return expandCutSets(query, [{ pattern: { replicas: [] }, sets: certain }], undefined).sets.slice(0, maxListedSets)
}

/** No smaller set is fatal. Where a fatal set of that very size is known, that is the answer. */
function createBoundedResult(atLeast: number, upperBound: MinimalCutSets | undefined): MinimalCutSets {
  if (upperBound && upperBound.size !== null && upperBound.size <= atLeast) return { ...upperBound, count: null }
  return { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}

// Scans

/** `range`: the answer for single ranges, whose sets are fatal to a scan, too. */
function findScanCutSets(
  query: PathQuery,
  patterns: readonly ReplicaPattern[],
  rangeCuts: MinimalCutSets,
  placement: RingPlacement | undefined,
): MinimalCutSets {
  const { topology, clientDatacenter, classes } = query
  const nodes = topology.nodesByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  const budget: SearchBudget = { remaining: maxSearchSteps }
  const singletonClasses = { classByNode: Int32Array.from(topology.nodes.keys()), classCount: topology.nodes.length }
  const ranges = placement ? listRingPatterns(placement.ring, placement.parts, singletonClasses) : []
  if (placement && ranges && ranges.length * nodes.length <= maxScanPairs) {
    const limit = rangeCuts.size ?? maxSearchDepth
    const coordinators = buildPathCoordinators(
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

/** What it takes at least until one coordinator of a class is short of some range: a replica of it, or not. */
function boundScanCutForClass(
  query: PathQuery,
  classMembers: readonly number[],
  patterns: readonly ReplicaPattern[],
  { limit, budget }: { readonly limit: number; readonly budget: SearchBudget },
): number {
  const costs = patterns.flatMap(({ replicas }) => {
    const isReplica = (node: number) => replicas.some(replica => replica.node === node)
    const nodes = [classMembers.find(isReplica), classMembers.find(node => !isReplica(node))].filter(
      node => node !== undefined,
    )
    return nodes.map(node => {
      // Nothing is known of a coordinator that is not looked at.
      if (budget.remaining <= 0) return 0
      budget.remaining -= replicas.length
      const result = searchCutSets([buildIsolatedCoordinator(query, node, [replicas])], limit, budget)
      if (result.kind === 'never') return Number.POSITIVE_INFINITY
      return result.kind === 'found' ? result.size : result.atLeast
    })
  })
  return findMin(costs)
}
