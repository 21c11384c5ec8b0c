/** Foretell's answers to the questions that Cassandra's own jars are asked (tasks/conformance-cql.mjs). */
import type { VersionSeries } from '../../../server/src/core/catalog/releases/release-lines.ts'
import type { CqlTableStatement } from '../../../server/src/core/syntax/cql/file.ts'
import { parseCql } from '../../../server/src/core/syntax/cql/parser.ts'
import { validateCqlText } from '../../../server/src/core/validation/cql/grammar/statement.ts'
import { validateTableStatement } from '../../../server/src/core/validation/cql/table-statement.ts'

/** Whether the parser of a release takes a statement; undefined when it is not judged. */
export function acceptsSyntax(statement: string, series: VersionSeries): boolean | undefined {
  return validateCqlText(statement, series).accepted
}

/** Whether a release takes the options of a CREATE TABLE, which its parser takes, too. */
export function acceptsTableOptions(statement: string, series: VersionSeries): boolean {
  const table = parseCql({ path: 'a.cql', text: statement }).statements[0] as CqlTableStatement
  return acceptsSyntax(statement, series) !== false && validateTableStatement(table, series).length === 0
}
