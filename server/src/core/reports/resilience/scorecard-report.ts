/** The scorecard as the cluster tree and the HTML report show it. */

import type { Task } from '../../control-flow/task.ts'
import type { Surface } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findWorstVerdict, type Verdict } from '../../simulation/assessment/assess-request.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { computeScorecard } from '../../simulation/verdict/scorecard.ts'
import { summarizeFaults } from '../../simulation/wording/fault-messages.ts'
import {
  describeScorecard,
  explainScorecardLine,
  listScorecardLines,
  type ScorecardText,
} from '../../simulation/wording/scorecard-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { formatSurvivalConditions } from '../../simulation/wording/survival-conditions.ts'
import { formatAssumptions } from '../../simulation/wording/verdict-assumptions.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { addSavedErrors } from '../diagnosis/saved-errors.ts'
import type { FailureOverviewLine } from './failure-overview.ts'
import type { ResilienceTextReportData } from './resilience-report.ts'

export interface ClusterScorecard extends ScorecardText {
  /** The worst result of any line. */
  readonly result: Verdict
  /** The assumptions as a sentence. */
  readonly assumed: string | false
  /** What limits the lines that are OK, such as `, if clients switch`. */
  readonly conditions: string
  /** A few words about the faults, if there are any. */
  readonly faultSummary: string | undefined
}

export function* buildClusterScorecard(
  cluster: Cluster,
  snapshot: Snapshot,
  surface?: Surface,
): Task<ClusterScorecard> {
  const subject = addSavedErrors(prepareAssessment(buildScenario(cluster), {}, snapshot), snapshot, cluster)
  const scorecard = yield* computeScorecard(subject)
  const text = describeScorecard(subject, scorecard, surface)
  const result = findWorstVerdict(listScorecardLines(text).map(line => line.result))
  return {
    ...text,
    result,
    assumed: formatAssumptions(text.assumptions),
    conditions: formatSurvivalConditions(scorecard.rows),
    faultSummary: text.faultWarnings.length > 0 ? summarizeFaults(subject.listFaults()) : undefined,
  }
}

interface ReportScorecard extends Omit<ClusterScorecard, 'lines' | 'now' | 'result' | 'conditions' | 'faultSummary'> {
  readonly lines: readonly Pick<FailureOverviewLine, 'status' | 'says'>[]
}

export function describeReportScorecard(page: ResilienceTextReportData): ReportScorecard {
  const text = describeScorecard(page, page.scorecard)
  const lines = listScorecardLines(text).map(line => ({
    status: getVerdictStatus(line),
    says: explainScorecardLine(line),
  }))
  const warn = (says: string | undefined) => (says ? [{ status: 'WARN', says } as const] : [])
  return {
    ...text,
    assumed: formatAssumptions(text.assumptions),
    lines: [...text.faultWarnings.flatMap(warn), ...warn(text.warning), ...lines, ...warn(text.caveat)],
  }
}
