/**
 * The first lines of a simulation: which workloads fail and which succeed, failures first. Requests with the same
 * result share a line.
 */

import { isLikelyPartial } from '../analysis/failure/outcome.ts'
import type { Operation } from '../analysis/requests/consistency-level.ts'
import { formatUnavailableShare } from '../format/percent.ts'
import { say, sentences } from '../format/say.ts'
import { capitalize, list } from '../format/words.ts'
import { operationNouns } from './operation-words.ts'
import { formatReplication } from './replication-option.ts'
import { assumedKeyspaceName, type Scenario } from './scenario.ts'
import type { Outcome } from './simulated-loss.ts'
import { findTightestRequirement } from './tightest-requirement.ts'
import type { WorkloadResult } from './workload-fates.ts'

/** The spelling is that of the JSON output. `already` means that the request also fails with all nodes up. */
export type SummaryKind = 'stops' | 'partly' | 'unknown' | 'already' | 'goes on'

/** In the order in which lines are shown. A NOTE qualifies everything below it. */
export const statuses = ['NOTE', 'FAIL', 'WARN', 'UNKNOWN', 'OK'] as const
export type Status = (typeof statuses)[number]

export interface SummaryLine {
  readonly kind: SummaryKind
  readonly status: Status
  readonly says: string
  readonly results: readonly WorkloadResult[]
}

export interface SummaryContext {
  readonly scenario: Scenario
  /** Some nodes are up but cannot reach each other, so replicas are counted as reachable rather than up. */
  readonly isPartitioned: boolean
}

/** Requests that differ only in the listed members. */
interface Group {
  readonly keyspaces: readonly string[]
  readonly operations: readonly Operation[]
  readonly levels: readonly string[]
  readonly clients: readonly string[]
  /** Everything else that the line says. */
  readonly result: string
  readonly results: readonly WorkloadResult[]
}

export function summarizeWorkloads(
  results: readonly WorkloadResult[],
  context: SummaryContext,
): readonly SummaryLine[] {
  const lockedOut = new Set(
    context.scenario.logins?.isAssumed === false
      ? results.filter(({ login, outcome }) => login && outcome.verdict !== 'survives').map(({ client }) => client)
      : [],
  )
  const isLockedOut = ({ login, outcome }: WorkloadResult) => !login && lockedOut.has(outcome.clientDatacenter)
  let groups = results.map(
    (result): Group => ({
      keyspaces: [result.keyspace],
      operations: [result.operation],
      levels: [result.level],
      clients: [result.client],
      result: describeForMerging(result, context, isLockedOut(result)),
      results: [result],
    }),
  )
  for (const member of ['operations', 'levels', 'keyspaces', 'clients', 'levels'] as const)
    groups = mergeGroups(groups, member)
  return groups.map(group => {
    const first = group.results[0]!
    const status = findStatus(first, context)
    const isBlocked = status === 'OK' && isLockedOut(first)
    return {
      kind: findKind(first),
      status: isBlocked ? 'WARN' : status,
      says: first.login ? describeLogins(group, context) : describeRequests(group, context, isBlocked),
      results: group.results,
    }
  })
}

/** Successful requests merge even if their replica counts differ; the line then leaves the counts out. */
function describeForMerging(result: WorkloadResult, context: SummaryContext, isLockedOut: boolean): string {
  const { outcome, login, before } = result
  const common = [
    login && (outcome.verdict !== 'survives' || login.superuser),
    findStatus(result, context),
    describeFailover(result),
    outcome.dependsOnCoordinator,
  ]
  if (outcome.verdict === 'survives') return JSON.stringify([common, isLockedOut])
  const share = formatUnavailableShare(outcome.ring)
  return JSON.stringify([common, before, outcome.verdict, share, describeReason(result, context)])
}

function mergeGroups(groups: readonly Group[], member: 'operations' | 'levels' | 'clients' | 'keyspaces'): Group[] {
  const merged = new Map<string, Group>()
  for (const group of groups) {
    const key = JSON.stringify({ ...group, [member]: [], results: [] })
    const earlier = merged.get(key)
    const members = new Set<string>([...(earlier?.[member] ?? []), ...group[member]])
    merged.set(key, { ...group, [member]: [...members], results: [...(earlier?.results ?? []), ...group.results] })
  }
  return [...merged.values()]
}

function findKind({ before, outcome: { verdict, dependsOnCoordinator } }: WorkloadResult): SummaryKind {
  if (verdict === 'survives') return dependsOnCoordinator ? 'partly' : 'goes on'
  if (before !== 'survives') return 'already'
  return ({ fails: 'stops', partial: 'partly', unknown: 'unknown' } as const)[verdict]
}

function findStatus({ outcome, login, before, isDeclared }: WorkloadResult, { scenario }: SummaryContext): Status {
  if (outcome.verdict === 'survives') return outcome.dependsOnCoordinator ? 'WARN' : 'OK'
  if (outcome.verdict !== 'fails' && !isLikelyPartial(outcome)) return 'UNKNOWN'
  if (login) return scenario.logins?.isAssumed ? 'WARN' : 'FAIL'
  // Clients are unlikely to use a default consistency level that never works.
  return before === 'fails' && !isDeclared ? 'WARN' : 'FAIL'
}

function describeRequests(group: Group, context: SummaryContext, isBlocked: boolean): string {
  const { keyspaces, operations, levels, clients, results } = group
  const result = results[0]!
  const { outcome } = result
  const subject = `${describeKeyspaces(keyspaces)}${describeClients(', clients in ', clients, context)}`
  const requests = `${list(levels, 4)} ${list(operations.map(operation => operationNouns[operation]))}`
  const failover = describeFailover(result)
  if (outcome.verdict !== 'survives') {
    const share = formatUnavailableShare(outcome.ring) ?? 'part'
    let effect = `${requests} may fail`
    if (outcome.verdict === 'fails') effect = `${requests} fail`
    else if (isLikelyPartial(outcome)) effect = `${share} of the data is unavailable for ${requests}`
    return sentences(`${subject}: ${effect}${failover}${describeReason(result, context)}`, describeBefore(result))
  }
  if (outcome.dependsOnCoordinator)
    return `${subject}: ${requests} fail on some coordinators${failover}. ${unreachable}`
  if (isBlocked) return `${subject}: ${requests} have enough replicas${failover}, but logins fail.`
  const counts = new Set(results.map(each => describeCounts(each.outcome, context)))
  return `${subject}: ${requests} succeed${failover}${counts.size === 1 ? ` (${[...counts][0]})` : ''}.`
}

const unreachable = 'Those nodes cannot reach enough replicas.'

function describeLogins({ clients, results }: Group, context: SummaryContext): string {
  const result = results[0]!
  const { outcome, level } = result
  const { replication, isAssumed } = context.scenario.logins!
  const subject = `logins${describeClients(' in ', clients, context)}`
  if (outcome.verdict === 'survives') {
    if (outcome.dependsOnCoordinator) return `${capitalize(subject)} fail on some coordinators. ${unreachable}`
    const { superuser } = result.login!
    const who = 'the default superuser `cassandra`, which needs QUORUM'
    const exception = `, except ${superuser === 'fails' ? '' : 'possibly '}for ${who}`
    return `${capitalize(subject)} succeed${superuser === 'survives' ? '' : exception}.`
  }
  if (result.hasNoCoordinator) return `${capitalize(subject)} fail${describeReason(result, context)}`
  let effect = `${subject} may fail`
  if (outcome.verdict === 'fails') effect = `${subject} fail`
  else if (isLikelyPartial(outcome))
    effect = `${subject} fail for ${formatUnavailableShare(outcome.ring) ?? 'some'} of the roles`
  return sentences(
    isAssumed
      ? `If system_auth still has its default replication (${formatReplication(replication)}), ${effect}.`
      : `${capitalize(effect)}. They read system_auth at ${level}${describeReason(result, context)}`,
    describeBefore(result),
  )
}

/** `Keyspace shop`, `Keyspaces carts and shop`. */
export function describeKeyspaces(keyspaces: readonly string[]): string {
  if (keyspaces.includes(assumedKeyspaceName)) return 'Assumed keyspace'
  return `${keyspaces.length === 1 ? 'Keyspace' : 'Keyspaces'} ${list(keyspaces, 4)}`
}

/** Empty in a cluster with one datacenter. */
function describeClients(prefix: string, clients: readonly string[], { scenario }: SummaryContext): string {
  return scenario.cluster.datacenters.length > 1 ? `${prefix}${list(clients, 5)}` : ''
}

function describeFailover({ client, outcome }: WorkloadResult): string {
  if (outcome.clientDatacenter === client) return ''
  return `${outcome.verdict === 'survives' ? '' : ', even'} after failover to ${outcome.clientDatacenter}`
}

/** The end of a sentence about a request that does not succeed, with its period. */
function describeReason({ outcome, hasNoCoordinator, client }: WorkloadResult, context: SummaryContext): string {
  if (hasNoCoordinator)
    return context.scenario.cluster.datacenters.length > 1 ? `. No node is up in ${client}.` : '. No node is up.'
  const { needed, alive, joining, datacenter } = findTightestRequirement(outcome.required)
  if (joining) return `. Datacenter ${datacenter} is joining and has no data yet.`
  const isShort = alive < needed && (outcome.verdict === 'fails' || isLikelyPartial(outcome))
  if (isShort) return ` (${describeCounts(outcome, context)}).`
  if (outcome.ring.basis === 'bounds') return `, because ${outcome.because}.`
  const share = formatUnavailableShare(outcome.ring)
  return `, depending on tokens that are unknown.${share ? ` On average, ${share} of the data is unavailable.` : ''}`
}

/** `2 replicas needed, 3 up`. */
function describeCounts({ required, clientDatacenter }: Outcome, { isPartitioned }: SummaryContext): string {
  const { needed, alive, datacenter, full, batchlog } = findTightestRequirement(required)
  if (needed === 0) return 'a stored hint is enough'
  const where = datacenter === null || datacenter === clientDatacenter ? '' : ` in ${datacenter}`
  const what = batchlog ? say`${needed} batchlog [node|nodes]` : say`${needed} ${full && 'full '}[replica|replicas]`
  return `${what} needed${where}, ${alive} ${isPartitioned ? 'reachable' : 'up'}`
}

function describeBefore({ before, outcome, hasNoCoordinator }: WorkloadResult): string | false {
  if (before === 'survives' || hasNoCoordinator) return false
  if (before === outcome.verdict && before === 'fails') return 'They fail even with all nodes up.'
  return before === 'partial' ? 'Some fail even with all nodes up.' : 'They may fail even with all nodes up.'
}
