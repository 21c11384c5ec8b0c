import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'deploy/password-not-seeded',
  scope: 'cluster',
  effects: ['exposes'],
  certainty: 'proven',
  title: 'configured Cassandra login that the Bitnami image will not set up',
  description: joinSentences(
    'Reports a cluster of Bitnami containers that sets CASSANDRA_USER or CASSANDRA_PASSWORD,',
    'but has no container with CASSANDRA_PASSWORD_SEEDER=yes.',
  ),
  rationale: joinSentences(
    'Your login is created only if one container has CASSANDRA_PASSWORD_SEEDER=yes on its first start.',
    'Otherwise, the startup script cannot log in to Cassandra, and each container exits.',
    'After a restart, Cassandra runs, but the user `cassandra` still has its default password.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'For a new cluster, set CASSANDRA_PASSWORD_SEEDER=yes on exactly one node before its first start.',
      'That node creates the user from CASSANDRA_USER and CASSANDRA_PASSWORD.',
    ),
    'If the cluster already has data, set the password with `ALTER ROLE` instead.',
  ),
  errorMessages: ['Could not access CQL server'],
  sources: [
    'bitnami/containers: bitnami/cassandra, libcassandra.sh (cassandra_initialize)',
    'cassandra.yaml: authenticator',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: bitnami/cassandra:4.1
    environment:
      CASSANDRA_USER: shop
#     ^^^^^^^^^^^^^^ warning[deploy/password-not-seeded]: CASSANDRA_PASSWORD_SEEDER
      CASSANDRA_PASSWORD_FILE: /run/secrets/password
`,
  valid: {
    replace: 'CASSANDRA_PASSWORD_FILE: /run/secrets/password',
    with: 'CASSANDRA_PASSWORD_FILE: /run/secrets/password\n      CASSANDRA_PASSWORD_SEEDER: "yes"',
  },
  *check(cluster) {
    const { nodes } = cluster
    if (
      getKnowledge(cluster).extent === 'open' ||
      nodes.some(node => node.deployed?.startup?.login?.isPasswordSeeder !== false)
    )
      return
    const node = nodes.find(candidate => candidate.deployed!.startup!.login!.variables.length > 0)
    const authenticator = node && knownValue(getSetting(node, 'authenticator'))
    if (!node || !JSON.stringify(authenticator ?? '').includes('PasswordAuthenticator')) return
    const { variables } = node.deployed!.startup!.login!
    yield {
      span: variables[0]!.span,
      headline: msg`${variables.map(({ value }) => value)} [has|have] no effect unless CASSANDRA_PASSWORD_SEEDER is "yes"`,
      detail: joinSentences(
        'The first start will fail ("Could not access CQL server"),',
        'and user `cassandra` will keep its default password.',
      ),
      help: text`Set CASSANDRA_PASSWORD_SEEDER to \`yes\` on one node before its first start${ifDeployed('; if the cluster has data, use `ALTER ROLE`')}`,
      relatedEntities: [node],
    }
  },
})
