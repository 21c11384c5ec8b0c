import { mentionPlan } from '../../format/commands.ts'
import { bulletList, joinParagraphs } from '../../format/message-template.ts'
import { joinTextParagraphs, namePlan, text } from '../../format/text.ts'
import { listUsedNodes } from '../../model/client/client-routing.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { checkClients, locateSetting, unlessSetInCode } from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/authentication-mismatch',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  title: 'authentication mismatch between client and nodes',
  description: joinParagraphs(
    'Reports two mismatches between a client and the nodes:',
    bulletList(
      'The nodes require a password, but the client has no credentials.',
      'The client has credentials, but the nodes do not check them.',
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
  ],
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
