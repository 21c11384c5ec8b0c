/**
 * Finds the files that matter only because of the tables that others create: code that sends its queries through a
 * function of its own, and whatever shows that an SQL database has a table too. Most repositories have many files with
 * SQL, so hosts search for these in a second pass, and only if the first one found tables for Cassandra.
 */

import { memoize } from '../cache/memoize.ts'
import { unique } from '../collections/lists.ts'
import type { SourceFile } from '../source/source-file.ts'
import { hasCqlTableOption, hasSchemaCandidateExtension, isSqlOrText } from './cql/schema-candidates.ts'
import { hasCqlExtension } from './cql/script-mentions.ts'
import { detectProgrammingLanguage } from './source-code/languages.ts'
import { importsSqlLibrary } from './source-code/query-recipient.ts'
import { isMinified, isVendored } from './source-code/source-role.ts'

const creationPattern = /\bcreate\s{1,9}(?:table|columnfamily|materialized view)\s{1,9}(?:if not exists\s)?/gi
/** Also `__tablename__ = "users"` and `@Table(name = "users")`. */
const mentionPattern =
  /\b(?:from|into|update|table(?: if not exists)?|__tablename__|db_table|tableName|entity)\b(?:\(name\b)?/gi
const maxNameDistance = 200

/** Reads `users` from ` shop.users (` and from `" + keyspace + ".users`. */
function readTableName(text: string): string | undefined {
  const name = text
    .trimStart()
    .replace(/^["'] ?\+ ?[\w.()]{1,60} ?\+ ?["']/, '')
    .replace(/^[=:]\s/, '')
    .split(/[\s;,]/, 1)[0]!
  const parts = name.replace(/^\(/, '').split('(', 1)[0]!.split('.')
  return /\w+/.exec(parts.at(-1)!)?.[0].toLowerCase()
}

const listNames = (text: string, pattern: RegExp): readonly string[] =>
  unique(
    [...text.matchAll(pattern)].flatMap(
      ({ index, 0: { length } }) => readTableName(text.slice(index + length, index + length + maxNameDistance)) ?? [],
    ),
  )

/** Like the other functions, this is a text search that gives names in lowercase. */
export const listCreatedTables = memoize(({ text }: SourceFile) => listNames(text, creationPattern))

export const listMentionedTables = memoize(({ text }: SourceFile) => listNames(text, mentionPattern))

const showsCassandra = memoize(
  ({ path, text }: SourceFile): boolean =>
    hasCqlExtension(path) || /cassandra|gocql|datastax|keyspace/i.test(path + text) || hasCqlTableOption(text),
)

/** Lists the tables that may be Cassandra's. */
export function listSearchedTables(files: readonly SourceFile[]): ReadonlySet<string> {
  const candidates = files.filter(({ path }) => hasCqlExtension(path) || hasSchemaCandidateExtension(path))
  if (!candidates.some(showsCassandra)) return new Set()
  return new Set(candidates.filter(file => !isSqlOrText(file.path) || showsCassandra(file)).flatMap(listCreatedTables))
}

/** Imports come first, and a file that has them later counts only if it names a table. */
const importsLength = 3000

export const isSqlClient = memoize(
  ({ path, text }: SourceFile): boolean =>
    detectProgrammingLanguage(path) !== undefined && importsSqlLibrary({ source: text.slice(0, importsLength) }),
)

export function isTableUser(file: SourceFile, tables: ReadonlySet<string>): boolean {
  const { path } = file
  if (tables.size === 0 || !(path.endsWith('.sql') || detectProgrammingLanguage(path))) return false
  if (isVendored(path) || isMinified(file)) return false
  return listMentionedTables(file).some(name => tables.has(name)) || isSqlClient(file)
}
