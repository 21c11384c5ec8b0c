/** Which database is meant by text that no rule checks, but that navigation and rename must still understand. */

import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { findStatementRecipient, type Recipient } from '../joins/query-recipients.ts'
import { findSchemaRecipient } from '../keyspace/program-tables.ts'
import type { TableCatalog } from '../keyspace/table-catalog.ts'

/** For a statement in source code, such as USE or DROP TABLE. */
export function isSentToCassandra(statement: CodeStatement, { signs }: TableCatalog): boolean {
  const recipient: Recipient =
    statement.form === 'schema' ? findSchemaRecipient(statement, signs) : findStatementRecipient(statement, [], signs)
  return recipient === 'cassandra' || recipient === 'probable'
}
