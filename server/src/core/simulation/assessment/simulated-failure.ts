/**
 * A failure in a scenario, with the outcome of any request in it. Outcomes are computed when they are needed, and kept
 * for as long as the failure is.
 */

import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import { type AvailabilityVerdict, getVerdictForKeys } from '../../analysis/failure/outcome.ts'
import { listAwaitedChanges } from '../../analysis/failure/pending-writes.ts'
import { createCertainAvailability } from '../../analysis/failure/request-evaluator.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import { type Failure, noFailure } from '../../analysis/network/reachability.ts'
import type { TopologyChange } from '../../analysis/replicas/pending-ranges.ts'
import { getReplicationKey, type Replication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { runToCompletion, type Task } from '../../control-flow/task.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import type { DependencyScope } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { downgradeForUnplacedNodes } from '../scenario/assumed-datacenter.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { chooseRepresentativeKeyspaces, type KeyspaceRepresentatives } from '../scenario/representative-keyspaces.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { limitToKnowledge } from './deciding-datacenters.ts'
import { type ExplainedOutcome, type Simulation, simulateFailureTask, type UnknownFact } from './simulate-failure.ts'

export interface ScenarioSimulation extends Simulation {
  /** Keyspaces with the same replication share the outcomes of the first of them. */
  readonly representatives: KeyspaceRepresentatives
}

/** What an outcome depends on. Rules and assertions pass only the cluster, so no assumption affects them. */
export interface OutcomeBasis extends Partial<Pick<Scenario, 'hasUnplacedNodes' | 'savedState' | 'logins'>> {
  readonly cluster: PreparedCluster
  /** Replaces the cluster's own ring or network. It must have the same nodes. */
  readonly simulated?: SimulatedCluster
}

export const getSimulatedCluster = ({ cluster, simulated }: OutcomeBasis): SimulatedCluster =>
  simulated ?? getClusterAnalysisInput(cluster).simulated

export interface SimulatedFailure {
  readonly basis: OutcomeBasis
  readonly failure: Failure
  /** Samples no rings, which is much faster. An outcome that only they could give is unknown. */
  readonly onlyCertain?: boolean
  readonly dependencies?: DependencyScope | undefined
}

type Request = Pick<ClientRequest, 'replication' | 'operation' | 'level' | 'commitLevel'>

/** Returns undefined if Cassandra rejects the request, or if no known node is in the datacenter. */
export function findOutcome(
  { basis, failure, onlyCertain = false }: SimulatedFailure,
  request: Request,
  clientDatacenter: string,
): ExplainedOutcome | undefined {
  const { replication, operation, level, commitLevel } = request
  const cache = getOutcomeCache(basis, failure, onlyCertain, replication)
  const key = getCacheKey({ operation, level, commitLevel, clientDatacenter })
  if (!cache.has(key)) {
    const filter = {
      operations: [operation],
      levels: [level],
      ...(commitLevel && { commitLevels: [commitLevel] }),
      clientDatacenters: [clientDatacenter],
      onlyCertain,
    }
    runToCompletion(simulateScenario(basis, failure, filter, [{ name: '', replication }]))
  }
  return cache.get(key)
}

/** Two clusters with the same topology may differ in what is known about it. */
const identifyDatacenters = memoize((datacenters: ReadonlyMap<string, unknown>): string =>
  JSON.stringify([...datacenters]),
)

const getOutcomeCache = memoizeWithKey(
  (_basis: OutcomeBasis, _failure: Failure, _onlyCertain: boolean, _replication: Replication) =>
    new Map<string, ExplainedOutcome>(),
  (basis, failure, onlyCertain, replication) => [
    getSimulatedCluster(basis),
    basis.hasUnplacedNodes ?? false,
    basis.savedState?.isPartial,
    basis.cluster.hasAssumedNodes,
    identifyDatacenters(getKnowledge(basis.cluster).datacenters),
    onlyCertain,
    getReplicationKey(replication),
    failure,
  ],
)

type RequestKey = Pick<ExplainedOutcome, 'keyspace' | 'operation' | 'level' | 'commitLevel' | 'clientDatacenter'>

export const getOutcomeKey = (request: RequestKey): string => `${request.keyspace}\0${getCacheKey(request)}`

function getCacheKey(request: Omit<RequestKey, 'keyspace'>): string {
  return `${request.operation}\0${request.level}\0${request.commitLevel ?? ''}\0${request.clientDatacenter}`
}

/** Computes all outcomes in a filter at once. It yields between slices, so that a server can answer other requests. */
export function* simulateScenario(
  basis: OutcomeBasis,
  failure: Failure,
  filter: SimulationFilter,
  keyspaces: readonly SimulatedKeyspace[] = getClusterAnalysisInput(basis.cluster).keyspaces,
): Task<ScenarioSimulation> {
  const simulated = getSimulatedCluster(basis)
  const selected = keyspaces.filter(({ name }) => !filter.keyspaces || filter.keyspaces.includes(name))
  const representatives = chooseRepresentativeKeyspaces(selected)

  const outcomes: ExplainedOutcome[] = []
  const unknown = new Map<string, UnknownFact>()
  for (const keyspace of selected) {
    // An unsupported strategy is reported for every keyspace that uses it.
    if (representatives.get(keyspace.name) !== keyspace.name && keyspace.replication.kind !== 'unrecognised') continue

    const simulation = yield* simulateFailureTask(simulated, [keyspace], failure, filter)
    const cache = getOutcomeCache(basis, failure, filter.onlyCertain ?? false, keyspace.replication)
    for (const fact of simulation.unknown) unknown.set(fact.fact, fact)
    for (const found of simulation.outcomes) {
      const outcome = adjustOutcome(
        { basis, failure, onlyCertain: filter.onlyCertain ?? false },
        keyspace.replication,
        found,
      )
      if (!outcome) continue
      outcomes.push(outcome)
      cache.set(getCacheKey(outcome), outcome)
    }
  }

  return { outcomes, unknown: basis.cluster.hasAssumedNodes ? [] : [...unknown.values()], representatives }
}

/** Adds the verdict with all nodes up to each outcome that does not succeed. */
export function* addHealthyVerdicts(
  basis: OutcomeBasis,
  outcomes: readonly ExplainedOutcome[],
): Task<readonly (ExplainedOutcome & { readonly before?: AvailabilityVerdict })[]> {
  const replications = new Map(getClusterAnalysisInput(basis.cluster).keyspaces.map(k => [k.name, k.replication]))
  const findHealthy = (outcome: ExplainedOutcome) =>
    getOutcomeCache(basis, noFailure, false, replications.get(outcome.keyspace)!).get(getCacheKey(outcome))
  const missing = outcomes.filter(outcome => outcome.verdict !== 'survives' && !findHealthy(outcome))
  const distinct = <T>(select: (outcome: ExplainedOutcome) => T): readonly T[] => unique(missing.map(select))
  yield* simulateScenario(basis, noFailure, {
    operations: distinct(({ operation }) => operation),
    levels: distinct(({ level }) => level),
    keyspaces: distinct(({ keyspace }) => keyspace),
    clientDatacenters: distinct(({ clientDatacenter }) => clientDatacenter),
  })
  return outcomes.map(outcome =>
    outcome.verdict === 'survives' ? outcome : { ...outcome, before: findHealthy(outcome)!.verdict },
  )
}

/**
 * Applies what the scenario leaves undecided. Returns undefined for the placeholder datacenter, which has no clients.
 */
function adjustOutcome(
  simulated: SimulatedFailure,
  replication: Replication,
  outcome: ExplainedOutcome,
): ExplainedOutcome | undefined {
  const { basis, failure } = simulated
  const { cluster, hasUnplacedNodes, savedState } = basis
  if (hasUnplacedNodes && outcome.clientDatacenter === unknownDatacenter) return undefined
  const { topology } = getClusterAnalysisInput(cluster)

  const limited = limitToKnowledge(cluster, outcome, {
    cluster: getSimulatedCluster(basis),
    replication,
    failure,
    findOutcomeIn: smaller => {
      const request = { ...outcome, replication } as Request
      const found = findOutcome({ ...simulated, failure: smaller }, request, outcome.clientDatacenter)
      return found && { ...found, keyspace: outcome.keyspace }
    },
  })

  const placed = hasUnplacedNodes ? downgradeForUnplacedNodes(limited, replication, topology, failure) : limited
  if (!savedState) return placed
  return savedState.isPartial ? downgradeForMissingNodes(placed) : ignoreNarrowRanges(placed)
}

function ignoreNarrowRanges(outcome: ExplainedOutcome): ExplainedOutcome {
  const { operation, required } = outcome
  const verdict = getVerdictForKeys(outcome, operation)
  if (verdict === outcome.verdict) return outcome
  if (verdict === 'fails') return { ...outcome, verdict, ring: createCertainAvailability(0, 'exact') }
  return {
    ...outcome,
    verdict: 'survives',
    failsWith: outcome.dependsOnCoordinator || outcome.timeouts ? outcome.failsWith : null,
    ring: createCertainAvailability(1, 'exact'),
    required: required.map(count => ({ ...count, alive: Math.max(count.alive, count.needed) })),
    because: 'the only token ranges that lack replicas are too narrow to hold a key',
  }
}

/** The missing nodes may hold replicas, and may be up or down. */
function downgradeForMissingNodes({ timeouts: _, ...outcome }: ExplainedOutcome): ExplainedOutcome {
  return {
    ...outcome,
    failsWith: null,
    verdict: 'unknown',
    ring: { fraction: null, basis: 'bounds', lower: 0, upper: 1 },
    because: 'the saved nodetool output does not list every node',
  }
}

/** Checks whether a member of a datacenter has its native transport off. */
export function refusesClients(basis: OutcomeBasis, datacenter: string): boolean {
  const { indexByDatacenter, ownersByDatacenter, nodes } = getSimulatedCluster(basis).topology
  return (
    ownersByDatacenter[indexByDatacenter.get(datacenter)!]?.some(node => nodes[node]!.coordinates === false) ?? false
  )
}

/**
 * Lists the changes of the ring that give a request pending replicas, on the coordinators of any of its datacenters.
 */
export function listRequestChanges(
  basis: OutcomeBasis,
  request: ClientRequest,
  failure = noFailure,
): readonly TopologyChange[] {
  const cluster = getSimulatedCluster(basis)
  if (!(cluster.topologyChanges ?? failure.replacements)) return []
  return [request.client, ...request.failover].flatMap(datacenter => {
    const resolved = resolveClientRequest(cluster, request.replication, { ...request, datacenter })
    return resolved ? listAwaitedChanges(cluster, failure, resolved) : []
  })
}
