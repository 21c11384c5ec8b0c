import { listSeriesBefore } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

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
    "With cross_node_timeout, a replica calculates the age of a request from the sender's timestamp.",
    "If the sender's clock is behind by more than the timeout, the replica drops all requests from that sender.",
    "If the sender's clock is ahead, the replica ignores the timestamp.",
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
      headline: 'Requests may time out if the clocks of the nodes differ',
      detail: text`Because cross_node_timeout is true, ${nameNode(node)} uses the sender's timestamp to calculate the age of a request.`,
      help: 'Run NTP or chrony on every node',
      entities: [nodeSettingEntity(node, 'cross_node_timeout')],
      relatedEntities: [node],
    }
  },
})
