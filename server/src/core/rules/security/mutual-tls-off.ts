import { bulletList, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClientEncryption, getInternodeEncryption } from '../../model/node/encryption.ts'
import { getBooleanSetting, getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'security/mutual-tls-off',
  scope: 'node',
  effects: ['informs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'TLS without client certificates',
  description: joinParagraphs(
    'Reports TLS settings that lack `require_client_auth: true`. The rule checks two kinds of connection:',
    bulletList(
      'Connections between nodes, if the node has `internode_encryption: all`.',
      'Client connections, if the node requires TLS from clients, but no login.',
    ),
  ),
  rationale: joinParagraphs(
    'Any host can connect without a certificate. On the storage port, that host can act as a cluster node.',
    'Without require_client_auth, only the side that accepts a connection presents a certificate.',
  ),
  remedy: joinParagraphs(
    'Require a certificate from both sides of the connection:',
    numberedList(
      'Give both sides a certificate, and a truststore that contains the certificate authority (CA).',
      joinSentences(
        'Set `require_client_auth: true` in server_encryption_options (for nodes) or',
        'client_encryption_options (for clients).',
      ),
    ),
  ),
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
  valid: { replace: 'require_client_auth: false', with: 'require_client_auth: true' },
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
        headline: 'Any host that reaches the storage port can pretend to be a cluster node',
        detail: text`No certificate is required to connect to ${nameNode(node)}.`,
        help: "Once all nodes trust each other's certificates, set `require_client_auth: true` in server_encryption_options",
        entities: [nodeSettingEntity(node, 'server_encryption_options')],
        relatedEntities: [node],
      }

    const clients = getClientEncryption(node)
    const requiresClientCert = getBooleanSetting(node, 'client_encryption_options.require_client_auth', false)
    // With a password, clients already prove who they are.
    const admitsAnyone =
      knownValue(getClassSetting(node, 'authenticator')) === 'AllowAllAuthenticator' &&
      knownValue(requiresClientCert) === false
    if (clients.kind === 'known' && clients.value === 'on' && clients.span && admitsAnyone)
      yield {
        span: clients.span,
        headline: 'Clients can connect without a client certificate',
        detail: text`TLS is enabled, but ${nameNode(node)} does not ask for one.`,
        help: 'If every client has a certificate, set `require_client_auth: true` in client_encryption_options, with a `truststore` and `truststore_password` for their certificate authority',
        entities: [nodeSettingEntity(node, 'client_encryption_options')],
        relatedEntities: [node],
      }
  },
})
