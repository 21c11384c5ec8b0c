/** From 4.0 on one port takes both kinds of connections; nodes of 3.x still dial the one for TLS. */
import { isBefore, isBetween } from '../../catalog/release.ts'
import { sentences } from '../../format/say.ts'
import { internodeEncryption } from '../../model/node/encryption.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

const setting = 'server_encryption_options.internode_encryption'

export default rule({
  id: 'migration/legacy-ssl-port',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'upgrade from 3.x with encryption between nodes',
  why: 'Nodes of 3.x dial ssl_storage_port for TLS. From 4.0 on a node listens there only with legacy_ssl_storage_port_enabled: without it old nodes do not reach upgraded ones.',
  remedy: 'Give each upgraded node legacy_ssl_storage_port_enabled: true until the last one is upgraded.',
  sources: ['Cassandra: InboundSockets (legacy_ssl_storage_port_enabled)'],
  bad: `
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.1"
#- cassandra.yaml
cluster_name: prod
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
server_encryption_options:
  internode_encryption: all
#                       ^^^ warning[migration/legacy-ssl-port]: until all are upgraded
`,
  good: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.1"
`,
  *check(cluster) {
    const target = cluster.declared.upgradeTo?.line
    if (target === undefined || !isBetween(target, '4.0', '5.0')) return
    const concerned = cluster.nodes.filter(node => {
      const sent = knownValue(internodeEncryption(node))
      const isOld = node.release.stated && isBefore(node.release.line, '4.0')
      const isReady = booleanSetting(node, 'server_encryption_options.legacy_ssl_storage_port_enabled', false)
      return isOld && sent !== undefined && sent !== 'none' && knownValue(isReady) === false
    })
    const [first] = concerned
    if (!first) return
    const written = internodeEncryption(first)
    yield {
      at: (written.kind === 'known' && written.span) || first.span,
      message: sentences(
        `Nodes that still run ${first.release.line} dial ssl_storage_port for TLS, where ${target} does not listen.`,
        'Give each upgraded node `legacy_ssl_storage_port_enabled: true` until all are upgraded.',
      ),
      about: [cluster],
      concerns: concerned.slice(0, 100).map(node => settingOf(node, setting)),
    }
  },
})
