/** Checks the queries in a source file against their tables, and counts those that cannot be checked. */

import { memoize } from '../../cache/memoize.ts'
import type { QueryErrorKind } from '../../catalog/cql-query-errors.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { containsControlStructure } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import { toStoredName } from '../../syntax/cql/name-parser.ts'
import type { CqlTableName } from '../../syntax/cql/query-tree.ts'
import { type CqlQuery, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { type CodeStatement, findCodeStatements, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { type DerivedMethod, findDerivedMethods } from '../../syntax/source-code/repositories.ts'
import {
  findIntendedKeyword,
  hasOtherProductSyntax,
  type ParsedQuery,
  parseCqlQuery,
} from '../../validation/cql/grammar/parse-query.ts'
import type { QueryError } from '../../validation/cql/query/query-error.ts'
import type { TableLookup } from '../../validation/cql/query/query-table.ts'
import { findQueryRejection, type QueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { FileSubject } from '../file-subject.ts'
import { isApplicationFile, type PurposeLookup } from '../joins/file-purpose.ts'
import { findStatementRecipient, hasSqlDatabase, isOnlyForSql, type Recipient } from '../joins/query-recipients.ts'
import type { MisspelledName } from '../keyspace/misspelled-names.ts'
import { findMisspelledQueryNames } from '../keyspace/misspelled-names.ts'
import { indexTableCatalog, type TableCatalog } from '../keyspace/table-catalog.ts'
import { createVariantLookups, type QueryPosition, type ResolvedTable, resolveTable } from '../keyspace/table-lookup.ts'
import { type CallMismatch, listCallMismatches } from './checked-calls.ts'
import { listEntityTables } from './checked-entities.ts'
import { findEntityClass, translateMethod } from './derived-queries.ts'
import { classifySyntaxError, hasAttachedField, hasMainClause, isProse } from './statement-gaps.ts'
import { getStatementText } from './statement-text.ts'

export type UncheckedReason =
  | 'undecided-recipient'
  | 'computed-table'
  | 'missing-table'
  | 'uncertain-table'
  | 'incomplete'
  | 'other-product'
  | 'old-migration'
  | 'untranslated-method'

export interface CheckedStatement {
  readonly statement: CodeStatement
  /** The CQL, which the offsets of the errors refer to. */
  readonly text: string
  /** Set if its table, its recipient or a part of its text is unknown, and no error was found in the rest. */
  readonly uncheckedBecause?: UncheckedReason | undefined
  readonly rejection?: QueryRejection | undefined
  readonly mismatches?: readonly CallMismatch[]
  readonly typos?: readonly MisspelledName[]
}

export interface QueryCount {
  readonly found: number
  readonly checked: number
  /** The source files in which a query or a schema statement was checked. */
  readonly paths: readonly string[]
  readonly unchecked: readonly { readonly span: Span; readonly reason: UncheckedReason }[]
}

type Subject = Pick<FileSubject, 'parsed' | 'version' | 'tables'>

export const mayUseTables = (file: SourceFile, getPurpose: PurposeLookup): boolean =>
  detectProgrammingLanguage(file.path) !== undefined && !isOnlyForSql(file) && isApplicationFile(file, getPurpose)

/** A migration that is written in code runs once, and before the later ones. */
export const mayBeMigration = ({ path }: SourceFile): boolean => /migrat|upgrade/i.test(path)

/** A misspelled FROM or INTO hides the table. */
function correctKeyword(text: string, { query, error }: ParsedQuery, series: VersionSeries): CqlQuery {
  const keyword = error && findIntendedKeyword(text, error)
  if (!keyword) return query
  return parseCqlQuery(text.slice(0, error.start) + keyword + text.slice(error.end), series)?.query ?? query
}

export function findFileKeyspace(file: SourceFile): string | undefined {
  const values = findDriverUse(file)?.values ?? []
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

type Outcome = Pick<CheckedStatement, 'rejection' | 'uncheckedBecause'>

/**
 * If the scripts define a table in several ways, an error counts only if each definition gives it. A query whose
 * errors are all left out is not checked.
 */
function findCommonRejection(
  text: string,
  { version }: Subject,
  lookups: readonly TableLookup[],
  { isComplete, hasGap }: { readonly isComplete: boolean; readonly hasGap: boolean },
): Outcome {
  const all = lookups.map(lookup => findQueryRejection(text, version, lookup, hasGap ? 'skip' : 'report'))
  const first = all.includes(undefined) ? undefined : all[0]
  if (!first || first.syntaxError) return { rejection: first }
  const common = first.errors.filter(({ kind, start }) =>
    all.every(other => other?.errors.some(error => error.kind === kind && error.start === start)),
  )
  // The last word of an unfinished query may be only the start of a name.
  const errors = common.filter(
    ({ kind, end }) =>
      isComplete ||
      (end < text.length && (lastingErrors.has(kind) || (kind === 'missing-key' && first.query.kind === 'insert'))),
  )
  if (errors.length > 0) return { rejection: { ...first, errors } }
  return { uncheckedBecause: common.length > 0 ? 'incomplete' : 'uncertain-table' }
}

/** Checks that no file shows text being added to a query. */
const isNeverExtended = ({ extension, isWhole, driverCalls = [] }: CodeStatement, { signs }: TableCatalog): boolean =>
  (isWhole && driverCalls.length > 0) ||
  (extension?.isExtended === false && !extension.names.some(name => signs.extendingNames.includes(name)))

/** Lists the errors that a query would have with other definitions of its tables, such as those after a migration. */
export function recheckStatement(
  { statement, text }: CheckedStatement,
  subject: Subject,
  lookups: readonly TableLookup[],
): readonly QueryError[] {
  const isComplete = !statement.string || isNeverExtended(statement, subject.tables!)
  return findCommonRejection(text, subject, lookups, { isComplete, hasGap: true }).rejection?.errors ?? []
}

interface JoinedQuery {
  readonly text: string
  readonly result: ParsedQuery
  readonly names: readonly CqlTableName[]
  readonly position: QueryPosition
  readonly recipient: Recipient
  readonly isWhole: boolean
  /** It may go to a function of the application, but nothing shows that text is added. */
  readonly isComplete: boolean
  /** Set if one of its tables is not fully known. */
  readonly tableDoubt: UncheckedReason | undefined
}

function findTableDoubt(
  names: readonly CqlTableName[],
  resolved: readonly ResolvedTable[],
): UncheckedReason | undefined {
  if (names.length === 0 || names.some(({ name }) => name.kind === 'placeholder')) return 'computed-table'
  if (resolved.every(({ variants }) => variants.length > 0)) return undefined
  return resolved.every(({ definitions }) => definitions.length > 0) ? 'uncertain-table' : 'missing-table'
}

/** Returns undefined for a string that is no query, or that is not for Cassandra as far as the files show. */
function checkStatement(statement: CodeStatement, subject: Subject, keyspace?: string): CheckedStatement | undefined {
  const { parsed, version, tables } = subject
  const isSkipped = statement.recipient.kind === 'sql' || statement.form === 'truncate'
  const text = isSkipped ? undefined : getStatementText(statement)?.text
  const result = text === undefined ? undefined : parseCqlQuery(text, version.series)
  if (text === undefined || !result) return undefined

  const names = listSingleQueries(correctKeyword(text, result, version.series)).flatMap(({ table }) => table ?? [])
  const recipient = findStatementRecipient(
    statement,
    names.map(({ name }) => name.text),
    tables!.signs,
  )

  // A function of the application's own may be called `query` too.
  const isWhole = statement.isWhole && recipient !== 'unopposed'
  if (!isWhole && isProse(text, result.query)) return undefined

  // A string without a known table needs other signs of being a query for Cassandra. "Update failed, id=1" has none:
  // its verb is not in capitals, and it has no SET.
  const position = { keyspace, codePath: parsed.file.path }
  const resolved = names.map(name => resolveTable(tables!, name, position))
  const isDefined = resolved.some(({ definitions, variants }) => definitions.length + variants.length > 0)
  if (!isDefined && (recipient === 'unopposed' || (recipient === 'undecided' && !statement.isBesideDriver)))
    return undefined
  if (
    !isDefined &&
    !isWhole &&
    !hasMainClause(result.query) &&
    /[a-z]/.test(text.slice(result.query.verb.start, result.query.verb.end))
  )
    return undefined

  if (recipient === 'undecided') return { statement, text, uncheckedBecause: 'undecided-recipient' }
  if (mayBeMigration(parsed.file) && resolved.some(({ variants }) => variants[0]?.droppedAt))
    return { statement, text, uncheckedBecause: 'old-migration' }

  const tableDoubt = findTableDoubt(names, resolved)
  const typos = tableDoubt ? findMisspelledQueryNames(text, tables!, version.series, keyspace) : []
  const isComplete = isNeverExtended(statement, tables!)
  const query = { text, result, names, position, recipient, isWhole, isComplete, tableDoubt }
  return {
    statement,
    text,
    // The last word of an unfinished query may be only the start of a name.
    typos: typos.filter(({ end }) => isComplete || end < text.length),
    ...addMismatches(checkQuery(query, subject), statement, query, tables!),
  }
}

/** A query that Cassandra rejects gets no second finding for its call. */
function addMismatches(
  outcome: Outcome,
  statement: CodeStatement,
  query: JoinedQuery,
  tables: TableCatalog,
): Outcome & Pick<CheckedStatement, 'mismatches'> {
  const { result, names, position, recipient, isComplete } = query
  if (outcome.rejection || recipient === 'unopposed' || !isComplete) return outcome
  const isKnown = names[0] && indexTableCatalog(tables).looseColumns.size === 0
  const mismatches = listCallMismatches(
    statement,
    result.query,
    isKnown ? resolveTable(tables, names[0]!, position).variants : [],
  )
  return mismatches.length > 0 ? { mismatches } : outcome
}

function checkQuery(query: JoinedQuery, subject: Subject): Outcome {
  const { text, result, names, position, recipient, tableDoubt } = query
  const tables = subject.tables!
  if (hasOtherProductSyntax(text)) return { uncheckedBecause: 'other-product' }

  // Where the query is only guessed to be for Cassandra, a syntax error may be valid SQL.
  const isWhole = query.isWhole && !hasAttachedField(text)
  const isGuess = recipient === 'unopposed' || (recipient === 'probable' && tableDoubt !== undefined)
  const mayBeSql = isGuess && (hasSqlDatabase(tables.signs) || (tableDoubt !== undefined && !isWhole))
  const error = result.error && classifySyntaxError(text, result.error, { isWhole, mayBeSql })
  if (error === 'doubtful' || containsControlStructure(text)) return { uncheckedBecause: tableDoubt ?? 'incomplete' }

  // If the table is in doubt, the query is checked without one. Otherwise each of its definitions is tried.
  const lookups = tableDoubt ? [() => undefined] : createVariantLookups(tables, names, position)
  const isComplete = query.isComplete && !hasAttachedField(text) && !mayBeSql && (isWhole || !text.endsWith('_'))
  const { rejection, uncheckedBecause } = findCommonRejection(text, subject, lookups, {
    isComplete,
    hasGap: error === 'gap',
  })

  if (!rejection) return { uncheckedBecause: tableDoubt ?? uncheckedBecause ?? (error && 'incomplete') }
  return omitExplainedErrors(rejection, tables, subject.parsed.file)
}

/** A program may add a column to a table whose name it computes, and may read a column before it drops it. */
function omitExplainedErrors(rejection: QueryRejection, tables: TableCatalog, { path }: SourceFile): Outcome {
  const { looseColumns, programOperations } = indexTableCatalog(tables)
  const dropped = programOperations.flatMap(({ script, droppedColumns }) =>
    script.file.path === path ? droppedColumns.map(({ value }) => value) : [],
  )
  const isLoose = (name = '') => looseColumns.has(name) || dropped.includes(name)
  const usesLoose = listSingleQueries(rejection.query).some(({ mentions }) =>
    mentions.some(({ name }) => isLoose(name.text)),
  )
  if (rejection.syntaxError || !usesLoose) return { rejection }
  const errors = rejection.errors.filter(
    ({ kind, name }) => kind === 'value-count' || (kind === 'unknown-column' && !isLoose(name)),
  )
  return errors.length > 0 ? { rejection: { ...rejection, errors } } : { uncheckedBecause: 'uncertain-table' }
}

function checkDerivedMethod(method: DerivedMethod, subject: Subject): CheckedStatement | undefined {
  const { span, entityClass, isForCassandra } = method
  const tables = subject.tables!
  const entity = findEntityClass(tables, entityClass, span.file.path)
  if (!entity && !isForCassandra) return undefined
  const statement: CodeStatement = {
    span,
    levels: [],
    isWhole: true,
    isBesideDriver: true,
    recipient: { kind: 'cassandra' },
  }
  const variants = entity && !tables.mapping.createsTables ? listEntityTables(entity, tables) : []
  const text = variants[0] && translateMethod(method, entity!, variants[0], tables)
  if (!text) return { statement, text: '', uncheckedBecause: 'untranslated-method' }
  const outcome = findCommonRejection(
    text,
    subject,
    variants.map(table => () => table),
    { isComplete: true, hasGap: false },
  )
  return {
    statement,
    text,
    ...(outcome.rejection ? omitExplainedErrors(outcome.rejection, tables, span.file) : outcome),
  }
}

/** Lists the queries of a source file that are for Cassandra, or may be. */
export const checkStatements = (subject: Subject): readonly CheckedStatement[] =>
  subject.tables && subject.parsed.kind !== 'cql' ? checkFile(subject) : []

const checkFile = memoize((subject: Subject): readonly CheckedStatement[] => {
  const { file } = subject.parsed
  const keyspace = findFileKeyspace(file)
  return [
    ...findCodeStatements(file).statements.flatMap(statement => checkStatement(statement, subject, keyspace) ?? []),
    ...findDerivedMethods(file).flatMap(method => checkDerivedMethod(method, subject) ?? []),
  ]
})

/** Lists the setters in an application's file whose result is thrown away, each with the variable of its statement. */
export const listLostSettings = ({ parsed, tables }: Subject): readonly Located<string>[] =>
  (tables && findDriverUse(parsed.file)?.discardedSetters) ?? []

export function countQueries(subjects: readonly FileSubject[]): QueryCount {
  const statements = subjects.flatMap(checkStatements)
  const unchecked = statements.flatMap(({ statement: { span }, uncheckedBecause: reason }) =>
    reason ? { span, reason } : [],
  )
  const paths = subjects
    .filter(
      subject =>
        checkStatements(subject).length > 0 ||
        (subject.tables && findDriverUse(subject.parsed.file)?.schemaStatements?.length),
    )
    .map(({ parsed }) => parsed.file.path)
  return { found: statements.length, checked: statements.length - unchecked.length, paths, unchecked }
}
