/** The lines below the verdict of a simulation: its notes, its doubts, and the result of each group of requests. */

import { noFailure } from '../../analysis/network/reachability.ts'
import { msg } from '../../format/message-template.ts'
import { superuserReadLevel } from '../../model/keyspace/logins.ts'
import { assessRequest } from '../../simulation/assessment/assess-request.ts'
import { findOutcome } from '../../simulation/assessment/simulated-failure.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { LoginScenario } from '../../simulation/scenario/login-scenario.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import {
  assessRequests,
  canWork,
  countsForVerdict,
  listFailingDefaults,
  type RequestResult,
} from '../../simulation/verdict/assess-failure.ts'
import { selectBlockingFaults } from '../../simulation/verdict/cluster-faults.ts'
import { describeFailingDefaults, describeReplacedRequests } from '../../simulation/wording/default-level-messages.ts'
import { warnOfDisputes } from '../../simulation/wording/difference-messages.ts'
import { describeDoubts, formatDoubt, formatEditorDoubt } from '../../simulation/wording/doubt-messages.ts'
import { describeFaults } from '../../simulation/wording/fault-messages.ts'
import { describeBlockedMigrations } from '../../simulation/wording/migration-messages.ts'
import { describeOversizedTunnels } from '../../simulation/wording/network-messages.ts'
import {
  type ReportStatus,
  type SimulationSummaryLine,
  type SummarizedResult,
  summarizeWorkloads,
  summaryLineStatuses,
} from '../../simulation/wording/summary-lines.ts'
import type { GatedFailure } from './gate-report.ts'

/** Lists the lines, sorted by status. */
export function listSummaryLines(
  { subject, assessment, failure, restarted }: GatedFailure,
  isPartitioned: boolean,
  idleTunnels: readonly string[],
): readonly SimulationSummaryLine[] {
  const { scenario, expected } = subject
  const simulated = { basis: scenario, failure }

  // Each result also gets its verdict with all nodes up, which shows whether this failure is to blame. A request that
  // succeeds in its own datacenter needs no second assessment.
  const summarize = (result: RequestResult, isLeftOut: boolean): SummarizedResult => {
    const isLocalSuccess = result.result === 'ok' && result.outcome.clientDatacenter === result.client
    const healthy = isLocalSuccess
      ? undefined
      : assessRequest(
          { basis: scenario, failure: noFailure, dependencies: result.unmet ? 'all' : 'none' },
          { ...result, failover: [] },
        )
    // The default superuser is read at its own level, so its login can fail while the others work.
    const superuser =
      result.source === 'login' && findOutcome(simulated, { ...result, level: superuserReadLevel }, result.client)
    return {
      ...result,
      isLeftOut,
      healthyVerdict: (healthy?.unmet ?? healthy?.outcome)?.verdict ?? 'survives',
      ...(superuser && { login: { superuser: superuser.verdict } }),
    }
  }

  // The line about logins comes before the requests that it explains.
  const results = [
    ...assessment.results.map(result => summarize(result, false)),
    ...assessRequests(subject, simulated, expected.leftOut).map(result => summarize(result, true)),
  ].sort((a, b) => Number(a.unmet !== undefined) - Number(b.unmet !== undefined))

  const { network, isNetworkKnown } = getClusterAnalysisInput(scenario.cluster)
  const oversized = describeOversizedTunnels(network)
  // The gate names the differences among its reasons.
  const disputes = !scenario.isStrict && warnOfDisputes(scenario.cluster)
  const migrations = describeBlockedMigrations({ subject, assessment, failure })
  // These two warnings qualify a good result. They add nothing if requests fail anyway.
  const defaults =
    assessment.result === 'ok' && describeFailingDefaults(scenario.cluster, listFailingDefaults(subject, failure))
  const replaced = canWork(assessment) && describeReplacedRequests(subject)

  // A result other than OK often has the fault as its cause. Then it is only news that a lost node will not return.
  const blocking = selectBlockingFaults(subject.listFaults(), restarted)
  const faults = canWork(assessment)
    ? subject.listFaults()
    : blocking.filter(({ unstartable }) => unstartable.length > 0)

  const createLine = (status: ReportStatus, says: string): SimulationSummaryLine => ({
    kind: status === 'OK' ? 'goes on' : 'unknown',
    status,
    says,
    results: [],
  })

  return [
    ...scenario.notices.map((notice, index) => ({
      ...createLine('NOTE', notice),
      ...(index === 0 && scenario.savedState && { isSnapshotSource: true as const }),
    })),
    ...describeDoubts(assessment.doubts).map(text => ({
      ...createLine('UNKNOWN', formatDoubt(text)),
      doubt: text.doubt,
    })),
    ...describeFaults(faults).map(({ first, says }) => ({
      ...createLine('WARN', says),
      fault: first,
      isInGate: blocking.some(({ span }) => span === first.span),
      ...(first.unstartable.length > 0 && { isRestartError: true as const }),
    })),
    ...(disputes ? [{ ...createLine('WARN', disputes), isDispute: true as const }] : []),
    ...(oversized ? [createLine('WARN', oversized)] : []),
    ...(idleTunnels.length > 0 && isNetworkKnown
      ? [createLine('OK', msg`No traffic between nodes uses [tunnel|tunnels] ${idleTunnels}.`)]
      : []),
    ...summarizeWorkloads(results, { scenario, isPartitioned }),
    ...(replaced ? [{ ...createLine('WARN', replaced), isInGate: true }] : []),
    ...(defaults ? [createLine('WARN', defaults)] : []),
    ...(migrations ? [createLine('WARN', migrations)] : []),
    ...(assessment.mayBlockLogins && scenario.savedState
      ? [createLine('WARN', describePossibleLogins(scenario.possibleLogins!))]
      : []),
  ].sort((a, b) => summaryLineStatuses.indexOf(a.status) - summaryLineStatuses.indexOf(b.status))
}

function describePossibleLogins({ replication, isAssumed }: LoginScenario): string {
  const detail = isAssumed ? 'its replication is unknown' : formatReplication(replication)
  return `If authentication is enabled, logins may fail. They read keyspace system_auth (${detail}).`
}

/** Leaves out the lines about logins in a datacenter that is down. */
export function selectShownLines(lines: readonly SimulationSummaryLine[]): readonly SimulationSummaryLine[] {
  return lines.filter(({ results }) => results.length === 0 || results.some(countsForVerdict))
}

export function withEditorHelp(line: SimulationSummaryLine): SimulationSummaryLine {
  const says = line.doubt && formatEditorDoubt([line.doubt])
  return says ? { ...line, says } : line
}
