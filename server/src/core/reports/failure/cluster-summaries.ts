/** One line for each cluster that a failure concerns. The command line starts with them, and the editor lists them. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { assumedKeyspaceName } from '../../simulation/scenario/scenario.ts'
import {
  type Assessment,
  countsForVerdict,
  isAssumedToSwitch,
  type RequestResult,
} from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter, rankByDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import { describeDoubts } from '../../simulation/wording/doubt-messages.ts'
import { blameFault } from '../../simulation/wording/fault-messages.ts'
import { describeTrafficMove, getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { isOtherwiseCertain, selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { ReportBlock, ReportStatusLine } from '../document.ts'
import type { MeshFailureReport } from '../mesh/mesh-failure-report.ts'
import type { FailureTextReportData } from './failure-report.ts'

export interface ClusterSummary extends ReportStatusLine {
  readonly cluster: string
  /** The failure targets that exist in this cluster. */
  readonly lose: readonly string[]
  /** The applications that the text is about: a name, or the path of the file that sets up the session. */
  readonly clients: readonly string[]
}

export function summarizeCluster({
  subject,
  assessment,
  targets,
}: Pick<FailureTextReportData, 'subject' | 'assessment' | 'targets'>): ClusterSummary {
  const { name, datacenters } = subject.scenario.cluster
  const [first] = selectWorstResults(assessment)
  const isAlike = (other: RequestResult): boolean =>
    other.result === first?.result &&
    rankByDatacenter(other) === rankByDatacenter(first) &&
    !other.chronic === !first.chronic
  const alike = first ? unique([first, ...assessment.results.filter(countsForVerdict).filter(isAlike)]) : []
  const clients = (first && losesOnlyOwnDatacenter(first) ? [] : alike)
    .flatMap(({ workload, statements = [] }) => [workload?.config?.levelsFrom ?? [], ...statements].flat())
    .map(({ client }) => client.codeFile?.path ?? client.name)
  const text =
    first && !lacksOnlyLogins(assessment)
      ? describeFailures(alike, assessment, datacenters.length > 1)
      : describeRest(assessment)
  const [fault] = assessment.result === 'ok' ? subject.listFaults() : []
  return {
    cluster: name,
    lose: targets,
    status: fault ? 'WARN' : getVerdictStatus(assessment),
    text: fault ? blameFault(fault) : text,
    clients: unique(clients),
  }
}

function describeRest(assessment: Assessment): string {
  const { result, results } = assessment
  if (lacksOnlyLogins(assessment)) return 'has enough replicas, but logins may fail'
  if (result !== 'ok') {
    const [doubt] = describeDoubts(assessment.doubts)
    return msg`the result is unknown${doubt && `, because ${doubt.cause}`}`
  }

  const switching = unique(results.filter(isAssumedToSwitch).map(({ client }) => client))
  return msg`requests succeed${switching.length > 0 && msg` if clients in ${switching} connect to another datacenter`}`
}

function describeFailures(results: readonly RequestResult[], assessment: Assessment, hasDatacenters: boolean): string {
  const first = results[0]!
  const datacenters = unique(results.map(({ client }) => client))

  // If only the clients of a lost datacenter are affected, the line says that and names no keyspace.
  if (assessment.trafficMovesTo) return describeTrafficMove(assessment.trafficMovesTo)
  if (losesOnlyOwnDatacenter(first))
    return isOtherwiseCertain(assessment)
      ? msg`only the clients in ${datacenters} fail, because their datacenter is down`
      : msg`the clients in ${datacenters} fail, because their datacenter is down; the rest is unknown`
  if (assessment.results.every(({ hasNoCoordinator }) => hasNoCoordinator)) return 'no node is up'

  // Each application gets its first keyspace into the line before any gets a second.
  const byClient = [...groupBy(results, ({ workload }) => workload?.config?.levelsFrom?.client).values()]
  const names = unique([...byClient.map(([own]) => own!), ...results].map(nameRequests))
  const fail = names.length > 1 || names[0] === 'logins' ? 'fail' : 'fails'
  const verb = first.result === 'unknown' ? 'may fail' : fail

  // The words "partly fails" are only for requests that all still work for some of the data.
  const isPartial = results.every(
    ({ result, outcome, unmet }) => result === 'fails' && (unmet ?? outcome).verdict !== 'fails',
  )
  const where = hasDatacenters && msg` for clients in ${datacenters}`
  const cause = first.hasNoCoordinator
    ? ', which cannot reach a node'
    : rankByDatacenter(first) > 0 && ', despite a failover'
  // For example: "payments and shipments fail for clients in ams, despite a failover".
  return msg`${formatList(names, 4)} ${isPartial && 'partly '}${verb}${where}${first.chronic ? ', even with all nodes up' : where && cause}`
}

function nameRequests({ source, keyspace }: RequestResult): string {
  if (source === 'login') return 'logins'
  return keyspace === assumedKeyspaceName ? 'the assumed keyspace' : keyspace
}

export function summarizeMesh({ mesh, says, lost, faults }: MeshFailureReport): ClusterSummary {
  const lose = [...lost.hosts.map(name => `node:${name}`), ...lost.tunnels.map(name => `tunnel:${name}`)]
  const { status = 'UNKNOWN', says: text = 'the result is unknown' } = says.find(line => line.status !== 'NOTE') ?? {}
  const warning = status === 'OK' && faults && ({ status: 'WARN', text: faults[0]!.says } as const)
  return { cluster: mesh, lose, status, text, ...warning, clients: [] }
}

export function buildSummaryBlock(summaries: readonly ClusterSummary[]): ReportBlock {
  const names = summaries.map(({ cluster }) => cluster)
  const width = names.reduce((max, { length }) => Math.max(max, length), 0)
  return {
    kind: 'statuses',
    lines: summaries.map(({ status, text }, index) => ({ status, label: names[index]!.padEnd(width), text })),
  }
}
