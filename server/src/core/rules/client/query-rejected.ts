import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { checkSchemaStatements, type SchemaRejection } from '../../model/client/checked-schema.ts'
import { checkStatements } from '../../model/client/checked-statements.ts'
import { locateInStatement, parseStatement } from '../../model/client/statement-text.ts'
import { statementEntity } from '../../model/entity.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { describeCallMismatch } from '../shared/call-mismatch-messages.ts'
import { withLiteralFixes } from '../shared/code-fixes.ts'
import { explainHabit, toQuerySyntaxViolation, toQueryViolation } from '../shared/query-violations.ts'
import { formatCassandraWithVersion } from '../shared/replication-maps.ts'
import { toSchemaViolation } from '../shared/schema-error-messages.ts'
import { describeTableError } from '../shared/table-error-messages.ts'

export default defineRule({
  id: 'client/query-rejected',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'query in source code that Cassandra rejects',
  description: joinParagraphs(
    joinSentences(
      'Reports a query in source code that has a syntax error, or that does not fit its table or the call that sends it.',
      'A method of a Spring Data repository, such as `findByEmail`, counts as a query.',
      'It also checks the statements with which a program creates or alters a table, type, index or view.',
    ),
    joinSentences(
      'The syntax and the number of values need no schema. The other checks need a script or a string that creates the table.',
      'On the command line, `--verbose` lists the queries that were not checked.',
    ),
  ),
  rationale: 'The application gets an error each time it prepares or sends the query.',
  remedy: joinSentences(
    'Correct the query.',
    'If the cluster has a newer schema than the scripts, update the scripts.',
  ),
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE TABLE shop.users (id text PRIMARY KEY, email text);
#- app/users.py
from cassandra.query import SimpleStatement
find = SimpleStatement("SELECT emial FROM users WHERE id = %s")
#                              ^^^^^ 💡 warning[client/query-rejected]: has no column emial
`,
  valid: { replace: '"SELECT emial', with: '"SELECT email' },
  *check(subject) {
    for (const { statement, text, rejection, mismatches = [] } of checkStatements(subject)) {
      for (const mismatch of mismatches) {
        const { kind, table } = parseStatement(statement)!.query
        const entities = [statementEntity(subject.parsed, `${kind} ${table?.name.text ?? ''} ${mismatch.kind}`)]
        yield { span: mismatch.span, ...describeCallMismatch(mismatch), entities }
      }

      if (!rejection) continue
      const { query, syntaxError, errors } = rejection
      const identify = (problem: string): Pick<Violation, 'entities'> => ({
        entities: [statementEntity(subject.parsed, `${query.kind} ${query.table?.name.text ?? ''} ${problem}`.trim())],
      })

      if (syntaxError) {
        const range = { start: Math.min(syntaxError.start, syntaxError.end - 1), end: syntaxError.end }
        yield {
          ...withLiteralFixes(
            statement,
            toQuerySyntaxViolation(text, syntaxError, locateInStatement(statement, range)),
          ),
          ...explainHabit(text, subject.version.series),
          ...identify(''),
        }
      }

      for (const error of errors)
        yield {
          ...withLiteralFixes(statement, toQueryViolation(error, locateInStatement(statement, error))),
          ...identify(`${error.kind} ${error.name ?? ''}`),
          // A quote would need the escaping of the string that it goes into.
          ...(/\W/.test(error.replacement ?? '') && { fixes: () => [] }),
        }
    }

    for (const rejection of checkSchemaStatements(subject)) {
      const [head] = getSpanText(rejection.statement.span).split(/[(']/, 1)
      const name = `${head!.match(/\w+/g)!.join(' ')} ${rejection.kind === 'syntax' ? '' : rejection.error.kind}`
      yield {
        ...withLiteralFixes(rejection.code, reportSchemaRejection(rejection, subject.version)),
        entities: [statementEntity(subject.parsed, name.trim())],
      }
    }
  },
})

function reportSchemaRejection(rejection: SchemaRejection, version: CassandraVersion): Violation {
  const { code, statement } = rejection
  if (rejection.kind === 'syntax') {
    const { error } = rejection
    const span = locateInStatement(code, { start: Math.min(error.start, error.end - 1), end: error.end })
    const violation = toQuerySyntaxViolation(statement.span.file.text, error, span, 'statement')
    return { ...violation, ...explainHabit(getSpanText(statement.span), version.series) }
  }
  const span = locateInStatement(code, rejection.error.span)
  const server = formatCassandraWithVersion(version)
  if (rejection.kind === 'table')
    return { span, ...describeTableError(rejection.error, server, rejection.statement, version.series) }
  const { headline, help, detail } = toSchemaViolation(rejection.error, server)
  return { span, headline, help, detail }
}
