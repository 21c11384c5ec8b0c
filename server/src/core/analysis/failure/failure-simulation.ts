/**
 * Simulates a failure for every keyspace, operation, consistency level and client datacenter.
 *
 * Each token range is evaluated from the coordinators' point of view. A range is available if the best live coordinator
 * in the client's datacenter can serve it.
 */

import type { Failure } from '../network/reachability.ts'
import { isLocalLevel } from '../requests/consistency-level.ts'
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import { getReplicationKey } from '../ring/cluster-topology.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { FailureOutcome, RequestErrors } from './outcome.ts'
import { addPendingReplicas } from './pending-writes.ts'
import { findRequestErrors } from './request-errors.ts'
import {
  createCertainAvailability,
  createRequestEvaluator,
  findCertainOutcome,
  precomputeSampledRings,
  type RequestEvaluator,
  type RequestOutcome,
} from './request-evaluator.ts'
import {
  hasScatteredEmptyReplicas,
  type ResolvedRequest,
  resolveClientRequest,
  resolveRequestRequirements,
  type SimulatedRequestFilter,
} from './resolved-request.ts'
import { omitNetwork, type SimulatedCluster, type SimulatedKeyspace } from './simulated-cluster.ts'

export interface SimulationFilter extends SimulatedRequestFilter {
  readonly clientDatacenters?: readonly string[]
  readonly keyspaces?: readonly string[]
  /** The seed for sampled rings. The same seed gives the same results. */
  readonly seed?: number
  /** Samples no rings. An outcome that only they could give is unknown. */
  readonly onlyCertain?: boolean
}

/**
 * Returns whether a request succeeds for every range during a failure. If tokens are unknown, it must do so for every
 * token assignment.
 */
export function isCertainlyAvailable(
  cluster: SimulatedCluster,
  request: ResolvedRequest,
  failure: Failure,
  evaluate: RequestEvaluator,
): boolean {
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  return groups.length > 0 && findCertainOutcome(cluster, evaluate, groups, request)?.verdict === 'survives'
}

/**
 * Returns whether some range is certain to be unavailable. The failure must be empty or a single node.
 *
 * If tokens are unknown, a node still replicates its own ranges on every ring, so a request that its failure breaks
 * under full connectivity is broken on every ring. Two things differ between rings and are never certain: which nodes
 * share ranges with an unreachable node, and the datacenters of SimpleStrategy replicas.
 */
export function isCertainlyUnavailable(
  cluster: SimulatedCluster,
  request: ResolvedRequest,
  failure: Failure,
  evaluate: RequestEvaluator,
): boolean {
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  if (groups.length > 0 && hasScatteredEmptyReplicas(request)) return false
  if (cluster.ring) return !isCertainlyAvailable(cluster, request, failure, evaluate)
  if (groups.length === 0 || findCertainOutcome(cluster, evaluate, groups, request)?.verdict === 'fails') return true
  if (request.replication.kind === 'simple' && isLocalLevel(request.level)) return false
  return !isCertainlyAvailable(omitNetwork(cluster), request, failure, evaluate)
}

/** Creates an evaluator for one failure that returns only what holds for every token assignment. */
function createCertainEvaluator(cluster: SimulatedCluster, failure: Failure): RequestEvaluator {
  const evaluate = createRequestEvaluator(cluster)
  if (cluster.ring) return evaluate
  return (groups, request) => {
    const certain = findCertainOutcome(cluster, evaluate, groups, request)
    if (certain) return certain
    const isSingleNode = failure.hosts.size === 1 && failure.tunnels.size === 0 && !failure.links
    const { clauses = [] } = request.requirements.find(requirement => requirement.kind === 'replicas') ?? {}
    const [host = -1] = failure.hosts
    const clause =
      clauses.find(({ datacenter }) => datacenter === cluster.topology.nodes[host]?.datacenter) ?? clauses[0]
    const needed = typeof clause?.needed === 'number' ? clause.needed : 1
    const ring = { fraction: null, basis: 'unknown', lower: 0, upper: 1 } as const
    return {
      verdict:
        isSingleNode && isCertainlyUnavailable(cluster, request as ResolvedRequest, failure, evaluate)
          ? 'partial'
          : 'unknown',
      ring,
      required: [{ datacenter: clause?.datacenter ?? null, needed, alive: needed - 1 }],
      dependsOnCoordinator: false,
      reason: { kind: 'expected', ringCount: 0, ring },
    }
  }
}

/** The clients of one datacenter, and the live coordinators there. */
interface ClientGroup {
  readonly datacenter: string
  readonly groups: readonly CoordinatorClass[]
}

interface SimulationContext {
  readonly cluster: SimulatedCluster
  readonly evaluate: RequestEvaluator
  readonly failure: Failure
  readonly onlyCertain: boolean
}

/**
 * Computes all outcomes, keyspace by keyspace in the given order. Skips LocalStrategy keyspaces, which are not
 * distributed, and keyspaces whose replica placement is unknown. Yields a progress label before each client datacenter,
 * so that the caller can do other work or cancel.
 */
export function* computeFailureOutcomes(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  failure: Failure,
  filter: SimulationFilter = {},
): Generator<string, readonly FailureOutcome[]> {
  const context: SimulationContext = {
    cluster,
    failure,
    onlyCertain: filter.onlyCertain ?? false,
    evaluate: filter.onlyCertain
      ? createCertainEvaluator(cluster, failure)
      : createRequestEvaluator(cluster, filter.seed),
  }
  const selectedClients = cluster.topology.datacenters
    .filter(datacenter => !filter.clientDatacenters || filter.clientDatacenters.includes(datacenter))
    .map(datacenter => ({ datacenter, groups: getLiveCoordinators(cluster, failure, datacenter) }))
  const sampled = (requests: readonly ResolvedRequest[]) => (filter.onlyCertain ? [] : requests)

  const byReplication = new Map<string, readonly FailureOutcome[]>()
  const results: FailureOutcome[] = []
  for (const { name, replication } of keyspaces) {
    if (filter.keyspaces && !filter.keyspaces.includes(name)) continue
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') continue

    const key = getReplicationKey(replication)
    const shared = byReplication.get(key)
    const outcomes = shared?.map(outcome => ({ ...outcome, keyspace: name })) ?? []
    for (const client of shared ? [] : selectedClients) {
      const label = `${name} from ${client.datacenter}`
      yield label
      const requests = resolveRequestRequirements(cluster, replication, client.datacenter, filter)
      for (const step of precomputeSampledRings(cluster, client.groups, sampled(requests), filter.seed))
        yield `${label}, ${step}`
      outcomes.push(...requests.map(request => computeOutcome(context, client, name, request)))
    }

    byReplication.set(key, outcomes)
    results.push(...outcomes)
  }
  return results
}

function computeOutcome(
  context: SimulationContext,
  { groups }: ClientGroup,
  keyspace: string,
  request: ResolvedRequest,
): FailureOutcome {
  const { cluster, failure, onlyCertain } = context
  const { operation, level, commitLevel, datacenter: clientDatacenter, emptyDatacenters } = request
  const outcome = groups.length > 0 ? context.evaluate(groups, request) : createNoCoordinatorOutcome(context, request)
  const errors: RequestErrors =
    groups.length > 0
      ? findRequestErrors({ cluster, failure, onlyCertain, request }, outcome)
      : { failsWith: 'unavailable' }

  const final = addPendingReplicas({ cluster, failure, request }, { ...outcome, ...errors })
  const { verdict, freshness, ring, required, dependsOnCoordinator, reason, failsWith, timeouts, timesOutBriefly } =
    final

  return {
    keyspace,
    operation,
    level,
    clientDatacenter,
    emptyDatacenters,
    verdict,
    ring,
    required,
    dependsOnCoordinator,
    reason,
    failsWith,
    timeouts,
    timesOutBriefly,
    commitLevel,
    freshness,
  }
}

function createNoCoordinatorOutcome(
  { cluster, failure, evaluate }: SimulationContext,
  request: ResolvedRequest,
): RequestOutcome {
  const clause = request.requirements.find(requirement => requirement.kind === 'replicas')?.clauses[0]
  const needed = typeof clause?.needed === 'number' ? clause.needed : 1
  const elsewhere = cluster.topology.datacenters.flatMap(datacenter => {
    const groups = getLiveCoordinators(cluster, failure, datacenter)
    if (groups.length === 0) return []
    // Whether Cassandra rejects a request does not depend on the datacenter.
    const remoteRequest = resolveClientRequest(cluster, request.replication, { ...request, datacenter })!
    const { verdict, freshness } = evaluate(groups, remoteRequest)
    return [{ datacenter, verdict, ...(freshness && { freshness }) }]
  })
  return {
    verdict: 'fails',
    ring: createCertainAvailability(0, 'exact'),
    required: [{ datacenter: clause?.datacenter ?? request.datacenter, needed, alive: 0 }],
    dependsOnCoordinator: false,
    reason: { kind: 'no coordinator', elsewhere },
  }
}
