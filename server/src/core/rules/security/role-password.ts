import { joinSentences } from '../../format/message-template.ts'
import { statementEntity } from '../../model/entity.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { findRolePassword } from '../../validation/cql/role-password.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'security/role-password',
  scope: 'file',
  effects: ['informs'],
  certainty: 'advice',
  title: 'role password in plain text',
  description: 'Reports a password in plain text in a CQL statement that creates or alters a role or user.',
  rationale: joinSentences(
    'Everyone who can read the CQL script or its history can log in with the password.',
    'If the role is a superuser, they can read and delete all data, and change every other role.',
  ),
  remedy: joinSentences(
    'Insert the password at deployment time, from a vault or a variable.',
    'Change any password that has been exposed.',
    'Give applications a role that is not a superuser.',
  ),
  sources: ['Cassandra: CreateRoleStatement, AlterRoleStatement', 'Apache Cassandra documentation: Security'],
  invalid: `
#- roles.cql
USE shop;
CREATE ROLE deployer WITH SUPERUSER = true AND LOGIN = true
--          ^^^^^^^^ info[security/role-password]: superuser
  AND PASSWORD = 'correct-horse';
`,
  valid: `
#- roles.cql
USE shop;
CREATE ROLE shop_app WITH LOGIN = true AND PASSWORD = '\${SHOP_PASSWORD}';
`,
  *check({ parsed }) {
    if (parsed.kind !== 'cql') return
    for (const statement of parsed.statements) {
      if ((statement.kind !== 'create-role' && statement.kind !== 'alter-role') || !statement.name) continue
      const password = findRolePassword(statement)
      if (!password || (password.isWithheld && !parsed.isMounted)) continue
      // A deployment tool may have substituted the password from a variable.
      const origin = resolveOrigin(password.span)
      const isLiteral = origin.file === resolveOrigin(statement.span).file && !containsPlaceholder(getSpanText(origin))
      if (!isLiteral) continue
      const { text, span } = statement.name
      yield {
        span,
        headline: `The password of ${password.isSuperuser ? 'superuser' : 'role'} ${text} is in plain text`,
        detail: 'Everyone who can read this file can log in with it.',
        help: 'Insert the password at deployment time, and change it if it has been used in production',
        cause: password.isSuperuser ? 'superuser' : 'role',
        entities: [statementEntity(parsed, `role ${text}`)],
      }
    }
  },
})
