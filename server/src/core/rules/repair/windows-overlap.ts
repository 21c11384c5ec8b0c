/** Repairs of two datacenters at once share the link between them. */

import { sentences } from '../../format/say.ts'
import { weeklyWindows } from '../../model/keyspace/repair-window.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { rule } from '../rule.ts'

const days = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

/** Of a week: `Sat 05:00`. */
function sayMinute(ofWeek: number): string {
  const [hour, minute] = [Math.floor((ofWeek % 1440) / 60), ofWeek % 60].map(part => String(part).padStart(2, '0'))
  return `${days[Math.floor(ofWeek / 1440) % 7]} ${hour}:${minute}`
}

export default rule({
  id: 'repair/windows-overlap',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'repair windows of two datacenters that overlap',
  why: 'A repair compares and streams data between all replicas, over the link between datacenters too. Two at once share it, and each validates what the other is changing.',
  remedy: 'Let the windows of datacenters follow each other.',
  sources: ['Cassandra: StreamManager.StreamRateLimiter', 'Apache Cassandra documentation: Repair, best practices'],
  bad: `
#- cluster: 2x3
#- foretell.yaml
repair:
  windows:
    dc1: "Sat 02:00-06:00"
    dc2: "Sat 05:00-08:00"
#        ^^^^^^^^^^^^^^^^^ info[repair/windows-overlap]: Sat 05:00
`,
  good: `
#- cluster: 2x3
#- foretell.yaml
repair:
  windows:
    dc1: "Sat 02:00-06:00"
    dc2: "Sun 02:00-06:00"
`,
  *check(cluster) {
    const names = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const windows = [...cluster.declared.repairWindows]
      .filter(([name]) => names.has(name))
      .flatMap(([name, written]) =>
        weeklyWindows(written.value).map(window => ({ name, span: written.span, ...window })),
      )
      .sort((a, b) => a.from - b.from)
    const told = new Set<string>()
    let longest = windows[0]
    for (const window of windows.slice(1)) {
      if (longest && window.from < longest.to && window.name !== longest.name) {
        const pair = [longest.name, window.name].sort().join(' ')
        if (!told.has(pair)) {
          told.add(pair)
          yield {
            at: window.span,
            message: sentences(
              `${longest.name} and ${window.name} repair at the same time from ${sayMinute(window.from)} on,`,
              'and both stream over the link between them. Move one of the windows.',
            ),
            see: [{ at: longest.span, message: longest.name }],
            about: [datacenterNamed(cluster, longest.name), datacenterNamed(cluster, window.name)],
          }
        }
      }
      if (!longest || window.to > longest.to) longest = window
    }
  },
})
