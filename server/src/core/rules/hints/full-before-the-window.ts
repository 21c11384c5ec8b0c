import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/full-before-the-window',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  versions: listSeriesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'hint size limit reached before the hint window ends',
  description: joinParagraphs(
    joinSentences(
      'Reports a max_hints_size_per_host that is too small for a datacenter outage.',
      'The stored hints would reach this size limit before max_hint_window ends.',
    ),
    'Foretell estimates the size of the hints from the write load under `workloads` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'When the hints for a down node reach max_hints_size_per_host, the coordinator silently drops new hints.',
    'Clients see the writes succeed, but that node lacks them until you run a repair.',
  ),
  remedy: joinParagraphs(
    'Raise max_hints_size_per_host to the amount of data that clients write during max_hint_window.',
    joinSentences(
      `If you keep the limit, and the hints for a node reach that size, run ${formatRepair(onThatNode)} when it is back.`,
      'This may happen before max_hint_window ends.',
    ),
  ),
  sources: ['Cassandra: StorageProxy.shouldHint', 'cassandra.yaml: max_hints_size_per_host, max_hint_window'],
  invalid: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
max_hints_size_per_host: 512MiB
#                        ^^^^^^ warning[hints/full-before-the-window]: about 63 min
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 1000, meanWriteSize: 400B }
`,
  valid: { replace: 'max_hints_size_per_host: 512MiB', with: 'max_hints_size_per_host: 8GiB' },
  *check(cluster) {
    const windows = cluster.nodes.flatMap(node => {
      const setting = getNumberSetting(node, 'max_hint_window')
      return setting.kind === 'known' ? [setting.value] : []
    })
    if (windows.length === 0) return
    const window = Math.min(...windows)
    const forecast = forecastDatacenterOutages(cluster, window / 1000).find(
      ({ backlog }) => backlog.capReachedSeconds !== undefined,
    )
    if (!forecast) return
    const lowestCap = cluster.nodes
      .flatMap(node => {
        const cap = getNumberSetting(node, 'max_hints_size_per_host')
        return cap.kind === 'known' && cap.value > 0 && cap.span ? [{ node, cap: cap.value, span: cap.span }] : []
      })
      .sort((a, b) => a.cap - b.cap)[0]
    if (!lowestCap) return
    const timeToCap = formatEstimate({ value: forecast.backlog.capReachedSeconds!, unit: 's', relation: 'about' })
    yield {
      span: lowestCap.span,
      headline: `If datacenter ${forecast.failedDatacenter} goes down, hints will reach max_hints_size_per_host after ${timeToCap}`,
      detail: `Further hints will be dropped, although the hint window is ${formatDuration(window)}. Only a repair will restore those writes.`,
      help: 'Raise max_hints_size_per_host',
      entities: [nodeSettingEntity(lowestCap.node, 'max_hints_size_per_host')],
      relatedEntities: [lowestCap.node],
    }
  },
})
