/**
 * Reports internode_encryption `dc` or `rack`, with which a node accepts plaintext from any caller that claims to be in
 * the same datacenter or rack.
 */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/plain-from-any-datacenter-name',
  scope: 'node',
  effects: ['informs', 'exposes'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'production',
  title: 'node that takes plain connections from whoever claims to be near',
  rationale:
    'With internode_encryption dc or rack a node accepts connections without TLS from its own datacenter or rack. Where a connection comes from, it is told by the one who connects: a stranger names an address of the same datacenter and needs no certificate.',
  remedy: 'Set internode_encryption: all on every node; while it is rolled out, with optional: true.',
  sources: [
    'Cassandra: InboundConnectionInitiator, EncryptionOptions',
    'Measured: nodes of 4.1.10 and 5.0.9 with dc accept a plain handshake that names an address of their datacenter',
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: dc
#                       ^^ info[security/plain-from-any-datacenter-name]: same datacenter
  keystore: conf/node.keystore
  keystore_password: none
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: rack
#                       ^^^^ warning[security/plain-from-any-datacenter-name]: certificate
  require_client_auth: true
  keystore: conf/node.keystore
  keystore_password: none
`,
  ],
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(node) {
    const mode = getInternodeEncryption(node)
    if (mode.kind !== 'known' || !mode.span || (mode.value !== 'dc' && mode.value !== 'rack')) return
    const clientAuth = getBooleanSetting(node, 'server_encryption_options.require_client_auth', false)
    const requiresCertificates = knownValue(clientAuth) === true
    const scope = mode.value === 'dc' ? 'datacenter' : 'rack'
    yield {
      span: mode.span,
      effect: requiresCertificates ? 'exposes' : 'informs',
      message: joinSentences(
        msg`${describeNode(node)} takes plain connections from whoever says that he is in the same ${scope}.`,
        requiresCertificates && 'It asks him for no certificate, although require_client_auth is true.',
        'Set internode_encryption: all.',
      ),
      entities: [nodeSettingEntity(node, 'server_encryption_options')],
      relatedEntities: [node],
    }
  },
})
