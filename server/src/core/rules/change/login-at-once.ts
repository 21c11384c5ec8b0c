/** A login that is demanded from one restart to the next. */

import { sentences } from '../../format/say.ts'
import { classSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting, restoredSetting } from './change-words.ts'

const open = 'AllowAllAuthenticator'

export default rule({
  id: 'change/login-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'login that clients have to know from one restart to the next',
  why: 'Each node asks for a login from its restart on, and refuses clients that send none. A login is read from system_auth: while its replicas are down, nobody gets in.',
  remedy:
    'In this order: system_auth replicated in every datacenter and repaired; clients that send a login, which AllowAllAuthenticator ignores; then the authenticator, node after node; the authorizer last.',
  sources: [
    'Cassandra: PasswordAuthenticator',
    'Measured: clients without a password after a restart, 3.11.19, 4.1.10 and 5.0.9',
  ],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ warning[change/login-at-once]: system_auth
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [before, after].map(node => knownValue(classSetting(node, 'authenticator')))
      if (was !== open || is === undefined || is === open) continue
      yield {
        at: placeOfSetting(after, 'authenticator'),
        message: sentences(
          `${nodeFirst(after)} refuses clients without a login from its restart on.`,
          'Replicate system_auth to every datacenter and repair it, and let all clients send a login first.',
        ),
        about: [settingOf(after, 'authenticator')],
        concerns: [after],
        fixes: () => restoredSetting(before, after, 'authenticator'),
      }
    }
  },
})
