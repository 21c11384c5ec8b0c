/**
 * Smallest fatal sets where paths matter: tunnels, gateways, and hosts that route on for others. A range is unserved
 * when every live coordinator of the client's datacenter is short; a scan, when each is short of some range. Searched
 * once for each kind of replica set that the network tells apart; the sets of all alike ones follow by exchange.
 */

import { memo } from '../../cache/memo.ts'
import type { ClusterView } from '../failure/cluster-view.ts'
import { coordinatorsAfter } from '../failure/coordinators-after-loss.ts'
import { judgedForSure, requestJudge } from '../failure/request-judge.ts'
import { nothingLost, route } from '../network/reachability.ts'
import { type RouteClasses, routeClasses } from '../network/route-classes.ts'
import { waysTaken } from '../network/routes.ts'
import { type PlacementPart, placementParts } from '../replicas/replica-placement.ts'
import type { Operation } from '../requests/consistency-level.ts'
import type { Check } from '../requests/request-checks.ts'
import type { PlacedReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { shownSets } from './cut-set-rows.ts'
import { countLimit } from './distinct-sets.ts'
import { type SearchBudget, type SearchResult, searchFatalSets } from './fatal-path-search.ts'
import { fewestByReach } from './fewest-by-reach.ts'
import { tunnelCount } from './many-tunnels.ts'
import { passingChoices } from './passing-choices.ts'
import { loneCoordinator, type PathQuestion, pathCoordinators } from './path-coordinators.ts'
import { isFixedUnit, nameSets, type PatternSets } from './path-set-names.ts'
import { type Pattern, patternsOfRing, possiblePatterns } from './replica-patterns.ts'
import type { FatalSets, UnitKind } from './unit-rows.ts'

export interface PathContext {
  readonly classes: RouteClasses | undefined
  readonly tunnels: number
  readonly gateways: readonly number[]
  /** Whether some pair of nodes does not talk as it is. */
  readonly hasGaps: boolean
  /** Whether some node routes on for others. */
  readonly nodesRoute: boolean
}

export function pathContext({ shape, network }: ClusterView): PathContext {
  if (!network) return { classes: undefined, tunnels: 0, gateways: [], hasGaps: false, nodesRoute: false }
  const classes = routeClasses(shape, network)
  const size = shape.nodes.length
  return {
    classes,
    tunnels: classes.tunnels,
    gateways: classes.gateways,
    hasGaps: waysTaken(network.routes).has(route.none),
    nodesRoute: classes.gateways.some(host => host < size),
  }
}

/** Whether losing units of this kind can cut paths, or some pair does not talk as it is. */
export function needsPaths(paths: PathContext, kind: UnitKind): boolean {
  if (!paths.classes) return false
  if (kind === 'tunnels') return paths.tunnels > 0 || paths.hasGaps
  if (kind === 'gateways') return paths.gateways.length > 0 || paths.hasGaps
  return paths.nodesRoute || paths.hasGaps
}

export interface FatalQuestion {
  readonly cluster: ClusterView
  readonly paths: PathContext
  readonly replication: PlacedReplication
  readonly client: string
  readonly checks: readonly Check[]
  readonly operation: Operation
}

/** Sets of more units than this are not searched for unless a larger loss is known to be fatal. */
const deepest = 6
/** Replicas that are looked at for one answer. */
const mostSteps = 400_000
/** Coordinators times replica sets that a scan is searched over. */
const mostForScan = 2_000

/** `atMost`: a fatal set that is known to be one whatever the paths are; nodes, racks and datacenters have one. */
export function fatalPaths(question: FatalQuestion, kind: UnitKind, atMost: FatalSets | undefined): FatalSets {
  const found = searchedPaths(question, kind, atMost)
  if (found.atLeast === undefined) return found
  const counted = fewestByReach(question, kind)
  if (counted <= found.atLeast) return found
  // All units together take too few copies.
  return counted === Number.POSITIVE_INFINITY
    ? { size: null, count: 0, sets: [], basis: 'exact' }
    : endedAt(counted, atMost)
}

function searchedPaths(question: FatalQuestion, kind: UnitKind, atMost: FatalSets | undefined): FatalSets {
  const { cluster, paths, replication, client, checks, operation } = question
  const { shape, ring } = cluster
  const atRest = servedAtRest(question)
  if (atRest === 'no') return { size: 0, count: 1, sets: [[]], basis: 'exact' }
  const classes = kind === 'racks' ? routeClasses(shape, cluster.network!, true) : paths.classes!
  const asked: PathQuestion = { shape, classes, client, checks, operation, kind, cutters: new Map() }
  const parts = ring ? placementParts(ring, replication) : []
  const told = { classOf: classes.classOf, classes: classes.members.length }
  const patterns = ring ? patternsOfRing(ring, parts, told) : possiblePatterns(shape, replication, classes.classOf)
  const atLeast = atRest === 'yes' ? 1 : 0
  if (!patterns) return endedAt(atLeast, atMost)
  const single = searchPatterns(asked, patterns, { atLeast, atMost: atMost?.size ?? undefined })
  const range = answerOf(asked, single, ring && { ring, parts }, atMost)
  // One coordinator must serve every range.
  return operation === 'scan' && range.size !== 0
    ? fatalToScans(asked, patterns, range, ring && { ring, parts })
    : range
}

/** Whether every range is served with nothing lost; without tokens, for every assignment of them or for none. */
const servedAtRest = memo((question: FatalQuestion): 'yes' | 'no' | 'unknown' => {
  const { cluster, replication, client, checks, operation } = question
  const groups = coordinatorsAfter(cluster, nothingLost, client)
  const request = { operation, checks, copies: replication }
  const judged = groups.length > 0 ? judgedForSure(cluster, requestJudge(cluster), groups, request) : undefined
  if (!judged) return 'unknown'
  return judged.verdict === 'survives' ? 'yes' : 'no'
})

interface PatternResult {
  readonly pattern: Pattern
  readonly result: SearchResult | { readonly kind: 'counted'; readonly size: number }
}

/** Sizes that are known before any search. */
interface KnownSizes {
  readonly atLeast: number
  readonly atMost: number | undefined
}

function searchPatterns(
  question: PathQuestion,
  patterns: readonly Pattern[],
  { atLeast, atMost }: KnownSizes,
): readonly PatternResult[] {
  const budget: SearchBudget = { left: mostSteps }
  const first = atMost ?? deepest
  let limit = first
  return patterns.map(pattern => {
    const { members } = pattern
    if (budget.left <= 0) return { pattern, result: { kind: 'unfinished', atLeast } }
    const choices = passingChoices(question, members)
    if (!choices) return { pattern, result: { kind: 'unfinished', atLeast } }
    const isPassedOn = choices.length > 1
    const counted = isLargeMesh(question) && !isPassedOn ? tunnelCount(question, members, budget) : undefined
    if (counted) return { pattern, result: resultOf(counted, 0) }
    const coordinators = pathCoordinators(question, [members], { limit, choices })
    // To find what cuts them off costs more than a look at them.
    budget.left -= 5 * coordinators.length * members.length
    const result = searchFatalSets(coordinators, limit, budget)
    if (result.kind === 'found') limit = Math.min(limit, result.size)
    const searched = limit === first ? fewestTunnels(question, result, limit) : 0
    if (searched <= limit) return { pattern, result }
    if (isPassedOn) return { pattern, result: { kind: 'unfinished', atLeast: searched } }
    return { pattern, result: resultOf(tunnelCount(question, members, budget), searched) }
  })
}

/** So many tunnels it takes at least, where a search of up to `limit` leaves that open; else 0. */
function fewestTunnels(question: PathQuestion, result: SearchResult, limit: number): number {
  if (question.kind !== 'tunnels') return 0
  if (result.kind === 'unfinished') return result.atLeast
  // A node that stands for more than `limit` others keeps its own tunnels: all of them may lose theirs.
  return result.kind === 'never' && coordinatesMore(question, limit) ? limit + 1 : 0
}

/** In a mesh every coordinator has a tunnel to each node: counting is exact, and quicker than searching. */
function isLargeMesh(question: PathQuestion): boolean {
  return question.kind === 'tunnels' && question.classes.mesh && coordinatesMore(question, 2 * deepest)
}

/** Whether the client's datacenter has more nodes than this. */
function coordinatesMore({ shape, client }: PathQuestion, nodes: number): boolean {
  return shape.nodesOfDatacenter[shape.datacenters.indexOf(client)]!.length > nodes
}

function resultOf(count: ReturnType<typeof tunnelCount>, searched: number): PatternResult['result'] {
  if (count === 'never') return { kind: 'never' }
  if ('size' in count) return { kind: 'counted', size: count.size }
  return { kind: 'unfinished', atLeast: Math.max(searched, count.atLeast) }
}

/** Known replica sets, to which what was found for one of a kind is carried over. */
interface PlacedRing {
  readonly ring: TokenRing
  readonly parts: readonly PlacementPart[]
}

/** The smallest of all patterns; as far as the searches went, else what is known without them. */
function answerOf(
  question: PathQuestion,
  results: readonly PatternResult[],
  placed: PlacedRing | 'as found' | undefined,
  atMost: FatalSets | undefined,
): FatalSets {
  const sizes = results.map(({ result }) => ('size' in result ? result.size : Number.POSITIVE_INFINITY))
  const size = least(sizes)
  const unsure = least(
    results.map(({ result }) => (result.kind === 'unfinished' ? result.atLeast : Number.POSITIVE_INFINITY)),
  )
  if (size > unsure) return endedAt(unsure, atMost)
  if (size === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  // Without tokens some assignment has each pattern, and none has to have it but the only one.
  const basis = placed || sizes.every(each => each === size) ? 'exact' : 'bounds'
  if (size === 0) return { size: 0, count: basis === 'exact' ? 1 : null, sets: basis === 'exact' ? [[]] : [], basis }
  const found = results.flatMap(({ pattern, result }): readonly PatternSets[] =>
    result.kind === 'found' && result.size === size ? [{ pattern, sets: result.sets }] : [],
  )
  if (!placed) return { size, count: null, sets: basis === 'exact' ? certainSets(question, found) : [], basis }
  const { sets, complete } = nameSets(question, found, placed === 'as found' ? undefined : placed)
  const isAll =
    complete && size < unsure && results.every(({ result }) => result.kind !== 'counted' || result.size > size)
  return { size, count: isAll && sets.length <= countLimit ? sets.length : null, sets: sets.slice(0, shownSets), basis }
}

function least(sizes: readonly number[]): number {
  return sizes.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
}

/** Without tokens: sets that are fatal to every pattern, and whose hosts no other could stand for. */
function certainSets(question: PathQuestion, found: readonly PatternSets[]): FatalSets['sets'] {
  const [first, ...others] = found.map(({ sets }) => new Map(sets.map(set => [set.join(), set])))
  const certain = [...(first ?? [])].flatMap(([key, set]) =>
    others.every(sets => sets.has(key)) && set.every(unit => isFixedUnit(question, unit)) ? [set] : [],
  )
  return nameSets(question, [{ pattern: { members: [] }, sets: certain }], undefined).sets.slice(0, shownSets)
}

/** No smaller set is fatal. Where a fatal set of that very size is known, that is the answer. */
function endedAt(atLeast: number, atMost: FatalSets | undefined): FatalSets {
  if (atMost && atMost.size !== null && atMost.size <= atLeast) return { ...atMost, count: null }
  return { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}

// Scans

/** `range`: the answer for single ranges, whose sets are fatal to a scan, too. */
function fatalToScans(
  question: PathQuestion,
  patterns: readonly Pattern[],
  range: FatalSets,
  placed: PlacedRing | undefined,
): FatalSets {
  const { shape, client, classes } = question
  const nodes = shape.nodesOfDatacenter[shape.datacenters.indexOf(client)]!
  const budget: SearchBudget = { left: mostSteps }
  const single = { classOf: Int32Array.from(shape.nodes.keys()), classes: shape.nodes.length }
  const ranges = placed ? patternsOfRing(placed.ring, placed.parts, single) : []
  if (placed && ranges && ranges.length * nodes.length <= mostForScan) {
    const limit = range.size ?? deepest
    const coordinators = pathCoordinators(
      question,
      ranges.map(({ members }) => members),
      { limit, choices: [new Map()] },
    )
    const result = searchFatalSets(coordinators, limit, budget)
    return answerOf(question, [{ pattern: ranges[0]!, result }], 'as found', range)
  }
  const search = { limit: range.size ?? deepest, budget }
  const alike = [...new Set(nodes.map(node => classes.classOf[node]!))]
  const fewest = least(alike.map(number => fewestForOne(question, classes.members[number]!, patterns, search)))
  return fewest === Number.POSITIVE_INFINITY ? range : endedAt(fewest, range)
}

/** What it takes at least until one coordinator of a class is short of some range: a replica of it, or not. */
function fewestForOne(
  question: PathQuestion,
  alike: readonly number[],
  patterns: readonly Pattern[],
  { limit, budget }: { readonly limit: number; readonly budget: SearchBudget },
): number {
  const costs = patterns.flatMap(({ members }) => {
    const isReplica = (node: number) => members.some(member => member.node === node)
    const nodes = [alike.find(isReplica), alike.find(node => !isReplica(node))].filter(node => node !== undefined)
    return nodes.map(node => {
      // Nothing is known of a coordinator that is not looked at.
      if (budget.left <= 0) return 0
      budget.left -= members.length
      const result = searchFatalSets([loneCoordinator(question, node, [members])], limit, budget)
      if (result.kind === 'never') return Number.POSITIVE_INFINITY
      return result.kind === 'found' ? result.size : result.atLeast
    })
  })
  return least(costs)
}
