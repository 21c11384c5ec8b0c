/** The CQL of a statement in source code. Every character keeps its position in the file. */

import { memoize } from '../../cache/memoize.ts'
import { canBeCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { latestSeries, latestStableSeries } from '../../catalog/versions/version-series.ts'
import { evaluateString } from '../../deployments/embedded-cql/cql-in-source.ts'
import {
  findReplaceCallSearchStrings,
  normalizeFormatPlaceholders,
  replaceFormatMarkers,
  replaceInMappedText,
  toCqlPlaceholder,
} from '../../deployments/embedded-cql/placeholders.ts'
import { createComputedMappedText, findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { CqlRange, CqlTableName } from '../../syntax/cql/query-tree.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { type ParsedQuery, parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'

/** Spring's expressions `:#{…}` and `?#{…}`, and doubled braces, which may be escaped or a nested collection. */
const expressionPattern = /[:?]#\{[^{}]{0,200}\}|\{\{(?:[^\n]{0,200}?\}{2,9})?/g
const namedParameterPattern = /(?<=[=<>(,]|[^'"] ):(?!null\b)\w[\w.]{0,99}/gi

/** A library replaces `:from` or `:user.id` before Cassandra sees it, so any name will do. */
const replaceNamedParameter = (match: MappedText): MappedText =>
  /^:[a-z]\w{0,99}$/i.test(match.text) && canBeCqlIdentifier(match.text.slice(1).toLowerCase(), latestSeries)
    ? match
    : toCqlPlaceholder(match)

const boundFieldPattern = /(?<=[(,\s])%(?:\(\w{1,60}\))?s(?=[\s,)])/g
const toBindMarker = (field: MappedText): MappedText => createComputedMappedText('?', findMappedSpan(field)!)

const listReplacedWords = memoize(({ text }: SourceFile) => findReplaceCallSearchStrings(text))

/** Returns the CQL with a placeholder for all that the program fills in, or undefined if a mapper writes it. */
export const getStatementText = memoize(
  ({ string, span, isWhole, hasBoundFields }: CodeStatement): MappedText | undefined => {
    if (!string) return undefined
    const value = replaceFormatMarkers(evaluateString(span.file, string), isWhole ? [] : listReplacedWords(span.file))
    const bound =
      hasBoundFields && /^\s{0,999}insert\s/i.test(value.text)
        ? replaceInMappedText(value, boundFieldPattern, toBindMarker)
        : value
    const withFields = normalizeFormatPlaceholders(replaceInMappedText(bound, expressionPattern, toCqlPlaceholder))
    return replaceInMappedText(withFields, namedParameterPattern, replaceNamedParameter)
  },
)

/** What a query asks of the cluster does not depend on the version. */
export const parseStatement = memoize((statement: CodeStatement): ParsedQuery | undefined => {
  const cql = getStatementText(statement)
  return cql && statement.form !== 'truncate' ? parseCqlQuery(cql.text, latestStableSeries) : undefined
})

/** The query parser has no TRUNCATE, but reads the same name in a SELECT. */
export function findTruncatedTable(statement: CodeStatement): CqlTableName | undefined {
  const name =
    statement.form === 'truncate' &&
    getStatementText(statement)
      ?.text.split(/\b(?:truncate|table|columnfamily)\s/i)
      .at(-1)
  return name ? parseCqlQuery(`SELECT * FROM ${name}`, latestStableSeries)?.query.table : undefined
}

/** Returns false for a place in one of the statement's constants. */
export const isInStatement = ({ span, string }: CodeStatement, { start, end }: Span): boolean =>
  !string?.constants.length || (span.start <= start && end <= span.end)

/** Maps a range of the CQL to the source file. Without one, returns the whole statement. */
export function locateInStatement(statement: CodeStatement, range: CqlRange | undefined): Span {
  const cql = getStatementText(statement)
  const slice = cql && range && sliceMappedText(cql, range.start, range.end)
  const span = slice && findMappedSpan(slice)
  // A range that starts in one constant and ends in another would cover the code between them.
  return span && (isInStatement(statement, span) || slice.segments.length === 1) ? span : statement.span
}

/** Checks that a span is inside one literal. A fix must not replace the name of a constant. */
export function isEditable(statement: CodeStatement, span: Span): boolean {
  const { parts = [] } = statement.string ?? {}
  return parts.some(({ kind, start, end }) => kind === 'text' && start <= span.start && span.end <= end)
}
