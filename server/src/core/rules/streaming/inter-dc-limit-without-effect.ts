/** The overall limit comes first. */

import { sayBytes } from '../../format/words.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'streaming/inter-dc-limit-without-effect',
  scope: 'node',
  effects: ['tidies'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'production',
  title: 'limit for streams between datacenters above the overall limit',
  why: 'Streams to another datacenter pass both limits, the overall one first. A larger limit between datacenters never acts.',
  remedy: 'Set the limit between datacenters below the overall one, or leave it out.',
  sources: ['Cassandra: StreamManager.StreamRateLimiter'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
stream_throughput_outbound: 24MiB/s
inter_dc_stream_throughput_outbound: 48MiB/s
#                                    ^^^^^^^ hint[streaming/inter-dc-limit-without-effect]
`,
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
stream_throughput_outbound: 48MiB/s
inter_dc_stream_throughput_outbound: 24MiB/s
`,
  *check(node) {
    const overall = numberSetting(node, 'stream_throughput_outbound')
    const between = numberSetting(node, 'inter_dc_stream_throughput_outbound')
    if (overall.kind !== 'known' || between.kind !== 'known' || !overall.span || !between.span) return
    if (overall.value <= 0 || between.value < overall.value) return
    yield {
      at: between.span,
      message: `The overall limit of ${sayBytes(overall.value)}/s applies first: this one never acts.`,
      see: [{ at: overall.span, message: 'the overall limit' }],
      about: [settingOf(node, 'inter_dc_stream_throughput_outbound')],
      concerns: [node],
    }
  },
})
