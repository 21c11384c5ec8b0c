/** A release that gets no more fixes. */
import { endOfSupport } from '../../catalog/release-support.ts'
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import { sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'migration/unsupported-release',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  releases: releaseLines.filter(line => endOfSupport[line] !== undefined),
  appliesTo: 'production',
  title: 'release without support',
  why: 'The project mends three release lines at a time. Mistakes and holes that are found later may stay in the older ones for ever.',
  remedy: 'Plan the upgrade: with upgradeTo in foretell.yaml the files are judged for the new release, too.',
  sources: [
    'Foretell: catalog/release-support.ts, the dates',
    'Apache Cassandra: End-of-Life Announcement for 3.0.x and 3.11.x',
  ],
  bad: `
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
  good: `
#- cluster: 1x3
#- cassandra: 5.0
`,
  *check(cluster) {
    const node = cluster.nodes.find(({ release }) => release.stated && endOfSupport[release.line] !== undefined)
    if (!node || cluster.declared.upgradeTo) return
    const end = endOfSupport[node.release.line]!
    const line = node.release.judgedAs30 ? '3.0' : node.release.line
    yield {
      at: node.span,
      message: sentences(
        `The project ended its support of Cassandra ${line} when ${end.with} came out, on ${end.date}.`,
        'Count on no more fixes, not even for security.',
        `To see what stands in the way of ${end.next}, write \`upgradeTo: "${end.next}"\` into foretell.yaml.`,
      ),
      about: [cluster],
    }
  },
})
