/**
 * Reports an edit that enables authentication, so that each node rejects clients without credentials once it restarts.
 */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

const allowAllAuthenticator = 'AllowAllAuthenticator'

export default defineRule({
  id: 'change/login-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'login that clients have to know from one restart to the next',
  rationale:
    'Each node asks for a login from its restart on, and refuses clients that send none. A login is read from system_auth: while its replicas are down, nobody gets in.',
  remedy:
    'In this order: system_auth replicated in every datacenter and repaired; clients that send a login, which AllowAllAuthenticator ignores; then the authenticator, node after node; the authorizer last.',
  sources: [
    'Cassandra: PasswordAuthenticator',
    'Measured: clients without a password after a restart, 3.11.19, 4.1.10 and 5.0.9',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ warning[change/login-at-once]: system_auth
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldClass, newClass] = [before, after].map(node => knownValue(getClassSetting(node, 'authenticator')))
      if (oldClass !== allowAllAuthenticator || newClass === undefined || newClass === allowAllAuthenticator) continue
      yield {
        span: getSettingSpan(after, 'authenticator'),
        message: joinSentences(
          `${describeNodeCapitalized(after)} refuses clients without a login from its restart on.`,
          'Replicate system_auth to every datacenter and repair it, and let all clients send a login first.',
        ),
        entities: [nodeSettingEntity(after, 'authenticator')],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, 'authenticator'),
      }
    }
  },
})
