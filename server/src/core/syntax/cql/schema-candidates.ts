/**
 * Files that may hold a schema although their names do not say so: `.sql`, `.txt` and source code. A repository can
 * have a hundred thousand of them, so the tests here are cheap and come before any parsing.
 */
import { inputLimits } from '../../source/limits.ts'
import { detectProgrammingLanguage } from '../source-code/languages.ts'

/** Only this much of a candidate is searched. A schema is at the start of a dump, and no source file is longer. */
export const maxSchemaSearchLength = inputLimits.schemaSearchLength.max

export function isSqlOrText(path: string): boolean {
  const extension = path.slice(-4).toLowerCase()
  return extension === '.sql' || extension === '.txt'
}

export function hasSchemaCandidateExtension(path: string): boolean {
  return isSqlOrText(path) || detectProgrammingLanguage(path) !== undefined
}

const keyspaceStatementPattern = /(?:create|alter)\s{1,99}keyspace/i
const schemaKeywordPattern = /keyspace|gc_grace_seconds|clustering\s{1,99}order|default_time_to_live|compaction/i
const tableOptionPattern =
  /\b(?:with|and)\s{1,99}(?:(?:gc_grace_seconds|default_time_to_live)\s{0,99}=|compaction\s{0,99}=\s{0,99}\{|clustering\s{1,99}order\s{1,99}by\b)/i

/** Returns whether a text sets a table option that no SQL dialect has. */
export function hasCqlTableOption(text: string): boolean {
  return tableOptionPattern.test(text)
}

export function mentionsKeyspaceStatement(text: string): boolean {
  return keyspaceStatementPattern.test(text)
}

export function countKeyspaceStatements(text: string): number {
  return text.split(keyspaceStatementPattern).length - 1
}

const deletionPattern =
  /^[ \t]{0,99}(?:drop\s{1,99}(?:keyspace|table|materialized|index|type)|truncate|delete\s{1,99}from|alter\s{1,99}table)\b/im
/** A longer file with such statements is a dump of another database. */
const maxMigrationLength = 100_000

/** Returns whether a `.sql` file may remove data, with statements that look the same in CQL and in SQL. */
export function mayBeSqlMigration(path: string, text: string): boolean {
  return path.toLowerCase().endsWith('.sql') && text.length <= maxMigrationLength && deletionPattern.test(text)
}

/** Returns whether a candidate is worth parsing. */
export function mentionsCqlSchema(path: string, text: string): boolean {
  const prefix = text.slice(0, maxSchemaSearchLength)
  if (!isSqlOrText(path)) return keyspaceStatementPattern.test(prefix)
  if (mayBeSqlMigration(path, text)) return true
  return schemaKeywordPattern.test(prefix) && (keyspaceStatementPattern.test(prefix) || tableOptionPattern.test(prefix))
}
