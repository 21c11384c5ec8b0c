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
  title: 'hints that take longer to deliver than the outage lasted',
  rationale:
    'Each coordinator sends hints to a returned node with hinted_handoff_throttle divided by the number of all other nodes, and serves only max_hints_delivery_threads nodes at a time. Until that is over the returned nodes lack writes, and reads that they answer alone are old.',
  remedy:
    'Raise hinted_handoff_throttle, at the latest with nodetool sethintedhandoffthrottlekb before the nodes are back, and keep clients away until hints are delivered.',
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
    yield {
      span: outage.span,
      message: joinSentences(
        `After ${formatDuration(outage.value)} without ${worst.failedDatacenter} its hints take`,
        `${formatEstimate({ value: worst.backlog.deliverySeconds, unit: 's', relation: 'atLeast' })} to deliver,`,
        `for ${getNodeSettingName(node, 'hinted_handoff_throttle')} is divided by all other nodes.`,
        `Until then ${worst.failedDatacenter} lacks writes: raise it before the nodes are back.`,
      ),
      related:
        throttle.kind === 'known' && throttle.span
          ? [{ span: throttle.span, message: 'what is divided by the other nodes' }]
          : [],
      entities: [cluster],
      relatedEntities: [nodeSettingEntity(node, 'hinted_handoff_throttle')],
    }
  },
})
