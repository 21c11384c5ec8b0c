import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatAlternatives } from '../../format/text-format.ts'
import { checkStatements } from '../../model/client/checked-statements.ts'
import { locateInStatement } from '../../model/client/statement-text.ts'
import { statementEntity } from '../../model/entity.ts'
import type { MisspelledName } from '../../model/keyspace/misspelled-names.ts'
import { findMisspelledNames } from '../../model/keyspace/misspelled-names.ts'
import { listSchemaErrors } from '../../model/keyspace/replay-history.ts'
import type { Span } from '../../source/span.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import { withLiteralFixes } from '../shared/code-fixes.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { isAboutUnknownName, toSchemaViolation } from '../shared/schema-error-messages.ts'

export default defineRule({
  id: 'cql/name-not-created',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'name that no script creates',
  description: joinParagraphs(
    joinSentences(
      'Reports a keyspace, table or type that no script creates, if its name is a typo of one that exists, as in `FROM ordres` or `amount decmal`.',
      'It also reports a name in the wrong case, a type from SQL such as `datetime`, and a type that is used above its CREATE TYPE.',
      'Names that differ in a number, such as `orders2`, are not reported.',
    ),
    joinSentences(
      'In a complete history of migrations, it reports every table, column, type, field or index that no earlier script creates.',
      'A history that builds on a schema from elsewhere is not complete.',
    ),
  ),
  rationale: joinSentences(
    'Cassandra rejects the statement, unless someone has created the object by other means.',
    'Even then, the migration fails on a new cluster.',
  ),
  remedy: joinSentences(
    'Correct the name.',
    'If the object was created by hand, add its statement to a script, with IF NOT EXISTS where CQL allows it.',
  ),
  errorMessages: ['Unknown type …', 'Column … was not found in table …'],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total int);
#- migrations/V2__note.cql
ALTER TABLE oders ADD note text;
--          ^^^^^ 💡 warning[cql/name-not-created]: no earlier script creates table oders
`,
  valid: { replace: 'ALTER TABLE oders ADD note text;', with: 'ALTER TABLE orders ADD note text;' },
  *check(subject) {
    const { parsed, tables, version } = subject
    for (const { statement, typos } of checkStatements(subject))
      for (const typo of typos ?? [])
        yield withLiteralFixes(statement, reportTypo(parsed, typo, locateInStatement(statement, typo)))
    if (parsed.kind !== 'cql' || parsed.isSchemaDump) return
    const typos = (tables ? findMisspelledNames(parsed, tables, version.series) : []).map(typo => ({
      name: typo.name,
      violation: reportTypo(parsed, typo, createSpan(parsed.file, typo.start, typo.end)),
    }))
    const errors = listSchemaErrors(parsed, tables)
    for (const error of errors.filter(isAboutUnknownName)) {
      const { start, end } = error.operation.span
      const typo = typos.find(
        ({ name, violation: { span } }) => name === error.name && span.start > start && span.end <= end,
      )
      yield {
        ...toSchemaViolation(error, 'Cassandra'),
        ...(typo && { help: typo.violation.help, fixes: typo.violation.fixes! }),
      }
    }
    // The mistyped type of a key column is an error of its own, which names the type as `other`.
    const reported = errors.map(({ kind, name, other, replacement }) =>
      kind === 'key-not-frozen' && replacement ? other : name,
    )
    for (const { name, violation } of typos) if (!reported.includes(name)) yield violation
  },
})

function reportTypo(parsed: ParsedFile, typo: MisspelledName, span: Span): Violation {
  const { kind, name, intended, choices, isDefinition, laterCreation } = typo
  const entities = [statementEntity(parsed, `misspelled ${kind} ${name}`)]
  if (laterCreation)
    return {
      span,
      headline: `The script uses type ${name} before it creates it`,
      detail: 'Cassandra will reject this statement, unless an earlier run has created the type.',
      help: `Move ${code(`CREATE TYPE ${formatCqlIdentifier(name)}`)} above this statement`,
      related: [{ span: laterCreation, message: 'the type is created here' }],
      entities,
      fixes: () => [],
    }

  const newText = formatCqlIdentifier(intended)
  const differsInCase = name.toLowerCase() === intended.toLowerCase()
  // In source code, a quote would need the escaping of the string that it goes into.
  const hasFix = !choices && (parsed.kind === 'cql' || (newText === intended && !differsInCase))
  return {
    span,
    headline: isDefinition
      ? `This creates keyspace ${name}, but the other statements use ${intended}`
      : `No script creates ${kind} ${name}${differsInCase ? `, only ${intended}` : ''}`,
    detail: joinSentences(
      differsInCase && 'A name keeps its capital letters only in double quotes.',
      `Cassandra will reject each statement that needs ${isDefinition ? intended : name}, unless it is created elsewhere.`,
    ),
    help: choices ? `Use ${formatAlternatives(choices.map(choice => code(choice)))}` : `Did you mean ${code(newText)}?`,
    entities,
    fixes: () => (hasFix ? offerReplacement(span, newText) : []),
  }
}
