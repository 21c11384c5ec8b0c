/** Reports a `max_hints_size_per_host` limit that an outage reaches before `max_hint_window` ends. */
import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { forecastDatacenterOutages } from '../../simulation/estimates/hint-forecast.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/full-before-the-window',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: listSeriesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'room for hints that is used up before max_hint_window',
  rationale:
    'max_hints_size_per_host caps the hints that a coordinator keeps for each lost node. What comes later is dropped without a word: clients are told that the write went well, and the node lacks it until a repair.',
  remedy:
    'Raise max_hints_size_per_host to what is written in max_hint_window, or repair after shorter outages already.',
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
  valid: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
max_hints_size_per_host: 8GiB
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 1000, meanWriteSize: 400B }
`,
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
      message: joinSentences(
        `Without ${forecast.failedDatacenter} this is reached after ${timeToCap},`,
        `and hints are kept for ${formatDuration(window)} otherwise.`,
        'What is written later is lost to the node until a repair: raise it, or repair earlier.',
      ),
      entities: [nodeSettingEntity(lowestCap.node, 'max_hints_size_per_host')],
      relatedEntities: [lowestCap.node],
    }
  },
})
