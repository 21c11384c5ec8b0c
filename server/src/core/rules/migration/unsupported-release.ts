import { endOfSupport } from '../../catalog/end-of-support.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/unsupported-release',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: allVersionSeries.filter(series => endOfSupport[series] !== undefined),
  appliesTo: 'production',
  title: 'end-of-life Cassandra version',
  description: joinParagraphs(
    joinSentences(
      'Reports a cluster whose Cassandra version has reached its end of life.',
      'You must specify the version, for example with `cassandra` in foretell.yaml.',
    ),
    'The rule does not apply if you already plan an upgrade with `upgradeTo` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Bugs and vulnerabilities in an end-of-life version may never be fixed.',
    'The Apache Cassandra project maintains only three version series at a time.',
  ),
  remedy: 'Plan an upgrade. To check your files against the new version, set `upgradeTo` in foretell.yaml.',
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
    if (!node || node.version.olderVersion || cluster.config.upgradeTo) return
    const endOfLife = endOfSupport[node.version.series]!
    const versionName = node.version.isVersion30 ? '3.0' : node.version.series
    yield {
      span: node.span,
      headline: `Cassandra ${versionName} reached its end of life on ${endOfLife.date}`,
      detail: `Support ended with the release of ${endOfLife.endedBy}. Do not expect any more fixes, not even security fixes.`,
      help: `To see what blocks an upgrade, add \`upgradeTo: "${endOfLife.upgradeTarget}"\` to foretell.yaml`,
      entities: [cluster],
    }
  },
})
