/** The places at which an application's code uses a table, so that they can be tried on another schema. */

import { lazy, memoize, memoizeByKey } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { findMappedEntities, type MappedEntity } from '../../syntax/source-code/entities.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import type { QueryTable, TableLookup } from '../../validation/cql/query/query-table.ts'
import type { Model } from '../build-model.ts'
import type { FileSubject } from '../file-subject.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import { getTableCatalog, type TableSources } from '../keyspace/table-catalog.ts'
import { getQueryKeyspace, type QueryPosition, resolveNamedTable } from '../keyspace/table-lookup.ts'
import { findColumn, listEntityTables, listMissingColumns } from './checked-entities.ts'
import {
  type CheckedStatement,
  checkStatements,
  findFileKeyspace,
  mayBeMigration,
  mayUseTables,
  recheckStatement,
} from './checked-statements.ts'
import { listProperties } from './derived-queries.ts'

export type CodeRevision = TableSources & Pick<Model, 'getFallbackVersion'>

/** A query, a statement of a batch, or a mapped entity. */
export interface TableUse {
  readonly span: Span
  readonly table: string
  readonly position: QueryPosition
  /** The columns that it names. An entity has a field for each, and a query has only its own place. */
  readonly columns: ReadonlyMap<string, Span>
  /** Cassandra rejects it in its own revision, and a finding says so. */
  readonly isRejected: boolean
  /** Checks whether Cassandra would reject it with each of these definitions of its table. */
  readonly failsWith: (definitions: readonly QueryTable[]) => boolean
}

type Subject = Pick<FileSubject, 'parsed' | 'version' | 'tables'>

/** Tests, examples and migrations that are written in code are no part of a running application. */
const getSubject = memoizeByKey((revision: CodeRevision, path: string): Subject | undefined => {
  const { getPurpose, getFallbackVersion } = revision
  const parsed = revision.parsed.get(path)
  if (!parsed || !mayUseTables(parsed.file, getPurpose) || getPurpose(path) !== 'real') return undefined
  if (mayBeMigration(parsed.file)) return undefined
  return { parsed, version: getFallbackVersion(path), tables: getTableCatalog(revision) }
})

const listQueries = (subject: Subject): readonly CheckedStatement[] =>
  checkStatements(subject).filter(({ uncheckedBecause }) => uncheckedBecause !== 'undecided-recipient')

export const listTableUses = memoize((revision: CodeRevision): readonly TableUse[] => {
  const subjects = [...revision.parsed.keys()].flatMap(path => getSubject(revision, path) ?? [])
  const isStored = createStorageTest(subjects.map(({ parsed }) => parsed.file))

  return subjects.flatMap(subject => [
    ...listQueries(subject).flatMap(query => listQueryUses(query, subject)),
    ...findMappedEntities(subject.parsed.file)
      .filter(isStored)
      .flatMap(entity => createEntityUse(entity, subject) ?? []),
  ])
})

/** Lists the definitions that a revision has for the table of a use. */
export function listDefinitions({ table, position }: TableUse, revision: CodeRevision): readonly QueryTable[] {
  const { definitions, operations } = resolveNamedTable(getTableCatalog(revision), table, position)

  // A running cluster follows the migrations. A script with the whole schema is for new ones, and may be out of date.
  const isMigrated = operations.some(
    ({ verb, name, script }) => verb === 'create' && name.value === table && isNumberedScript(script.file.path),
  )
  return isMigrated ? definitions.filter(({ span }) => isNumberedScript(span.file.path)) : definitions
}

/** Returns a text that is equal for two versions of a file with the same queries and entities. */
export function summarizeTableUses(revision: CodeRevision, path: string): string {
  const subject = getSubject(revision, path)
  if (!subject) return ''

  // The query of a method such as `findByEmail` follows from its name.
  const queries = listQueries(subject).map(({ statement, text }) =>
    statement.string ? text.trim().split(/\s+/).join(' ') : getSpanText(statement.span),
  )
  const entities = findMappedEntities(subject.parsed.file).map(({ keyspace, table, fields }) =>
    JSON.stringify([keyspace, table?.name, fields.map(({ column, type }) => `${column?.value} ${type}`).sort()]),
  )
  return [...queries, ...entities].sort().join('\n')
}

function listQueryUses(checked: CheckedStatement, subject: Subject): readonly TableUse[] {
  const { span } = checked.statement
  const query = parseCqlQuery(checked.text, subject.version.series)?.query
  const filePosition = { keyspace: findFileKeyspace(span.file), codePath: span.file.path }

  return (query ? listSingleQueries(query) : []).flatMap(({ table, mentions }): TableUse | [] => {
    if (!table || table.name.kind === 'placeholder') return []
    const toLookup =
      (definition: QueryTable): TableLookup =>
      ({ name }) =>
        name.text === table.name.text ? definition : undefined
    return {
      span,
      table: table.name.text,
      position: { ...filePosition, keyspace: getQueryKeyspace(table, filePosition) },
      columns: new Map(mentions.map(({ name }) => [name.text, span])),
      isRejected: checked.rejection !== undefined,
      failsWith: definitions => recheckStatement(checked, subject, definitions.map(toLookup)).length > 0,
    }
  })
}

function createEntityUse(entity: MappedEntity, subject: Subject): TableUse | undefined {
  const tables = subject.tables!
  const variants = listEntityTables(entity, tables)
  if (!variants[0]) return undefined

  const columns = new Map(
    listProperties(entity, tables, entity.path).flatMap(field =>
      variants
        .flatMap(variant => findColumn(variant, field, tables.mapping) ?? [])
        .map(({ name }) => [name, field.column!.span] as const),
    ),
  )
  return {
    span: entity.span,
    table: variants[0].name,
    position: { keyspace: entity.keyspace?.toLowerCase(), codePath: entity.path },
    columns,
    isRejected: listMissingColumns(subject).some(missing => missing.entity === entity),
    failsWith: definitions => definitions.every(table => [...columns.keys()].some(name => !table.columns.has(name))),
  }
}

/**
 * A class is often deleted together with its table, long after its last query. So an entity counts only if a
 * repository has it, or another file that uses the driver names it.
 */
function createStorageTest(files: readonly SourceFile[]): (entity: MappedEntity) => boolean {
  const getDriverUsers = lazy(() =>
    files.filter(file => findDriverUse(file)?.isIndirect !== true && findDriverUse(file)),
  )
  return ({ className, path }) =>
    files.some(file => listRepositoryClasses(file).includes(className)) ||
    getDriverUsers().some(file => file.path !== path && listWords(file).has(className))
}

const listWords = memoize(({ text }: SourceFile): ReadonlySet<string> => new Set(text.split(/\W/)))

const listRepositoryClasses = memoize(({ text }: SourceFile): readonly string[] =>
  [...text.matchAll(/Repository ?[<[](\w{1,99})/g)].map(([, name]) => name!),
)
