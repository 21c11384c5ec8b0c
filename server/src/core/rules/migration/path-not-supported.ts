/** Reports a planned upgrade that skips a required intermediate version. */

import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/path-not-supported',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'upgrade that skips a required version',
  description: joinSentences(
    'Reports a planned upgrade that skips a required version.',
    'A rolling upgrade cannot go directly from 3.x to 5.0 or later, or from 3.0.12 or earlier to 4.x.',
    'The target version is `upgradeTo` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'During a rolling upgrade, old and new nodes must communicate.',
    'Cassandra 5.0 and later cannot communicate with 3.x, so the first upgraded node would not find the cluster.',
  ),
  remedy: 'Upgrade all nodes to the intermediate version first, and then to the target version.',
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
        message: joinSentences(
          `Cassandra ${node.version.series} nodes cannot communicate with ${target.series} nodes.`,
          `Upgrade all nodes to ${findIntermediateSeries(node.version.series, target.series)} first.`,
        ),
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
        message: joinSentences(
          `Cassandra 3.0.${outdated.version.patch} cannot be upgraded directly to ${target.series}.`,
          'Upgrade to the latest 3.0 or 3.11 first.',
        ),
        entities: [cluster],
      }
  },
})
