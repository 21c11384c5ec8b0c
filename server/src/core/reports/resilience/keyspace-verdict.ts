/** The scorecard of one keyspace, short enough for a row of the cluster tree. */

import type { Task } from '../../control-flow/task.ts'
import { getSimulatedName } from '../../model/client/name-keyspace.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findWorstVerdict, type Verdict } from '../../simulation/assessment/assess-request.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { combineMovedTraffic } from '../../simulation/verdict/moved-traffic.ts'
import { computeScorecard, findWeakestRow } from '../../simulation/verdict/scorecard.ts'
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

export interface KeyspaceVerdict {
  /** Not set for a keyspace that the verdict of its cluster leaves out. */
  readonly result?: Verdict
  /** Its requests fail without any further failure. */
  readonly failsNow?: boolean
  /** A fault stands beside its result. */
  readonly hasWarning?: boolean
  /** A few words, such as `would fail with 1 rack down`. */
  readonly summary: string
  readonly details: readonly string[]
}

/** Returns a function that judges a keyspace by its name. */
export function createKeyspaceJudge(cluster: Cluster, snapshot: Snapshot): (keyspace: string) => Task<KeyspaceVerdict> {
  const scenario = buildScenario(cluster)
  const { coversKeyspace } = listExpectedRequests(scenario.cluster)
  const isDegraded = (scenario.savedState?.down.length ?? 0) > 0

  return function* (written) {
    const keyspace = getSimulatedName(scenario.cluster, written)
    if (!coversKeyspace(keyspace))
      return { summary: 'no workload', details: ['It is not counted, because foretell.yaml has no workload for it.'] }

    const subject = prepareAssessment(scenario, { keyspaces: [keyspace] }, snapshot)
    const scorecard = yield* computeScorecard(subject)
    const { current, rows } = scorecard
    const result = findWorstVerdict([current, ...rows].map(({ result }) => result))
    const weakest = findWeakestRow(scorecard) ?? rows.find(row => row.result === 'fails')

    const summaries = {
      ok: `tolerates 1 ${isDegraded ? 'more ' : ''}failure${formatSurvivalConditions(rows)}`,
      unknown: 'tolerance unknown',
      fails:
        weakest && current.result !== 'fails'
          ? `would fail with 1 ${isDegraded ? 'more ' : ''}${weakest.kind} down`
          : 'fails already',
    }

    const text = describeScorecard(subject, scorecard)

    const isMoved = combineMovedTraffic([current, ...rows]).trafficMovesTo && rows.some(row => row.trafficMovesTo)
    const hasWarning = text.faultWarnings.length > 0
    const outlook = isMoved ? 'ok' : result
    const summary = outlook === 'ok' && hasWarning ? summarizeFaults(subject.listFaults()) : summaries[outlook]
    return { result, failsNow: current.result === 'fails', hasWarning, summary, details: listDetails(text) }
  }
}

const listDetails = (text: ScorecardText): readonly string[] => [
  ...text.faultWarnings.map(says => `WARN: ${says}`),
  ...(text.warning ? [`WARN: ${text.warning}`] : []),
  ...listScorecardLines(text).map(line => `${getVerdictStatus(line)}: ${explainScorecardLine(line)}`),
  ...(text.caveat ? [`WARN: ${text.caveat}`] : []),
  ...[formatAssumptions(text.assumptions) || []].flat(),
  ...text.notes,
]
