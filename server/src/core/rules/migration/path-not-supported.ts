import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/path-not-supported',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'upgrade that skips a required version',
  description: joinParagraphs(
    joinSentences(
      'Reports a planned upgrade (`upgradeTo` in foretell.yaml) that skips a required version.',
      'These rolling upgrades need an intermediate version:',
    ),
    bulletList('From 3.x to 5.0 or later', 'From 3.0.12 or earlier to 4.x'),
  ),
  rationale: joinSentences(
    'In a rolling upgrade from 3.x to 5.0 or later, the first upgraded node will not find the cluster.',
    'These versions cannot communicate with each other.',
  ),
  remedy: 'First upgrade all nodes to the version that the finding names. Then upgrade to the target version.',
  sources: ['Apache Cassandra NEWS: upgrading', 'Cassandra: MessagingService.accept_messaging'],
  invalid: `
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "5.0"
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^^^^^^^ error[migration/path-not-supported]: 4.1 first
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
  valid: '#- cluster: 1x1',
  *check(cluster) {
    const target = cluster.config.upgradeTo
    if (!target) return
    const nodes = cluster.nodes.filter(node => node.version.stated)
    const node = nodes.find(candidate => findIntermediateSeries(candidate.version.series, target.series) !== undefined)
    if (node) {
      yield {
        span: node.span,
        headline: `Cassandra ${node.version.series} nodes cannot communicate with ${target.series} nodes`,
        help: `Upgrade all nodes to ${findIntermediateSeries(node.version.series, target.series)} first`,
        entities: [cluster],
      }
      return
    }
    const outdated = nodes.find(
      candidate =>
        candidate.version.isVersion30 &&
        target.series !== candidate.version.series &&
        (candidate.version.patch ?? 13) < 13,
    )
    if (outdated)
      yield {
        span: outdated.span,
        headline: `Cassandra 3.0.${outdated.version.patch} cannot be upgraded directly to ${target.series}`,
        help: 'Upgrade to the latest 3.0 or 3.11 first',
        entities: [cluster],
      }
  },
})
