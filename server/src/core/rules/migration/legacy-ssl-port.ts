/**
 * Reports an upgrade from 3.x with internode encryption but without `legacy_ssl_storage_port_enabled`.
 *
 * Since Cassandra 4.0, one port accepts both plain and TLS connections, but 3.x nodes still connect to the separate TLS
 * port.
 */
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { defineRule } from '../rule.ts'
import { getLegacySslPortKey, isLegacySslPortEnabled, needsLegacySslPort } from '../shared/upgrade-requirements.ts'

const settingName = 'server_encryption_options.internode_encryption'

export default defineRule({
  id: 'migration/legacy-ssl-port',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'legacy_ssl_storage_port_enabled not set for an upgrade from 3.x',
  description: joinSentences(
    'Reports a planned upgrade from Cassandra 3.x to 4.x that needs the legacy TLS port but does not enable it.',
    'The port is needed if the cluster uses internode encryption.',
  ),
  rationale: joinSentences(
    'During the upgrade, old nodes cannot connect to upgraded nodes.',
    'Cassandra 3.x connects to ssl_storage_port for TLS.',
    'By default, 4.0 and later do not listen on that port.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'On each upgraded node, set `legacy_ssl_storage_port_enabled: true` in server_encryption_options.',
      'Keep this setting until the last node is upgraded.',
    ),
    'In Cassandra 4.0, the setting is called enable_legacy_ssl_storage_port.',
  ),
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
#                       ^^^ warning[migration/legacy-ssl-port]: legacy_ssl_storage_port_enabled: true
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.0"
#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
server_encryption_options:
  internode_encryption: all
#                       ^^^ warning[migration/legacy-ssl-port]: enable_legacy_ssl_storage_port: true
`,
  ],
  valid: `
#- cluster: 1x3
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.1"
`,
  *check(cluster) {
    const target = cluster.config.upgradeTo?.series
    if (target === undefined) return
    const affectedNodes = cluster.nodes.filter(
      node => needsLegacySslPort(node, target) && isLegacySslPortEnabled(node) === false,
    )
    const [first] = affectedNodes
    if (!first) return
    const encryption = getInternodeEncryption(first)
    const legacyPortKey = getLegacySslPortKey(target)
    yield {
      span: (encryption.kind === 'known' && encryption.span) || first.span,
      headline: `Cassandra ${first.version.series} nodes will not be able to connect to upgraded nodes over TLS`,
      detail: `By default, ${target} does not listen on ssl_storage_port.`,
      help: `On each upgraded node, set \`${legacyPortKey}: true\` in server_encryption_options until the last node is upgraded`,
      entities: [cluster],
      relatedEntities: affectedNodes.slice(0, 100).map(node => nodeSettingEntity(node, settingName)),
    }
  },
})
