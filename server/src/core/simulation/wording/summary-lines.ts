/**
 * Builds the summary at the top of a simulation: which workloads fail and which succeed, failures first. Requests with
 * the same result share a line.
 */

import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import { hasHiddenTimeouts } from '../../analysis/failure/outcome.ts'
import type { RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatUnavailableShare } from '../../format/percent.ts'
import { capitalize, formatAlternatives, formatList } from '../../format/text-format.ts'
import type { Verdict } from '../assessment/assess-request.ts'
import { describeDriverDoubt } from '../assessment/driver-failover.ts'
import type { ExplainedOutcome } from '../assessment/simulate-failure.ts'
import { refusesClients } from '../assessment/simulated-failure.ts'
import { findTightestReplicaRequirement } from '../assessment/tightest-requirement.ts'
import { canLeaveLiveDatacenter } from '../requests/workload-requests.ts'
import { formatReplication } from '../scenario/replication-option.ts'
import { assumedKeyspaceName, type Scenario } from '../scenario/scenario.ts'
import { countsForVerdict, isAssumedToSwitch, type RequestResult } from '../verdict/assess-failure.ts'
import type { ClusterFault } from '../verdict/cluster-faults.ts'
import type { Doubt } from '../verdict/doubts.ts'
import { describeUnmetDependency } from './dependency-messages.ts'
import { requestOperationNouns } from './operation-nouns.ts'
import { briefTimeoutText, describeTimeouts } from './timeout-messages.ts'
import { explainPendingReplicas } from './topology-changes.ts'

/** The spelling is that of the JSON output. `already` means that the request also fails with all nodes up. */
export type SimulationSummaryKind = 'stops' | 'partly' | 'unknown' | 'already' | 'goes on'

/** In the order in which lines are shown. A NOTE qualifies everything below it. */
export const summaryLineStatuses = ['NOTE', 'FAIL', 'WARN', 'UNKNOWN', 'OK'] as const
export type ReportStatus = (typeof summaryLineStatuses)[number]

export interface SimulationSummaryLine {
  readonly kind: SimulationSummaryKind
  readonly status: ReportStatus
  readonly says: string
  /** Set on the note that names the saved output. */
  readonly isSnapshotSource?: true
  /** Set on the warning that nodes will not start again. */
  readonly isRestartError?: true
  /** It says that found output differs from the files, which qualifies any verdict. */
  readonly isDispute?: true
  /** Set on a warning about faults: the one that it quotes. */
  readonly fault?: ClusterFault
  /** The gate says the same among its reasons or notes. */
  readonly isInGate?: boolean
  /** Set on the line that states it. */
  readonly doubt?: Doubt
  readonly results: readonly SummarizedResult[]
}

export interface SummarizedResult extends RequestResult {
  /** The verdict with all nodes up. */
  readonly healthyVerdict: AvailabilityVerdict
  /** The request does not count for the verdict. */
  readonly isLeftOut: boolean
  /** Set for logins, with the verdict for the default superuser, whose role is read at another level. */
  readonly login?: { readonly superuser: AvailabilityVerdict }
}

export interface SimulationSummaryContext {
  readonly scenario: Scenario
  /** Some nodes are up but cannot reach each other, so replicas are counted as reachable rather than up. */
  readonly isPartitioned: boolean
}

/** Requests that differ only in the listed members. */
interface RequestGroup {
  readonly keyspaces: readonly string[]
  readonly operations: readonly RequestOperation[]
  readonly levels: readonly string[]
  readonly clients: readonly string[]
  /** A key for the rest of the line's content. */
  readonly mergeKey: string
  readonly results: readonly SummarizedResult[]
}

export function summarizeWorkloads(
  results: readonly SummarizedResult[],
  context: SimulationSummaryContext,
): readonly SimulationSummaryLine[] {
  let groups = results.map(
    (result): RequestGroup => ({
      keyspaces: [result.keyspace],
      operations: [result.operation],
      levels: [result.level],
      clients: [result.client],
      mergeKey: getMergeKey(result, context),
      results: [result],
    }),
  )
  for (const member of ['operations', 'levels', 'keyspaces', 'clients', 'levels'] as const)
    groups = mergeGroups(groups, member)
  return groups.map(group => {
    const first = group.results[0]!
    return {
      kind: getSummaryKind(first),
      status: getStatus(first),
      says: first.login ? describeLogins(group, context) : describeRequests(group, context),
      results: group.results,
    }
  })
}

/**
 * Returns the key by which results are merged. Successful requests merge even if their replica counts differ, and the
 * line then leaves the counts out.
 */
function getMergeKey(result: SummarizedResult, context: SimulationSummaryContext): string {
  const { outcome, login, healthyVerdict } = result
  const common = [
    login && (outcome.verdict !== 'survives' || login.superuser),
    login && result.level,
    result.operation === 'truncate',
    result.unmet && describeUnmetDependency(result),
    getStatus(result),
    describeFailover(result),
    outcome.failsWith,
    outcome.timeouts && [outcome.timeouts.share],
    outcome.timesOutBriefly,
    outcome.freshness,
    result.isLeftOut,
    result.trafficMovesTo,
  ]
  if (outcome.verdict === 'survives') return JSON.stringify(common)
  const share = formatUnavailableShare(outcome.ring)
  return JSON.stringify([common, healthyVerdict, outcome.verdict, share, describeReason(result, context)])
}

function mergeGroups(
  groups: readonly RequestGroup[],
  member: 'operations' | 'levels' | 'clients' | 'keyspaces',
): RequestGroup[] {
  const merged = new Map<string, RequestGroup>()
  for (const group of groups) {
    const key = JSON.stringify({ ...group, [member]: [], results: [] })
    const earlier = merged.get(key)
    const members = new Set<string>([...(earlier?.[member] ?? []), ...group[member]])
    merged.set(key, { ...group, [member]: [...members], results: [...(earlier?.results ?? []), ...group.results] })
  }
  return [...merged.values()]
}

function getSummaryKind({ healthyVerdict, outcome, unmet }: SummarizedResult): SimulationSummaryKind {
  const { failsWith, timeouts } = outcome
  const { verdict } = unmet ?? outcome
  if (verdict === 'survives') return (failsWith && 'partly') ?? (timeouts ? 'unknown' : 'goes on')
  if (healthyVerdict !== 'survives') return 'already'
  return ({ fails: 'stops', partial: 'partly', unknown: 'unknown' } as const)[verdict]
}

export const statusByVerdict: { readonly [V in Verdict]: ReportStatus } = {
  ok: 'OK',
  fails: 'FAIL',
  unknown: 'UNKNOWN',
}

/** Returns the status of a request, an assessment, or a row or line of the scorecard. */
export const getVerdictStatus = (verdict: Pick<RequestResult, 'result' | 'trafficMovesTo'>): ReportStatus =>
  verdict.trafficMovesTo ? 'WARN' : statusByVerdict[verdict.result]

export const nameTrafficTargets = (datacenters: readonly string[]): string =>
  datacenters.length > 0 ? formatAlternatives(datacenters) : 'a surviving datacenter'

export const describeTrafficMove = (datacenters: readonly string[]): string =>
  `works if its traffic moves to ${nameTrafficTargets(datacenters)}`

/** Only what fails the verdict is a FAIL. */
function getStatus(result: SummarizedResult): ReportStatus {
  if (result.result !== 'ok' && (result.isLeftOut || !countsForVerdict(result))) return 'WARN'
  return result.result === 'ok' && result.outcome.timesOutBriefly ? 'WARN' : getVerdictStatus(result)
}

function describeRequests(group: RequestGroup, context: SimulationSummaryContext): string {
  const { keyspaces, clients, results } = group
  const result = results[0]!
  const { outcome } = result
  const subject = `${describeKeyspaces(keyspaces)}${describeClients(', clients in ', clients, context)}`
  const requests = describeOperations(group)
  const failover = describeFailover(result)
  const leftOut =
    result.isLeftOut && result.result !== 'ok' && 'This does not count, because no workload names the keyspace.'

  // The first three cases are those that the replica counts of a level do not explain: TRUNCATE needs every node, a
  // role or a view is unavailable, or requests time out although enough replicas are up.
  if (result.operation === 'truncate' && !result.unmet && !result.hasNoCoordinator)
    return joinSentences(`${subject}: ${outcome.because}.`, leftOut)
  if (result.unmet)
    return joinSentences(
      `${subject}: ${requests} ${describeUnmetDependency(result)}${failover}.`,
      result.result === 'fails' &&
        !failover &&
        canLeaveLiveDatacenter(result) &&
        'Clients do not fail over on this error.',
      leftOut,
    )
  if (hasHiddenTimeouts(outcome)) {
    const outcomes = results.map(member => member.outcome)
    return joinSentences(`${subject}: ${describeTimeouts(requests, outcomes)}${failover}.`, leftOut)
  }

  if (outcome.verdict !== 'survives')
    return joinSentences(
      `${subject}: ${describeEffect(result, requests)}${failover}${describeReason(result, context)}`,
      result.trafficMovesTo && `The application ${describeTrafficMove(result.trafficMovesTo)}.`,
      !context.scenario.savedState?.isPartial && describeHealthyResult(result),
      leftOut,
    )

  if (outcome.failsWith)
    return joinSentences(
      `${subject}: ${requests} fail on some coordinators${failover}.`,
      unreachableReplicasText,
      leftOut,
    )
  if (outcome.timesOutBriefly) return `${subject}: ${requests} ${briefTimeoutText}.`

  const counts = new Set(results.map(member => describeCounts(member.outcome, context)))
  const stale = outcome.freshness === 'stale' ? ', but may miss a write until the rebuild has finished' : ''
  return `${subject}: ${requests} succeed${failover}${counts.size === 1 ? ` (${[...counts][0]})` : ''}${stale}.`
}

function describeEffect({ outcome, isDoubted }: SummarizedResult, requests: string): string {
  if (outcome.freshness === 'empty') return `${requests} can succeed with no rows`
  if (isDoubted || outcome.verdict === 'unknown') return `${requests} may fail`
  const share = formatUnavailableShare(outcome.ring) ?? 'part'
  if (outcome.failsWith === 'timeout')
    return `${requests} time out${outcome.verdict === 'fails' ? '' : ` for ${share} of the data`}`
  return outcome.verdict === 'fails' ? `${requests} fail` : `${share} of the data is unavailable for ${requests}`
}

export const isNumeralLevel = (level: string): boolean => ['ONE', 'TWO', 'THREE'].includes(level)

/** Returns text such as `QUORUM reads and writes`. Avoids `TWO reads`, which looks like a count of requests. */
export function describeOperations({ operations, levels }: Pick<RequestGroup, 'operations' | 'levels'>): string {
  const nouns = formatList(operations.map(operation => requestOperationNouns[operation]))
  if (levels.every(isNumeralLevel)) return msg`${nouns} at consistency [level|levels] ${levels}`
  return `${formatList(levels, 4)} ${nouns}`
}

const unreachableReplicasText = 'Those nodes cannot reach enough replicas.'

function describeLogins({ clients, results }: RequestGroup, context: SimulationSummaryContext): string {
  const result = results[0]!
  const { outcome, level } = result
  const { replication, isAssumed } = context.scenario.logins!
  const subject = `logins${level === context.scenario.logins!.level ? '' : ' as `cassandra`'}${describeClients(' in ', clients, context)}`

  // The default superuser is read at QUORUM, so its login can fail while all others succeed.
  if (outcome.verdict === 'survives') {
    if (outcome.failsWith) return `${capitalize(subject)} fail on some coordinators. ${unreachableReplicasText}`
    if (outcome.timesOutBriefly) return `${capitalize(subject)} ${briefTimeoutText}.`
    const { superuser } = result.login!
    const superuserText = 'the default superuser `cassandra`, which needs QUORUM'
    const exception = `, except ${superuser === 'fails' ? '' : 'possibly '}for ${superuserText}`
    return `${capitalize(subject)} succeed${superuser === 'survives' ? '' : exception}.`
  }

  if (result.hasNoCoordinator) return `${capitalize(subject)} fail${describeReason(result, context)}`
  let effect = `${subject} may fail`
  if (outcome.verdict === 'fails') effect = `${subject} fail`
  else if (outcome.verdict === 'partial')
    effect = `${subject} fail for ${formatUnavailableShare(outcome.ring) ?? 'some'} of the roles`

  // With RF 1, the only replica of a role may be in another datacenter, where LOCAL_QUORUM does not count it.
  const hasSingleReplica = replication.kind === 'simple' && replication.rf.total === 1
  const needsLocalReplica = level === 'LOCAL_QUORUM' && context.scenario.cluster.datacenters.length > 1
  return joinSentences(
    isAssumed
      ? `If system_auth still has its default replication (${formatReplication(replication)}), ` +
          `${effect} in this scenario.`
      : `${capitalize(effect)}. They read system_auth at ${level}${describeReason(result, context)}`,
    hasSingleReplica && needsLocalReplica && result.healthyVerdict === 'partial'
      ? 'Some logins fail even with all nodes up, because a login needs a local replica and some roles have none.'
      : describeHealthyResult(result),
  )
}

/** Returns text such as `Keyspace shop` or `Keyspaces carts and shop`. */
export function describeKeyspaces(keyspaces: readonly string[]): string {
  if (keyspaces.includes(assumedKeyspaceName)) return 'Assumed keyspace'
  return `${keyspaces.length === 1 ? 'Keyspace' : 'Keyspaces'} ${formatList(keyspaces, 4)}`
}

/** Names the client datacenters. Returns an empty string in a cluster with one datacenter. */
function describeClients(prefix: string, clients: readonly string[], { scenario }: SimulationSummaryContext): string {
  return scenario.cluster.datacenters.length > 1 ? `${prefix}${formatList(clients, 5)}` : ''
}

function describeFailover(result: SummarizedResult): string {
  const { client, outcome, driverDoubt } = result
  if (outcome.clientDatacenter === client || driverDoubt) return ''
  const target = outcome.clientDatacenter
  if (outcome.verdict !== 'survives' || result.unmet) return `, even after failover to ${target}`
  return isAssumedToSwitch(result) ? ` if the clients switch to ${target}` : ` after failover to ${target}`
}

/** Returns the end of a sentence about a request that does not succeed, including the period. */
function describeReason(
  { outcome, hasNoCoordinator, driverDoubt, client, loadBalancing }: SummarizedResult,
  context: SimulationSummaryContext,
): string {
  if (hasNoCoordinator)
    return `. ${describeNoCoordinator(context.scenario, client)}${context.scenario.cluster.datacenters.length > 1 ? ` in ${client}` : ''}.`
  if (driverDoubt) return `, because ${describeDriverDoubt(driverDoubt, outcome.clientDatacenter, loadBalancing)}.`
  if (outcome.freshness === 'empty') return ', because the replicas of a joining datacenter have no data yet.'
  const { needed, alive } = findTightestReplicaRequirement(outcome.required)
  const isShort = alive < needed && outcome.verdict !== 'unknown'
  if (isShort) return ` (${describeCounts(outcome, context)})${explainPendingReplicas(outcome)}.`
  if (outcome.ring.basis === 'bounds') return `, because ${outcome.because}.`
  const share = formatUnavailableShare(outcome.ring)
  return `, depending on tokens that are unknown.${share ? ` On average, ${share} of the data is unavailable.` : ''}`
}

/** Returns the start of a sentence about datacenters without a coordinator. */
export const describeNoCoordinator = (scenario: Scenario, ...datacenters: readonly string[]): string =>
  datacenters.some(name => refusesClients(scenario, name))
    ? 'No node with its native transport on is up'
    : 'No node is up'

/** Returns text such as `2 replicas needed, 3 up`. */
export function describeCounts(
  { required, clientDatacenter }: ExplainedOutcome,
  { isPartitioned }: Pick<SimulationSummaryContext, 'isPartitioned'>,
): string {
  const { needed, alive, datacenter, full, batchlog } = findTightestReplicaRequirement(required)
  if (needed === 0) return 'a stored hint is enough'
  const location = datacenter === null || datacenter === clientDatacenter ? '' : ` in ${datacenter}`
  const amount = batchlog ? msg`${needed} batchlog [node|nodes]` : msg`${needed} ${full && 'full '}[replica|replicas]`
  return `${amount} needed${location}, ${alive} ${isPartitioned ? 'reachable' : 'up'}`
}

export function describeHealthyResult(result: SummarizedResult): string | false {
  const { healthyVerdict, outcome, hasNoCoordinator, login } = result
  // The line about logins says it for a role.
  const isUndecided = (result.isDoubted && !login) || result.unmet !== undefined
  if (healthyVerdict === 'survives' || hasNoCoordinator || isUndecided || outcome.freshness === 'empty') return false
  if (healthyVerdict === outcome.verdict && healthyVerdict === 'fails') return 'They fail even with all nodes up.'
  if (healthyVerdict === 'partial')
    return `The problem is not limited to outages: some ${login ? 'logins' : 'requests'} fail even with all nodes up.`
  return 'They may fail even with all nodes up.'
}
