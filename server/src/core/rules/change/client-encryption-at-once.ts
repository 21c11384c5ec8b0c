/**
 * Reports client TLS that is turned on or off in one step, without a phase in which nodes accept both kinds of client.
 */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

export default defineRule({
  id: 'change/client-encryption-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'TLS for clients that is switched in one step',
  rationale:
    'From its restart on a node takes clients with TLS only, or without TLS only: the others lose their connections, node after node.',
  remedy: 'Write `optional: true` first, which takes both; change the clients; then write `optional: false`.',
  sources: [
    'cassandra.yaml: client_encryption_options',
    'Measured: plain clients after a restart, 3.11.19, 4.1.10 and 5.0.9',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
#          ^^^^ warning[change/client-encryption-at-once]: optional: true
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
`,
  valid: `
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
      const [oldMode, newMode] = [before, after].map(node => knownValue(getClientEncryption(node)))
      const isSwitched = (oldMode === 'off' && newMode === 'on') || (oldMode === 'on' && newMode === 'off')
      if (!isSwitched) continue
      const settingName = 'client_encryption_options.enabled'
      yield {
        span: getSettingSpan(after, settingName),
        message: joinSentences(
          `${describeNodeCapitalized(after)} cuts off clients ${newMode === 'on' ? 'without' : 'with'} TLS from its restart on.`,
          'Write enabled: true and optional: true first, change the clients, then take the last step.',
        ),
        entities: [nodeSettingEntity(after, 'client_encryption_options')],
        relatedEntities: [after],
      }
    }
  },
})
