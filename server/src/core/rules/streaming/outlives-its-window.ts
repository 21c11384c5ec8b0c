/** Reports a rebuild or node replacement that cannot finish within its planned time window. */

import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import {
  forecastRebuild,
  forecastReplacement,
  type StreamingForecast,
} from '../../simulation/estimates/streaming-forecast.ts'
import type { Located } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'streaming/outlives-its-window',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'rebuild or replacement that does not fit into its window',
  rationale:
    'Each node sends streams with stream_throughput_outbound at the most, whatever the network carries, and only nodes that share data with the new one send. A replacement that lasts longer than hints are kept needs a repair, and a datacenter must not serve clients before its rebuild is over.',
  remedy:
    'Raise the limits of streams while the work lasts (nodetool setstreamthroughput, setinterdcstreamthroughput), or plan a longer window.',
  sources: [
    'Cassandra: StreamManager.StreamRateLimiter',
    'cassandra.yaml: stream_throughput_outbound, inter_dc_stream_throughput_outbound',
  ],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
datacenters:
  dc2: { load: 2TB, windows: { rebuild: 6h } }
#                                       ^^ warning[streaming/outlives-its-window]: at least 11 h
`,
  valid: `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
datacenters: { dc2: { load: 2TB, windows: { rebuild: 1d, replace: 1d } } }
`,
  *check(cluster) {
    for (const datacenter of cluster.datacenters) {
      const { rebuildMillis, replaceMillis } = datacenter.config ?? {}
      const rebuild = rebuildMillis && forecastRebuild(cluster, datacenter)
      const replacement = replaceMillis && forecastReplacement(cluster, datacenter)
      if (rebuild)
        yield* checkWindow(datacenter, {
          description: `Rebuilding ${datacenter.name}`,
          window: rebuildMillis,
          forecast: rebuild,
        })
      if (replacement)
        yield* checkWindow(datacenter, {
          description: `Replacing a node of ${datacenter.name}`,
          window: replaceMillis,
          forecast: replacement,
        })
    }
  },
})

interface PlannedStreaming {
  readonly description: string
  readonly window: Located<number>
  readonly forecast: StreamingForecast
}

const bottleneckMessages = {
  throttle: 'the limits of streams allow no more',
  link: 'the link carries no more',
  interface: 'its network carries no more',
  'nothing known': '',
}

function* checkWindow(
  datacenter: Datacenter,
  { description, window, forecast }: PlannedStreaming,
): Generator<Violation> {
  if (forecast.minSeconds * 1000 <= window.value) return
  const duration = formatEstimate({ value: forecast.minSeconds, unit: 's', relation: 'atLeast' })
  const size = formatEstimate({ value: forecast.bytes, unit: 'B', relation: 'about' })
  yield {
    span: window.span,
    message: joinSentences(
      `${description} takes ${duration}, longer than the ${formatDuration(window.value)} that are planned:`,
      `${size} come from ${pluralize(forecast.senders, 'node')} of ${forecast.from} at the most,`,
      `and ${bottleneckMessages[forecast.limitedBy]}.`,
      'Raise the limits while it lasts, or plan for longer.',
    ),
    entities: [datacenter],
  }
}
