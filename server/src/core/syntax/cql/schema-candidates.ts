/**
 * Files that may hold a schema although their names do not say so: `.sql`, `.txt` and source code. A repository can
 * have a hundred thousand of them, so the tests here are cheap and come before any parsing.
 */
import { baseName } from '../../source/source-file.ts'
import { detectProgrammingLanguage } from '../source-code/languages.ts'

export function isSqlOrText(path: string): boolean {
  const extension = path.slice(-4).toLowerCase()
  return extension === '.sql' || extension === '.txt'
}

/** The statements in their prose are examples, as in Cassandra's own NEWS.txt. */
export const isReleaseNotes = (path: string): boolean =>
  /^(?:news|changes|change[-_ ]?log|history|releases?(?:[-_ ]?notes)?|upgrading|what[-_]?s[-_]?new)(?:[-_. ]v?\d[\w.-]{0,20})?\.txt$/i.test(
    baseName(path),
  )

export function hasSchemaCandidateExtension(path: string): boolean {
  return isSqlOrText(path) || detectProgrammingLanguage(path) !== undefined
}

const keyspaceStatementPattern = /(?:create|alter)\s+keyspace/i
const schemaKeywordPattern = /keyspace|gc_grace_seconds|clustering\s+order|default_time_to_live|compaction/i
const tableOptionPattern =
  /\b(?:with|and)\s+(?:(?:gc_grace_seconds|default_time_to_live)\s*=|compaction\s*=\s*\{|clustering\s+order\s+by\b)/i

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

const dumpHeaderPattern =
  /^(?:(?:--|\/\*M?!.*)\r?\n)?(?:-- (?:PostgreSQL database (?:cluster )?|MySQL |MariaDB |phpMyAdmin SQL )dump|PRAGMA )/i

/** Returns whether a text starts as a dump of PostgreSQL, MySQL, MariaDB or SQLite does. Its rows may say anything. */
export function isOtherDatabaseDump(text: string): boolean {
  return dumpHeaderPattern.test(text)
}

const deletionPattern =
  /(?:^|;)[ \t]*(?:drop\s+(?:keyspace|table|columnfamily|materialized|index|type)|truncate|delete\s+from|alter\s+table)\b/im

/** Returns whether a `.sql` file may remove data, with statements that look the same in CQL and in SQL. */
export function mayBeSqlMigration(path: string, text: string): boolean {
  return path.toLowerCase().endsWith('.sql') && !isOtherDatabaseDump(text) && deletionPattern.test(text)
}

/** Such a file may be a migration for Cassandra, which only the other files of its folder can show. */
export const isNumberedSql = (path: string): boolean => /^v?\d.{0,255}\.sql$/i.test(baseName(path))

/** Returns whether a candidate is worth parsing. */
export function mentionsCqlSchema(path: string, text: string): boolean {
  if (!isSqlOrText(path)) return keyspaceStatementPattern.test(text)
  if (isOtherDatabaseDump(text)) return false
  if (mayBeSqlMigration(path, text)) return true
  return schemaKeywordPattern.test(text) && (keyspaceStatementPattern.test(text) || tableOptionPattern.test(text))
}
