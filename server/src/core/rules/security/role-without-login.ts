import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { findUser } from '../../model/client/client.ts'
import { statementEntity } from '../../model/entity.ts'
import { listRolesWithoutLogin } from '../../validation/cql/role-login.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/role-without-login',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'role that has a password but cannot log in',
  description: joinSentences(
    'Reports a CREATE ROLE that sets a password but not `LOGIN = true`.',
    'A role is not reported if another statement sets its LOGIN, drops it, or grants it to another role.',
  ),
  rationale:
    'LOGIN is false by default, so Cassandra rejects every client that uses the role, even with the right password.',
  remedy: joinParagraphs(
    'Add `AND LOGIN = true` to the statement. If the role exists already, run `ALTER ROLE name WITH LOGIN = true`.',
    'A role that only holds permissions for other roles needs no password.',
  ),
  errorMessages: ['… is not permitted to log in'],
  sources: ['Cassandra: ClientState.login', 'Apache Cassandra documentation: Security'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
CREATE ROLE shop_app WITH PASSWORD = '\${SHOP_PASSWORD}';
--          ^^^^^^^^ 💡 warning[security/role-without-login]: LOGIN
`,
  valid: { replace: 'WITH PASSWORD', with: 'WITH LOGIN = true AND PASSWORD' },
  *check({ schemas, clients }) {
    for (const { script, name, insertAt } of listRolesWithoutLogin(schemas))
      yield {
        span: name.span,
        atFirstStart: clients.some(client => findUser(client) === name.text) ? 'stops' : 'may-stop',
        headline: `Role ${name.text} has a password, but cannot log in`,
        detail: 'If the role exists already, only an ALTER ROLE can change that.',
        help: insertAt
          ? 'Add `LOGIN = true` to the options of the role'
          : 'Set `LOGIN = true` if clients use this role, or else remove its password',
        entities: [statementEntity(script, `role ${name.text}`)],
        fixes: () =>
          insertAt
            ? [{ title: 'Add LOGIN = true', safe: false, edits: [{ span: insertAt, newText: ' LOGIN = true AND' }] }]
            : [],
      }
  },
})
