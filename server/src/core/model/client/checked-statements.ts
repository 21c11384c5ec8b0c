/** Checks the queries in a source file against their tables, and counts those that cannot be checked. */

import { memoize } from '../../cache/memoize.ts'
import type { QueryErrorKind } from '../../catalog/cql-query-errors.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { containsControlStructure } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type CqlQuery, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { type CodeStatement, type DriverUse, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { classifySourceCodeFile } from '../../syntax/source-code/source-role.ts'
import {
  findIntendedKeyword,
  hasOtherProductSyntax,
  type ParsedQuery,
  parseCqlQuery,
} from '../../validation/cql/grammar/parse-query.ts'
import type { TableLookup } from '../../validation/cql/query/query-table.ts'
import { findQueryRejection, type QueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { FileSubject } from '../file-subject.ts'
import type { MisspelledName } from '../keyspace/misspelled-names.ts'
import { findMisspelledQueryNames } from '../keyspace/misspelled-names.ts'
import { createVariantLookups, resolveTable } from '../keyspace/table-lookup.ts'
import { isDriverModule } from './driver-modules.ts'
import { toStoredName } from './driver-settings.ts'
import { classifySyntaxError, hasAttachedField, isProse } from './statement-gaps.ts'
import { getStatementText } from './statement-text.ts'

export interface CheckedStatement {
  readonly statement: CodeStatement
  /** The CQL, which the offsets of the errors refer to. */
  readonly text: string
  /** False if its table, its recipient or a part of its text is unknown, and no error was found in the rest. */
  readonly isChecked: boolean
  readonly rejection?: QueryRejection | undefined
  readonly typos?: readonly MisspelledName[]
}

export interface QueryCount {
  readonly found: number
  readonly checked: number
}

type Subject = Pick<FileSubject, 'parsed' | 'version' | 'tables' | 'driverModules'>

/** `base` is the folder of the file's foretell.yaml. */
export const hasApplicationStatements = (file: SourceFile, base: string): boolean =>
  !!findDriverUse(file)?.statements.length && classifySourceCodeFile(file, base) === 'application'

/** A misspelled FROM or INTO hides the table. */
function correctKeyword(text: string, { query, error }: ParsedQuery, series: VersionSeries): CqlQuery {
  const keyword = error && findIntendedKeyword(text, error)
  if (!keyword) return query
  return parseCqlQuery(text.slice(0, error.start) + keyword + text.slice(error.end), series)?.query ?? query
}

export function findFileKeyspace({ values }: DriverUse): string | undefined {
  const [named, second] = unique(
    values.flatMap(({ setting, literal, variable }) => (setting === 'keyspace' && !variable && literal?.value) || []),
  )
  return named && !second ? toStoredName(named) : undefined
}

/** The errors that stay whatever is appended to a query. ALLOW FILTERING or one more restriction corrects others. */
const lastingErrors: ReadonlySet<QueryErrorKind> = new Set([
  'dropped-table',
  'unknown-column',
  'unknown-field',
  'repeated-column',
  'value-count',
  'wrong-type',
  'counter-set',
  'key-changed',
  'non-key-restriction',
  'view-write',
])

/** If the scripts define a table in several ways, an error counts only if each definition gives it. */
function findCommonRejection(
  text: string,
  { version }: Subject,
  lookups: readonly TableLookup[],
  { isWhole, hasGap }: { readonly isWhole: boolean; readonly hasGap: boolean },
): QueryRejection | undefined {
  const [first, ...others] = lookups.map(lookup =>
    findQueryRejection(text, version, lookup, hasGap ? 'skip' : 'report'),
  )
  if (!first || first.syntaxError) return first
  const errors = first.errors.filter(
    ({ kind, start }) =>
      (isWhole || lastingErrors.has(kind) || (kind === 'missing-key' && first.query.kind === 'insert')) &&
      others.every(other => other?.errors.some(error => error.kind === kind && error.start === start)),
  )
  // The last word of an unfinished query may be only the start of a name.
  const certain = errors.filter(({ end }) => isWhole || end < text.length)
  return certain.length > 0 ? { ...first, errors: certain } : undefined
}

/** Returns undefined for a string that is no query, or that is not for Cassandra as far as the files show. */
function checkStatement(statement: CodeStatement, subject: Subject, keyspace?: string): CheckedStatement | undefined {
  const { parsed, version, tables, driverModules = [] } = subject
  const { kind, modules = [] } = statement.recipient
  const text = kind === 'sql' || statement.form === 'truncate' ? undefined : getStatementText(statement)?.text
  const result = text === undefined ? undefined : parseCqlQuery(text, version.series)
  if (text === undefined || !result || (!statement.isWhole && isProse(text, result.query))) return undefined
  const unchecked = { statement, text, isChecked: false }
  const parts = listSingleQueries(correctKeyword(text, result, version.series))
  const names = parts.flatMap(({ table }) => table ?? [])
  const position = { keyspace, codePath: parsed.file.path }
  const resolved = names.map(name => resolveTable(tables!, name, position))
  if (kind !== 'cassandra' && !modules.some(module => isDriverModule(driverModules, parsed.file.path, module)))
    return statement.isBesideDriver || resolved.some(table => table.definitions.length > 0) ? unchecked : undefined
  const isKnown = parts.length > 0 && resolved.filter(table => table.variants.length > 0).length === parts.length
  // A migration that is written in code runs before the later ones.
  const isOutdated = /migrat|upgrade/i.test(parsed.file.path) && resolved.some(({ variants }) => variants[0]?.droppedAt)
  if (!isKnown) {
    const typos = findMisspelledQueryNames(text, tables!, version.series, keyspace)
    // The last word of an unfinished query may be only the start of a name.
    return { ...unchecked, typos: typos.filter(({ end }) => statement.isWhole || end < text.length) }
  }
  if (isOutdated || hasOtherProductSyntax(text) || containsControlStructure(text)) return unchecked
  const isWhole = statement.isWhole && !hasAttachedField(text)
  const error = result.error && classifySyntaxError(text, result.error, isWhole)
  if (error === 'doubtful') return unchecked
  const lookups = createVariantLookups(tables!, names, position)
  const rejection = findCommonRejection(text, subject, lookups, { isWhole, hasGap: error === 'gap' })
  return { statement, text, isChecked: error !== 'gap' || rejection !== undefined, rejection }
}

/** Lists the queries of a source file that are for Cassandra, or may be. */
export const checkStatements = (subject: Subject): readonly CheckedStatement[] =>
  subject.tables && findDriverUse(subject.parsed.file) ? checkFile(subject) : []

const checkFile = memoize((subject: Subject): readonly CheckedStatement[] => {
  const use = findDriverUse(subject.parsed.file)!
  const keyspace = findFileKeyspace(use)
  return use.statements.flatMap(statement => checkStatement(statement, subject, keyspace) ?? [])
})

export function countQueries(subjects: readonly FileSubject[]): QueryCount {
  const statements = subjects.flatMap(checkStatements)
  return { found: statements.length, checked: statements.filter(({ isChecked }) => isChecked).length }
}
