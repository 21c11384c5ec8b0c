/** Reports a Cassandra version that has reached its end of life and no longer receives fixes. */
import { endOfSupport } from '../../catalog/end-of-support.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/unsupported-release',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: allVersionSeries.filter(series => endOfSupport[series] !== undefined),
  appliesTo: 'production',
  title: 'release without support',
  rationale:
    'The project mends three release lines at a time. Mistakes and holes that are found later may stay in the older ones for ever.',
  remedy: 'Plan the upgrade: with upgradeTo in foretell.yaml the files are judged for the new release, too.',
  sources: [
    'Foretell: catalog/end-of-support.ts, the dates',
    'Apache Cassandra: End-of-Life Announcement for 3.0.x and 3.11.x',
  ],
  invalid: `
#- cassandra: 3.11
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^^^^^^^ info[migration/unsupported-release]: 2024-09-05
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: `
#- cluster: 1x3
#- cassandra: 5.0
`,
  *check(cluster) {
    const node = cluster.nodes.find(({ version }) => version.stated && endOfSupport[version.series] !== undefined)
    if (!node || cluster.config.upgradeTo) return
    const endOfLife = endOfSupport[node.version.series]!
    const versionName = node.version.isVersion30 ? '3.0' : node.version.series
    yield {
      span: node.span,
      message: joinSentences(
        `The project ended its support of Cassandra ${versionName} when ${endOfLife.endedBy} came out, on ${endOfLife.date}.`,
        'Count on no more fixes, not even for security.',
        `To see what stands in the way of ${endOfLife.upgradeTarget}, write \`upgradeTo: "${endOfLife.upgradeTarget}"\` into foretell.yaml.`,
      ),
      entities: [cluster],
    }
  },
})
