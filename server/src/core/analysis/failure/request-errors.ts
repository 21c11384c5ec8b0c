/**
 * Answers how a request fails: at once with Unavailable, or with a timeout. In a partition it also finds the requests
 * that time out although every coordinator reaches enough replicas.
 */
import { sumBy } from '../../collections/lists.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import {
  listPossibleReplicaPatterns,
  listRingReplicaPatterns,
  type ReplicaPattern,
} from '../cut-sets/replica-patterns.ts'
import type { Failure } from '../network/reachability.ts'
import { getPlacementParts } from '../replicas/replica-placement.ts'
import { isLocalLevel } from '../requests/consistency-level.ts'
import { isForwardedWrite } from '../requests/request-requirements.ts'
import { sampleRings } from '../ring/sampled-rings.ts'
import type { RingLayout } from '../ring/token-ring.ts'
import type { RequestOutcome } from './freshness.ts'
import { type GossipView, type GossipViews, getGossipViews, hasPartition, isIrregular } from './gossip-views.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { RequestErrors } from './outcome.ts'
import { type ErrorShare, findRangeError, mayAskSilentReplicas, type RangeContext } from './range-errors.ts'
import type { ResolvedRequest } from './resolved-request.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'

interface ErrorQuery {
  readonly cluster: SimulatedCluster
  readonly failure: Failure
  readonly request: ResolvedRequest
  /** Samples no rings. A share that only they could give is null. */
  readonly onlyCertain: boolean
}

const sampledRingCount = 10

/** `outcome` counts the replicas that the coordinators reach. At least one coordinator must be up. */
export function findRequestErrors(query: ErrorQuery, outcome: RequestOutcome): RequestErrors {
  const { cluster, failure, request } = query
  const isShort = lacksReplicas(outcome)
  const waits = request.requirements.some(check => check.kind === 'replicas' && check.errorKind === 'timeout')
  if (!(isShort && waits) && !hasPartition(cluster, failure)) return { failsWith: isShort ? 'unavailable' : null }
  const hasPatterns = !isIrregular(cluster, failure)
  if (!hasPatterns && outcome.verdict === 'unknown') return { failsWith: null }
  const gossip = getGossipViews(cluster, failure)
  const views = gossip.views.filter(view => cluster.topology.datacenters[view.datacenter] === request.datacenter)
  const patterns = hasPatterns ? listPatterns(cluster.ring, query, gossip) : undefined
  return patterns
    ? evaluatePatterns(query, outcome, { gossip, views, patterns })
    : estimateErrors(query, views, isShort)
}

interface RangeKinds {
  readonly gossip: GossipViews
  /** Those of the coordinators. */
  readonly views: readonly GossipView[]
  readonly patterns: readonly ReplicaPattern[]
}

function evaluatePatterns(
  query: ErrorQuery,
  outcome: RequestOutcome,
  { gossip, views, patterns }: RangeKinds,
): RequestErrors {
  const { cluster, request } = query
  const isShort = lacksReplicas(outcome)
  const results = views.map(view => {
    const errors = patterns.map(pattern => findRangeError(toRangeContext(query, gossip, pattern), view))
    return { view, errors }
  })
  const affected = results.filter(({ errors }) => errors.some(error => error !== 0))
  const isCertain =
    isShort ||
    affected.some(({ errors }) => cluster.ring !== undefined || occursOnEveryRing(patterns, errors, gossip.classByNode))

  if (affected.some(({ errors }) => errors.includes('unavailable')))
    return { failsWith: outcome.verdict !== 'unknown' && isCertain ? 'unavailable' : null }
  if (affected.length > 0) {
    const timeouts = describeTimeouts(query, gossip, affected)
    return { failsWith: isCertain ? 'timeout' : null, timeouts }
  }
  if (isShort) return { failsWith: 'unavailable' }

  // The batchlog goes to some local nodes that look up, and which ones is not modeled.
  const hasBatchlog = request.requirements.some(({ kind }) => kind === 'batchlog')
  const batchlogViews = hasBatchlog ? views.filter(view => hasSilentNeighbor(cluster, view)) : []
  if (batchlogViews.length > 0) return { failsWith: null, timeouts: toUncertainTimeouts(cluster, batchlogViews) }

  const isBrief = views.some(
    view =>
      view.silent.length > 0 &&
      patterns.some(pattern => mayAskSilentReplicas(toRangeContext(query, gossip, pattern), view)),
  )
  return { failsWith: null, ...(isBrief && { timesOutBriefly: true }) }
}

function lacksReplicas({ verdict, freshness, required, dependsOnCoordinator }: RequestOutcome): boolean {
  if (verdict === 'unknown') return false
  if (dependsOnCoordinator) return true
  return freshness === 'empty' ? required.some(({ alive, needed }) => alive < needed) : verdict !== 'survives'
}

function listPatterns(
  ring: RingLayout | undefined,
  { cluster, request }: ErrorQuery,
  gossip: GossipViews,
): readonly ReplicaPattern[] | undefined {
  return ring
    ? listRingReplicaPatterns(ring, getPlacementParts(ring, request.replication), gossip)
    : listPossibleReplicaPatterns(cluster.topology, request.replication, gossip.classByNode)
}

function toRangeContext({ cluster, request }: ErrorQuery, gossip: GossipViews, pattern: ReplicaPattern): RangeContext {
  const { operation, requirements } = request
  return { topology: cluster.topology, gossip, operation, requirements, replicas: pattern.replicas }
}

/** Every node is a replica of its own ranges, so an error is certain if it occurs in all ranges of some node. */
function occursOnEveryRing(
  patterns: readonly ReplicaPattern[],
  errors: readonly ErrorShare[],
  classByNode: Int32Array,
): boolean {
  const listClasses = (hasError: boolean): readonly number[] =>
    patterns.flatMap(({ replicas }, index) =>
      (errors[index] !== 0) === hasError ? replicas.map(({ node }) => classByNode[node]!) : [],
    )
  const spared = new Set(listClasses(false))
  return !errors.includes(0) || listClasses(true).some(id => !spared.has(id))
}

interface ViewErrors {
  readonly view: GossipView
  readonly errors: readonly ErrorShare[]
}

function describeTimeouts(
  query: ErrorQuery,
  gossip: GossipViews,
  affected: readonly ViewErrors[],
): NonNullable<RequestErrors['timeouts']> {
  const views = affected.map(({ view }) => view)
  const { coordinators } = toUncertainTimeouts(query.cluster, views)
  const total = sumBy(affected, entry => computeShare(query, gossip, entry) * entry.view.nodes.length)
  return { coordinators, share: Number.isNaN(total) ? null : total / coordinators.length }
}

/** Averages the share of timeouts over the ring. Returns NaN if the widths of the ranges are unknown. */
function computeShare(query: ErrorQuery, gossip: GossipViews, { view, errors }: ViewErrors): number {
  const { cluster, request, onlyCertain } = query
  // A scan reads every range.
  if (request.operation === 'scan') return 1
  if (errors.every(error => error === errors[0])) return Number(errors[0])
  if (cluster.partitioner === 'other' || (onlyCertain && !cluster.ring)) return Number.NaN
  const rings = cluster.ring
    ? [cluster.ring]
    : sampleRings(cluster.topology, cluster.allocation, 1).slice(0, sampledRingCount)
  let total = 0
  for (const ring of rings) {
    const patterns = listPatterns(ring, query, gossip)
    if (!patterns) return Number.NaN
    for (const pattern of patterns) {
      const width = pattern.positions?.reduce((sum, position) => sum + ring.shares![position]!, 0) ?? 1
      total += width * Number(findRangeError(toRangeContext(query, gossip, pattern), view))
    }
  }
  return Math.min(1, total / rings.length)
}

/** Answers from the coordinators' views alone, and leaves undecided whether a write finds a forwarder that works. */
function estimateErrors(
  { cluster, failure, request }: ErrorQuery,
  views: readonly GossipView[],
  isShort: boolean,
): RequestErrors {
  const { topology } = cluster
  if (isShort) {
    const seesAllUp = views.every(({ seesUp }) => topology.ownersByDatacenter.flat().every(node => seesUp[node]))
    return { failsWith: seesAllUp ? 'timeout' : 'unavailable' }
  }
  if (!isForwardedWrite(request.requirements)) return { failsWith: null }
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  const waitsForRemote = !isLocalLevel(request.level) && request.level !== 'ANY'
  const isAtRisk = (view: GossipView): boolean =>
    (waitsForRemote && (view.silent.length > 0 || groups[0]!.forwarderReach !== undefined)) ||
    (request.operation !== 'write' && hasSilentNeighbor(cluster, view))
  const atRisk = views.filter(isAtRisk)
  return { failsWith: null, ...(atRisk.length > 0 && { timeouts: toUncertainTimeouts(cluster, atRisk) }) }
}

const hasSilentNeighbor = ({ topology }: SimulatedCluster, { silent, datacenter }: GossipView): boolean =>
  silent.some(node => topology.datacenterByNode[node] === datacenter)

function toUncertainTimeouts(
  { topology }: SimulatedCluster,
  views: readonly GossipView[],
): NonNullable<RequestErrors['timeouts']> {
  const coordinators = views.flatMap(({ nodes }) => nodes.map(node => topology.nodes[node]!.name))
  return { coordinators: coordinators.sort(compareAscending), share: null }
}
