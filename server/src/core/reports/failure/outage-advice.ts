/**
 * Recovery advice as a function of the duration of an outage, with one entry for each point at which the advice
 * changes.
 */

import { buildFailureTimeline } from '../../simulation/recovery/failure-timeline.ts'
import { adviseRecovery } from '../../simulation/recovery/recovery-advice.ts'
import type { FailureTextReportData } from './failure-report.ts'

export interface OutageAdvice {
  /** The advice applies to outages longer than this many seconds. */
  readonly after: number
  readonly says: readonly string[]
}

export function listOutageAdvice({ subject, failure, targets }: FailureTextReportData): readonly OutageAdvice[] {
  if (targets.length === 0) return []
  const { cluster } = subject.scenario
  const thresholds = new Set([
    0,
    ...buildFailureTimeline(cluster, failure, undefined, undefined).map(({ after }) => after),
  ])
  const advice: OutageAdvice[] = []
  for (const after of [...thresholds].sort((a, b) => a - b)) {
    // At the limit itself, the earlier advice still applies.
    const messages = adviseRecovery({ ...subject, selection: {} }, failure, after + 1, true)
    if (messages.join() !== advice.at(-1)?.says.join()) advice.push({ after, says: messages })
  }
  return advice
}
