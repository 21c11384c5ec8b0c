/** The result of each workload in a failure: with all nodes up, during the failure, and after any declared failover. */
import type { KeyspaceView } from '../analysis/failure/cluster-view.ts'
import type { SimulationFilter } from '../analysis/failure/failure-simulation.ts'
import { isWhollyLost } from '../analysis/failure/lost-things.ts'
import type { Verdict } from '../analysis/failure/outcome.ts'
import { type Loss, nothingLost } from '../analysis/network/reachability.ts'
import { memo } from '../cache/memo.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import { authKeyspaceName, superuserReadLevel } from '../model/keyspace/logins.ts'
import { projectCluster } from './cluster-projection.ts'
import type { PlacedAs } from './placed-alike.ts'
import type { Scenario } from './scenario.ts'
import type { Outcome } from './simulated-loss.ts'
import { simulateInSlices } from './simulated-slices.ts'
import { listLoginRequests, listWorkloadRequests, type WorkloadRequest } from './workloads-in-use.ts'

export interface WorkloadResult extends WorkloadRequest {
  /** With all nodes up. */
  readonly before: Verdict
  /** During the failure, in the datacenter that the clients end up in. */
  readonly outcome: Outcome
  /** No node is up in the datacenter that the clients end up in. */
  readonly hasNoCoordinator: boolean
  /** Set for logins, with the verdict for the default superuser, whose role is read at another level. */
  readonly login?: { readonly superuser: Verdict }
}

/** A simulated failure. There are outcomes only for the first keyspace of each replication. */
export interface SimulatedFailure {
  readonly scenario: Scenario
  readonly loss: Loss
  readonly filter: SimulationFilter
  readonly outcomes: readonly Outcome[]
  readonly placedAs: PlacedAs
  /** The verdicts with all nodes up, by `keyOf`. Covers at least the outcomes that do not survive. */
  readonly atRest: ReadonlyMap<string, Verdict>
}

type RequestKey = Pick<Outcome, 'keyspace' | 'operation' | 'level' | 'commitLevel' | 'clientDatacenter'>

export const keyOf = ({ keyspace, operation, level, commitLevel, clientDatacenter }: RequestKey): string =>
  [keyspace, operation, level, commitLevel ?? '', clientDatacenter].join('\u0000')

export const isFailure = ({ hosts, tunnels }: Loss): boolean => hosts.size > 0 || tunnels.size > 0

const distinct = <T>(list: readonly T[]): readonly T[] => [...new Set(list)]

/** Successive failures break mostly the same requests, so their verdicts with all nodes up are cached. */
const cachedVerdictsAtRest = memo((_: Scenario) => new Map<string, Verdict>())

/** The verdicts with all nodes up, for at least those of `outcomes` that do not survive. */
export function* findVerdictsAtRest(
  scenario: Scenario,
  loss: Loss,
  outcomes: readonly Outcome[],
): Slices<ReadonlyMap<string, Verdict>> {
  const verdicts = cachedVerdictsAtRest(scenario)
  const record = (healthy: readonly Outcome[]) => {
    for (const outcome of healthy) verdicts.set(keyOf(outcome), outcome.verdict)
  }
  if (!isFailure(loss)) record(outcomes)
  const missing = outcomes.filter(outcome => outcome.verdict !== 'survives' && !verdicts.has(keyOf(outcome)))
  if (missing.length === 0) return verdicts
  const filter = {
    operations: distinct(missing.map(({ operation }) => operation)),
    levels: distinct(missing.map(({ level }) => level)),
    keyspaces: distinct(missing.map(({ keyspace }) => keyspace)),
    clientDatacenters: distinct(missing.map(({ clientDatacenter }) => clientDatacenter)),
  }
  record((yield* simulateInSlices(scenario, nothingLost, filter)).outcomes)
  return verdicts
}

export function* evaluateWorkloads(failure: SimulatedFailure): Slices<readonly WorkloadResult[]> {
  const { scenario, loss, filter, placedAs, atRest } = failure
  const requests = listWorkloadRequests(scenario.cluster, filter)
  const representative = (keyspace: string) => placedAs.get(keyspace) ?? keyspace
  let { outcomes } = failure
  // A failover datacenter may be one that the filter left out.
  if (filter.clientDatacenters && requests.some(({ failover }) => failover.length > 0)) {
    const { clientDatacenters: _, ...everywhere } = filter
    outcomes = (yield* simulateInSlices(scenario, loss, everywhere)).outcomes
  }
  const byKey = indexOutcomes(outcomes)
  return requests.flatMap(request => {
    const result = evaluateRequest(failure, { ...request, keyspace: representative(request.keyspace) }, byKey, atRest)
    return result ? { ...result, keyspace: request.keyspace } : []
  })
}

/** Logins are needed wherever the clients of `workloads` end up. */
export function* evaluateLogins(
  failure: SimulatedFailure,
  workloads: readonly WorkloadResult[],
): Slices<readonly WorkloadResult[]> {
  const { scenario, loss, filter } = failure
  if (!scenario.logins) return []
  const { level, replication } = scenario.logins
  const keyspaces: readonly KeyspaceView[] = [{ name: authKeyspaceName, replication }]
  const reads: SimulationFilter = { operations: ['read'], levels: distinct([level, superuserReadLevel]) }
  const { outcomes } = yield* simulateInSlices(scenario, loss, reads, keyspaces)
  const isAffected = isFailure(loss) && outcomes.some(({ verdict }) => verdict !== 'survives')
  const healthy = isAffected ? (yield* simulateInSlices(scenario, nothingLost, reads, keyspaces)).outcomes : outcomes
  const atRest = new Map(healthy.map(outcome => [keyOf(outcome), outcome.verdict]))
  const byKey = indexOutcomes(outcomes)
  const moved = workloads.filter(({ client, outcome }) => outcome.clientDatacenter !== client)
  const targets = moved.map(({ outcome }) => outcome.clientDatacenter)
  return listLoginRequests(scenario.cluster, level, filter, targets).flatMap(request => {
    const result = evaluateRequest(failure, request, byKey, atRest)
    if (!result || (result.hasNoCoordinator && moved.some(({ client }) => client === request.client))) return []
    const superuser = byKey.get(keyOf({ ...result.outcome, level: superuserReadLevel }))
    return { ...result, login: { superuser: superuser!.verdict } }
  })
}

const indexOutcomes = (outcomes: readonly Outcome[]): ReadonlyMap<string, Outcome> =>
  new Map(outcomes.map(outcome => [keyOf(outcome), outcome]))

const worstFirst: readonly Verdict[] = ['fails', 'unknown', 'partial', 'survives']
const isBetter = (a: Outcome, b: Outcome): boolean => worstFirst.indexOf(a.verdict) > worstFirst.indexOf(b.verdict)

function evaluateRequest(
  { scenario, loss }: SimulatedFailure,
  request: WorkloadRequest,
  outcomes: ReadonlyMap<string, Outcome>,
  atRest: ReadonlyMap<string, Verdict>,
): WorkloadResult | undefined {
  const outcomeIn = (clientDatacenter: string) => outcomes.get(keyOf({ ...request, clientDatacenter }))
  const local = outcomeIn(request.client)
  if (!local) return undefined
  const { shape } = projectCluster(scenario.cluster)
  const bestFailover = request.failover
    .filter(name => !isWhollyLost(shape, loss, name))
    .flatMap(name => outcomeIn(name) ?? [])
    .reduce<Outcome | undefined>((a, b) => (a && !isBetter(b, a) ? a : b), undefined)
  const isLocalDown = isWhollyLost(shape, loss, request.client)
  // Clients whose datacenter still has nodes stay there, unless the result is better elsewhere.
  const failsOver = bestFailover && local.verdict !== 'survives' && (isLocalDown || isBetter(bestFailover, local))
  return {
    ...request,
    before: local.verdict === 'survives' ? 'survives' : (atRest.get(keyOf(local)) ?? 'survives'),
    outcome: failsOver ? bestFailover : local,
    hasNoCoordinator: isLocalDown && !failsOver,
  }
}
