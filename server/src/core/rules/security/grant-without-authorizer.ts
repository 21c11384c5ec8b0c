import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { namePlan, text } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

/** `GRANT role TO role` needs no authorizer. */
const permissionPattern = /^(?:grant|revoke)(?=\s[\w\s,]{1,200}\son\s)/i

export default defineRule({
  id: 'security/grant-without-authorizer',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'GRANT without an authorizer',
  description: 'Reports a GRANT or REVOKE of a permission, if every node has the default AllowAllAuthorizer.',
  rationale: joinSentences(
    'Cassandra rejects the statement, which stops a migration.',
    'Without an authorizer, every role may also read, change and drop everything.',
  ),
  remedy: text`Follow ${mentionPlan('login')}, which enables CassandraAuthorizer without locking out clients.`,
  errorMessages: ['GRANT operation is not supported by AllowAllAuthorizer'],
  sources: ['Cassandra: AllowAllAuthorizer.grant', 'cassandra.yaml: authorizer'],
  supersededBy: [supersededByMisspelledKey],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
GRANT SELECT ON KEYSPACE shop TO reports;
--^^^ warning[security/grant-without-authorizer]: will reject
`,
  valid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
GRANT SELECT ON KEYSPACE shop TO reports;
`,
  *check(cluster) {
    const { nodes, schemas } = cluster
    const allowsAll = nodes.every(
      node => node.yaml?.root && knownValue(getClassSetting(node, 'authorizer')) === 'AllowAllAuthorizer',
    )
    if (nodes.length === 0 || !allowsAll) return
    const [first, ...rest] = schemas
      .flatMap(({ statements }) => statements)
      .flatMap(({ kind, span }) => {
        const verb = kind === 'other' ? permissionPattern.exec(getSpanText(span))?.[0] : undefined
        return verb ? createSpan(span.file, span.start, span.start + verb.length) : []
      })
    if (!first) return
    yield {
      span: first,
      headline: `Cassandra will reject this ${getSpanText(first).toUpperCase()} because no node has an authorizer`,
      detail: joinSentences(
        'With AllowAllAuthorizer, every role may do everything.',
        rest.length > 0 && `Cassandra will also reject ${pluralize(rest.length, 'more statement')}.`,
      ),
      help: text`Enable CassandraAuthorizer with ${namePlan('login')}, or remove the statement`,
      related: rest.map(span => ({ span, message: 'another statement about permissions' })),
      entities: [cluster],
      relatedEntities: nodes.slice(0, 100),
    }
  },
})
