/**
 * Reports a hint backlog that would leave a second outage without hints.
 *
 * Since Cassandra 4.1, a coordinator stores no new hints for a node while hints older than the hint window await
 * delivery.
 */
import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences } from '../../format/message-template.ts'
import { findSignificantHintGap, forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/second-outage-not-hinted',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'no hints for a second outage',
  description: joinSentences(
    'Reports that a second outage soon after the first may need a repair.',
    'Hints from the first outage can still be undelivered when max_hint_window ends.',
    'Cassandra then stores no new hints until the old ones are delivered.',
    'Uses `longestOutage` and the write load from foretell.yaml.',
  ),
  rationale: joinSentences(
    'With hint_window_persistent_enabled, a coordinator checks the age of its oldest hint for a node.',
    'While that hint is older than max_hint_window, the coordinator stores no new hints for the node.',
    'If the node goes down again in that time, it gets no hints for the writes that it misses. No error is logged.',
  ),
  remedy: 'Raise hinted_handoff_throttle to deliver hints faster, and run a repair after a second outage.',
  sources: [
    'Cassandra: StorageProxy.shouldHint',
    'Cassandra: HintsStore.findOldestHintTimestamp',
    'cassandra.yaml: hint_window_persistent_enabled, max_hint_window',
  ],
  supersededBy: [{ rule: 'hints/slower-than-the-outage', sharing: 'cluster' }],
  invalid: `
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
  valid: `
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
    const outage = cluster.config.longestOutageMillis
    if (!outage) return
    const [firstGap] = forecastDatacenterOutages(cluster, outage.value / 1000).flatMap(
      ({ failedDatacenter, backlog }) => {
        const gap = findSignificantHintGap(backlog)
        return gap ? [{ failedDatacenter, ...gap }] : []
      },
    )
    if (!firstGap) return
    const { from, until } = firstGap
    yield {
      span: outage.span,
      message: joinSentences(
        `A second outage of datacenter ${firstGap.failedDatacenter} may need a repair, because`,
        'old hints block new ones.',
        `After an outage of ${formatDuration(outage.value)},`,
        'some hints will still be undelivered when max_hint_window ends.',
        'Cassandra stores no new hints until the old ones are delivered.',
        'Counted from the start of the first outage, this gap without new hints',
        `begins after ${formatEstimate({ value: from, unit: 's', relation: 'about' })}`,
        `and ends after ${formatEstimate({ value: until, unit: 's', relation: 'atLeast' })}.`,
        'If the datacenter goes down again during the gap, run a repair afterward.',
      ),
      entities: [cluster],
    }
  },
})
