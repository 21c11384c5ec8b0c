/**
 * Finds the failures that give the numbers in an error message. Each candidate request is put to the shared assessment
 * with all nodes up, in the saved state, and with each single failure.
 */

import { failureKinds } from '../../analysis/network/failure-kinds.ts'
import { type Failure, type FailureUnit, noFailure } from '../../analysis/network/reachability.ts'
import { type ConsistencyLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import type { RequirementCount } from '../../analysis/requests/range-evaluation.ts'
import { getDatacenterRf, getReplicationKey, getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getSimulatedCluster, type SimulatedFailure } from '../../simulation/assessment/simulated-failure.ts'
import { isOnlyUnit, listSingleFailures, type UnitFailure } from '../../simulation/assessment/single-failures.ts'
import { listClientDatacenters } from '../../simulation/requests/select-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { assessRequests, prepareAssessment, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { selectByReplication } from '../scenarios/select-by-replication.ts'
import { listRequestCandidates, type RequestCandidate, raiseByPending } from './request-candidates.ts'

export interface Shortage extends RequestCandidate {
  /**
   * `all-up`: the replication alone gives the numbers. `saved`: the nodes that saved output shows as down do.
   * `unknown`: it takes a failure that the workspace does not show.
   */
  readonly state: 'all-up' | 'saved' | 'unknown'
  readonly count: RequirementCount
  /** The failure of the state. For `unknown`, it is that of the first of `units`, if there is one. */
  readonly failure: Failure
  readonly extent: 'all' | 'part' | 'maybe-part'
  /** For `unknown`: how many replicas must be down, and the single failures that take as many. */
  readonly lostReplicas: number
  readonly units: readonly FailureUnit[]
}

export interface RequestDiagnosis {
  /** The most likely one comes first. Empty if no keyspace fits the numbers. */
  readonly shortages: readonly Shortage[]
  /** The workspace shows the failure, so no other needs to be considered. */
  readonly isShown: boolean
}

/** Without a schema, the numbers in the message choose among these replication factors. */
const possibleFactors = ['2', '1', '5']

/** Returns undefined if the error is not about replicas, or if nothing can be simulated. */
export function diagnoseRequest(
  snapshot: Snapshot,
  error: ErrorReading,
  replication: string | undefined,
): RequestDiagnosis | undefined {
  if (error.kind !== 'unavailable' && error.kind !== 'timeout' && error.kind !== 'auth-unavailable') return undefined

  const clusters = selectByReplication(snapshot.clusters, replication, snapshot)
  const select = (tried: string | undefined) => {
    const prepare = (cluster: Cluster) =>
      prepareAssessment(buildScenario(cluster, { replication: tried }), {}, snapshot)
    return clusters.ok ? clusters.value.map(prepare) : []
  }
  const subjects = select(replication)
  if (subjects.length === 0) return undefined

  const stated = rankShortages(
    subjects.flatMap(subject => listRequestCandidates(subject, error)),
    error,
  )
  const isGuess = subjects.every(({ scenario }) => scenario.assumedKeyspaces.size > 0 && !scenario.derived)
  if (stated.isShown || !isGuess) return stated

  // The replication is only assumed and does not show the failure, so other common factors are tried.
  const others = possibleFactors.map(factor => {
    const candidates = select(factor).flatMap(subject => listRequestCandidates(subject, error))
    return rankShortages(
      candidates.map(candidate => ({ ...candidate, isAssumed: true })),
      error,
    )
  })
  // With a guessed RF, a failure with all nodes up would only show that the guess exceeds the nodes.
  const fitting = [stated, ...others].filter(({ shortages }) => shortages[0] && shortages[0].state !== 'all-up')
  return fitting.find(({ isShown }) => isShown) ?? fitting[0]
}

function rankShortages(candidates: readonly RequestCandidate[], error: ErrorReading): RequestDiagnosis {
  const all = [...groupBy(candidates, ({ subject }) => subject).values()].flatMap(ofCluster => {
    const equal = groupBy(ofCluster, ({ request: { replication, level, client, source } }) =>
      [getReplicationKey(replication), level, client, source === 'login'].join('\0'),
    )
    return [...equal.values()].flatMap(group => {
      const found = findShortage(group[0]!, error)
      return found ? group.map((candidate): Shortage => ({ ...candidate, ...found })) : []
    })
  })
  const shown = all.filter(({ state, hasClients }) => state !== 'unknown' && hasClients)
  // A guessed replication settles nothing while a stated one fits too.
  const isShown = shown.some(({ isAssumed }) => !isAssumed || all.every(other => other.isAssumed))
  // Nodes usually report a failed role read as such. For any other message, it counts only if it takes fewer nodes.
  const others = all.filter(({ request }) => request.source !== 'login')
  const takesFewer = ({ isAssumed, lostReplicas }: Shortage): boolean =>
    !isAssumed && others.every(other => lostReplicas < other.lostReplicas)
  const likely = all.filter(each => each.state !== 'unknown' || each.request.source !== 'login' || takesFewer(each))
  const possible = likely.length > 0 ? likely : all
  const rank = ({ hasClients, isAssumed, levelSpans }: Shortage): number =>
    4 * Number(!hasClients) + 2 * Number(isAssumed) + Number(levelSpans.length === 0)
  const shortages = (isShown ? shown : possible).toSorted(
    (a, b) => rank(a) - rank(b) || a.lostReplicas - b.lostReplicas,
  )
  return { shortages, isShown }
}

type ShortageState = Omit<Shortage, keyof RequestCandidate>

function findShortage(candidate: RequestCandidate, { kind, facts }: ErrorReading): ShortageState | undefined {
  const { scenario } = candidate.subject
  const isTimeout = kind === 'timeout'
  // Since 4.0, an error at EACH_QUORUM always reports 0 replicas as alive, and a timeout adds up all datacenters.
  const isUncounted = candidate.request.level === 'EACH_QUORUM' && (isTimeout || facts.available === 0)
  const available = isUncounted ? undefined : facts.available
  const allUp = tryState(candidate, 'all-up', 0)
  // A request that can never be met does not time out, and cannot count more replicas than there are.
  if (allUp?.extent === 'all' && (isTimeout || allUp.count.alive < (available ?? 0))) return undefined
  if (allUp && !isTimeout) return allUp
  // Without a replica to spare, one slow replica is enough for a timeout.
  const saved = scenario.savedState?.down.length ? tryState(candidate, 'saved', Number(isTimeout)) : undefined
  const limit = isTimeout ? candidate.counts[0]!.alive - 1 : available
  if (saved && saved.count.alive <= (limit ?? saved.count.alive)) return saved
  return findPossibleFailures(candidate, available, isTimeout)
}

const extentByVerdict = { fails: 'all', partial: 'part', unknown: 'maybe-part', survives: 'part' } as const

function tryState(candidate: RequestCandidate, state: 'all-up' | 'saved', spare: number): ShortageState | undefined {
  const { scenario } = candidate.subject
  const failure = state === 'saved' ? addDownNodes(scenario, noFailure) : noFailure
  const result = assess(candidate, { failure, dependencies: 'none' })
  const count = result && findShortCount(candidate, result, spare)
  if (!count || scenario.savedState?.isPartial) return undefined
  if (result.result === 'unknown' && !isClusterComplete(scenario.cluster)) return undefined
  return { state, count, failure, extent: extentByVerdict[result.outcome.verdict], lostReplicas: 0, units: [] }
}

/** Finds the requirement of the message in a result, if it has fewer than `spare` replicas to spare. */
function findShortCount({ counts }: RequestCandidate, result: RequestResult, spare = 0): RequirementCount | undefined {
  if (result.hasNoCoordinator || result.isDoubted) return undefined
  // An outcome counts pending replicas only if they decide it.
  const { pending } = counts[0]!
  return result.outcome.required
    .map(count => (pending && !count.pending ? raiseByPending(count, pending) : count))
    .find(
      ({ datacenter, needed, alive }) =>
        alive < needed + spare && counts.some(count => count.datacenter === datacenter && count.needed === needed),
    )
}

function findPossibleFailures(
  candidate: RequestCandidate,
  available: number | undefined,
  isTimeout: boolean,
): ShortageState | undefined {
  const { subject, request, counts } = candidate
  const { cluster } = subject.scenario
  const count = counts[0]!
  const isComplete = isClusterComplete(cluster)
  const replicas = isComplete ? count.alive : countReplicas({ request, count })
  const lostReplicas = replicas - (available ?? count.needed - 1)
  const counted = cluster.datacenters.filter(({ name }) => name === (count.datacenter ?? name))
  // If every node is a replica, the coordinator counts itself as alive.
  const lacksCoordinator =
    isComplete &&
    counted.some(({ name }) => name === request.client) &&
    lostReplicas >= sumBy(counted, ({ nodes }) => nodes.length)
  if (lostReplicas <= 0 || (lacksCoordinator && !isTimeout)) return undefined
  const singles = listFailuresBeyondNodes(candidate).filter(({ failure }) => {
    const result = assess(candidate, { failure, onlyCertain: true, dependencies: 'none' })
    if (result?.result !== 'fails') return false
    const short = findShortCount(candidate, result)
    return short ? short.alive === (available ?? short.alive) : isTimeout && result.outcome.failsWith === 'timeout'
  })
  const failure = singles[0]?.failure ?? noFailure
  return { state: 'unknown', count, failure, extent: 'all', lostReplicas, units: singles.map(({ unit }) => unit) }
}

/** Returns the replication factor of the datacenters that a requirement counts, plus the pending replicas. */
export const countReplicas = ({ request, count }: Pick<Shortage, 'request' | 'count'>): number =>
  (count.datacenter === null
    ? getTotalRf(request.replication)
    : getDatacenterRf(request.replication, count.datacenter)) + (count.pending ?? 0)

/** Lists the single failures of all kinds but nodes, without those that have the same effect as an earlier one. */
function listFailuresBeyondNodes({ subject }: RequestCandidate): readonly UnitFailure[] {
  const cluster = getSimulatedCluster(subject.scenario)
  const failures = failureKinds
    .filter(kind => kind !== 'node')
    .flatMap(kind => listSingleFailures(cluster, kind, false).failures)
    .filter(
      ({ unit, failure }) => !isOnlyUnit(cluster.topology, unit) && (unit.kind !== 'rack' || failure.hosts.size > 1),
    )
  const equal = groupBy(failures, ({ failure: { hosts, tunnels, links } }) =>
    JSON.stringify([[...hosts].sort(), [...tunnels], links]),
  )
  return [...equal.values()].map(([first]) => first!)
}

function assess(
  { subject, request }: Pick<RequestCandidate, 'subject' | 'request'>,
  simulated: Omit<SimulatedFailure, 'basis'>,
): RequestResult | undefined {
  return assessRequests(subject, { ...simulated, basis: subject.scenario }, [request])[0]
}

/** Strongest first. */
const ordinaryLevels: readonly ConsistencyLevel[] = ['EACH_QUORUM', 'QUORUM', 'LOCAL_QUORUM', 'LOCAL_ONE', 'ONE']

export interface WorkingRequests {
  /** The strongest other level that works for the same clients. */
  readonly level: ConsistencyLevel | undefined
  /** The other datacenters in which the level of the message works. */
  readonly datacenters: readonly string[]
}

/** Finds what still works during the failure of a shortage. */
export function findWorkingRequests(shortage: Shortage): WorkingRequests {
  const { subject, request } = shortage
  const datacenters = listClientDatacenters(subject.scenario.cluster)
  const levels: readonly ConsistencyLevel[] = isSerialLevel(request.level) ? ['LOCAL_SERIAL'] : ordinaryLevels
  return {
    level: levels.find(
      level => (level !== 'EACH_QUORUM' || datacenters.length > 1) && worksInstead(shortage, { level }),
    ),
    datacenters: datacenters.filter(client => worksInstead(shortage, { client })),
  }
}

/** Checks whether the changed request works during the failure, with the roles and views that it depends on. */
export function worksInstead({ subject, request, failure }: Shortage, change: Partial<ExpectedRequest>): boolean {
  const { commitLevel: _, ...base } = request
  const isReadOnly = isSerialLevel(request.level) || request.source === 'login'
  return (isReadOnly ? (['read'] as const) : (['read', 'write'] as const)).every(
    operation => assess({ subject, request: { ...base, operation, ...change } }, { failure })?.result === 'ok',
  )
}
