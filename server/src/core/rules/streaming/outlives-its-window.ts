import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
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
  warnsOfOutage: false,
  title: 'rebuild or node replacement that takes longer than planned',
  description: joinSentences(
    'Reports a datacenter rebuild or a node replacement that cannot stream its data in the planned time.',
    'You set the planned time for each datacenter in foretell.yaml, with `windows.rebuild` or `windows.replace`.',
  ),
  rationale: joinParagraphs(
    'Slow streaming has these effects:',
    bulletList(
      'Rebuild: the datacenter must not serve clients until the rebuild has finished.',
      'Node replacement: if it takes longer than the hint window, the new node needs a repair afterward.',
    ),
    joinSentences(
      'Only the nodes that have replicas of the data can send it.',
      'stream_throughput_outbound limits the speed of each sender, even on a fast network.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'If the streaming limits are the bottleneck, raise them during the operation.',
      'Run `nodetool setstreamthroughput` and `nodetool setinterdcstreamthroughput` on the sending nodes.',
    ),
    joinSentences(
      'If the network is the bottleneck, or you cannot raise the limits,',
      'plan more time under `windows` in foretell.yaml.',
    ),
  ),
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
#                                       ^^ warning[streaming/outlives-its-window]: at least 11 hours
`,
  valid: {
    replace: 'datacenters:\n  dc2: { load: 2TB, windows: { rebuild: 6h } }',
    with: 'datacenters: { dc2: { load: 2TB, windows: { rebuild: 1d, replace: 1d } } }',
  },
  *check(cluster) {
    for (const datacenter of cluster.datacenters) {
      const { rebuildMillis, replaceMillis } = datacenter.config ?? {}
      const rebuild = rebuildMillis && forecastRebuild(cluster, datacenter)
      const replacement = replaceMillis && forecastReplacement(cluster, datacenter)
      if (rebuild)
        yield* checkWindow(datacenter, {
          description: `Rebuilding datacenter ${datacenter.name}`,
          window: rebuildMillis,
          forecast: rebuild,
        })
      if (replacement)
        yield* checkWindow(datacenter, {
          description: `Replacing a node in datacenter ${datacenter.name}`,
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

const planMoreTime = 'Plan more time under `windows` in foretell.yaml'
const bottleneckMessages = {
  throttle: {
    cause: 'The streaming throughput limits are the bottleneck.',
    help: 'Raise the streaming throughput limits during the operation, or plan more time',
  },
  link: { cause: 'The link between the datacenters is the bottleneck.', help: planMoreTime },
  interface: { cause: 'The network interface of the receiving node is the bottleneck.', help: planMoreTime },
  'nothing known': { cause: '', help: planMoreTime },
}

function* checkWindow(
  datacenter: Datacenter,
  { description, window, forecast }: PlannedStreaming,
): Generator<Violation> {
  if (forecast.minSeconds * 1000 <= window.value) return
  const duration = formatEstimate({ value: forecast.minSeconds, unit: 's', relation: 'atLeast' })
  const size = formatEstimate({ value: forecast.bytes, unit: 'B', relation: 'about' })
  const { cause, help } = bottleneckMessages[forecast.limitedBy]
  yield {
    span: window.span,
    headline: `${description} will take ${duration}, but the planned time is ${formatDuration(window.value)}`,
    detail: joinSentences(
      `The operation streams ${size}`,
      `from at most ${pluralize(forecast.senders, 'node')} in datacenter ${forecast.from}.`,
      cause,
    ),
    help,
    entities: [datacenter],
  }
}
