/** A password in a file that many people and machines read. */

import { say, sentences } from '../../format/say.ts'
import { writtenPasswords } from '../../model/node/password-settings.ts'
import { settingIn } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'security/plain-password',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  releases: 'all',
  title: 'password in plain text',
  why: 'Configuration files are copied, backed up and kept in repositories. Whoever reads a keystore password and gets the keystore can pose as the node.',
  remedy:
    'Fill the password in when the file is delivered, from a vault or a variable; from 6.0 on the …_password_file settings name a file that holds it. Change a password that was published.',
  sources: [
    'cassandra.yaml: server_encryption_options, client_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption',
  ],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: s3cret-of-db1
#                    ^^^^^^^^^^^^^ warning[security/plain-password]: keystore_password
`,
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
  keystore: conf/.keystore
  keystore_password: cassandra
`,
  *check({ parsed }) {
    const plain = writtenPasswords(parsed).filter(password => !password.isStock || password.inUse === true)
    const [first, ...rest] = plain
    if (!first) return
    const keys = [...new Set(plain.map(({ key }) => key))]
    yield {
      at: first.span,
      message: plain.every(({ isStock }) => isStock)
        ? say`${keys} [is|are] the shipped password, which everybody knows, although encryption is on. Choose your own.`
        : sentences(
            say`${keys} [stands|stand] here in plain text.`,
            'Fill it in when the file is delivered, and change what was published.',
          ),
      see: rest.slice(0, 20).map(password => ({ at: password.span, message: password.key })),
      about: keys.map(key => settingIn(parsed, key)),
    }
  },
})
