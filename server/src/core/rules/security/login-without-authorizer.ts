import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { ifDeployed, namePlan, text } from '../../format/text.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/login-without-authorizer',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'passwords without an authorizer',
  description: 'Reports a cluster in which every node has PasswordAuthenticator and the default AllowAllAuthorizer.',
  rationale: joinSentences(
    'Every role that can log in may read, change and drop all data.',
    'One leaked password of any application is then enough to lose everything.',
  ),
  remedy: text`Follow ${mentionPlan('login')}. It grants the permissions before all nodes check them.`,
  sources: ['cassandra.yaml: authorizer', 'Apache Cassandra documentation: Security, authorization'],
  supersededBy: [
    supersededByMisspelledKey,
    { rule: 'security/grant-without-authorizer', sharing: 'cluster' },
    { rule: 'change/authentication-disabled', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x2
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ info[security/login-without-authorizer]
`,
  valid: {
    replace: 'authenticator: PasswordAuthenticator',
    with: 'authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer',
  },
  *check(cluster) {
    const { nodes } = cluster
    const allUse = (setting: string, name: string): boolean =>
      nodes.every(node => knownValue(getClassSetting(node, setting)) === name)
    if (!nodes[0] || !allUse('authenticator', 'PasswordAuthenticator') || !allUse('authorizer', 'AllowAllAuthorizer'))
      return
    yield {
      span: findFactSpan(getClassSetting(nodes[0], 'authenticator')) ?? nodes[0].span,
      headline: 'Every role may read, change and drop all data, because no authorizer is set',
      help: ifDeployed(
        text`Enable CassandraAuthorizer with ${namePlan('login')}`,
        'Set `authorizer: CassandraAuthorizer` on every node',
      ),
      entities: [cluster],
      relatedEntities: nodes.slice(0, 100),
    }
  },
})
