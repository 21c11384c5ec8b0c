import { code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { joinTexts, namePlan, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'security/plain-from-any-datacenter-name',
  scope: 'node',
  effects: ['informs', 'exposes'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'unencrypted internode traffic within a datacenter or rack',
  description: joinSentences(
    'Reports `internode_encryption: dc` and `internode_encryption: rack`.',
    'With these values, a node accepts unencrypted connections from its own datacenter or rack.',
  ),
  rationale: joinParagraphs(
    'An attacker can connect as a cluster node without a certificate.',
    joinSentences(
      'With `internode_encryption: dc` or `rack`,',
      'a node accepts unencrypted connections from its own datacenter or rack.',
      'A connecting host sends its own IP address in the handshake, and the node does not verify it.',
      'An attacker only has to send the address of a node in that datacenter or rack.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Use `internode_encryption: all` on every node.',
      'On a running cluster (Cassandra 4.0 or later), do a rolling restart after each step:',
    ),
    numberedList(
      'Set `internode_encryption: all` and `optional: true` in server_encryption_options.',
      'Set `optional: false`.',
    ),
  ),
  errorMessages: ["Setting require_client_auth is incompatible with 'rack' and 'dc' internode_encryption values."],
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
  valid: { replace: 'internode_encryption: dc', with: 'internode_encryption: all' },
  *check(node) {
    const mode = getInternodeEncryption(node)
    if (mode.kind !== 'known' || !mode.span || (mode.value !== 'dc' && mode.value !== 'rack')) return
    const clientAuth = getBooleanSetting(node, 'server_encryption_options.require_client_auth', false)
    const requiresCertificates = knownValue(clientAuth) === true
    const scope = mode.value === 'dc' ? 'datacenter' : 'rack'
    yield {
      span: mode.span,
      effect: requiresCertificates ? 'exposes' : 'informs',
      headline: `Any host can connect without TLS by pretending to be in the same ${scope}`,
      detail: joinTexts(
        `With ${code(`internode_encryption: ${mode.value}`)},`,
        text`${nameNode(node)} accepts connections without TLS from the same ${scope}.`,
        'A host only has to send a false IP address.',
        requiresCertificates && 'Such a host needs no certificate, although require_client_auth is true.',
      ),
      help: text`Switch to \`internode_encryption: all\` with ${namePlan('internode-encryption', { to: 'all' })}`,
      entities: [nodeSettingEntity(node, 'server_encryption_options')],
      relatedEntities: [node],
    }
  },
})
