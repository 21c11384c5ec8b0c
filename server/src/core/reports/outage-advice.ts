/** What to do after an outage, as a function of its duration: one entry for each point at which the advice changes. */
import { lossTimeline } from '../simulation/loss-timeline.ts'
import { adviseRecovery } from '../simulation/recovery-advice.ts'
import type { FailurePage } from './failure-report.ts'

export interface OutageAdvice {
  /** The advice holds for outages longer than this many seconds. */
  readonly after: number
  readonly says: readonly string[]
}

export function outageAdvice({ scenario, loss, targets }: FailurePage): readonly OutageAdvice[] {
  if (targets.length === 0) return []
  const { cluster } = scenario
  const moments = new Set([0, ...lossTimeline(cluster, loss, undefined, undefined).map(({ after }) => after)])
  const advice: OutageAdvice[] = []
  for (const after of [...moments].sort((a, b) => a - b)) {
    // At the limit itself, the earlier advice still holds.
    const says = adviseRecovery(scenario, loss, undefined, after + 1)
    if (says.join() !== advice.at(-1)?.says.join()) advice.push({ after, says })
  }
  return advice
}
