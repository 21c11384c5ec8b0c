import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { code } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { defineRule, type Violation } from '../rule.ts'
import { createRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

/** An authorizer needs an authenticator, so only the first that is turned off is reported. */
const protections = [
  {
    setting: 'authenticator',
    offClass: 'AllowAllAuthenticator',
    problem: 'will accept clients without credentials after its restart',
    detail: 'Anyone who can reach it can read and change all data.',
  },
  {
    setting: 'authorizer',
    offClass: 'AllowAllAuthorizer',
    problem: 'will stop checking permissions after its restart',
    detail: 'Every role can then read and change all data.',
  },
] as const

export default defineRule({
  id: 'change/authentication-disabled',
  scope: 'change',
  effects: ['exposes'],
  certainty: 'proven',
  title: 'edit that turns off authentication or authorization',
  description:
    'Reports an edit that sets `authenticator: AllowAllAuthenticator` or `authorizer: AllowAllAuthorizer` on a node ' +
    'that used another class. Deleting either setting has the same effect, because these classes are the defaults.',
  rationale:
    'One node without authentication or authorization exposes all data in the cluster, because any node can serve ' +
    'any request. The mistake is easy to miss, because clients that send credentials keep working.',
  remedy: 'Restore the old authenticator or authorizer.',
  sources: ['cassandra.yaml: authenticator, authorizer'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- edit
#- dc1/db1/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/authentication-disabled]: without credentials
`,
  valid: `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
`,
  fixed: { replace: 'AllowAllAuthenticator', with: 'PasswordAuthenticator' },
  *check({ nodes }) {
    for (const pair of nodes) yield* checkNode(pair)
  },
  checkTemplateEdit: checkNode,
})

function* checkNode(pair: BeforeAfter<Node>): Iterable<Violation> {
  const { before, after } = pair
  if (before === after) return
  for (const { setting, offClass, problem, detail } of protections) {
    const [oldFact, newFact] = [getClassSetting(before, setting), getClassSetting(after, setting)]
    const oldClass = knownValue(oldFact)
    const isOff = newFact.kind === 'absent' || knownValue(newFact) === offClass
    if (oldClass === undefined || oldClass === offClass || !isOff) continue
    const operatorField = after.deployed?.operator?.authSpan
    const isWritten = !after.deployed && newFact.kind === 'known' && newFact.span !== undefined
    const editedSpan = isWritten ? undefined : listSettingChanges(pair).find(({ name }) => name === setting)?.span
    const restored = operatorField && editedSpan === operatorField ? 'auth: true' : `${setting}: ${oldClass}`
    yield {
      span: editedSpan ?? getSettingSpan(after, setting),
      headline: text`${describeNodeCapitalized(after)} ${problem}`,
      detail,
      help: `Restore ${code(restored)}`,
      entities: [nodeSettingEntity(after, setting)],
      relatedEntities: [after],
      fixes: () =>
        isDeploymentDefault(findFactSpan(oldFact) ?? before.span)
          ? []
          : createRevertFixes(setting, findFactSpan(newFact), findFactSpan(oldFact)),
    }
    return
  }
}
