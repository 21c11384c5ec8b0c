/** A rebuild or a replacement that cannot be through in the time that is given to it. */

import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import { count } from '../../format/words.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { rebuildTime, replacementTime, type StreamingForecast } from '../../simulation/time/streaming-forecast.ts'
import type { Located } from '../../source/span.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'streaming/outlives-its-window',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'rebuild or replacement that does not fit into its window',
  why: 'Each node sends streams with stream_throughput_outbound at the most, whatever the network carries, and only nodes that share data with the new one send. A replacement that lasts longer than hints are kept needs a repair, and a datacenter must not serve clients before its rebuild is over.',
  remedy:
    'Raise the limits of streams while the work lasts (nodetool setstreamthroughput, setinterdcstreamthroughput), or plan a longer window.',
  sources: [
    'Cassandra: StreamManager.StreamRateLimiter',
    'cassandra.yaml: stream_throughput_outbound, inter_dc_stream_throughput_outbound',
  ],
  bad: `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
datacenters:
  dc2: { load: 2TB, windows: { rebuild: 6h } }
#                                       ^^ warning[streaming/outlives-its-window]: at least 11 h
`,
  good: `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
datacenters: { dc2: { load: 2TB, windows: { rebuild: 1d, replace: 1d } } }
`,
  *check(cluster) {
    for (const datacenter of cluster.datacenters) {
      const { rebuildMillis, replaceMillis } = datacenter.declared ?? {}
      const rebuild = rebuildMillis && rebuildTime(cluster, datacenter)
      const replacement = replaceMillis && replacementTime(cluster, datacenter)
      if (rebuild)
        yield* tooLong(datacenter, { what: `Rebuilding ${datacenter.name}`, window: rebuildMillis, time: rebuild })
      if (replacement)
        yield* tooLong(datacenter, {
          what: `Replacing a node of ${datacenter.name}`,
          window: replaceMillis,
          time: replacement,
        })
    }
  },
})

interface PlannedStreaming {
  readonly what: string
  readonly window: Located<number>
  readonly time: StreamingForecast
}

const limits = {
  throttle: 'the limits of streams allow no more',
  link: 'the link carries no more',
  interface: 'its network carries no more',
  'nothing known': '',
}

function* tooLong(datacenter: Datacenter, { what, window, time }: PlannedStreaming): Generator<Report> {
  if (time.atLeastSeconds * 1000 <= window.value) return
  const told = sayTold({ value: time.atLeastSeconds, unit: 's', relation: 'atLeast' })
  const data = sayTold({ value: time.bytes, unit: 'B', relation: 'about' })
  yield {
    at: window.span,
    message: sentences(
      `${what} takes ${told}, longer than the ${formatDuration(window.value)} that are planned:`,
      `${data} come from ${count(time.senders, 'node')} of ${time.from} at the most,`,
      `and ${limits[time.limitedBy]}.`,
      'Raise the limits while it lasts, or plan for longer.',
    ),
    about: [datacenter],
  }
}
