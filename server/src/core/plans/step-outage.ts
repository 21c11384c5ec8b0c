/**
 * Simulates the outage that a step causes, to find out whether clients are affected and what recovery is needed
 * afterwards.
 */

import { formatDuration } from '../format/duration.ts'
import { joinSentences } from '../format/message-template.ts'
import { buildFailureReport } from '../reports/failure-report.ts'
import { buildFailureTimeline } from '../simulation/recovery/failure-timeline.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../simulation/scenario/failure-targets.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from './procedure.ts'

/**
 * Builds the precondition that clients stay available during an outage. `targets` use the syntax of `foretell
 * simulate`, such as `node:db3`, and `subject` names them for the reader, such as `node db3`.
 */
export function buildOutagePrecondition(
  { snapshot, cluster }: PlanClusterState,
  subject: string,
  targets: readonly string[],
): PlanPrecondition {
  const requirement = `Client requests must succeed while ${subject} is down.`
  const result = buildFailureReport(snapshot, { lose: targets, cluster: cluster.name, strict: 'other' })
  const topic = 'prediction'
  if (!result.ok) return { description: `${requirement} Foretell cannot simulate this outage.`, topic }
  const { subject: assessed, assessment } = result.value.pages[0]!
  const { result: verdict, headline } = result.value.report.clusters[0]!
  const description = joinSentences(requirement, headline)
  // A result that rests on an assumed replication neither passes nor fails a plan.
  const isAssumed = assessed.scenario.assumedKeyspaces.size > 0
  if (verdict === 'fails' && !isAssumed) return { description, isMet: false, topic }
  if (verdict !== 'ok' || isAssumed || (assessment.mayBlockLogins && assessed.scenario.savedState))
    return { description, topic }
  const prediction = `Foretell predicts that client requests will succeed while ${subject} is down.`
  return { description: prediction, isMet: true, topic }
}

/** Returns the recovery advice for every possible duration of an outage. */
export function listRecoveryActions(
  { snapshot, cluster }: PlanClusterState,
  targets: readonly string[],
): readonly PlanStepAction[] {
  const result = buildFailureReport(snapshot, { lose: targets, cluster: cluster.name, strict: 'other' })
  return (result.ok ? result.value.pages : [])
    .flatMap(({ advice }) => advice)
    .map(instruction => ({ kind: 'do', instruction }))
}

/** Formats the longest outage for which hints cover every write. Undefined if any outage needs a repair. */
export function formatHintCoverage({ cluster }: PlanClusterState, targets: readonly string[]): string | undefined {
  const { failure } = parseFailure(targets, getClusterAnalysisInput(cluster)).named
  const seconds = buildFailureTimeline(cluster, failure, undefined, undefined).find(
    ({ event }) => event === 'hints-stop' || event === 'hints-expire' || event === 'hints-full',
  )?.after
  return seconds ? formatDuration(seconds * 1000, 'rounded') : undefined
}
