/** Turns the errors of queries into violations, and decides which rule reports each. */

import { canBeCqlIdentifier } from '../../catalog/cql-keywords.ts'
import type { QueryErrorKind } from '../../catalog/cql-query-errors.ts'
import { latestSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { statementEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { listRejectedQueries } from '../../model/keyspace/script-queries.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { findIntendedKeyword } from '../../validation/cql/grammar/parse-query.ts'
import type { CqlSyntaxError } from '../../validation/cql/grammar/parser-primitives.ts'
import type { QueryError } from '../../validation/cql/query/query-error.ts'
import { findCqlHabit } from '../../validation/slips/cql-habits.ts'
import { maxSlipSearches } from '../../validation/slips/cql-slips.ts'
import type { Violation } from '../rule.ts'
import { offerReplacement } from './line-edits.ts'
import { describeQueryError } from './query-error-messages.ts'
import { addCqlCorrection, createHabitFixes } from './slip-fixes.ts'

type QueryErrorGroup = 'name' | 'filtering' | 'other'

const groupsByKind: { readonly [Kind in QueryErrorKind]?: QueryErrorGroup } = {
  'unknown-column': 'name',
  'unknown-field': 'name',
  'filtered-partition': 'filtering',
  'filtered-gap': 'filtering',
  'filtered-column': 'filtering',
  'filtered-indexes': 'filtering',
}

/** `span` is the range of the error in its file. */
export function toQueryViolation(error: QueryError, span: Span): Violation {
  const { kind, table, name, others = [] } = error
  const columns = kind === 'missing-key' ? others : [name ?? []].flat()
  const query = table && { kind, keyspace: table.keyspace, table: table.name, columns }
  return {
    span,
    ...describeQueryError(error),
    ...(query && { query }),
    fixes: () => offerReplacement(span, error.replacement),
  }
}

export function* reportQueryErrors(subject: FileSubject, group: QueryErrorGroup): Iterable<Violation> {
  if (subject.parsed.kind !== 'cql') return
  for (const { span, query, errors, findTable } of listRejectedQueries(subject))
    for (const error of errors.filter(({ kind }) => (groupsByKind[kind] ?? 'other') === group)) {
      const violation = toQueryViolation(error, createSpan(span.file, span.start + error.start, span.start + error.end))
      const habit = findCqlHabit(span, { series: subject.version.series, findTable }, error)
      const name = `${query.kind} ${error.table?.name ?? query.table?.name.text} ${error.kind} ${error.name ?? ''}`
      yield {
        ...violation,
        ...(habit && { fixes: () => createHabitFixes(habit) }),
        ...(habit?.reason && { help: habit.help }),
        entities: [statementEntity(subject.parsed, name.trim())],
      }
    }
}

/** What to write in place of a word of SQL. */
const sqlAlternatives: ReadonlyMap<string, string> = new Map([
  ['or', 'Use IN, or send one query for each alternative: CQL has no OR'],
  ['join', 'Query each table on its own: CQL has no joins'],
  ['having', 'Filter the groups in the application: CQL has no HAVING'],
  ['offset', "Use the driver's paging: CQL has no OFFSET"],
  ['between', 'Use `>=` and `<=`: this version has no BETWEEN'],
  ['is', 'Check for null in the application: CQL has no IS NULL'],
])

function suggestForToken(word: string, { expected, note, wanted }: CqlSyntaxError, noun: string): string {
  const isReserved = !canBeCqlIdentifier(word, latestSeries)
  if (wanted === 'value' && word === 'select') return 'Run the inner query first: CQL has no subqueries'
  if (wanted === 'value' && /^["a-z]/.test(word) && !isReserved) return 'Write a value, with text in single quotes'
  if (expected === 'a column' && isReserved) return `Write a column here, in double quotes if its name is \`${word}\``
  return `Correct the ${noun}: ${note ?? `expected ${expected}`}`
}

/** `text` is the statement, and `span` is the range of the error in its file. */
export function toQuerySyntaxViolation(text: string, error: CqlSyntaxError, span: Span, noun = 'query'): Violation {
  const token = text.slice(error.start, error.end)
  const word = token.toLowerCase()
  const keyword = findIntendedKeyword(text, error)
  // Any other token may be a value, or the rest of a string with a stray quote, and a value may be a secret.
  const isQuotable =
    keyword || sqlAlternatives.has(word) || !canBeCqlIdentifier(word, latestSeries) || /^[,;()*=]$/.test(token)
  const help = sqlAlternatives.get(word) ?? suggestForToken(word, error, noun)
  return {
    span,
    headline: `Cassandra will reject this ${noun} because of a syntax error${isQuotable ? ` at "${token}"` : ''}`,
    help: keyword ? `Replace it with \`${keyword}\`` : help,
    fixes: () => offerReplacement(span, token === word ? keyword?.toLowerCase() : keyword),
  }
}

/** A statement in source code gets the explanation of a habit, but not its fix, whose quotes would need escapes. */
export function explainHabit(text: string, series: VersionSeries): Pick<Violation, 'detail' | 'help'> | undefined {
  const habit = findCqlHabit(createSpan({ path: 'statement.cql', text }, 0, text.length), { series })
  return habit?.reason ? { detail: `It is rejected because ${habit.reason}.`, help: habit.help } : undefined
}

export function* reportQuerySyntaxErrors(subject: FileSubject): Iterable<Violation> {
  let attempts = 0
  for (const { span: statement, query, syntaxError, findTable } of listRejectedQueries(subject)) {
    if (!syntaxError) continue
    const { file, start, end } = statement
    const span = createSpan(file, start + Math.min(syntaxError.start, syntaxError.end - 1), start + syntaxError.end)
    const violation = {
      ...toQuerySyntaxViolation(file.text.slice(start, end), syntaxError, span),
      entities: [statementEntity(subject.parsed, `${query.kind} ${query.table?.name.text ?? ''}`.trim())],
    }
    if (findIntendedKeyword(file.text.slice(start, end), syntaxError)) yield violation
    else
      yield addCqlCorrection(violation, {
        statement,
        findTable,
        series: subject.version.series,
        subject: 'Cassandra will reject this query',
        maySearch: attempts++ < maxSlipSearches,
      })
  }
}
