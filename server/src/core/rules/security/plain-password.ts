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
  description: joinSentences(
    'Reports a password that is written in a configuration file.',
    'The default keystore or truststore password, `cassandra`, is reported only if the encryption that uses it is',
    'enabled.',
  ),
  rationale: joinSentences(
    'Configuration files are copied, backed up and stored in repositories. Anyone who has both a keystore and its',
    'password can impersonate the node.',
  ),
  remedy: joinSentences(
    'Insert the password at deployment time, from a vault or a variable.',
    'Since Cassandra 6.0, the `…_password_file` settings can name a file that contains the password.',
    'Change any password that has been exposed.',
  ),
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
        ? joinSentences(
            msg`Encryption is enabled, but ${keys} still [has|have] the default password, which is publicly known.`,
            'Set your own password, both in the keystore or truststore and in the configuration.',
          )
        : joinSentences(
            msg`This file contains ${keys} in plain text.`,
            'Insert passwords at deployment time, and change any password that has been exposed.',
          ),
      related: rest
        .slice(0, 20)
        .map(password => ({ span: password.span, message: `${password.key} is also in plain text` })),
      entities: keys.map(key => settingEntity(parsed, key)),
    }
  },
})
