/**
 * Evaluates requests against the replicas that a datacenter's live coordinators can reach in each token range.
 *
 * With known tokens the result is exact. With unknown tokens it comes from bounds that hold for every token assignment
 * or, if those are inconclusive, from sampled rings (Monte Carlo).
 */

import { lazy, memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { sum } from '../../collections/lists.ts'
import type { ForwarderReach } from '../network/forwarded-writes.ts'
import { noFailure } from '../network/reachability.ts'
import {
  computeRangeStates,
  createRangeStateCache,
  type RangeState,
  type TokenRangeStateCache,
} from '../replicas/range-states.ts'
import { getPlacementParts } from '../replicas/replica-placement.ts'
import { condenseTokenRanges, maxUncondensedCoordinatorClasses } from '../requests/condensed-ranges.ts'
import {
  type CoordinatorClass,
  evaluateRequestOnRanges,
  getWorstReplicaCounts,
  type RequirementCount,
  type TokenRangeEvaluation,
} from '../requests/range-evaluation.ts'
import { isForwardedWrite } from '../requests/request-requirements.ts'
import { type ClusterTopology, getReplicationKey, type RingReplication } from '../ring/cluster-topology.ts'
import { sampleRings } from '../ring/sampled-rings.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { canonicalizeCoordinators } from './canonical-failure.ts'
import { computeExpectedAvailability } from './expected-availability.ts'
import { addFreshness, type RequestEvaluatorInput, type RequestOutcome } from './freshness.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { RingAvailability } from './outcome.ts'
import { evaluateSampledRings, groupSampledRings, type SampledRingEvaluation } from './sampled-evaluations.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'
import { evaluateTokenFreeBounds } from './token-free-bounds.ts'

export type { RequestEvaluatorInput, RequestOutcome }

/** Evaluates one request. `groups` holds the live coordinators and must not be empty. */
export type RequestEvaluator = (groups: readonly CoordinatorClass[], request: RequestEvaluatorInput) => RequestOutcome

/**
 * Returns the outcome only if it is certain, without sampling any rings. `evaluate` must belong to the same cluster.
 */
export function findCertainOutcome(
  { ring, topology }: SimulatedCluster,
  evaluate: RequestEvaluator,
  groups: readonly CoordinatorClass[],
  request: RequestEvaluatorInput,
): RequestOutcome | undefined {
  const evaluateBounds = (input: RequestEvaluatorInput) => findBoundedOutcome(topology, groups, input)
  const bounded = ring ? undefined : evaluateBounds(request)
  const outcome = ring ? evaluate(groups, request) : bounded && addFreshness(bounded, request, evaluateBounds)
  return outcome?.verdict === 'unknown' ? undefined : outcome
}

/** Counts the live replicas without tokens. Returns undefined if the verdict depends on the tokens. */
function findBoundedOutcome(
  topology: ClusterTopology,
  groups: readonly CoordinatorClass[],
  request: RequestEvaluatorInput,
): RequestOutcome | undefined {
  const bounded = evaluateTokenFreeBounds(topology, groups, request)
  return bounded && { ...bounded, ring: createCertainAvailability(bounded.verdict === 'survives' ? 1 : 0, 'bounds') }
}

/** Creates an evaluator for one cluster. It caches the work that several keyspaces and client datacenters share. */
export function createRequestEvaluator(cluster: SimulatedCluster, seed = 1): RequestEvaluator {
  // Lazy, because `findCertainOutcome` is given an evaluator for every failure, and uses none if tokens are unknown.
  const getCountEvaluator = lazy(() => createCountEvaluator(cluster, seed))
  return (groups, request) => {
    const countLive = (input: RequestEvaluatorInput) => getCountEvaluator()(selectCoordinators(groups, input), input)
    return addFreshness(countLive(request), request, countLive)
  }
}

/** Drops the forwarder data unless the request is a forwarded write, because it would only create more range states. */
export function selectCoordinators(
  groups: readonly CoordinatorClass[],
  { requirements }: RequestEvaluatorInput,
): readonly CoordinatorClass[] {
  return !groups[0]?.forwarderReach || isForwardedWrite(requirements) ? groups : dropForwarders(groups)
}

/** Returns the same coordinators without forwarder data, for requests that contact every replica directly. */
const dropForwarders = memoize((groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] =>
  groups.map(({ forwarderReach: _, ...group }) => group),
)

/**
 * Returns the coordinators of the same datacenter without a failure, with forwarder data only if `groups` has it.
 * Returns undefined if there are too few coordinator classes to condense.
 */
function getHealthyCoordinators(
  cluster: SimulatedCluster,
  groups: readonly CoordinatorClass[],
): readonly CoordinatorClass[] | undefined {
  const [first] = groups
  if (!first || !cluster.network || groups.length <= maxUncondensedCoordinatorClasses) return undefined
  const { datacenter } = cluster.topology.nodes[first.coordinators[0]!]!
  const healthyGroups = getLiveCoordinators(cluster, noFailure, datacenter)
  return first.forwarderReach ? healthyGroups : dropForwarders(healthyGroups)
}

function createCountEvaluator(cluster: SimulatedCluster, seed: number): RequestEvaluator {
  const { ring, topology } = cluster
  if (ring) {
    const getStates = createRangeStateLookup()
    return (groups, request) => {
      const parts = getPlacementParts(ring, request.replication)
      const condensed = condenseTokenRanges(
        ring,
        parts,
        { groups, healthyGroups: getHealthyCoordinators(cluster, groups) },
        request,
      )

      const evaluation = condensed
        ? evaluateRequestOnRanges(topology, condensed.states, condensed.groups, toPlainWrite(request))
        : evaluateRequestOnRanges(
            topology,
            getStates(ring, request.replication, getViews(request, groups)),
            groups,
            request,
          )

      const hasShare = ring.shares !== undefined || evaluation.verdict !== 'partial'
      return toOutcome(
        evaluation,
        hasShare ? createCertainAvailability(evaluation.fraction, 'exact') : unknownAvailability,
      )
    }
  }

  return (groups, request) => {
    const canonical = canonicalizeCoordinators(topology, groups)
    return canonical
      ? evaluateCanonicalFailure(cluster, seed, canonical, request)
      : evaluateWithoutRing(cluster, seed, groups, request)
  }
}

const evaluateCanonicalFailure = memoizeWithKey(evaluateWithoutRing, (cluster, seed, groups, request) => [
  cluster,
  seed,
  groups,
  request,
])

function evaluateWithoutRing(
  cluster: SimulatedCluster,
  seed: number,
  groups: readonly CoordinatorClass[],
  request: RequestEvaluatorInput,
): RequestOutcome {
  const { topology, allocation, partitioner } = cluster
  const certain = findBoundedOutcome(topology, groups, request)
  if (certain) return certain
  const condensed = evaluateCondensedRings(cluster, seed, groups, request)
  if (condensed) return summarizeSamples(condensed, partitioner !== 'other')
  const rings = groupSampledRings(
    sampleRings(topology, allocation, seed),
    request.replication,
    getViews(request, groups),
  )
  const isSymmetric = canonicalizeCoordinators(topology, groups) !== undefined
  const mean = isSymmetric ? computeExpectedAvailability(topology, groups[0]!, request) : undefined
  return summarizeSamples(evaluateSampledRings(topology, rings, groups, request), partitioner !== 'other', mean)
}

/**
 * Treats a counter write as a plain write. Condensed coordinators are only representatives, and do not show which
 * coordinators are replicas of the counter.
 */
function toPlainWrite(request: RequestEvaluatorInput): RequestEvaluatorInput {
  return request.operation === 'counter' ? { ...request, operation: 'write' } : request
}

/** Returns the views that distinguish ranges. For a counter write, it also matters which coordinators are replicas. */
function getViews(
  { operation }: RequestEvaluatorInput,
  groups: readonly CoordinatorClass[],
): readonly CoordinatorClass[] {
  return operation !== 'counter' || groups.length === 1 ? groups : withLeaderViews(groups)
}

const withLeaderViews = memoize((groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] => {
  const leaders = groups.map(({ forwarderReach: _, ...group }) => {
    const reaches = new Uint8Array(group.reaches.length)
    for (const node of group.coordinators) reaches[node] = 1
    return { ...group, reaches }
  })
  return [...groups, ...leaders]
})

/** Fewer rings are sampled when there are many coordinator classes, because each ring costs more. */
const condensedRingCount = 20
/** This many rings take about 0.1 s for 1,000 nodes. */
const ringsPerStep = 4

/**
 * Fills the cache of condensed ranges that the evaluator will need for sampled rings with many coordinator classes.
 * Works on a few rings at a time, and yields a progress label before each step.
 */
export function* precomputeSampledRings(
  cluster: SimulatedCluster,
  groups: readonly CoordinatorClass[],
  requests: readonly RequestEvaluatorInput[],
  seed = 1,
): Generator<string> {
  if (cluster.ring || groups.length <= maxUncondensedCoordinatorClasses) return
  const prepared = new Set<readonly CoordinatorClass[]>()
  for (const request of requests) {
    const selected = selectCoordinators(groups, request)
    if (prepared.has(selected) || request.operation === 'scan') continue
    if (evaluateTokenFreeBounds(cluster.topology, selected, request)) continue
    prepared.add(selected)
    const coordinators = { groups: selected, healthyGroups: getHealthyCoordinators(cluster, selected) }
    for (const [index, ring] of sampleRings(cluster.topology, cluster.allocation, seed)
      .slice(0, condensedRingCount)
      .entries()) {
      if (index % ringsPerStep === 0) yield `possible ring ${index + 1} of ${condensedRingCount}`
      condenseTokenRanges(ring, getPlacementParts(ring, request.replication), coordinators, request)
    }
  }
}

/**
 * Evaluates a request on sampled rings with many coordinator classes. Returns undefined if condensing does not apply.
 */
function evaluateCondensedRings(
  cluster: SimulatedCluster,
  seed: number,
  groups: readonly CoordinatorClass[],
  request: RequestEvaluatorInput,
): readonly SampledRingEvaluation[] | undefined {
  if (groups.length <= maxUncondensedCoordinatorClasses) return undefined
  const { topology, allocation } = cluster
  const coordinators = { groups, healthyGroups: getHealthyCoordinators(cluster, groups) }
  const evaluations = sampleRings(topology, allocation, seed)
    .slice(0, condensedRingCount)
    .flatMap(ring => {
      const condensed = condenseTokenRanges(ring, getPlacementParts(ring, request.replication), coordinators, request)
      if (!condensed) return []
      const evaluation = evaluateRequestOnRanges(topology, condensed.states, condensed.groups, toPlainWrite(request))
      return [{ evaluation, fractions: [evaluation.fraction] }]
    })
  return evaluations.length > 0 ? evaluations : undefined
}

/** The availability when the widths of the ring's ranges are unknown. */
const unknownAvailability: RingAvailability = { fraction: null, basis: 'unknown', lower: 0, upper: 1 }

export function createCertainAvailability(fraction: number, basis: 'exact' | 'bounds'): RingAvailability {
  return { fraction, basis, lower: fraction, upper: fraction }
}

function toOutcome(evaluation: TokenRangeEvaluation, ring: RingAvailability): RequestOutcome {
  return {
    verdict: evaluation.verdict,
    ring,
    required: getWorstReplicaCounts(evaluation),
    dependsOnCoordinator: evaluation.dependsOnCoordinator,
    reason: { kind: 'evaluated', evaluation },
  }
}

/**
 * Summarizes sampled rings by the mean and the middle 90% of their availability. `computedMean` replaces the sampled
 * mean.
 */
function summarizeSamples(
  evaluations: readonly SampledRingEvaluation[],
  hasWidth: boolean,
  computedMean?: number,
): RequestOutcome {
  const fractions = new Float64Array(([] as number[]).concat(...evaluations.map(group => group.fractions))).sort()
  const mean = computedMean ?? sum(fractions) / fractions.length
  const tailSize = Math.floor(fractions.length / 20)
  const share: RingAvailability = {
    fraction: mean,
    basis: 'expected',
    lower: Math.min(mean, fractions[tailSize]!),
    upper: Math.max(mean, fractions[fractions.length - 1 - tailSize]!),
  }

  const getSlack = (required: readonly RequirementCount[]) =>
    Math.min(...required.map(({ alive, needed }) => alive - needed))
  const required = evaluations
    .map(({ evaluation }) => getWorstReplicaCounts(evaluation))
    .reduce((a, b) => (getSlack(b) < getSlack(a) ? b : a))

  const ring = hasWidth ? share : unknownAvailability
  // With few tokens, some rings serve no data at all. The tokens then decide only how much is unavailable.
  const verdicts = new Set(evaluations.map(({ evaluation }) => evaluation.verdict).filter(kind => kind !== 'fails'))
  return {
    verdict: verdicts.size === 1 && verdicts.has('partial') ? 'partial' : 'unknown',
    ring,
    required,
    dependsOnCoordinator: evaluations.some(({ evaluation }) => evaluation.dependsOnCoordinator),
    reason: { kind: 'expected', ringCount: fractions.length, ring },
  }
}

type RangeStateLookup = (
  ring: TokenRing,
  replication: RingReplication,
  groups: readonly CoordinatorClass[],
) => readonly RangeState[]

/** Creates a cache of range states, keyed by replication and by the nodes that the coordinators cannot reach. */
function createRangeStateLookup(): RangeStateLookup {
  const byView = new Map<string, TokenRangeStateCache>()
  const cache = new Map<string, readonly RangeState[]>()
  const forwarderIds = new Map<ForwarderReach, number>()
  const getForwarderKey = (forwarderReach: ForwarderReach | undefined) => {
    if (!forwarderReach) return ''
    if (!forwarderIds.has(forwarderReach)) forwarderIds.set(forwarderReach, forwarderIds.size)
    return ` passed on ${forwarderIds.get(forwarderReach)}`
  }
  const getViewsKey = memoize(
    (groups: readonly CoordinatorClass[]) =>
      `${groups.map(({ reaches }) => getUnreachableKey(reaches)).join(';')}${getForwarderKey(groups[0]?.forwarderReach)}`,
  )
  return (ring, replication, groups) => {
    const viewKey = getViewsKey(groups)
    const key = `${getReplicationKey(replication)} ${viewKey}`
    let states = cache.get(key)
    if (!states) {
      const shared = byView.get(viewKey) ?? createRangeStateCache()
      byView.set(viewKey, shared)
      states = computeRangeStates(ring, getPlacementParts(ring, replication), groups, shared)
      cache.set(key, states)
    }
    return states
  }
}

function getUnreachableKey(view: Uint8Array): string {
  const nodes: number[] = []
  for (let node = 0; node < view.length; node++) if (view[node] === 0) nodes.push(node)
  return nodes.join()
}
