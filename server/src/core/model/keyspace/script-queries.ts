/** Checks all queries of a CQL script, each against the schema at its position. */

import { LruCache } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { findConsistencyClauses } from '../../syntax/cql/consistency-clauses.ts'
import { listQueryRanges, type ScriptSession } from '../../syntax/cql/query-ranges.ts'
import { hasCqlOnlyClause } from '../../syntax/cql/query-tokens.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { hasCqlExtension } from '../../syntax/cql/script-mentions.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findIntendedKeyword, parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import type { TableLookup } from '../../validation/cql/query/query-table.ts'
import { findQueryRejection, type QueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { FileSubject } from '../file-subject.ts'
import { classifySchemaScript, findRollbackSection } from './schema-scripts.ts'
import { indexTableCatalog, saysSomethingAboutTables, type TableCatalog } from './table-catalog.ts'
import { createTableLookup } from './table-lookup.ts'

export interface RejectedQuery extends QueryRejection {
  /** The statement. The offsets of the errors are relative to its start. */
  readonly span: Span
  /** Finds the tables as they are at the statement. */
  readonly findTable?: TableLookup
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

  const rejected = [...checkQueries(parsed, version, tables), ...checkCopies(parsed, version, tables)]
  if (!rejected.some(({ syntaxError }) => syntaxError)) return rejected

  // A syntax error counts only if the text is meant to be CQL. Notes between the statements are not.
  const isCql = parsed.statements.some(statement => 'tree' in statement) || hasCqlOnlyClause(text)
  return rejected.filter(rejection => {
    const { syntaxError, span } = rejection
    if (!syntaxError) return true
    // Some libraries load named queries from a file without any semicolons.
    if (syntaxError.mistake === 'missing-semicolon' && !text.includes(';')) return false
    if (syntaxError.start < (prosePattern.exec(text.slice(span.start, span.end))?.[0].length ?? 0)) return false

    // A shell runs the word between backticks.
    if (text[span.start + syntaxError.start] === '`' && getEmbedding(parsed.file)) return false

    const operations = listOperations(rejection)
    if (findConsistencyClauses(text, span.start, span.end).length > 0) return false
    // In CQL, double quotes make a name. Around a value they are a mistake, although some dialects of SQL accept them.
    if (
      hasCqlExtension(parsed.file.path) &&
      syntaxError.wanted === 'value' &&
      text[span.start + syntaxError.start] === '"'
    )
      return true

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
    const first = rejection ?? rejectLevel(text, session, version)
    if (first) rejected.push({ ...first, span: createSpan(file, start, end), findTable })
  }
  if (results) getRecentResults(tables).set(cacheKey, results, file.text.length)
  return rejected
}

/** Checks a statement against the level that cqlsh's CONSISTENCY has set: ANY only writes, and SERIAL only reads. */
function rejectLevel(text: string, { level }: ScriptSession, { series }: CassandraVersion): QueryRejection | undefined {
  if (level !== 'ANY' && level !== 'SERIAL' && level !== 'LOCAL_SERIAL') return undefined
  const { query, error } = parseCqlQuery(text, series) ?? {}
  if (!query || error) return undefined

  const isRejected = level === 'ANY' ? query.kind === 'select' : query.kind !== 'select'
  if (!isRejected) return undefined
  const kind = level === 'ANY' ? 'read-at-any' : 'write-at-serial'
  return { query, syntaxError: undefined, errors: [{ kind, start: query.verb.start, end: query.verb.end }] }
}

const copyPattern = /^(copy\s{1,99}([\w."]{1,200})\s{0,99}\()([\w\s,"]{1,9999})\)/i

/** cqlsh names the columns of a COPY in the queries that it sends, so they are checked as those of a SELECT. */
function checkCopies(script: ParsedCql, version: CassandraVersion, tables: TableCatalog): readonly RejectedQuery[] {
  let keyspace: string | undefined
  return script.statements.flatMap(statement => {
    const { kind, span } = statement
    if (statement.kind === 'use') keyspace = statement.name?.placeholder ? undefined : statement.name?.text
    const [, head, table, columns] = (kind === 'cqlsh' && copyPattern.exec(getSpanText(span))) || []
    if (head === undefined || classifySchemaScript(script) === 'rollback') return []
    const findTable = createTableLookup(tables, { keyspace, path: span.file.path, offset: span.start })
    const rejection = findQueryRejection(`${'SELECT'.padEnd(head.length)}${columns} FROM ${table}`, version, findTable)
    return rejection?.errors[0]?.kind === 'unknown-column' ? { ...rejection, span } : []
  })
}
