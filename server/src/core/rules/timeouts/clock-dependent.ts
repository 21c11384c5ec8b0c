/** Reports `cross_node_timeout: true`, which depends on synchronized clocks. */
import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'timeouts/clock-dependent',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesBefore('4.0'),
  appliesTo: 'production',
  title: 'requests dropped by the sender’s clock',
  rationale:
    'With cross_node_timeout a replica drops a request by the time at which the sender says it was sent. When the clocks differ by more than the timeout, every request is dropped, or none ever.',
  remedy: 'Run NTP or chrony on every node, and watch the offset.',
  sources: ['cassandra.yaml: cross_node_timeout', 'Cassandra: MessageIn.readConstructionTime'],
  invalid: `
#- cluster: 1x1
#- cassandra: 3.11
#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
cross_node_timeout: true
#                   ^^^^ info[timeouts/clock-dependent]
`,
  valid: `
#- cluster: 1x1
#- cassandra: 3.11
`,
  *check(node) {
    const setting = getBooleanSetting(node, 'cross_node_timeout')
    if (knownValue(setting) !== true || setting.kind !== 'known' || !setting.span) return
    yield {
      span: setting.span,
      message: `${describeNode(node)} drops requests by the sender's clock: run NTP or chrony on every node.`,
      entities: [nodeSettingEntity(node, 'cross_node_timeout')],
      relatedEntities: [node],
    }
  },
})
