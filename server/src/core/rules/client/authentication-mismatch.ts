import { mentionPlan } from '../../format/commands.ts'
import { bulletList, code, joinParagraphs } from '../../format/message-template.ts'
import { joinTextParagraphs, namePlan, text } from '../../format/text.ts'
import { listUsedNodes } from '../../model/client/client-routing.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findLowercasedRole } from '../../validation/cql/role-login.ts'
import { defineRule } from '../rule.ts'
import {
  type ClientSubject,
  type ClientViolation,
  checkClients,
  locateSetting,
  unlessSetInCode,
} from '../shared/client-checks.ts'
import { offerReplacement } from '../shared/line-edits.ts'

export default defineRule({
  id: 'client/authentication-mismatch',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'authentication mismatch between client and nodes',
  description: joinParagraphs(
    'Reports three mismatches between a client and the nodes:',
    bulletList(
      'The nodes require a password, but the client has no credentials.',
      'The client has credentials, but the nodes do not check them.',
      'The client logs in with capital letters, as a role that CREATE ROLE names without quotes, and so stores in lowercase.',
    ),
  ),
  rationale: joinParagraphs(
    'With PasswordAuthenticator, a client without credentials cannot connect.',
    'With AllowAllAuthenticator, the cluster is not protected, even if the client has credentials.',
  ),
  remedy: joinTextParagraphs(
    'Create a separate Cassandra role for the client. Pass its password in an environment variable.',
    text`To enable authentication on the nodes without downtime, follow ${mentionPlan('login')}.`,
  ),
  errorMessages: ['Node … requires authentication (…), but no authenticator configured'],
  sources: ['cassandra.yaml: authenticator', 'Java driver: ProtocolInitHandler'],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
#                   ^^^^^^^^^^ info[client/authentication-mismatch]: no credentials
    local-datacenter: dc1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    username: shop
#             ^^^^ info[client/authentication-mismatch]: AllowAllAuthenticator
`,
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
CREATE ROLE shopApp WITH LOGIN = true AND PASSWORD = '\${SHOP_PASSWORD}';
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11
    local-datacenter: dc1
    username: shopApp
#             ^^^^^^^ 💡 warning[client/authentication-mismatch]: shopapp
`,
  ],
  fixed: { replace: 'username: shopApp', with: 'username: shopapp' },
  valid: { replace: 'local-datacenter: dc1', with: 'local-datacenter: dc1\n    username: shop' },
  check: cluster =>
    checkClients(cluster, function* ({ client, name }) {
      const { hasCredentials } = client
      const used = listUsedNodes(cluster, client)
      const listWith = (authenticator: string) =>
        used.filter(node => knownValue(getClassSetting(node, 'authenticator')) === authenticator)
      const requiring = listWith('PasswordAuthenticator')
      const span = locateSetting(client, hasCredentials)
      if (hasCredentials.kind === 'absent' && requiring.length > 0)
        yield {
          span,
          effect: 'informs',
          headline: text`${name} has no credentials, but [node|nodes] ${requiring} [requires|require] a password`,
          detail: 'The client will not connect.',
          help: `Set ${client.format === 'spring' ? '`username` and `password`' : '`advanced.auth-provider`'}${unlessSetInCode}`,
        }
      if (requiring.length > 0) yield* checkCapitals({ cluster, client, name })

      const allowsAll = listWith('AllowAllAuthenticator').length === used.length
      if (hasCredentials.kind === 'known' && allowsAll && !isDevelopmentCluster(cluster))
        yield {
          span,
          effect: 'informs',
          headline: text`${name} has credentials, but the nodes will not check them`,
          detail: 'They use AllowAllAuthenticator, so anyone who can reach the client port has full access.',
          help: text`Enable authentication with ${namePlan('login')}`,
        }
    }),
})

function* checkCapitals({ cluster, client: { user }, name }: ClientSubject): Generator<ClientViolation> {
  const role = user && findLowercasedRole(cluster.schemas, user.value)
  if (!user?.span || !role) return

  const { span, value } = user
  const offset = getSpanText(span).lastIndexOf(value)
  yield {
    span,
    effect: 'breaks-later',
    atFirstStart: 'stops',
    basis: [user],
    headline: text`${name} cannot log in as ${value}, because the role is named ${role.text}`,
    detail: 'CREATE ROLE stores a name without quotes in lowercase, but a login keeps its capital letters.',
    help: `Log in as ${code(role.text)}`,
    related: [{ span: role.span, message: 'the role is created here' }],
    fixes: () =>
      offset < 0
        ? []
        : offerReplacement(createSpan(span.file, span.start + offset, span.start + offset + value.length), role.text),
  }
}
