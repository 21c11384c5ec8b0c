import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { getNodeSettingName } from '../../model/node/setting.ts'
import { defineRule } from '../rule.ts'
import { describeWriteOrder, findTimeoutWithinSkew } from '../shared/clock-skew.ts'

export default defineRule({
  id: 'timeouts/clock-skew-beyond-timeout',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'clock skew that reaches a request timeout',
  description: joinParagraphs(
    'Reports a `clockSkew` in foretell.yaml that is at least as long as the shortest request timeout of a node.',
    'It reports nothing for nodes with `internode_timeout: false`, which is the default before Cassandra 4.0.',
  ),
  rationale: joinSentences(
    "A replica calculates the age of a request from the sender's clock, and drops a request that is older than its timeout.",
    'So requests through a node whose clock is behind time out, although no node is marked as down.',
  ),
  remedy:
    'Run chrony or NTP on every node, and alert on the offset. Then lower `clockSkew` to the limit of that alert.',
  sources: [
    'Cassandra: Config.internode_timeout',
    'Measured with two nodes of 5.0.9: with one clock 5 s behind, 5 of 5 QUORUM writes through it timed out, and with 1 s none',
  ],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
clockSkew: 5s
#          ^^ warning[timeouts/clock-skew-beyond-timeout]: writes dropped
`,
  valid: { replace: 'clockSkew: 5s', with: 'clockSkew: 200ms' },
  *check(cluster) {
    const reached = findTimeoutWithinSkew(cluster)
    if (!reached) return
    const { value, span } = cluster.config.clockSkewMillis!
    const timeout = formatDuration(reached.millis)
    yield {
      span,
      headline: reached.effect,
      detail: joinSentences(
        `By their timestamps, the requests are older than ${getNodeSettingName(reached.node, reached.setting)} (${timeout}) when they reach another replica.`,
        describeWriteOrder(value),
      ),
      help: `Synchronize the clocks to well within ${timeout} (\`chronyc tracking\`), and then lower clockSkew`,
    }
  },
})
