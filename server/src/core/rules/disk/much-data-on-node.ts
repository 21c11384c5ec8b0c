import { isSince } from '../../catalog/cassandra-version.ts'
import { findObservedLoad } from '../../changes/disk-facts.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { forecastReplacement } from '../../simulation/estimates/streaming-forecast.ts'
import { defineRule } from '../rule.ts'

const tebibyte = 2 ** 40
const formatTebibytes = (bytes: number): string => `${Number((bytes / tebibyte).toFixed(1))} TiB`

export default defineRule({
  id: 'disk/much-data-on-node',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  title: 'node with much data',
  description: joinParagraphs(
    joinSentences(
      'Reports a node with more than 2 TiB of data, or more than 4 TiB since Cassandra 5.0.',
      'The size is the `Load` in saved nodetool output, or else `load` in foretell.yaml.',
    ),
    'It reports nothing if all tables use TimeWindowCompactionStrategy, whose old data is rarely rewritten.',
  ),
  rationale:
    'A replacement streams all data of a node, and a full repair reads it. Until a replacement ends, a replica is missing.',
  remedy: 'Add nodes, or measure a replacement and a repair to confirm that their times are acceptable.',
  sources: [
    'Apache Cassandra documentation: Hardware Choices',
    'Measured: the Load column of nodetool status, 3.11.19 to 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- foretell.yaml
datacenters:
  dc1: { load: 6TiB }
# ^^^ info[disk/much-data-on-node]: 6 TiB
`,
  valid: { replace: 'dc1: { load: 6TiB }', with: 'dc1: { load: 1TiB }' },
  *check(cluster) {
    const running = getRunningCluster(cluster)
    const limit = (isSince(running.version.series, '5.0') ? 4 : 2) * tebibyte
    for (const datacenter of running.datacenters) {
      const { nodes, config, name } = datacenter
      const [node] = nodes.filter(findObservedLoad).sort((a, b) => findObservedLoad(b)! - findObservedLoad(a)!)
      const load = node ? findObservedLoad(node) : config?.loadBytes
      if (!load || load <= limit || hasOnlyTimeWindows(cluster)) continue
      const record = node?.observed?.views.find(view => view.record.loadBytes !== undefined)?.record
      const seconds = forecastReplacement(running, datacenter, load)?.minSeconds
      yield {
        span: record?.address?.span ?? record?.span ?? config!.span,
        headline: text`${node ? text`Node ${node}` : `Each node of ${name}`} holds ${formatTebibytes(load)}, so a replacement or repair takes long`,
        detail: joinSentences(
          `The usual limit is ${formatTebibytes(limit)}.`,
          !!seconds && `Streaming to a replacement takes at least ${formatDuration(seconds * 1000, 'rounded')}.`,
        ),
        help: 'Add nodes, or measure how long a replacement takes',
        entities: [datacenterEntity(cluster, name)],
      }
    }
  },
})

function hasOnlyTimeWindows({ keyspaces }: Cluster): boolean {
  const tables = keyspaces.flatMap(keyspace => (keyspace.isSystem ? [] : keyspace.tables))
  return (
    tables.length > 0 &&
    tables.every(({ options }) => options.get('compaction')?.value.includes('TimeWindowCompactionStrategy'))
  )
}
