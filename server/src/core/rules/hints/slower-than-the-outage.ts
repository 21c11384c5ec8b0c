import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/slower-than-the-outage',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'hint delivery that takes longer than the outage',
  description: joinSentences(
    'Reports a cluster where hint delivery after a datacenter outage would take longer than the outage itself.',
    'Foretell estimates this from `longestOutage` and the write load in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'Recovered nodes may return stale data until they have received all their hints.',
    joinSentences(
      'A coordinator sends hints to at most max_hints_delivery_threads nodes at a time.',
      'The rate for each is hinted_handoff_throttle divided by the number of other nodes in the cluster.',
    ),
  ),
  remedy: joinParagraphs(
    'Raise hinted_handoff_throttle in cassandra.yaml. If the outage has already begun:',
    numberedList(
      'Before the failed nodes come back, raise it on the running nodes with `nodetool sethintedhandoffthrottlekb`.',
      'Keep clients away from the recovered nodes until all hints are delivered.',
    ),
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
#              ^^ warning[hints/slower-than-the-outage]: at least 13 hours
`,
  valid: { replace: 'writesPerSecond: 5000', with: 'writesPerSecond: 50' },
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
      headline: `If datacenter ${datacenter} is down for ${formatDuration(outage.value)}, delivering its hints will take ${deliveryTime}`,
      detail: `Until then, ${datacenter} will be missing some writes.`,
      help: `To speed up delivery, raise ${getNodeSettingName(node, 'hinted_handoff_throttle')} before ${datacenter} comes back`,
      related:
        throttle.kind === 'known' && throttle.span ? [{ span: throttle.span, message: 'hint delivery throttle' }] : [],
      entities: [cluster],
      relatedEntities: [nodeSettingEntity(node, 'hinted_handoff_throttle')],
    }
  },
})
