/** Reports TLS that does not require a certificate from the connecting node or client. */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClientEncryption, getInternodeEncryption } from '../../model/node/encryption.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/mutual-tls-off',
  scope: 'node',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  appliesTo: 'production',
  title: 'TLS without client certificates',
  rationale:
    'Without require_client_auth only the side that is called shows a certificate. Whoever calls needs none, between nodes not even to pass for a node.',
  remedy: 'Set require_client_auth: true and give each side a certificate, with a truststore that holds the CA.',
  sources: ['Cassandra: EncryptionOptions.require_client_auth', 'Apache Cassandra documentation: TLS/SSL encryption'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
#                       ^^^ info[security/mutual-tls-off]: require_client_auth
  require_client_auth: false
  keystore: conf/node.keystore
  keystore_password: none
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  require_client_auth: true
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(node) {
    const internode = getInternodeEncryption(node)
    const requiresNodeCert = getBooleanSetting(node, 'server_encryption_options.require_client_auth', false)
    if (
      internode.kind === 'known' &&
      internode.value === 'all' &&
      internode.span &&
      knownValue(requiresNodeCert) === false
    )
      yield {
        span: internode.span,
        message: joinSentences(
          `${describeNode(node)} lets every host connect as a node that speaks TLS, without a certificate.`,
          'Set require_client_auth: true.',
        ),
        entities: [nodeSettingEntity(node, 'server_encryption_options')],
        relatedEntities: [node],
      }
    const clients = getClientEncryption(node)
    const requiresClientCert = getBooleanSetting(node, 'client_encryption_options.require_client_auth', false)
    if (clients.kind === 'known' && clients.value === 'on' && clients.span && knownValue(requiresClientCert) === false)
      yield {
        span: clients.span,
        message: joinSentences(
          `${describeNode(node)} asks clients for no certificate of their own.`,
          'Set require_client_auth: true, if each client has one.',
        ),
        entities: [nodeSettingEntity(node, 'client_encryption_options')],
        relatedEntities: [node],
      }
  },
})
