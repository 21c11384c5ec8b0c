/**
 * What the scheduled repairs of a cluster achieve for a table. Every job gets credit for all that it may repair, so the
 * interval is a lower bound. `repair.interval` in foretell.yaml replaces them all.
 */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { Located } from '../../source/span.ts'
import type { Cluster, Keyspace, Table } from '../cluster/cluster.ts'
import { isSingleNodeCluster } from '../cluster/single-node.ts'
import type { Node } from '../node/node.ts'
import { listAutoRepairIntervals } from './auto-repair.ts'
import { computeLongestGap, listCronTimes } from './cron-times.ts'
import { findRepairFailure } from './job-failures.ts'
import { findJobNodes } from './job-nodes.ts'
import type { RepairJob } from './repair-job.ts'

const dayMillis = 86_400_000

const listWorkingJobs = memoize((cluster: Cluster): readonly RepairJob[] => {
  const jobs = (cluster.repairJobs ?? []).filter(job => !job.command?.isIdle && !findRepairFailure(job, cluster))
  // Reaper is found once as a program, and again with its automatic schedule.
  return jobs.some(({ reaper }) => typeof reaper === 'object') ? jobs.filter(({ reaper }) => reaper !== 'manual') : jobs
})

/** Lists the jobs that may repair a table, or without one, any table of the keyspace. Equal lists are one object. */
export function selectJobs(cluster: Cluster, keyspace?: Keyspace, table?: Table): readonly RepairJob[] {
  const indexes = listWorkingJobs(cluster).flatMap(({ command, reaper }, index) => {
    if (!keyspace) return index
    // The schedule of an excluded keyspace is usually made by hand.
    if (typeof reaper === 'object' && reaper.excludedKeyspaces.includes(keyspace.name)) return []
    const { keyspace: name = keyspace.name, tables = [] } = command ?? {}
    return name === keyspace.name && (!table || tables.length === 0 || tables.includes(table.name.value)) ? index : []
  })
  return getJobList(cluster, indexes.join())
}

const getJobList = memoizeByKey((cluster: Cluster, indexes: string): readonly RepairJob[] =>
  indexes === '' ? [] : indexes.split(',').map(index => listWorkingJobs(cluster)[Number(index)]!),
)

/** The time between two repairs in milliseconds. Without a table, it holds for every table of the keyspace. */
export function findRepairInterval(keyspace: Keyspace, table?: Table): Located<number> | undefined {
  const { cluster } = keyspace
  if (!cluster || cluster.config.repairIntervalMillis) return cluster?.config.repairIntervalMillis
  return getIntervalFinder(cluster)(selectJobs(cluster, keyspace, table))
}

const getIntervalFinder = memoize((cluster: Cluster) =>
  memoize((jobs: readonly RepairJob[]): Located<number> | undefined => {
    const cronJobs = jobs.filter(({ reaper }) => !reaper)
    const reapers = jobs.flatMap(({ reaper, span }) =>
      reaper ? { value: reaper === 'manual' ? Number.NaN : reaper.days * dayMillis, span } : [],
    )
    const automatic = listAutoRepairIntervals(cluster)
    // Two schedulers interleave in ways that the files do not show.
    if ([cronJobs, reapers, automatic].filter(list => list.length > 0).length !== 1) return undefined
    if (cronJobs.length > 0) return findLongestGap(cronJobs, cluster)
    const intervals = [...reapers, ...automatic].sort((a, b) => a.value - b.value)
    return intervals.some(({ value }) => Number.isNaN(value)) ? undefined : intervals[0]
  }),
)

export const getCronTimes = memoizeByKey((_: Cluster, schedule: string) => listCronTimes(schedule))

/** With `-pr`, the ranges of a node are repaired only when a job runs there. */
function findLongestGap(jobs: readonly RepairJob[], cluster: Cluster): Located<number> | undefined {
  const getTimes = ({ schedule = '' }: RepairJob) => getCronTimes(cluster, schedule)
  if (jobs.every(({ isGuessed }) => isGuessed) || !jobs.every(getTimes)) return undefined
  const byNode = new Map<Node | undefined, RepairJob[]>()
  for (const job of jobs) {
    const nodes = job.command?.isPrimaryRange ? findJobNodes(job, cluster) : undefined
    for (const node of typeof nodes === 'object' ? nodes : [undefined]) addToGroup(byNode, node, job)
  }
  const shared = byNode.get(undefined) ?? []
  const gaps = [...byNode].flatMap(([node, own]) => {
    if (!node && byNode.size > cluster.nodes.length) return []
    const times = new Set([...shared, ...own].map(job => getTimes(job)!))
    const { calledAt, span } = own.find(({ isGuessed }) => !isGuessed) ?? own[0]!
    return { value: computeLongestGap([...times]), span: calledAt ?? span }
  })
  return gaps.sort((a, b) => b.value - a.value)[0]
}

const skippedScriptReason =
  'On Debian and Ubuntu, cron skips a script with a dot in its name, so this repair may never run. Remove the extension.'
const unreadJobReason =
  'This job may run repairs, but Foretell cannot tell which or how often. Set `repair.interval` in foretell.yaml.'

export function listUnreadRepairJobs(cluster: Cluster): readonly NotAnalyzed[] {
  if (cluster.config.repairIntervalMillis || isSingleNodeCluster(cluster)) return []
  return listWorkingJobs(cluster).flatMap(({ isGuessed, mayBeSkipped, span }) =>
    isGuessed ? notAnalyzedAt(span, mayBeSkipped ? skippedScriptReason : unreadJobReason, ['settings']) : [],
  )
}
