/**
 * The overview of single failures: what each datacenter, rack, node, gateway or tunnel breaks, worst first. Failures of
 * one kind that break the same requests share a row.
 */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { RequestResult } from '../../simulation/verdict/assess-failure.ts'
import {
  type ReportStatus,
  type SimulationSummaryLine,
  summaryLineStatuses,
} from '../../simulation/wording/summary-lines.ts'
import { selectShownLines } from '../failure/failure-summary.ts'
import type { FailureTarget } from '../scenarios/failure-target-list.ts'

export interface FailureOverviewLine {
  readonly status: ReportStatus
  readonly says: string
  /** Equal for lines about the same requests with the same verdicts, even if their numbers differ. */
  readonly key: string
  /** How much fails. Only the order of the values has a meaning. */
  readonly impact: number
}

export interface SingleFailure {
  /** Undefined for the state without a failure. */
  readonly target: FailureTarget | undefined
  readonly lines: readonly FailureOverviewLine[]
}

export interface FailureOverviewRow {
  /** Targets of one kind, of which any one is down. The first has the largest impact, and `lines` are about it. */
  readonly targets: readonly FailureTarget[]
  readonly status: ReportStatus
  /** The problems that the failure adds. If there are none, the requests that succeed. */
  readonly lines: readonly FailureOverviewLine[]
  /** The numbers in `lines` are different for some of the targets. */
  readonly numbersDiffer: boolean
}

export interface FailureOverview {
  readonly name: string
  readonly isMesh: boolean
  /** The notes and problems without any failure. The rows do not repeat them. */
  readonly baseline: readonly FailureOverviewLine[]
  readonly rows: readonly FailureOverviewRow[]
  readonly notSimulated: readonly FailureTarget[]
}

/** Rates the summary lines of a simulation. */
export function summarizeClusterFailure(
  target: FailureTarget | undefined,
  lines: readonly SimulationSummaryLine[],
): SingleFailure {
  // Such as that the default replication of system_auth blocks some logins, which would fill every row.
  const isStandingWarning = ({ kind, status, results }: SimulationSummaryLine) =>
    kind === 'already' && status !== 'FAIL' && results.every(result => result.outcome.verdict === result.healthyVerdict)
  const getResultKey = ({ keyspace, operation, level, client, outcome }: RequestResult) =>
    [keyspace, operation, level, client, outcome.verdict, outcome.failsWith].join()
  return {
    target,
    lines: selectShownLines(lines)
      .filter(({ status, results }) => status !== 'OK' || results.length > 0)
      .filter(line => !target || !isStandingWarning(line))
      .map(({ status, says, results }) => ({
        status,
        says,
        key: results.length === 0 ? says : `${status} ${results.map(getResultKey).join(' ')}`,
        impact: results.reduce((sum, { outcome: { ring } }) => sum + 1 - (ring.fraction ?? ring.lower), 0),
      })),
  }
}

export function buildFailureOverview(
  { name, isMesh, targets }: Pick<FailureOverview, 'name' | 'isMesh'> & { readonly targets: readonly FailureTarget[] },
  failures: readonly SingleFailure[],
): FailureOverview {
  const baseline = (failures.find(({ target }) => !target)?.lines ?? []).filter(({ status }) => status !== 'OK')
  const baselineTexts = new Set(baseline.map(({ says }) => says))
  const effects = failures
    .flatMap(({ target, lines }) =>
      target
        ? rateEffect(
            target,
            lines.filter(({ says }) => !baselineTexts.has(says)),
          )
        : [],
    )
    .sort(compareEffects)
  const groups = groupBy(effects, ({ target, lines }) => [target.kind, ...lines.map(({ key }) => key)].join('\n'))
  const rows = [...groups.values()].map((group): FailureOverviewRow => {
    const { status, lines } = group[0]!
    const numbersDiffer = group.some(other => other.lines.some(({ says }, index) => says !== lines[index]!.says))
    return { targets: group.map(({ target }) => target), status, lines, numbersDiffer }
  })
  const simulated = new Set(failures.map(({ target }) => target))
  return { name, isMesh, baseline, rows, notSimulated: targets.filter(target => !simulated.has(target)) }
}

interface FailureEffect extends Pick<FailureOverviewRow, 'status' | 'lines'> {
  readonly target: FailureTarget
  /** The impact of the lines that have the worst status. */
  readonly impact: number
}

/** No lines are left if every request already fails without the failure. That is no success. */
function rateEffect(target: FailureTarget, lines: readonly FailureOverviewLine[]): FailureEffect {
  const status = lines.find(line => line.status !== 'NOTE')?.status ?? 'WARN'
  const impact = sumBy(lines, line => (line.status === status ? line.impact : 0))
  return { target, lines: lines.filter(line => status === 'OK' || line.status !== 'OK'), status, impact }
}

function compareEffects(a: FailureEffect, b: FailureEffect): number {
  return summaryLineStatuses.indexOf(a.status) - summaryLineStatuses.indexOf(b.status) || b.impact - a.impact
}
