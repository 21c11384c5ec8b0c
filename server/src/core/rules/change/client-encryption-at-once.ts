/** Clients and nodes have to change to TLS one after the other. */

import { sentences } from '../../format/say.ts'
import { clientEncryption } from '../../model/node/encryption.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting } from './change-words.ts'

export default rule({
  id: 'change/client-encryption-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'TLS for clients that is switched in one step',
  why: 'From its restart on a node takes clients with TLS only, or without TLS only: the others lose their connections, node after node.',
  remedy: 'Write `optional: true` first, which takes both; change the clients; then write `optional: false`.',
  sources: [
    'cassandra.yaml: client_encryption_options',
    'Measured: plain clients after a restart, 3.11.19, 4.1.10 and 5.0.9',
  ],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
#          ^^^^ warning[change/client-encryption-at-once]: optional: true
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  optional: true
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [before, after].map(node => knownValue(clientEncryption(node)))
      const isSwitched = (was === 'off' && is === 'on') || (was === 'on' && is === 'off')
      if (!isSwitched) continue
      const name = 'client_encryption_options.enabled'
      yield {
        at: placeOfSetting(after, name),
        message: sentences(
          `${nodeFirst(after)} cuts off clients ${is === 'on' ? 'without' : 'with'} TLS from its restart on.`,
          'Write enabled: true and optional: true first, change the clients, then take the last step.',
        ),
        about: [settingOf(after, 'client_encryption_options')],
        concerns: [after],
      }
    }
  },
})
