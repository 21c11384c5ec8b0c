import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import type { LiteralPasswordSetting } from '../../model/node/password-settings.ts'
import { findLiteralPasswords } from '../../model/node/password-settings.ts'
import type { ViolationText } from '../rule.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/plain-password',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  title: 'password in plain text',
  description: joinParagraphs(
    'Reports a password that is written in a configuration file, such as keystore_password in cassandra.yaml.',
    'The default password `cassandra` is reported only if the keystore or truststore is used for encryption.',
    'A word such as `REDACTED` is reported only if a container mounts the file, or the other nodes have real passwords.',
  ),
  rationale: joinSentences(
    'Anyone who has both a keystore and its password can impersonate the node.',
    'Many people may see a configuration file, because it is copied, backed up and stored in repositories.',
  ),
  remedy: joinParagraphs(
    'Insert the password at deployment time, from a vault or a variable. Change any password that has been exposed.',
    'From Cassandra 6.0, you can also put the password in a separate file, and use a `…_password_file` setting.',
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
  *check({ parsed, filledElsewhere = [] }) {
    const passwords = findLiteralPasswords(parsed)
      .filter(password => !password.isDefault || password.inUse === true)
      .filter(({ isWithheld, key }) => !isWithheld || parsed.isMounted || filledElsewhere.includes(key))
    const [first, ...rest] = passwords
    if (!first) return
    const keys = unique(passwords.map(({ key }) => key))
    yield {
      span: first.span,
      ...describePasswords(passwords, keys),
      related: rest.map(password => ({ span: password.span, message: `${password.key} is also in plain text` })),
      entities: keys.map(key => settingEntity(parsed, key)),
    }
  },
})

function describePasswords(passwords: readonly LiteralPasswordSetting[], keys: readonly string[]): ViolationText {
  if (passwords.every(({ isDefault }) => isDefault))
    return {
      headline: msg`Encryption is enabled, but ${keys} still [has|have] the publicly known default password`,
      help: 'Set your own password, both in the keystore or truststore and in the configuration',
    }
  if (passwords.every(({ isWithheld }) => isWithheld))
    return {
      headline: msg`${keys} [has|have] a stand-in that nothing seems to replace`,
      help: 'Insert the real password at deployment time',
    }
  return {
    headline: msg`This file contains ${keys} in plain text`,
    help: 'Insert passwords at deployment time, and change any password that has been exposed',
  }
}
