/** From 4.1 on old hints that wait keep new ones from being stored. */
import { linesSince } from '../../catalog/release.ts'
import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import { lastingRefusal, lostDatacenters } from '../../simulation/time/hint-forecast.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'hints/second-outage-not-hinted',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  releases: linesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'second outage that is not hinted while hints of the first one wait',
  why: 'With hint_window_persistent_enabled a coordinator stores no hint for a node while a file of older hints than max_hint_window waits for it. A node that is lost again before its hints are delivered misses every write of that time, and nothing says so.',
  remedy: 'Deliver hints faster (hinted_handoff_throttle), and repair after a second outage.',
  sources: [
    'Cassandra: StorageProxy.shouldHint',
    'Cassandra: HintsStore.findOldestHintTimestamp',
    'cassandra.yaml: hint_window_persistent_enabled, max_hint_window',
  ],
  yieldsTo: [{ rule: 'hints/slower-than-the-outage', sharing: 'cluster' }],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 400, meanWriteSize: 400B }
longestOutage: 150m
#              ^^^^ info[hints/second-outage-not-hinted]: about 3 h
`,
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 50, meanWriteSize: 400B }
longestOutage: 2h
`,
  *check(cluster) {
    const outage = cluster.declared.longestOutageMillis
    if (!outage) return
    const [refused] = lostDatacenters(cluster, outage.value / 1000).flatMap(({ lost, backlog }) => {
      const refusal = lastingRefusal(backlog)
      return refusal ? [{ lost, ...refusal }] : []
    })
    if (!refused) return
    const { from, until } = refused
    yield {
      at: outage.span,
      message: sentences(
        `Hints of ${formatDuration(outage.value)} without ${refused.lost} wait for longer than max_hint_window.`,
        `From ${sayTold({ value: from, unit: 's', relation: 'about' })}`,
        `to ${sayTold({ value: until, unit: 's', relation: 'atLeast' })} after the loss a second one is not hinted:`,
        'repair after it.',
      ),
      about: [cluster],
    }
  },
})
