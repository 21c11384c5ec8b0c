import { latestStableSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { statementEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { listScriptErrors } from '../../model/keyspace/keyspace-schema.ts'
import { isNumberedScript, isTrackedMigration } from '../../model/keyspace/schema-scripts.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { findConsistencyClauses } from '../../syntax/cql/consistency-clauses.ts'
import { findHiddenStatement } from '../../syntax/cql/hidden-statements.ts'
import type { CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { validateStatementHead } from '../../validation/cql/grammar/statement-heads.ts'
import { type CqlSyntaxResult, validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { type HashComment, listHashComments } from '../../validation/cql/hash-comments.ts'
import { maxSlipSearches } from '../../validation/slips/cql-slips.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { reportQuerySyntaxErrors } from '../shared/query-violations.ts'
import { addCqlCorrection } from '../shared/slip-fixes.ts'
import { quoteToken } from './yaml-problem-messages.ts'

type CqlSyntaxError = Extract<CqlSyntaxResult, { accepted: false }>

export default defineRule({
  id: 'syntax/cql-unreadable',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  traits: ['rejected-at-once'],
  title: 'CQL syntax error',
  description: joinSentences(
    'Reports a syntax error in a query, or in a CQL statement for a keyspace or table.',
    'In a numbered script, it also reports a statement that CQL does not have, such as CREATE UNIQUE INDEX.',
    'Uses the CQL grammar of your Cassandra version.',
  ),
  rationale: joinSentences(
    'Cassandra rejects the statement and changes nothing.',
    'Later statements in the same script may be skipped, or fail because a keyspace or table is missing.',
  ),
  remedy: joinParagraphs(
    'Correct the syntax. Check these points first:',
    bulletList(
      'Put map keys and strings in single quotes.',
      'Put a comma between map entries, but not after the last one.',
      'Put WITH before the first property, and AND before the others.',
    ),
  ),
  errorMessages: ['SyntaxException', 'no viable alternative at input …', 'mismatched input … expecting …'],
  sources: [
    'Measured with the CQL parsers of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Apache Cassandra documentation: CQL, data definition',
  ],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop
  WITH replication = {'class': 'NetworkTopologyStrategy', dc1: 3};
--                                                        ^^^ 💡 error[syntax/cql-unreadable]: single quotes
CREATE KEYSPACE carts
  WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3,};
--                                                                ^ 💡 error[syntax/cql-unreadable]: comma
CREATE KEYSPACE logs replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                   ^^^^^^^^^^^ 💡 error[syntax/cql-unreadable]: WITH
`,
  valid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  fixed: [
    { replace: 'dc1: 3};', with: "'dc1': 3};" },
    { replace: ',};\nCREATE KEYSPACE logs', with: '};\nCREATE KEYSPACE logs WITH' },
  ],
  *check(subject) {
    const { parsed, version } = subject
    if (parsed.kind !== 'cql') return
    yield* reportQuerySyntaxErrors(subject)
    const reported = new Set<number>()
    for (const statement of parsed.statements) {
      const result = findSecondKey(statement) ?? validate(statement, version.series)
      if (result.accepted !== false) continue
      if (/keyspace/.test(statement.kind) && result.reason !== 'grammar') continue
      if (!version.candidates.every(series => isRejected(statement, series))) continue
      if (result.mistake === 'repeated-column' && isReportedAsDuplicate(parsed, result)) continue
      if (findConsistencyClauses(parsed.file.text, statement.span.start, statement.span.end).length > 0) continue
      yield reportError(subject, statement, result, reported.size < maxSlipSearches)
      reported.add(result.start)
    }
    for (const comment of getEmbedding(parsed.file) ? [] : listHashComments(parsed))
      if (!comment.lines.some(({ start }) => reported.has(start))) yield reportHashComment(parsed, comment)
  },
})

function reportHashComment(parsed: FileSubject['parsed'], { lines, blocksQuery }: HashComment): Violation {
  const signs = lines.map(({ start }) => createSpan(parsed.file, start, start + 1))
  return {
    span: signs[0]!,
    headline: 'Cassandra will reject this line, because # does not start a comment',
    help: 'Start the comment with `--`',
    entities: [statementEntity(parsed, 'statement after #')],
    cause: findSharedCause(signs[0]!),
    fixes: () => [
      { title: 'Start the comment with --', safe: !blocksQuery, edits: signs.map(span => ({ span, newText: '--' })) },
    ],
  }
}

/** The parser of 3.11 accepts a second PRIMARY KEY, which the node then rejects. */
function findSecondKey(statement: CqlStatement): CqlSyntaxError | undefined {
  const result = validateCqlSyntax(statement, latestStableSeries)
  return result.accepted === false && result.mistake === 'second-primary-key' ? result : undefined
}

const isRejected = (statement: CqlStatement, series: VersionSeries): boolean =>
  validate(statement, series).accepted === false || findSecondKey(statement) !== undefined

/** `cql/schema-rejected` reports it for every version, unless a template hides some columns. */
const isReportedAsDuplicate = (script: ParsedCql, { start }: CqlSyntaxError): boolean =>
  listScriptErrors(script).some(({ kind, span }) => kind === 'duplicate-column' && span.start === start)

/** A numbered script has no prose, unless someone pastes it and no tool runs it. */
function validate(statement: CqlStatement, series: VersionSeries): CqlSyntaxResult {
  const { file } = statement.span
  const isInHistory =
    statement.kind === 'other' &&
    isNumberedScript(file.path) &&
    !getEmbedding(file) &&
    (isTrackedMigration(file.path) || (statement.closed && !findHiddenStatement(statement)))
  return (isInHistory && validateStatementHead(statement)) || validateCqlSyntax(statement, series)
}

function reportError(
  { parsed, version }: FileSubject,
  statement: CqlStatement,
  result: CqlSyntaxError,
  looksForSlip: boolean,
): Violation {
  const { text } = parsed.file
  const tokenText = result.start === result.end ? 'its end' : quoteToken(truncate(text.slice(result.start, result.end)))
  const span = getErrorSpan(statement, result)
  const subject = `Cassandra${version.candidates.length === 1 ? ` ${version.series}` : ''} will reject this statement`
  const violation = {
    span,
    headline: `${subject} because of a syntax error at ${tokenText}`,
    detail: result.note && `Expected ${result.expected}.`,
    help: `Correct the statement: ${result.note ?? `expected ${result.expected}`}`,
    entities: [statementEntity(parsed, getStatementName(statement))],
    cause: findSharedCause(span),
  }

  // Only the author knows which of the two was meant.
  if (result.mistake === 'repeated-column')
    return {
      ...violation,
      headline: `${subject} because column ${tokenText} is declared twice`,
      help: 'Remove or rename one of them',
    }
  if (result.mistake === 'second-primary-key')
    return {
      ...violation,
      headline: `${subject} because it has a second PRIMARY KEY`,
      help: 'Keep one PRIMARY KEY. List several columns as in `PRIMARY KEY (a, b)`',
    }

  const fixes = offerKeyword(statement, result, span)
  if (fixes.length > 0) return { ...violation, fixes: () => fixes }

  // A comment or a space before the first word can be what is wrong.
  const whole = { ...statement.span, start: Math.min(statement.span.start, result.start) }
  return addCqlCorrection(violation, { statement: whole, series: version.series, subject, maySearch: looksForSlip })
}

/** All `#` comments of a file are one mistake. */
const findSharedCause = ({ file, start }: Span): string | undefined =>
  file.text[start] === '#' ? `comments in ${file.path}` : undefined

/** Identifies a statement by its first words, which say what it creates or alters. */
function getStatementName({ span }: CqlStatement): string {
  const words = span.file.text.slice(span.start, Math.min(span.end, span.start + 200)).split(/[\s(]+/)
  const plainWordCount = words.findIndex(word => !/^[\w."]{1,48}$/.test(word))
  return words.slice(0, plainWordCount < 0 ? 4 : Math.min(plainWordCount, 4)).join(' ')
}

function truncate(token: string): string {
  const firstLine = token.split(/[\r\n]/)[0]!
  return firstLine.length > 40 ? `${firstLine.slice(0, 39)}…` : firstLine
}

/** Returns the span of the offending token, or of the last character if the statement ends too early. */
function getErrorSpan(statement: CqlStatement, error: CqlSyntaxError): Span {
  const { file, start, end } = statement.span
  if (error.start < error.end && error.end <= end) return createSpan(file, error.start, error.end)
  let last = end
  while (last > start + 1 && /\s/.test(file.text[last - 1]!)) last--
  return createSpan(file, Math.max(start, last - 1), last)
}

/** These are fixed even where no grammar can check the rest of the statement. */
function offerKeyword(statement: CqlStatement, error: CqlSyntaxError, span: Span): readonly Fix[] {
  const keyword = statement.kind === 'other' ? /^`(\w+)`$/.exec(error.expected)?.[1] : undefined
  if (keyword) return offerReplacement(span, keyword)

  // No grammar accepts a plural, as in `CREATE KEYSPACES shop`.
  if (error.expected !== '`KEYSPACE`') return []
  return [{ title: 'Replace with KEYSPACE', safe: true, edits: [{ span, newText: 'KEYSPACE' }] }]
}
