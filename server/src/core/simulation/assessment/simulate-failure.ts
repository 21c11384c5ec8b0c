/**
 * Simulates a failure for every keyspace, operation, consistency level and client datacenter, and adds an explanation
 * to each outcome.
 */

import { computeFailureOutcomes, type SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import { getLiveCoordinators } from '../../analysis/failure/live-coordinators.ts'
import type { FailureOutcome, OutcomeReason } from '../../analysis/failure/outcome.ts'
import { createRequestEvaluator, findCertainOutcome } from '../../analysis/failure/request-evaluator.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import type { Failure, RouteDoubt } from '../../analysis/network/reachability.ts'
import type { TopologyChange } from '../../analysis/replicas/pending-ranges.ts'
import type { ClientRequest } from '../../analysis/requests/request-requirements.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { memoize } from '../../cache/memoize.ts'
import type { Task } from '../../control-flow/task.ts'
import { formatList } from '../../format/text-format.ts'
import { explainOutcome } from '../wording/outcome-messages.ts'
import { addErrorCause } from '../wording/timeout-messages.ts'
import { nameTopologyChanges } from '../wording/topology-changes.ts'
import { simulateRouteDoubts } from './route-doubts.ts'

export interface ExplainedOutcome extends Omit<FailureOutcome, 'reason' | 'emptyDatacenters'> {
  /** One sentence that explains the verdict and names the nodes. */
  readonly because: string
  /** Set if pending replicas decide the verdict. These are the nodes whose changes add them. */
  readonly changingNodes?: readonly { readonly name: string; readonly kind: TopologyChange['kind'] }[]
  readonly assuming: readonly string[]
  /** Set if the verdict is unknown only because the request needs a route that is in doubt. */
  readonly routeDoubt?: RouteDoubt['kind']
}

export interface UnknownFact {
  readonly kind?: 'nodes' | 'datacenter' | 'rack' | 'tokens' | 'replication'
  readonly fact: string
  readonly why: string
}

export interface Simulation {
  readonly outcomes: readonly ExplainedOutcome[]
  readonly unknown: readonly UnknownFact[]
}

/** Yields after each combination of replication and client datacenter. */
export function* simulateFailureTask(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  failure: Failure,
  filter: SimulationFilter,
): Task<Simulation> {
  const assuming = cluster.network?.assumptions ?? []
  // Keyspaces with the same replication share a reason object, so each sentence is built once.
  const explanations = new Map<OutcomeReason, string>()
  const results = yield* computeFailureOutcomes(cluster, keyspaces, failure, filter)
  const findRouteDoubt = yield* simulateRouteDoubts(cluster, keyspaces, failure, filter)

  const outcomes = results.map((result): ExplainedOutcome => {
    const because = explanations.get(result.reason) ?? explainOutcome(result, { cluster, failure })
    explanations.set(result.reason, because)
    return {
      keyspace: result.keyspace,
      operation: result.operation,
      level: result.level,
      commitLevel: result.commitLevel,
      clientDatacenter: result.clientDatacenter,
      verdict: result.verdict,
      freshness: result.freshness,
      ring: result.ring,
      required: result.required,
      dependsOnCoordinator: result.dependsOnCoordinator,
      failsWith: result.failsWith,
      timeouts: result.timeouts,
      timesOutBriefly: result.timesOutBriefly,
      because: addErrorCause(because, result),
      ...(result.reason.kind === 'pending' && {
        changingNodes: nameTopologyChanges(cluster.topology, result.reason.changes),
      }),
      assuming,
      ...findRouteDoubt(result),
    }
  })

  const unsupported = keyspaces.flatMap(({ name, replication }): UnknownFact[] =>
    replication.kind === 'unrecognised' && (!filter.keyspaces || filter.keyspaces.includes(name))
      ? [
          {
            kind: 'replication',
            fact: `placement of ${name}`,
            why: `Foretell does not support the strategy ${replication.name}`,
          },
        ]
      : [],
  )

  const bases = new Set(outcomes.map(({ ring }) => ring.basis))
  return {
    outcomes,
    unknown: [
      ...unsupported,
      ...(bases.has('expected') || (bases.has('unknown') && !cluster.ring) ? reportMissingTokens(cluster) : []),
      ...(bases.has('unknown') ? [unknownRingWidth] : []),
    ],
  }
}

/** Returns the outcome of one request during a failure, or undefined if it depends on unknown facts. */
export function simulateRequestIfCertain(
  cluster: SimulatedCluster,
  replication: RingReplication,
  request: Omit<ClientRequest, 'paxos'>,
  failure: Failure,
): Pick<ExplainedOutcome, 'operation' | 'verdict' | 'freshness' | 'required' | 'because'> | undefined {
  const resolved = resolveClientRequest(cluster, replication, request)
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  if (!resolved || groups.length === 0) return undefined
  const certain = findCertainOutcome(cluster, createRequestEvaluator(cluster), groups, resolved)
  if (!certain) return undefined
  const { operation, level, emptyDatacenters } = resolved
  const because = explainOutcome(
    { ...certain, level, clientDatacenter: request.datacenter, emptyDatacenters },
    { cluster, failure },
  )
  const { verdict, freshness, required } = certain
  return { operation, verdict, ...(freshness ? { freshness } : {}), required, because }
}

const unknownRingWidth: UnknownFact = {
  fact: 'width of the ring',
  why: 'the partitioner is not Murmur3Partitioner or RandomPartitioner, so percentages of the data cannot be computed',
}

const howToAddTokens = 'add the saved output of `nodetool ring`'

const reportMissingTokens = memoize(({ topology }: SimulatedCluster): readonly UnknownFact[] => {
  const names = topology.nodes.filter(node => !node.tokens && node.tokenCount > 0).map(node => node.name)
  if (names.length === 0) return []
  return [
    {
      kind: 'tokens',
      fact: 'tokens',
      why: `the tokens of ${formatList(names)} are unknown; for exact results, ${howToAddTokens}`,
    },
  ]
})
