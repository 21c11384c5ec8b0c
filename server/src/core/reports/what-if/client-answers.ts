/** The clients of a keyspace in the what-if panel: who sends which requests from where, and what becomes of them. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type Verdict, verdictOrder } from '../../simulation/assessment/assess-request.ts'
import { canWork, isAssumedToSwitch, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { listApplications } from '../../simulation/verdict/moved-traffic.ts'
import { summarizeUnmetDependency } from '../../simulation/wording/dependency-messages.ts'
import { describeTrafficMove, getVerdictStatus, type ReportStatus } from '../../simulation/wording/summary-lines.ts'
import { formatResult } from '../failure/outcome-tables.ts'
import { formatLevelLabel } from '../failure/table-selection.ts'
import { formatClientName } from '../map/cluster-map.ts'

export interface ClientAnswer {
  readonly datacenter: string
  /** The applications whose files ask for these requests. Empty for a workload or an assumption. */
  readonly applications: readonly string[]
  /** Such as `Client orders at QUORUM`. */
  readonly label: string
  readonly result: Verdict
  readonly status: ReportStatus
  readonly text: string
}

export function listClientAnswers(cluster: Cluster, results: readonly RequestResult[]): readonly ClientAnswer[] {
  const entries = results.map(request => {
    const { client, level, result, source } = request
    const applications = unique(
      listApplications(cluster, request).flatMap(sender => (sender.client ? formatClientName(sender.client) : [])),
    )
    const text = describeRequestResult({ ...request, outcome: omitShare(request.outcome) })
    return { request, applications, text, key: JSON.stringify([client, level, source, applications, result, text]) }
  })
  return [...groupBy(entries, ({ key }) => key).values()].map(group => {
    const { request, applications, text } = group[0]!
    const operations = unique(group.map(entry => entry.request.operation))
    const level = formatLevelLabel(request.level, operations, operations.length === 1 && operations[0] !== 'lwt')
    const label = request.source === 'login' ? 'Logins' : `${nameClients(request, applications)} at ${level}`
    return {
      datacenter: request.client,
      applications,
      label,
      result: request.result,
      status: getVerdictStatus(request),
      text,
    }
  })
}

function nameClients({ source, isDeclared }: RequestResult, applications: readonly string[]): string {
  if (applications.length > 0) return `Client${applications.length > 1 ? 's' : ''} ${formatList(applications, 3)}`
  return !isDeclared || source === 'default' ? 'Assumed clients' : 'Clients'
}

export const pickWorstResult = (results: readonly RequestResult[]): RequestResult | undefined =>
  results.toSorted(
    (a, b) =>
      verdictOrder.indexOf(a.result) - verdictOrder.indexOf(b.result) || Number(canWork(a)) - Number(canWork(b)),
  )[0]

/** Turns `about 67 % unavailable` into `partly unavailable`, for the many places that would repeat the share. */
export const omitShare = <T extends RequestResult['outcome']>(outcome: T): T =>
  outcome.verdict === 'partial' ? { ...outcome, ring: { ...outcome.ring, fraction: null } } : outcome

/** Describes the result in a few words, after any failover. */
export function describeRequestResult(request: RequestResult): string {
  const { outcome, client, isDoubted, hasNoCoordinator } = request
  if (isDoubted) return 'may fail'
  if (request.trafficMovesTo) return describeTrafficMove(request.trafficMovesTo)
  if (hasNoCoordinator) return 'no node to connect to'
  const moved =
    outcome.clientDatacenter !== client &&
    ` ${isAssumedToSwitch(request) ? `${request.result === 'fails' ? 'even ' : ''}if they switch to` : 'after failover to'} ${outcome.clientDatacenter}`
  return msg`${request.unmet ? summarizeUnmetDependency(request) : formatResult(outcome).text}${moved}`
}
