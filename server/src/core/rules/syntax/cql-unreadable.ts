/** Reports queries, and keyspace and table statements that Cassandra's CQL parser rejects. */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { statementEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { isNumberedScript, isTrackedMigration } from '../../model/keyspace/schema-scripts.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { findConsistencyClauses } from '../../syntax/cql/consistency-clauses.ts'
import { findHiddenStatement } from '../../syntax/cql/hidden-statements.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import type { CqlStatement } from '../../syntax/cql/syntax-tree.ts'
import { validateStatementHead } from '../../validation/cql/grammar/statement-heads.ts'
import { type CqlSyntaxResult, validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { listHashedStatements } from '../../validation/cql/hash-comments.ts'
import { findCqlSlip, maxSlipSearches } from '../../validation/slips/cql-slips.ts'
import { findSqlHabit } from '../../validation/slips/sql-habits.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'
import { isFirstOnLine, offerReplacement } from '../shared/line-edits.ts'
import { reportQuerySyntaxErrors } from '../shared/query-violations.ts'
import { addSlip } from '../shared/slip-fixes.ts'
import { quoteToken } from './yaml-problem-messages.ts'

type CqlSyntaxError = Extract<CqlSyntaxResult, { accepted: false }>

export default defineRule({
  id: 'syntax/cql-unreadable',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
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
  *check(subject) {
    const { parsed, version } = subject
    if (parsed.kind !== 'cql') return
    yield* reportQuerySyntaxErrors(subject)
    const reported = new Set<number>()
    for (const statement of parsed.statements) {
      const result = validate(statement, version.series)
      if (result.accepted !== false) continue
      if (/keyspace/.test(statement.kind) && result.reason !== 'grammar') continue
      if (!version.candidates.every(series => validate(statement, series).accepted === false)) continue
      if (findConsistencyClauses(parsed.file.text, statement.span.start, statement.span.end).length > 0) continue
      yield reportError(subject, statement, result, reported.size < maxSlipSearches)
      reported.add(result.start)
    }
    for (const lines of getEmbedding(parsed.file) ? [] : listHashedStatements(parsed))
      if (!lines.some(({ start }) => reported.has(start))) yield reportHashedStatement(parsed, lines)
  },
})

function reportHashedStatement(parsed: FileSubject['parsed'], lines: readonly CqlRange[]): Violation {
  const signs = lines.map(({ start }) => createSpan(parsed.file, start, start + 1))
  return {
    span: signs[0]!,
    headline: 'Cassandra will reject this line, because # does not start a comment',
    help: 'Start the comment with `--`',
    entities: [statementEntity(parsed, 'statement after #')],
    cause: findSharedCause(signs[0]!),
    fixes: () => [
      { title: 'Start the comment with --', safe: true, edits: signs.map(span => ({ span, newText: '--' })) },
    ],
  }
}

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
  const fixes = buildFixes(statement, result, span)
  const versionSuffix = version.candidates.length === 1 ? ` ${version.series}` : ''

  const violation = {
    span,
    headline: `Cassandra${versionSuffix} will reject this statement because of a syntax error at ${tokenText}`,
    detail: result.note && `Expected ${result.expected}.`,
    help:
      result.mistake === 'trailing-comma'
        ? 'Remove the comma before `}`'
        : `Correct the statement: ${result.note ?? `expected ${result.expected}`}`,
    entities: [statementEntity(parsed, getStatementName(statement))],
    cause: findSharedCause(span),
    fixes: () => fixes,
  }

  const slip =
    fixes.length === 0 && looksForSlip && !validateStatementHead(statement)
      ? findCqlSlip(statement.span, span, version.series)
      : undefined
  const isNextStatement = findHiddenStatement(statement)?.start === result.start
  const habit = isNextStatement ? undefined : findSqlHabit(statement.span, result, version.series)

  // After a missing comma, a word such as `first` is the name of the next column.
  if (habit && !(slip && (habit.edits.length === 0 || isFirstOnLine(span))))
    return {
      ...violation,
      headline: `Cassandra${versionSuffix} will reject this statement because ${habit.reason}`,
      detail: undefined,
      help: habit.help,
      fixes: () =>
        habit.edits.length > 0 ? [{ title: 'Rewrite the statement as CQL', safe: false, edits: habit.edits }] : [],
    }

  return addSlip(violation, slip, `Cassandra${versionSuffix} will reject this statement`)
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

function buildFixes(statement: CqlStatement, error: CqlSyntaxError, span: Span): readonly Fix[] {
  const { text } = span.file
  const token = text.slice(span.start, span.end)
  const isAtEnd = error.start === error.end

  // A word without quotes is fixed only if it is the whole key or value, as in `{class: SimpleStrategy}`. In `{us-east:
  // 3}`, quotes around `us` would not help.
  if (error.mistake === 'unquoted') {
    if (!/^\s*[:,}]/.test(text.slice(span.end, span.end + 50))) return []
    const newText = toSingleQuoted(token)
    return [buildWholeMapFix(statement, `Replace with ${newText}`, { span, newText })]
  }

  if (error.mistake === 'trailing-comma')
    return [{ title: 'Remove the comma before }', safe: true, edits: [{ span, newText: '' }] }]
  if (token.startsWith('#'))
    return [
      {
        title: 'Start the comment with --',
        safe: true,
        edits: [{ span: createSpan(span.file, span.start, span.start + 1), newText: '--' }],
      },
    ]

  const insertionPoint = createSpan(span.file, span.start, span.start)
  // In `CREATE KEYSPACE shop replication = …`, WITH is missing. A word such as `WTIH` is a misspelling of it instead.
  if (error.expected === '`WITH`' && !isAtEnd && /^\w/.test(token) && !findClosestName(token, ['with']))
    return [{ title: 'Insert WITH', safe: false, edits: [{ span: insertionPoint, newText: 'WITH ' }] }]

  if (error.mistake === 'missing-colon' && token === '=')
    return [buildWholeMapFix(statement, 'Replace = with a colon', { span, newText: ':' })]
  if (error.expected === '`,` or `}`') return buildMapFixes(statement, error, span)

  if (error.mistake === 'reserved-word' && /^\w+$/.test(token))
    return [
      {
        title: `Replace with "${token.toLowerCase()}"`,
        safe: false,
        edits: [{ span, newText: `"${token.toLowerCase()}"` }],
      },
    ]

  const keyword = statement.kind === 'other' ? /^`(\w+)`$/.exec(error.expected)?.[1] : undefined
  if (keyword) return offerReplacement(span, keyword)

  // The error is at the verb, but the word to replace is the next one, as in `CREATE KEYSPACES shop`.
  if (error.expected === '`KEYSPACE`' && /^(?:create|alter|drop)$/i.test(token)) {
    const object = /^\w+\s+(\w+)/.exec(text.slice(span.start, statement.span.end))
    if (!object) return []
    const end = span.start + object[0].length
    return [
      {
        title: 'Replace with KEYSPACE',
        safe: true,
        edits: [{ span: createSpan(span.file, end - object[1]!.length, end), newText: 'KEYSPACE' }],
      },
    ]
  }

  return []
}

/**
 * Builds a fix for an error inside a map: a comma before another entry, or the closing brace if the map ends without
 * one.
 */
function buildMapFixes(statement: CqlStatement, error: CqlSyntaxError, span: Span): readonly Fix[] {
  const { text } = span.file
  const isCutOff = error.start === error.end
  if (isCutOff || /^(?:;|and\b)/i.test(text.slice(span.start, span.start + 4))) {
    const end = isCutOff && text[span.start] !== ';' ? span.end : span.start
    const brace = isCutOff || text[span.start] === ';' ? '}' : '} '
    return [
      {
        title: 'Close the map with }',
        safe: false,
        edits: [{ span: createSpan(span.file, end, end), newText: brace }],
      },
    ]
  }
  const isEntry = /^(?:'[^']*'|\w+)\s*:/.test(text.slice(span.start, span.start + 200))
  if (!isEntry) return []
  const gap = createSpan(
    span.file,
    span.start - (/\S /.test(text.slice(span.start - 2, span.start)) ? 1 : 0),
    span.start,
  )
  return [buildWholeMapFix(statement, 'Insert the missing comma', { span: gap, newText: ', ' })]
}

/** Extends a fix to the remaining keys, colons and commas of a map, because the parser reports only the first error. */
function buildWholeMapFix(statement: CqlStatement, title: string, first: TextEdit): Fix {
  const { file } = first.span
  const tokens = 'tree' in statement ? statement.tree.tokens.filter(({ start }) => start >= first.span.start) : []
  const symbols = tokens.map(({ kind, text }) => (kind === 'symbol' ? text.replace('=', ':') : '_'))
  const edits = [first]
  // Walk the entries from the first value: a value, an optional comma, a key and a colon.
  for (let valueIndex = symbols.slice(0, 2).indexOf(':') + 1; symbols[valueIndex] === '_'; ) {
    const keyIndex = valueIndex + (symbols[valueIndex + 1] === ',' ? 2 : 1)
    if (symbols[keyIndex] !== '_' || symbols[keyIndex + 1] !== ':') break
    const [key, colon] = [tokens[keyIndex]!, tokens[keyIndex + 1]!]
    const original = file.text.slice(key.start, key.end)
    const replacement =
      (keyIndex === valueIndex + 1 ? ', ' : '') +
      (key.kind === 'word' || key.kind === 'quoted-name' ? toSingleQuoted(original) : original)
    if (replacement !== original) edits.push({ span: createSpan(file, key.start, key.end), newText: replacement })
    if (colon.text !== ':') edits.push({ span: createSpan(file, colon.start, colon.end), newText: ':' })
    valueIndex = keyIndex + 2
  }
  return { title: edits.length === 1 ? title : `${title} and fix the following entries`, safe: true, edits }
}

const toSingleQuoted = (token: string) => `'${token.replace(/^"|"$/g, '').replaceAll('""', '"').replaceAll("'", "''")}'`
