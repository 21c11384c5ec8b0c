/**
 * Reports an upgrade from 3.x with internode encryption but without `legacy_ssl_storage_port_enabled`.
 *
 * Since Cassandra 4.0, one port accepts both plain and TLS connections, but 3.x nodes still connect to the separate TLS
 * port.
 */
import { isBefore, isBetween } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

const settingName = 'server_encryption_options.internode_encryption'

export default defineRule({
  id: 'migration/legacy-ssl-port',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'upgrade from 3.x with encryption between nodes',
  rationale:
    'Nodes of 3.x dial ssl_storage_port for TLS. From 4.0 on a node listens there only with legacy_ssl_storage_port_enabled: without it old nodes do not reach upgraded ones.',
  remedy: 'Give each upgraded node legacy_ssl_storage_port_enabled: true until the last one is upgraded.',
  sources: ['Cassandra: InboundSockets (legacy_ssl_storage_port_enabled)'],
  invalid: `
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
  valid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.1"
`,
  *check(cluster) {
    const target = cluster.config.upgradeTo?.series
    if (target === undefined || !isBetween(target, '4.0', '5.0')) return
    const affectedNodes = cluster.nodes.filter(node => {
      const mode = knownValue(getInternodeEncryption(node))
      const isBefore40 = node.version.stated && isBefore(node.version.series, '4.0')
      const legacyPortEnabled = getBooleanSetting(
        node,
        'server_encryption_options.legacy_ssl_storage_port_enabled',
        false,
      )
      return isBefore40 && mode !== undefined && mode !== 'none' && knownValue(legacyPortEnabled) === false
    })
    const [first] = affectedNodes
    if (!first) return
    const encryption = getInternodeEncryption(first)
    yield {
      span: (encryption.kind === 'known' && encryption.span) || first.span,
      message: joinSentences(
        `Nodes that still run ${first.version.series} dial ssl_storage_port for TLS, where ${target} does not listen.`,
        'Give each upgraded node `legacy_ssl_storage_port_enabled: true` until all are upgraded.',
      ),
      entities: [cluster],
      relatedEntities: affectedNodes.slice(0, 100).map(node => nodeSettingEntity(node, settingName)),
    }
  },
})
