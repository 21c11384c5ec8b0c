/**
 * Recognizes the output of DESCRIBE FULL SCHEMA by the internal keyspaces that it lists. Plain DESCRIBE SCHEMA omits
 * them, so its output is treated like any other script.
 */
import { systemKeyspaces } from '../../catalog/cql-replication.ts'
import { type CqlKeyspaceStatement, type CqlStatement, isTableStatement } from './syntax-tree.ts'

const otherInternalKeyspacePattern =
  /^(?:system_(?:distributed_everywhere|replicated_keys|backups|accord\w*)|dse_\w+|dsefs|cfs|cfs_archive|solr_admin|OpsCenter|HiveMetaStore)$/

/** Returns whether Cassandra, DataStax Enterprise or ScyllaDB creates the keyspace itself. */
export function isInternalKeyspace(name: string): boolean {
  return Object.hasOwn(systemKeyspaces, name) || otherInternalKeyspacePattern.test(name)
}

export function isFullSchemaDump(statements: readonly CqlStatement[]): boolean {
  const described = statements.filter(isDescribedInternalKeyspace)
  const [first] = described
  if (!first || described.length > 1) return first !== undefined
  // A single `CREATE KEYSPACE system_auth` is more likely a mistake in a script, unless its tables are there too.
  const hasTables = statements.some(
    statement => isTableStatement(statement) && statement.keyspace?.text === first.name?.text,
  )
  return hasTables || /(?:Local|Everywhere)Strategy/.test(first.span.file.text.slice(first.span.start, first.span.end))
}

/** DESCRIBE always prints `durable_writes`, and never IF NOT EXISTS. */
function isDescribedInternalKeyspace(statement: CqlStatement): statement is CqlKeyspaceStatement {
  return (
    statement.kind === 'create-keyspace' &&
    !statement.conditional &&
    isInternalKeyspace(statement.name?.text ?? '') &&
    statement.properties.some(({ name }) => name.value === 'durable_writes')
  )
}
