/** Checks all queries of a CQL script, each against the schema at its position. */

import { LruCache } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { findConsistencyClauses } from '../../syntax/cql/consistency-clauses.ts'
import { listQueryRanges, type ScriptSession } from '../../syntax/cql/query-ranges.ts'
import { hasCqlOnlyClause } from '../../syntax/cql/query-tokens.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findIntendedKeyword } from '../../validation/cql/grammar/parse-query.ts'
import type { TableLookup } from '../../validation/cql/query/query-table.ts'
import { findQueryRejection, type QueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { FileSubject } from '../file-subject.ts'
import { classifySchemaScript, findRollbackSection } from './schema-scripts.ts'
import { indexTableCatalog, saysSomethingAboutTables, type TableCatalog } from './table-catalog.ts'
import { createTableLookup } from './table-lookup.ts'

export interface RejectedQuery extends QueryRejection {
  /** The statement. The offsets of the errors are relative to its start. */
  readonly span: Span
}

/** A line of notes between the statements, such as "Select the rows that we inserted". */
const prosePattern = /^[A-Z][a-z]{1,20} [\w ,.:-]{1,500}[\r\n]/

export const listRejectedQueries = memoize(({ parsed, version, tables }: FileSubject): readonly RejectedQuery[] => {
  if (parsed.kind !== 'cql' || !tables) return []
  if (parsed.problems.length > 0) return []
  const { text } = parsed.file
  const listOperations = ({ query }: RejectedQuery) =>
    listSingleQueries(query).flatMap(
      ({ table }) => (table && indexTableCatalog(tables).operationsByTable.get(table.name.text)?.[0]) ?? [],
    )
  const rejected = checkQueries(parsed, version, tables)
  if (!rejected.some(({ syntaxError }) => syntaxError)) return rejected
  const isCql = parsed.statements.some(statement => 'tree' in statement) || hasCqlOnlyClause(text)
  return rejected.filter(rejection => {
    const { syntaxError, span } = rejection
    if (!syntaxError) return true
    // Some libraries load named queries from a file without any semicolons.
    if (syntaxError.mistake === 'missing-semicolon' && !text.includes(';')) return false
    if (syntaxError.start < (prosePattern.exec(text.slice(span.start, span.end))?.[0].length ?? 0)) return false
    const operations = listOperations(rejection)
    if (findConsistencyClauses(text, span.start, span.end).length > 0) return false
    // Otherwise it may be SQL for another database, but a misspelled keyword is wrong in every dialect.
    return (
      isCql || operations.length > 0 || findIntendedKeyword(text.slice(span.start, span.end), syntaxError) !== undefined
    )
  })
})

/** The results of a catalog's recent statements, so that a keystroke checks only the statement that it changes. */
const getRecentResults = memoize(
  (_: TableCatalog) => new LruCache<string, Map<string, QueryRejection | undefined>>(maxCachedLength),
)
const maxCachedLength = 2_000_000

function checkQueries(script: ParsedCql, version: CassandraVersion, tables: TableCatalog): readonly RejectedQuery[] {
  const { file } = script
  // It is not known after which migration a rollback runs.
  const forwardEnd = classifySchemaScript(script) === 'rollback' ? 0 : findRollbackSection(file)
  const definesTables = saysSomethingAboutTables(script)
  const getLookup = memoize(({ keyspace, offset }: ScriptSession) =>
    createTableLookup(tables, { keyspace, path: file.path, offset: definesTables ? offset : 0 }),
  )
  const cacheKey = `${file.path}\n${version.series} ${version.candidates}`
  const previous = getRecentResults(tables).get(cacheKey)
  const results =
    definesTables || file.text.length > maxCachedLength ? undefined : new Map<string, QueryRejection | undefined>()
  const rejected: RejectedQuery[] = []
  for (const { start, end, session } of listQueryRanges(script)) {
    const text = file.text.slice(start, end)
    const findTable: TableLookup = start < forwardEnd ? getLookup(session) : () => undefined
    const key = `${start < forwardEnd} ${session.keyspace ?? ''}\n${text}`
    const rejection = results && previous?.has(key) ? previous.get(key) : findQueryRejection(text, version, findTable)
    results?.set(key, rejection)
    if (rejection) rejected.push({ ...rejection, span: createSpan(file, start, end) })
  }
  if (results) getRecentResults(tables).set(cacheKey, results, file.text.length)
  return rejected
}
