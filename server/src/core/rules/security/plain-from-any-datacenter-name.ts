/** With `dc` and `rack` a node takes the word of whoever connects for where he is. */

import { say, sentences } from '../../format/say.ts'
import { internodeEncryption } from '../../model/node/encryption.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'security/plain-from-any-datacenter-name',
  scope: 'node',
  effects: ['informs', 'exposes'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'production',
  title: 'node that takes plain connections from whoever claims to be near',
  why: 'With internode_encryption dc or rack a node accepts connections without TLS from its own datacenter or rack. Where a connection comes from, it is told by the one who connects: a stranger names an address of the same datacenter and needs no certificate.',
  remedy: 'Set internode_encryption: all on every node; while it is rolled out, with optional: true.',
  sources: [
    'Cassandra: InboundConnectionInitiator, EncryptionOptions',
    'Measured: nodes of 4.1.10 and 5.0.9 with dc accept a plain handshake that names an address of their datacenter',
  ],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: dc
#                       ^^ info[security/plain-from-any-datacenter-name]: same datacenter
  keystore: conf/node.keystore
  keystore_password: none
`,
  alsoBad: [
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
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(node) {
    const mode = internodeEncryption(node)
    if (mode.kind !== 'known' || !mode.span || (mode.value !== 'dc' && mode.value !== 'rack')) return
    const asked = booleanSetting(node, 'server_encryption_options.require_client_auth', false)
    const wantsCertificates = knownValue(asked) === true
    const place = mode.value === 'dc' ? 'datacenter' : 'rack'
    yield {
      at: mode.span,
      effect: wantsCertificates ? 'exposes' : 'informs',
      message: sentences(
        say`${sayNode(node)} takes plain connections from whoever says that he is in the same ${place}.`,
        wantsCertificates && 'It asks him for no certificate, although require_client_auth is true.',
        'Set internode_encryption: all.',
      ),
      about: [settingOf(node, 'server_encryption_options')],
      concerns: [node],
    }
  },
})
