/** Reports a plaintext password in a configuration file, which many people and machines can read. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { findLiteralPasswords } from '../../model/node/password-settings.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/plain-password',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  versions: 'all',
  title: 'password in plain text',
  rationale:
    'Configuration files are copied, backed up and kept in repositories. Whoever reads a keystore password and gets the keystore can pose as the node.',
  remedy:
    'Fill the password in when the file is delivered, from a vault or a variable; from 6.0 on the …_password_file settings name a file that holds it. Change a password that was published.',
  sources: [
    'cassandra.yaml: server_encryption_options, client_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption',
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: s3cret-of-db1
#                    ^^^^^^^^^^^^^ warning[security/plain-password]: keystore_password
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
  keystore: conf/.keystore
  keystore_password: cassandra
`,
  *check({ parsed }) {
    const passwords = findLiteralPasswords(parsed).filter(password => !password.isDefault || password.inUse === true)
    const [first, ...rest] = passwords
    if (!first) return
    const keys = [...new Set(passwords.map(({ key }) => key))]
    yield {
      span: first.span,
      message: passwords.every(({ isDefault }) => isDefault)
        ? msg`${keys} [is|are] the shipped password, which everybody knows, although encryption is on. Choose your own.`
        : joinSentences(
            msg`${keys} [stands|stand] here in plain text.`,
            'Fill it in when the file is delivered, and change what was published.',
          ),
      related: rest.slice(0, 20).map(password => ({ span: password.span, message: password.key })),
      entities: keys.map(key => settingEntity(parsed, key)),
    }
  },
})
