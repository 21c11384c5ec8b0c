/** Reports hints that take longer to deliver than the outage lasted. */

import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/slower-than-the-outage',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'multi-node',
  title: 'hint delivery that takes longer than the outage',
  description: joinSentences(
    'Reports a cluster where delivering hints after an outage takes longer than the outage itself.',
    'Uses `longestOutage` and the write load from foretell.yaml.',
  ),
  rationale: joinSentences(
    'A coordinator sends hints at a limited rate, which is hinted_handoff_throttle divided by the number of other',
    'nodes in the cluster.',
    'It sends to at most max_hints_delivery_threads nodes at a time.',
    'Until delivery ends, the recovered nodes are missing writes.',
    'A read can return stale data if only those nodes answer it.',
  ),
  remedy: joinSentences(
    'Raise hinted_handoff_throttle.',
    'If the outage has already begun, raise it with `nodetool sethintedhandoffthrottlekb` before the nodes come back.',
    'Keep clients away from these nodes until the hints have been delivered.',
  ),
  sources: [
    'Cassandra: HintsDispatchExecutor.DispatchHintsTask',
    'cassandra.yaml: hinted_handoff_throttle, max_hints_delivery_threads',
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 5000, meanWriteSize: 400B }
longestOutage: 2h
#              ^^ warning[hints/slower-than-the-outage]: at least 13 h
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 50, meanWriteSize: 400B }
longestOutage: 2h
`,
  *check(cluster) {
    const outage = cluster.config.longestOutageMillis
    if (!outage) return
    const [worst] = forecastDatacenterOutages(cluster, outage.value / 1000)
    if (!worst || worst.backlog.deliverySeconds * 1000 <= outage.value) return
    const node = cluster.nodes.find(({ name }) => name === worst.coordinator)!
    const throttle = getNumberSetting(node, 'hinted_handoff_throttle')
    const datacenter = worst.failedDatacenter
    const deliveryTime = formatEstimate({ value: worst.backlog.deliverySeconds, unit: 's', relation: 'atLeast' })
    yield {
      span: outage.span,
      message: joinSentences(
        `If datacenter ${datacenter} is down for ${formatDuration(outage.value)},`,
        `the other nodes will need ${deliveryTime} afterward to deliver their hints to ${datacenter}.`,
        `Until then, ${datacenter} will be missing some writes.`,
        `To speed up delivery, raise ${getNodeSettingName(node, 'hinted_handoff_throttle')}`,
        `before ${datacenter} comes back.`,
      ),
      related:
        throttle.kind === 'known' && throttle.span ? [{ span: throttle.span, message: 'hint delivery throttle' }] : [],
      entities: [cluster],
      relatedEntities: [nodeSettingEntity(node, 'hinted_handoff_throttle')],
    }
  },
})
