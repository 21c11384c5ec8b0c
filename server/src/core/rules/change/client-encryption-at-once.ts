import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { describeNodeCapitalized, getSettingSpan, referToPlan } from './change-advice.ts'

export default defineRule({
  id: 'change/client-encryption-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'client TLS turned on or off in one step',
  description:
    'Reports a node that switches client TLS from off to required, or from required to off. The edit skips the step ' +
    'with `optional: true`, in which the node accepts clients with and without TLS.',
  rationale:
    'Clients lose their connections as the nodes restart. If you turn TLS on, each restarted node rejects clients ' +
    'without TLS. If you turn TLS off, it rejects clients with TLS.',
  remedy: joinParagraphs(
    numberedList(
      'Set `enabled: true` and `optional: true` in client_encryption_options. Nodes then accept clients with and ' +
        'without TLS.',
      'Turn TLS on or off in the clients.',
      'Set `optional: false`. If you are turning TLS off, also set `enabled: false`.',
    ),
  ),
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
  valid: { replace: 'enabled: true', with: 'enabled: true\n  optional: true' },
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldMode, newMode] = [before, after].map(node => knownValue(getClientEncryption(node)))
      const isSwitched = (oldMode === 'off' && newMode === 'on') || (oldMode === 'on' && newMode === 'off')
      if (!isSwitched) continue
      const settingName = 'client_encryption_options.enabled'
      yield {
        span: getSettingSpan(after, settingName),
        headline: text`${describeNodeCapitalized(after)} will reject clients ${newMode === 'on' ? 'without' : 'with'} TLS after its restart`,
        detail: joinSentences(
          'The change needs three steps.',
          'First set `enabled: true` and `optional: true` in client_encryption_options.',
          `Then turn TLS ${newMode} in the clients.`,
          newMode === 'on' ? 'Finally, set `optional: false`.' : 'Finally, set `enabled: false` and `optional: false`.',
        ),
        help: referToPlan({ procedure: 'client-encryption', options: { to: newMode } }),
        entities: [nodeSettingEntity(after, 'client_encryption_options')],
        relatedEntities: [after],
      }
    }
  },
})
