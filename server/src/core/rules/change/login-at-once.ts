import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

const allowAllAuthenticator = 'AllowAllAuthenticator'

export default defineRule({
  id: 'change/login-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'newly enabled authentication that may lock out clients',
  description: 'Reports a node whose authenticator changes from AllowAllAuthenticator to another class.',
  rationale:
    'After its restart, each node rejects clients that send no credentials. Logins also fail when the replicas of ' +
    'keyspace `system_auth` are down, because the credentials are stored there.',
  remedy: joinParagraphs(
    numberedList(
      `Replicate \`system_auth\` to every datacenter, and run ${formatRepair({ keyspace: 'system_auth' })}.`,
      'Enable the authenticator on one node that no client uses.',
      'Create the roles on that node.',
      'Give all clients their credentials. Nodes that still use AllowAllAuthenticator ignore them.',
      'Enable the authenticator on the other nodes, one at a time.',
      'Enable the authorizer.',
    ),
  ),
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
  valid: { replace: 'authenticator: PasswordAuthenticator', with: 'authenticator: AllowAllAuthenticator' },
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldClass, newClass] = [before, after].map(node => knownValue(getClassSetting(node, 'authenticator')))
      if (oldClass !== allowAllAuthenticator || newClass === undefined || newClass === allowAllAuthenticator) continue
      yield {
        span: getSettingSpan(after, 'authenticator'),
        headline: text`${describeNodeCapitalized(after)} will reject clients without credentials after its restart`,
        detail: joinSentences(
          'The cluster must be prepared before you deploy this authenticator.',
          `First, replicate \`system_auth\` to every datacenter, and run ${formatRepair({ keyspace: 'system_auth' })}.`,
          'Second, enable authentication on one node that no client uses, and create the roles there.',
          'Third, give all clients their credentials.',
        ),
        help: text`Before you deploy this edit, follow the steps in ${nameRulePage('change/login-at-once')}`,
        entities: [nodeSettingEntity(after, 'authenticator')],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, 'authenticator'),
      }
    }
  },
})
