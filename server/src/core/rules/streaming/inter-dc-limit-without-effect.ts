import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'streaming/inter-dc-limit-without-effect',
  scope: 'node',
  effects: ['tidies'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'cross-datacenter streaming limit that has no effect',
  description: joinSentences(
    'Reports an inter_dc_stream_throughput_outbound that is equal to or higher than stream_throughput_outbound.',
    'The rule applies only if cassandra.yaml has both settings.',
  ),
  rationale: joinSentences(
    'The cross-datacenter limit has an effect only if it is below the overall limit, stream_throughput_outbound.',
    'The overall limit applies to all streams, including streams to other datacenters.',
  ),
  remedy: joinParagraphs(
    'To slow down cross-datacenter streams, set inter_dc_stream_throughput_outbound below stream_throughput_outbound.',
    joinSentences(
      'If the current speed is fine, keep the setting.',
      'Do not delete it, because the default of about 24 MiB/s can slow down rebuilds and repairs.',
    ),
  ),
  sources: ['Cassandra: StreamManager.StreamRateLimiter'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
stream_throughput_outbound: 24MiB/s
inter_dc_stream_throughput_outbound: 48MiB/s
#                                    ^^^^^^^ hint[streaming/inter-dc-limit-without-effect]
`,
  valid: {
    replace: 'stream_throughput_outbound: 24MiB/s\ninter_dc_stream_throughput_outbound: 48MiB/s',
    with: 'stream_throughput_outbound: 48MiB/s\ninter_dc_stream_throughput_outbound: 24MiB/s',
  },
  *check(node) {
    const overall = getNumberSetting(node, 'stream_throughput_outbound')
    const interDc = getNumberSetting(node, 'inter_dc_stream_throughput_outbound')
    if (overall.kind !== 'known' || interDc.kind !== 'known' || !overall.span || !interDc.span) return
    if (overall.value <= 0 || interDc.value < overall.value) return
    yield {
      span: interDc.span,
      headline: 'This cross-datacenter streaming limit has no effect',
      detail: `stream_throughput_outbound already limits all streaming to ${formatBytes(overall.value)}/s.`,
      help: 'Keep the line, and to slow down cross-datacenter streams, set it below stream_throughput_outbound',
      related: [{ span: overall.span, message: 'the overall streaming limit' }],
      entities: [nodeSettingEntity(node, 'inter_dc_stream_throughput_outbound')],
      relatedEntities: [node],
    }
  },
})
