/**
 * Reports a cross-datacenter streaming limit that has no effect because it is not below the overall limit, which
 * applies first.
 */

import { formatBytes } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'streaming/inter-dc-limit-without-effect',
  scope: 'node',
  effects: ['tidies'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'production',
  title: 'limit for streams between datacenters above the overall limit',
  rationale:
    'Streams to another datacenter pass both limits, the overall one first. A larger limit between datacenters never acts.',
  remedy: 'Set the limit between datacenters below the overall one, or leave it out.',
  sources: ['Cassandra: StreamManager.StreamRateLimiter'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
stream_throughput_outbound: 24MiB/s
inter_dc_stream_throughput_outbound: 48MiB/s
#                                    ^^^^^^^ hint[streaming/inter-dc-limit-without-effect]
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
stream_throughput_outbound: 48MiB/s
inter_dc_stream_throughput_outbound: 24MiB/s
`,
  *check(node) {
    const overall = getNumberSetting(node, 'stream_throughput_outbound')
    const interDc = getNumberSetting(node, 'inter_dc_stream_throughput_outbound')
    if (overall.kind !== 'known' || interDc.kind !== 'known' || !overall.span || !interDc.span) return
    if (overall.value <= 0 || interDc.value < overall.value) return
    yield {
      span: interDc.span,
      message: `The overall limit of ${formatBytes(overall.value)}/s applies first: this one never acts.`,
      related: [{ span: overall.span, message: 'the overall limit' }],
      entities: [nodeSettingEntity(node, 'inter_dc_stream_throughput_outbound')],
      relatedEntities: [node],
    }
  },
})
