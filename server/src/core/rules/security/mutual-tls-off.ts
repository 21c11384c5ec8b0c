/** TLS that asks nobody who he is. */

import { sentences } from '../../format/say.ts'
import { clientEncryption, internodeEncryption } from '../../model/node/encryption.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'security/mutual-tls-off',
  scope: 'node',
  effects: ['informs'],
  certainty: 'advice',
  releases: 'all',
  appliesTo: 'production',
  title: 'TLS without client certificates',
  why: 'Without require_client_auth only the side that is called shows a certificate. Whoever calls needs none, between nodes not even to pass for a node.',
  remedy: 'Set require_client_auth: true and give each side a certificate, with a truststore that holds the CA.',
  sources: ['Cassandra: EncryptionOptions.require_client_auth', 'Apache Cassandra documentation: TLS/SSL encryption'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
#                       ^^^ info[security/mutual-tls-off]: require_client_auth
  require_client_auth: false
  keystore: conf/node.keystore
  keystore_password: none
`,
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  require_client_auth: true
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(node) {
    const between = internodeEncryption(node)
    const mutual = booleanSetting(node, 'server_encryption_options.require_client_auth', false)
    if (between.kind === 'known' && between.value === 'all' && between.span && knownValue(mutual) === false)
      yield {
        at: between.span,
        message: sentences(
          `${sayNode(node)} lets every host connect as a node that speaks TLS, without a certificate.`,
          'Set require_client_auth: true.',
        ),
        about: [settingOf(node, 'server_encryption_options')],
        concerns: [node],
      }
    const clients = clientEncryption(node)
    const asked = booleanSetting(node, 'client_encryption_options.require_client_auth', false)
    if (clients.kind === 'known' && clients.value === 'on' && clients.span && knownValue(asked) === false)
      yield {
        at: clients.span,
        message: sentences(
          `${sayNode(node)} asks clients for no certificate of their own.`,
          'Set require_client_auth: true, if each client has one.',
        ),
        about: [settingOf(node, 'client_encryption_options')],
        concerns: [node],
      }
  },
})
