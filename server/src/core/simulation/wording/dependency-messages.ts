/** Says why a request fails although it has enough replicas. */

import { unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { getKeyspaceSchema } from '../../model/keyspace/keyspace-schema.ts'
import type { KeyspaceViews } from '../../model/keyspace/views.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import type { Dependency, RoleRead } from '../requests/dependencies.ts'
import { formatReplication } from '../scenario/replication-option.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { RequestResult } from '../verdict/assess-failure.ts'

export const nameViews = ({ names }: KeyspaceViews): string =>
  msg`materialized [view|views] ${names.map(({ value }) => value)}`

export const isReadRepair = (dependency: Dependency | undefined): boolean =>
  dependency?.kind === 'views' && dependency.isReadRepair

/** Returns the noun for the requests that have a dependency. */
export function nameDependentRequests(dependency: Dependency): string {
  if (dependency.kind === 'role') return 'requests'
  return dependency.isReadRepair ? 'reads' : 'writes'
}

/** Returns a clause that can follow "because". */
export function explainDependency(dependency: Dependency): string {
  if (dependency.kind === 'views')
    return `replicas reject a ${dependency.isReadRepair ? 'read repair' : 'write'} if their partner for ${nameViews(dependency)} is down`
  if (dependency.isAssumed) return 'no file shows the replication of system_auth, which has their roles'
  return `${dependency.isSuperuser ? 'the superuser `cassandra`' : 'their role'} cannot be read from system_auth at ${dependency.level}`
}

/** Returns what follows "requests fail", such as `within 2 s, also on open connections`. */
export function describeRoleOnset({ cacheMillis }: Pick<RoleRead, 'cacheMillis'>): string {
  if (cacheMillis === Number.POSITIVE_INFINITY) return 'on new connections'
  const time = cacheMillis ? `within ${formatDuration(cacheMillis, 'rounded')}` : 'once no role is cached'
  return `${time}, also on open connections`
}

type UnmetResult = Pick<RequestAssessment, 'result' | 'unmet'>

/** Returns a predicate for requests with an `unmet` dependency, such as `fail for some rows, because …`. */
export const describeUnmetDependency = (result: UnmetResult): string =>
  `${describeDependencyEffect(result)}, because ${explainDependency(result.unmet!.dependency)}`

export function describeDependencyEffect({ result, unmet }: UnmetResult): string {
  const { dependency, verdict } = unmet!
  const fail = result === 'fails' ? 'fail' : 'may fail'
  const extent =
    dependency.kind === 'views'
      ? ' for some rows'
      : !dependency.isAssumed && msg`${verdict === 'partial' && ' for some roles'} ${describeRoleOnset(dependency)}`
  return msg`${fail}${extent}`
}

/** Returns a few words for the cell of a table. */
export function summarizeUnmetDependency({ result, unmet }: UnmetResult): string {
  if (isReadRepair(unmet!.dependency)) return 'read repair may fail'
  if (unmet!.dependency.kind === 'views') return result === 'fails' ? 'view updates fail' : 'view updates may fail'
  if (result !== 'fails') return 'works if logins do'
  return `${unmet!.verdict === 'partial' ? 'some ' : ''}roles cannot be read`
}

export function adviseOnDependency(dependency: Dependency): string {
  if (dependency.kind === 'views') return `Replace ${nameViews(dependency)} with a table that the application writes`
  if (dependency.isSuperuser)
    return 'Let the application log in with its own role, because `cassandra` is read at QUORUM'
  return 'Give system_auth enough replicas for this failure, because every request needs its role'
}

export const stateAuthReplication =
  'Add your `ALTER KEYSPACE system_auth` statement, or the output of `DESCRIBE FULL SCHEMA`'

/** The one line about a system_auth whose replication is unknown. `results` have the logins under its default. */
export function describeUnknownRoles({ logins }: Scenario, results: readonly RequestResult[]): string {
  const failing = results.filter(
    ({ source, result, hasNoCoordinator }) => source === 'login' && result !== 'ok' && !hasNoCoordinator,
  )
  const verb = failing.some(({ isDoubted }) => isDoubted) ? 'are' : 'may be'
  return joinSentences(
    'Cassandra keeps passwords in keyspace system_auth, and your files do not say how that is replicated.',
    failing.length > 0 &&
      `If it still has the default (${formatReplication(logins!.replication)}), some users ${verb} unable to log in during such an outage.`,
  )
}

/** A query on an index asks every range unless it has the partition key, so one unavailable range fails it. */
export function describeIndexQueries(results: readonly RequestResult[]): string | false {
  const keyspaces = results.flatMap(({ operation, result, outcome, workload, unmet }) =>
    operation === 'read' && result === 'fails' && outcome.verdict === 'partial' && !outcome.freshness && !unmet
      ? (workload?.keyspace ?? [])
      : [],
  )
  const indexes = unique(keyspaces).flatMap(keyspace => [...getKeyspaceSchema(keyspace).indexes.keys()])
  return (
    indexes.length > 0 &&
    msg`All scans fail, and so do all queries on [index|indexes] ${indexes} without the partition key.`
  )
}

export const ordinaryRoleClause = 'no client logs in as the superuser `cassandra`'

export const ordinaryRoleAssumption = `that ${ordinaryRoleClause}`
