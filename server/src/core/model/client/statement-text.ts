/** The CQL of a statement in source code. Every character keeps its position in the file. */
import { memoize } from '../../cache/memoize.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { evaluateString } from '../../deployments/embedded-cql/cql-in-source.ts'
import { normalizeFormatPlaceholders } from '../../deployments/embedded-cql/placeholders.ts'
import { findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { type ParsedQuery, parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'

/** Returns undefined if a mapper writes the statement. */
export const getStatementText = memoize(({ string, span, isWhole }: CodeStatement): MappedText | undefined => {
  const value = string && evaluateString(span.file, string)
  return value && !isWhole ? normalizeFormatPlaceholders(value) : value
})

/** What a query asks of the cluster does not depend on the version. */
export const parseStatement = memoize((statement: CodeStatement): ParsedQuery | undefined => {
  const cql = getStatementText(statement)
  return cql && parseCqlQuery(cql.text, latestStableSeries)
})

/** Maps a range of the CQL to the source file. Without one, returns the whole statement. */
export function locateInStatement(statement: CodeStatement, range: CqlRange | undefined): Span {
  const cql = getStatementText(statement)
  return (cql && range && findMappedSpan(sliceMappedText(cql, range.start, range.end))) ?? statement.span
}
