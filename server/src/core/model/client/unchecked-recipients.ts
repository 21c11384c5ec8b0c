/** Which database is meant by text that no rule checks, but that navigation and rename must still understand. */

import { memoize } from '../../cache/memoize.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { listCreatedTables } from '../../syntax/table-users.ts'
import {
  findStatementRecipient,
  hasSqlDatabase,
  isOnlyForSql,
  isSqlScript,
  type Recipient,
} from '../joins/query-recipients.ts'
import { findSchemaRecipient } from '../keyspace/program-tables.ts'
import type { TableCatalog } from '../keyspace/table-catalog.ts'

/** For a statement in source code, such as USE or DROP TABLE. */
export function isSentToCassandra(statement: CodeStatement, { signs }: TableCatalog): boolean {
  const recipient: Recipient =
    statement.form === 'schema' ? findSchemaRecipient(statement, signs) : findStatementRecipient(statement, [], signs)
  return recipient === 'cassandra' || recipient === 'probable'
}

const listSqlScriptTables = memoize((files: ReadonlyMap<string, ParsedFile>) =>
  [...files.values()].filter(isSqlScript).flatMap(({ file }) => listCreatedTables(file)),
)

/** For the name of a Cassandra table in any file. An SQL database may have a schema and a table of the same names. */
export function findTableRecipient(
  parsed: ParsedFile,
  table: string,
  files: ReadonlyMap<string, ParsedFile>,
  { signs }: TableCatalog,
): Extract<Recipient, 'unopposed' | 'undecided' | 'sql'> {
  if (isOnlyForSql(parsed.file)) return 'sql'
  if (isSqlScript(parsed)) return listSqlScriptTables(files).includes(table.toLowerCase()) ? 'sql' : 'undecided'
  return hasSqlDatabase(signs) ? 'undecided' : 'unopposed'
}
