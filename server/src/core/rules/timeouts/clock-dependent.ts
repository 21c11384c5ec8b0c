/** Reports `cross_node_timeout: true`, which depends on synchronized clocks. */

import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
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
  title: 'request timeouts that depend on synchronized clocks',
  description: 'Reports `cross_node_timeout: true` in Cassandra versions before 4.0.',
  rationale: joinSentences(
    'With cross_node_timeout, a replica measures the age of a request from a timestamp that the sending node sets.',
    "If the sender's clock is behind the replica's clock by more than the timeout,",
    'the replica drops all requests from the sender.',
    'If the clock of the sender is ahead, the replica ignores the timestamp.',
    'The replica then measures the age from the arrival of the request.',
  ),
  remedy: 'Run NTP or chrony on every node, and monitor the clock offset.',
  errorMessages: ['… messages were dropped in last … ms: … internal and … cross node'],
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
      message: joinSentences(
        `With cross_node_timeout, ${describeNode(node)} measures the age of a request`,
        'from a timestamp that the sending node sets.',
        'If the clocks of the nodes differ, requests can time out. Run NTP or chrony on every node.',
      ),
      entities: [nodeSettingEntity(node, 'cross_node_timeout')],
      relatedEntities: [node],
    }
  },
})
