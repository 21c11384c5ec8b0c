import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { findNativeLimit, listTimeoutsAbove, nativeLimitSetting } from '../shared/native-timeout.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'timeouts/above-native-limit',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'request timeout above native_transport_timeout',
  description: joinParagraphs(
    'Reports a read, range, write or counter timeout that is longer than native_transport_timeout.',
    'The rule applies only if the node is certain to have that setting, which exists since Cassandra 4.1.6.',
  ),
  rationale: joinSentences(
    'A request ends at the nearer of the two limits, so the longer timeout never takes effect.',
    "native_transport_timeout is 12 s by default, and Cassandra's own cassandra.yaml does not mention it.",
  ),
  remedy: joinSentences(
    'If requests need the longer time, raise native_transport_timeout to match.',
    'Otherwise, lower the request timeout.',
  ),
  sources: [
    'cassandra.yaml: native_transport_timeout, range_request_timeout',
    'Measured with Cassandra 5.0.9: with a range_request_timeout of 60 s, a scan timed out after 12 s',
  ],
  supersededBy: [supersededByOutOfRange, { rule: 'settings/implausible-unit', sharing: 'setting' }],
  invalid: `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
range_request_timeout: 60s
#                      ^^^ warning[timeouts/above-native-limit]: 12 s
`,
  valid: { replace: 'range_request_timeout: 60s', with: 'range_request_timeout: 60s\nnative_transport_timeout: 60s' },
  *check(node) {
    const limit = findNativeLimit(node)
    if (!limit) return
    const [longest, ...others] = listTimeoutsAbove(node, limit.value)
    if (!longest) return

    const [wanted, allowed] = [formatDuration(longest.millis), formatDuration(limit.value)]
    const span = longest.span ?? limit.span ?? node.span
    const entity = nodeSettingEntity(node, longest.setting)
    yield {
      span,
      headline: `${longest.name} is ${wanted}, but ${nativeLimitSetting} ends requests after ${allowed}`,
      detail: limit.span ? undefined : 'That limit is the default since Cassandra 4.1.6.',
      help: `If requests need ${wanted}, raise ${nativeLimitSetting} to match. Otherwise, lower ${longest.name}`,
      related: others.flatMap(({ span, name }) => (span ? { span, message: `${name} is cut off too` } : [])),
      entities: [entity],
      relatedEntities: [node],
      formerFindings: [longest, ...others].flatMap(({ setting, span }) =>
        span ? { rule: 'settings/safeguard-disabled', entity: nodeSettingEntity(node, setting), span } : [],
      ),
    }
  },
})
