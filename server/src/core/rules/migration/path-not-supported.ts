/** Upgrades that skip a release which must lie between. */

import { stopOnTheWay } from '../../catalog/upgrade-path.ts'
import { sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'migration/path-not-supported',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'upgrade that skips a release which must lie between',
  why: 'During an upgrade old and new nodes talk to each other. 5.0 and later speak only to 4.0 and later: the first upgraded node would find no cluster.',
  remedy: 'Upgrade all nodes to the release between, then go on.',
  sources: ['Apache Cassandra NEWS: upgrading', 'Cassandra: MessagingService.accept_messaging'],
  bad: `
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
  good: '#- cluster: 1x1',
  *check(cluster) {
    const target = cluster.declared.upgradeTo
    if (!target) return
    const nodes = cluster.nodes.filter(node => node.release.stated)
    const node = nodes.find(one => stopOnTheWay(one.release.line, target.line) !== undefined)
    if (node) {
      yield {
        at: node.span,
        message: sentences(
          `Nodes of ${node.release.line} and ${target.line} do not talk to each other.`,
          `Upgrade all nodes to ${stopOnTheWay(node.release.line, target.line)} first.`,
        ),
        about: [cluster],
      }
      return
    }
    const old = nodes.find(
      one => one.release.judgedAs30 && target.line !== one.release.line && (one.release.patch ?? 13) < 13,
    )
    if (old)
      yield {
        at: old.span,
        message: `3.0.${old.release.patch} cannot be upgraded to ${target.line}: go to the newest 3.0 or 3.11 first.`,
        about: [cluster],
      }
  },
})
