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
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { findSignificantHintGap, forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/second-outage-not-hinted',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'no hints stored when the same node goes down again',
  description: joinParagraphs(
    joinSentences(
      'Reports a datacenter that may get no new hints if it goes down again before its earlier hints are delivered.',
      'The cause is `hint_window_persistent_enabled: true`.',
    ),
    'Foretell estimates the delivery time from `longestOutage` and the write load in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If a node goes down again before it has all hints from its first outage, it may miss writes until a repair.',
      'No error is logged.',
    ),
    joinSentences(
      'With `hint_window_persistent_enabled: true`, a coordinator stores no new hints for a node',
      'whose oldest undelivered hint is older than max_hint_window.',
    ),
  ),
  remedy: joinSentences(
    'Raise hinted_handoff_throttle to deliver hints faster.',
    `If a node goes down again before all its hints are delivered, run ${formatRepair(onThatNode)}.`,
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
#              ^^^^ info[hints/second-outage-not-hinted]: about 3 hours
`,
  valid: {
    replace: '- { keyspace: shop, clients: [dc1], writesPerSecond: 400, meanWriteSize: 400B }\nlongestOutage: 150m',
    with: '- { keyspace: shop, clients: [dc1], writesPerSecond: 50, meanWriteSize: 400B }\nlongestOutage: 2h',
  },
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
      headline: `Datacenter ${datacenter} may miss writes if it goes down twice`,
      detail: joinSentences(
        'Cassandra stores no new hints for a node while its undelivered hints are older than max_hint_window.',
        `Foretell estimates that this will happen ${gapStart} after the start of an outage`,
        `of ${formatDuration(outage.value)} (\`longestOutage\` in foretell.yaml).`,
      ),
      help: `If ${datacenter} goes down again before all hints are delivered, run ${formatRepair({ on: 'each of its nodes' })}`,
      entities: [cluster],
    }
  },
})
