import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findStartupConfig } from '../../model/node/settings-validation.ts'
import { listTlsStores, type TlsStores } from '../../validation/cassandra-yaml/startup/encryption.ts'
import { defineRule, type ViolationText } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/unusable-truststore',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'truststore that is not set or has no password',
  description: joinParagraphs(
    'Reports two mistakes on a node that needs a truststore, for TLS between nodes or for client certificates:',
    bulletList(
      'The keystore has a path of its own, but `truststore` is not set.',
      'From Cassandra 4.1, `truststore_password` is not set, and no `store_type` says that the file needs none.',
    ),
  ),
  rationale: joinParagraphs(
    'Without `truststore`, the node opens conf/.truststore at startup, and stops if that file does not exist.',
    joinSentences(
      'Java reads a PKCS12 truststore as empty if it gets no password, so every TLS handshake fails.',
      'Each seed then forms a ring of its own, and the other nodes do not start.',
      '`keytool` writes PKCS12 by default, whatever the name of the file is.',
    ),
  ),
  remedy: joinSentences(
    'Set `truststore` and `truststore_password` beside the keystore.',
    'A JKS file needs no password. If `keytool -list` shows that type, you can set `store_type: JKS` instead.',
  ),
  errorMessages: [
    'the trustAnchors parameter must be non-empty',
    'failed to build trust manager store for secure connections',
  ],
  sources: [
    'Cassandra: DatabaseDescriptor.applySslContext',
    'Cassandra: FileBasedSslContextFactory.buildTrustManagerFactory',
    'Measured with Java 17: without a password, a PKCS12 truststore from keytool has no entries, and a JKS one has all',
  ],
  supersededBy: [supersededByMisspelledKey],
  invalid: `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: /etc/cassandra/node.p12
  keystore_password: \${KEYSTORE_PASSWORD}
  truststore: /etc/cassandra/trust.p12
#             ^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/unusable-truststore]: truststore_password
`,
  valid: { replace: 'trust.p12', with: `trust.p12\n  truststore_password: \${TRUSTSTORE_PASSWORD}` },
  *check(node) {
    const config = findStartupConfig(node)
    for (const stores of config ? listTlsStores(config) : []) {
      const { block, keystore, truststore } = stores
      if (!truststore) continue

      // Someone who keeps the keystore at its default path may well keep the truststore at its own.
      const isForgotten = truststore.isDefault && !keystore.isDefault
      const lacksPassword = truststore.mayNeedPassword && isVersionCertainlySince(node.version, '4.1')
      if (!isForgotten && !lacksPassword) continue

      yield {
        span: truststore.span,
        ...(isForgotten ? describeMissingStore(stores) : describeMissingPassword(stores)),
        entities: [nodeSettingEntity(node, `${block}.${isForgotten ? 'truststore' : 'truststore_password'}`)],
        relatedEntities: [node],
      }
    }
  },
})

const isForClients = ({ block }: TlsStores): boolean => block === 'client_encryption_options'

const describeMissingStore = (stores: TlsStores): ViolationText => ({
  headline: `${isForClients(stores) ? 'Client certificates need' : 'TLS between nodes needs'} a truststore, but none is set`,
  detail: 'Cassandra will not start unless the default file conf/.truststore exists.',
  help: `Set \`truststore\` and \`truststore_password\` in ${stores.block}, because the node needs that file to start`,
})

const describeMissingPassword = (stores: TlsStores): ViolationText => ({
  headline: `The truststore has no password, so ${isForClients(stores) ? 'client certificates may be rejected' : 'nodes may fail to connect to each other'}`,
  detail: 'Without its password, Java reads a PKCS12 truststore as empty, and every TLS handshake fails.',
  help: joinSentences(
    `Set \`truststore_password\` in ${stores.block}, because a PKCS12 file, which keytool writes by default, is read as empty without it.`,
    'If `keytool -list` shows the type JKS, you can set `store_type: JKS` instead',
  ),
})
