/**
 * Reports a hint backlog that would leave a second outage without hints.
 *
 * Since Cassandra 4.1, a coordinator stores no new hints for a node while hints older than the hint window await
 * delivery.
 */
import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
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
  description: joinParagraphs(
    joinSentences(
      'Reports a datacenter that may miss writes if it goes down again soon after an outage.',
      'The risk exists only until the hints from the first outage are delivered.',
    ),
    'Foretell estimates the delivery time from `longestOutage` and the write load in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'A node that goes down a second time may miss writes until it is repaired. No error is logged.',
    joinSentences(
      'With `hint_window_persistent_enabled: true`, a coordinator checks its oldest undelivered hint for the node.',
      'If that hint is older than max_hint_window, the coordinator stores no new hints for the node.',
    ),
  ),
  remedy: joinSentences(
    'Raise hinted_handoff_throttle to deliver hints faster.',
    'Run a repair if a node goes down again before all its hints are delivered.',
  ),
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
    const { failedDatacenter: datacenter, from } = firstGap
    const gapStart = formatEstimate({ value: from, unit: 's', relation: 'about' })
    yield {
      span: outage.span,
      message: joinSentences(
        `Datacenter ${datacenter} may miss writes in a second outage.`,
        `If the first outage lasts ${formatDuration(outage.value)} (longestOutage),`,
        `some hints are still undelivered ${gapStart} after it began.`,
        'They are then older than max_hint_window, and block new hints.',
        `Run a repair if ${datacenter} goes down again before all hints are delivered.`,
      ),
      entities: [cluster],
    }
  },
})
