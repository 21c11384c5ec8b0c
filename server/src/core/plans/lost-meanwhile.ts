/** What clients notice while something is down for a step, and what is owed afterwards: by the simulator's word. */
import { formatDuration } from '../format/duration.ts'
import { sentences } from '../format/say.ts'
import { failureReport } from '../reports/failure-report.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { readLoss } from '../simulation/loss-names.ts'
import { lossTimeline, type TimelineEntry } from '../simulation/loss-timeline.ts'
import type { SummaryLine } from '../simulation/summary-lines.ts'
import type { Action, Condition, Situation } from './procedure.ts'

/** `lose` as `foretell simulate` takes it: `node:db3`. */
export function conditionWithout({ snapshot, cluster }: Situation, what: string, lose: readonly string[]): Condition {
  const result = failureReport(snapshot, { lose, cluster: cluster.name })
  if (!result.ok) return { says: `clients go on without ${what}`, ask: 'nodetool status' }
  const { lines, scenario } = result.value.pages[0]!
  // A result that rests on an assumed replication neither passes nor fails a plan.
  const isAssumed = ({ results }: SummaryLine) =>
    results.some(({ keyspace, login }) =>
      login ? scenario.logins!.isAssumed : scenario.assumedKeyspaces.has(keyspace),
    )
  const failing = lines.filter(({ kind }) => kind === 'stops' || kind === 'partly')
  const certain = failing.find(line => !isAssumed(line))
  if (certain) return { says: sentences(`clients go on without ${what}: no.`, certain.says), holds: false }
  const open = lines.find(({ kind }) => kind === 'unknown') ?? failing[0]
  if (open) return { says: `clients go on without ${what}: ${open.says}` }
  return { says: `clients go on without ${what}`, holds: true }
}

/** By when it is back without a repair. */
export function owedAfter({ snapshot, cluster }: Situation, lose: readonly string[]): readonly Action[] {
  const result = failureReport(snapshot, { lose, cluster: cluster.name })
  return (result.ok ? result.value.pages : [])
    .flatMap(({ toDo }) => toDo.slice(0, 1))
    .map(says => ({ kind: 'do', says }))
}

/** How long the others keep what it misses, and after how long deleted rows would come back with it; in words. */
export function clockWithout({ cluster }: Situation, lose: readonly string[]) {
  const { loss } = readLoss(lose, projectCluster(cluster)).named
  const timeline = lossTimeline(cluster, loss, undefined, undefined)
  const at = (wanted: TimelineEntry['event']) => {
    const after = timeline.find(({ event }) => event === wanted)?.after
    return after === undefined ? undefined : formatDuration(after * 1000, 'rounded')
  }
  return { hintsUntil: at('hints-stop'), tombstonesUntil: at('tombstones-expire') }
}
