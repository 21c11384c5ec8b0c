/** Checks the queries in a source file. Most query strings are SQL for another database, so any doubt skips one. */
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type CqlQuery, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { type CodeStatement, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { classifySourceCodeFile } from '../../syntax/source-code/source-role.ts'
import { findIntendedKeyword, parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import { findQueryRejection, type QueryRejection } from '../../validation/cql/query/validate-query.ts'
import type { FileSubject } from '../file-subject.ts'
import { createTableLookup } from '../keyspace/table-lookup.ts'
import { toStoredName } from './driver-settings.ts'
import { getStatementText } from './statement-text.ts'

export interface RejectedStatement extends QueryRejection {
  readonly statement: CodeStatement
  /** The CQL, which the offsets of the errors refer to. */
  readonly text: string
}

/** `base` is the folder of the file's foretell.yaml. */
export const hasApplicationStatements = (file: SourceFile, base: string): boolean =>
  !!findDriverUse(file)?.statements.length && classifySourceCodeFile(file, base) === 'application'

/** A misspelled FROM or INTO hides the table. */
function correctKeyword(text: string, { query, syntaxError }: QueryRejection, series: VersionSeries): CqlQuery {
  const keyword = syntaxError && findIntendedKeyword(text, syntaxError)
  if (!keyword) return query
  return parseCqlQuery(text.slice(0, syntaxError.start) + keyword + text.slice(syntaxError.end), series)?.query ?? query
}

export function listRejectedStatements({
  parsed: { file },
  version,
  tables,
}: Pick<FileSubject, 'parsed' | 'version' | 'tables'>): readonly RejectedStatement[] {
  const use = tables && findDriverUse(file)
  if (!use) return []
  const [named, second] = unique(
    use.values.flatMap(
      ({ setting, literal, variable }) => (setting === 'keyspace' && !variable && literal?.value) || [],
    ),
  )
  const findTable = createTableLookup(tables, { keyspace: named && !second ? toStoredName(named) : undefined })
  return use.statements.flatMap(statement => {
    if (!statement.isWhole || !statement.isBesideDriver || statement.mayBeSql) return []
    const { text } = getStatementText(statement)!
    const rejection = findQueryRejection(text, version, findTable)
    const parts = rejection ? listSingleQueries(correctKeyword(text, rejection, version.series)) : []
    return rejection && parts.length > 0 && parts.every(({ table }) => table && findTable(table))
      ? { ...rejection, statement, text }
      : []
  })
}
