import { formatTimeOfDay } from '../../format/duration.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { parseWeeklyWindows } from '../../model/keyspace/repair-window.ts'
import { findSimultaneousRepairs, listStartDatacenters } from '../../model/repair/simultaneous-repairs.ts'
import { defineRule, type Violation } from '../rule.ts'

const dayNames = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

/** Formats a minute of the week, such as `Sat 05:00`. */
const formatMinuteOfWeek = (minute: number): string =>
  `${dayNames[Math.floor(minute / 1440) % 7]} ${formatTimeOfDay(minute % 1440)}`

export default defineRule({
  id: 'repair/windows-overlap',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  title: 'overlapping repair windows of two datacenters',
  description: joinSentences(
    'Reports two datacenters whose scheduled repair times (`repair.windows` in foretell.yaml) overlap.',
    'Also reports nodes of two datacenters whose schedules start a repair of the same data in the same minute.',
  ),
  rationale: joinSentences(
    'The two repairs compete for the link between the datacenters, because each repair includes the replicas in all',
    'datacenters.',
    'One repair also checks data that the other is changing.',
  ),
  remedy: 'Schedule the repairs so that only one datacenter runs a repair at a time.',
  sources: ['Cassandra: StreamManager.StreamRateLimiter', 'Apache Cassandra documentation: Repair, best practices'],
  supersededBy: [{ rule: 'repair/incremental-at-same-time', sharing: 'cluster' }],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
repair:
  windows:
    dc1: "Sat 02:00-06:00"
    dc2: "Sat 05:00-08:00"
#        ^^^^^^^^^^^^^^^^^ info[repair/windows-overlap]: Sat 05:00
`,
  valid: { replace: 'dc2: "Sat 05:00-08:00"', with: 'dc2: "Sun 02:00-06:00"' },
  *check(cluster) {
    yield* checkSchedules(cluster)
    const datacenterNames = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const windows = [...cluster.config.repairWindows]
      .filter(([name]) => datacenterNames.has(name))
      .flatMap(([name, schedule]) =>
        parseWeeklyWindows(schedule.value).map(window => ({ name, span: schedule.span, ...window })),
      )
      .sort((a, b) => a.from - b.from)
    const reportedPairs = new Set<string>()
    let lastToEnd = windows[0]
    for (const window of windows.slice(1)) {
      if (lastToEnd && window.from < lastToEnd.to && window.name !== lastToEnd.name) {
        const pair = [lastToEnd.name, window.name].sort().join(' ')
        if (!reportedPairs.has(pair)) {
          reportedPairs.add(pair)
          yield {
            span: window.span,
            headline: `The repair windows of datacenters ${lastToEnd.name} and ${window.name} overlap, starting ${formatMinuteOfWeek(window.from)}`,
            detail: 'Both repairs will stream over the link between the datacenters.',
            help: 'Move one of the windows',
            related: [{ span: lastToEnd.span, message: `the repair window of datacenter ${lastToEnd.name}` }],
            entities: [datacenterEntity(cluster, lastToEnd.name), datacenterEntity(cluster, window.name)],
          }
        }
      }
      if (!lastToEnd || window.to > lastToEnd.to) lastToEnd = window
    }
  },
})

function* checkSchedules(cluster: Cluster): Generator<Violation> {
  const found = findSimultaneousRepairs(
    cluster,
    ({ datacenters }) => !datacenters,
    starts => listStartDatacenters(starts).length > 1,
  )
  if (!found) return
  yield {
    span: found.starts[0]!.span,
    headline: msg`Datacenters ${listStartDatacenters(found.starts)} start a repair of the same data at ${formatTimeOfDay(found.minuteOfDay)}`,
    detail: 'If their hosts use one time zone, the repairs will share the link between the datacenters.',
    help: 'Give each datacenter its own time',
  }
}
