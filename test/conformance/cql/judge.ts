/** Foretell's answers to the questions that Cassandra's own jars are asked (tasks/conformance-cql.mjs). */
import type { ReleaseLine } from '../../../server/src/core/catalog/releases/release-lines.ts'
import type { CqlTableStatement } from '../../../server/src/core/syntax/cql/file.ts'
import { parseCql } from '../../../server/src/core/syntax/cql/parser.ts'
import { judgeCqlText } from '../../../server/src/core/validation/cql/grammar/statement.ts'
import { judgeTableStatement } from '../../../server/src/core/validation/cql/table-statement.ts'

/** Whether the parser of a release takes a statement; undefined when it is not judged. */
export function takesSyntax(statement: string, line: ReleaseLine): boolean | undefined {
  return judgeCqlText(statement, line).accepted
}

/** Whether a release takes the options of a CREATE TABLE, which its parser takes, too. */
export function takesTableOptions(statement: string, line: ReleaseLine): boolean {
  const table = parseCql({ path: 'a.cql', text: statement }).statements[0] as CqlTableStatement
  return takesSyntax(statement, line) !== false && judgeTableStatement(table, line).length === 0
}
