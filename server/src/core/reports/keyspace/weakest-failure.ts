/** The weakest point of some requests, taken from their scorecard. Lenses and hovers only put it into words. */

import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { noFailure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import type { Task } from '../../control-flow/task.ts'
import { needsAssumedRole } from '../../simulation/assessment/assess-request.ts'
import { dependsOnRealNodes } from '../../simulation/assessment/assumed-nodes.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import type { LevelVerdict } from '../../simulation/tolerance/keyspace-survival.ts'
import type { AssessedCluster, Assessment, RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { assessFailure } from '../../simulation/verdict/assess-failure.ts'
import type { Scorecard, ScorecardRow } from '../../simulation/verdict/scorecard.ts'
import { computeScorecard, findWeakestRow } from '../../simulation/verdict/scorecard.ts'
import { summarizeFaults } from '../../simulation/wording/fault-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { formatFailureTarget } from '../../simulation/wording/unit-names.ts'

export interface Weakness {
  readonly subject: AssessedCluster
  readonly scorecard: Scorecard
  /** The first row that fails, or else the first that may. Undefined too if requests fail without any failure. */
  readonly row: ScorecardRow | undefined
  /** The failure of that row to show. */
  readonly unit: FailureUnit | undefined
  /** The verdict with `unit` down, or without a further failure. */
  readonly assessment: Assessment
}

export function* findWeakness(subject: AssessedCluster): Task<Weakness> {
  const scorecard = yield* computeScorecard(subject)
  const { current, rows } = scorecard
  const mayFail = ({ kind, assessment }: ScorecardRow): boolean =>
    !dependsOnRealNodes(subject.scenario.cluster, kind) &&
    assessment.results.some(
      request => request.result === 'unknown' && request.source !== 'login' && !needsAssumedRole(request),
    )
  const row = current.result === 'fails' ? undefined : (findWeakestRow(scorecard) ?? rows.find(mayFail))
  return { subject, scorecard, row, unit: row?.unit, assessment: row?.assessment ?? current }
}

/** Outcomes are cached by the identity of their failure. */
export const resolveUnit = memoizeWithKey(
  (scenario: Scenario, unit: FailureUnit | undefined) => {
    const { topology, network } = getClusterAnalysisInput(scenario.cluster)
    return addDownNodes(scenario, unit ? resolveFailureUnits(topology, network, [unit]).failure : noFailure)
  },
  (scenario, unit) => [scenario, unit && formatFailureTarget(unit)],
)

/** As in the scorecard, rings are sampled only where nothing is certain without them. */
export function assessUnit(subject: AssessedCluster, unit: FailureUnit | undefined): Assessment {
  const failure = resolveUnit(subject.scenario, unit)
  const certain = assessFailure(subject, failure, true)
  const isSettled = getVerdictStatus(certain) === 'FAIL' || certain.results.every(({ result }) => result !== 'unknown')
  return isSettled ? certain : assessFailure(subject, failure)
}

export const replaceRequests = (subject: AssessedCluster, requests: readonly ExpectedRequest[]): AssessedCluster => ({
  ...subject,
  expected: { ...subject.expected, requests },
})

/** Checks whether requests fail now or with a single failure, even if their traffic moves. */
export const isWeak = ({ row, scorecard }: Weakness): boolean => (row ?? scorecard.current).result === 'fails'

/** Returns what makes a request fail, if not its own replicas. */
export function findOtherCause(request: RequestResult | undefined): LevelVerdict['cause'] {
  if (!request || request.result === 'ok') return undefined
  if (request.outcome.changingNodes) return 'pending'
  return request.source === 'login' ? 'role' : request.unmet?.dependency.kind
}

/** Returns a few words about the faults, unless the answer already says that no node can be spared. */
export function summarizeFaultsBeside({ subject, scorecard, row }: Weakness): string | undefined {
  const faults = scorecard.current.result === 'fails' || row?.kind === 'node' ? [] : subject.listFaults()
  return faults.length > 0 ? summarizeFaults(faults) : undefined
}
