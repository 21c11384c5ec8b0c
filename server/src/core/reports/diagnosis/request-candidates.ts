/** The requests that an error message may be about: its level, on each keyspace whose replication fits its numbers. */

import { noFailure } from '../../analysis/network/reachability.ts'
import { type ConsistencyLevel, isLocalLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import type { RequirementCount } from '../../analysis/requests/range-evaluation.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ErrorFacts } from '../../help/errors/error-facts.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { authKeyspaceName, superuserReadLevel } from '../../model/keyspace/logins.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { findOutcome, listRequestChanges } from '../../simulation/assessment/simulated-failure.ts'
import { listLoginRequests } from '../../simulation/requests/expected-requests.ts'
import { listClientDatacenters, selectKeyspaceRequests } from '../../simulation/requests/select-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import type { Span } from '../../source/span.ts'

export interface RequestCandidate {
  readonly subject: AssessedCluster
  /** It never fails over, because the error comes from one coordinator. */
  readonly request: ExpectedRequest
  /** The requirements that the message may count, with all nodes up. Only EACH_QUORUM has several. */
  readonly counts: readonly RequirementCount[]
  /** False if the keyspace is not expected to have clients in this datacenter. */
  readonly hasClients: boolean
  /** The places that make clients use this level. */
  readonly levelSpans: readonly Span[]
  /** No file or saved output states the replication. */
  readonly isAssumed: boolean
}

export function listRequestCandidates(subject: AssessedCluster, error: ErrorReading): readonly RequestCandidate[] {
  const { scenario, expected } = subject
  const { facts } = error

  // A message without a keyspace may come from a login, which reads roles from system_auth. That is possible if it is
  // no write and has the level of such a read. The role `cassandra` is always read at QUORUM.
  const isAboutRoles = error.kind === 'auth-unavailable' || facts.keyspace === authKeyspaceName
  const logins = scenario.logins ?? (isAboutRoles ? scenario.possibleLogins : undefined)
  const roleLevels = facts.role === 'cassandra' ? [superuserReadLevel] : [logins?.level, superuserReadLevel]
  const roleLevel = facts.level ?? roleLevels[0]
  const mayBeRoleRead =
    isAboutRoles || (!facts.keyspace && facts.operation !== 'write' && roleLevels.includes(roleLevel))
  const clientDatacenters = listClientDatacenters(scenario.cluster)
  const roleReads =
    logins && roleLevel && mayBeRoleRead
      ? listLoginRequests(scenario.cluster, { ...logins, level: roleLevel }, { clientDatacenters }, [])
      : []

  const requests = [
    ...(isAboutRoles ? [] : listUserRequests(subject, facts, clientDatacenters)),
    ...roleReads.map(request => ({ ...request, level: roleLevel! })),
  ]

  // Requests with the same keyspace, level and datacenter make one candidate, if they fit the numbers in the message.
  const distinct = groupBy(requests, ({ keyspace, level, client }) => [keyspace, level, client].join('\0'))
  const sentByKeyspace = groupBy([...expected.requests, ...expected.leftOut], ({ keyspace }) => keyspace)
  return [...distinct.values()].flatMap(([first]): RequestCandidate | [] => {
    const fitting = fitRequest(scenario, { ...first!, failover: [] }, error)
    if (!fitting) return []
    const { request, counts } = fitting

    const sent = request.source === 'login' ? expected.requests : (sentByKeyspace.get(request.keyspace) ?? [])
    const local = sent.filter(({ client, failover }) => [client, ...failover].includes(request.client))
    return {
      subject,
      request,
      counts,
      hasClients: local.length > 0 || sent.length === 0,
      levelSpans: request.source === 'login' ? [] : local.flatMap(other => listLevelSpans(other, request.level)),
      isAssumed: request.source === 'login' ? logins!.isAssumed : scenario.assumedKeyspaces.has(request.keyspace),
    }
  })
}

/** An Unavailable error does not say what was requested, but only a write counts pending replicas. */
function fitRequest(
  scenario: Scenario,
  request: ExpectedRequest,
  { kind, facts }: ErrorReading,
): Pick<RequestCandidate, 'request' | 'counts'> | undefined {
  const healthy = findOutcome({ basis: scenario, failure: noFailure }, request, request.client)?.required ?? []
  // A timeout at EACH_QUORUM counts the quorums of all datacenters together.
  const isSum = kind === 'timeout' && request.level === 'EACH_QUORUM'
  if (isSum && sumBy(healthy, ({ needed }) => needed) === facts.required) return { request, counts: healthy }

  const selectFitting = (counts: readonly RequirementCount[]) =>
    counts.filter(count => fitsRequirement(count, request.level, facts))
  if (selectFitting(healthy).length > 0) return { request, counts: selectFitting(healthy) }
  if (facts.operation === 'read' || request.source === 'login') return undefined
  const write: ExpectedRequest = isSerialLevel(request.level)
    ? { ...request, operation: 'lwt', commitLevel: 'ANY' }
    : { ...request, operation: 'write' }
  const changes = listRequestChanges(scenario, write, addDownNodes(scenario, noFailure))
  const counts = selectFitting(changes.flatMap((_, index) => healthy.map(count => raiseByPending(count, index + 1))))
  return counts.length > 0 ? { request: write, counts } : undefined
}

export const raiseByPending = (count: RequirementCount, pending: number): RequirementCount => ({
  ...count,
  needed: count.needed + pending,
  alive: count.alive + pending,
  pending,
})

/** Without a level in the message, these are the requests that clients are expected to send. */
function listUserRequests(
  { scenario, expected }: AssessedCluster,
  { level, operation, keyspace }: ErrorFacts,
  clientDatacenters: readonly string[],
): readonly ExpectedRequest[] {
  const isMeant = (name: string): boolean => name === (keyspace ?? name) || scenario.assumedKeyspaces.has(name)
  if (!level) return expected.requests.filter(request => isMeant(request.keyspace))
  // A serial read needs the same replicas as a transaction. An error of the commit names the commit's own level.
  const isWrite = level === 'ANY' || (operation === 'write' && !level.endsWith('SERIAL'))
  const selection = { levels: [level], operations: [isWrite ? 'write' : 'read'] as const, clientDatacenters }
  return scenario.cluster.keyspaces
    .filter(({ name, isSystem }) => !isSystem && isMeant(name))
    .flatMap(other => selectKeyspaceRequests(other, selection))
}

function fitsRequirement(count: RequirementCount, level: ConsistencyLevel, facts: ErrorFacts): boolean {
  const namesDatacenter = facts.datacenter !== undefined && (level === 'EACH_QUORUM' || isLocalLevel(level))
  return (
    count.needed === (facts.required ?? count.needed) && (!namesDatacenter || count.datacenter === facts.datacenter)
  )
}

function listLevelSpans(request: ExpectedRequest, level: ConsistencyLevel): readonly Span[] {
  if (request.level !== level) return []
  const span = request.workload?.uses.find(use => use.level === level)?.span
  return span ? [span] : (request.statements ?? []).map(statement => statement.span)
}
