/**
 * Finds the histories of migrations that are Cassandra's because the user says so. In those, a statement for another
 * database or a habit from SQL is a mistake, and no sign of another reader.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Basis } from '../../source/basis.ts'
import { getLanguageSigns } from '../../syntax/cql/detection.ts'
import { isNumberedSql } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findMigrationName, getSequence } from '../keyspace/migration-name.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'

/** In a `diff`, the basis that each group of scripts had in the base revision, by `getScriptGroup`. */
export type BaseScripts = ReadonlyMap<string, Basis>

/** Names the scripts that one database reads together. Flyway's folder may have `.cql` and `.sql` files for two. */
export const getScriptGroup = (path: string): string => getSequence(path) + (isNumberedSql(path) ? '*.sql' : '')

/** A statement has several signs of SQL, and none is certainly CQL. */
export function isSql({ file }: ParsedCql): boolean {
  const { isOnlyCql, sqlSigns } = getLanguageSigns(file)
  return !isOnlyCql && sqlSigns > 1
}

/** Lists the scripts that a stated Cassandra version claims. */
export function listClaimedScripts(scripts: readonly ParsedCql[]): readonly ParsedCql[] {
  const numbered = scripts.filter(({ file }) => isNumberedScript(file.path))
  return [...groupBy(numbered, ({ file }) => getScriptGroup(file.path)).values()].flatMap(history =>
    !isNumberedSql(history[0]!.file.path) || isCqlHistory(history) ? history : [],
  )
}

/** `.sql` files are for two databases if most are SQL, or if one version exists in both languages. */
function isCqlHistory(history: readonly ParsedCql[]): boolean {
  const getVersion = ({ file }: ParsedCql) => findMigrationName(file.path)!.version
  const cql = history.filter(({ file }) => getLanguageSigns(file).isOnlyCql).map(getVersion)
  const sql = history.filter(isSql).map(getVersion)
  return (
    cql.length > 0 &&
    sql.length <= Math.max(cql.length, history.length / 2) &&
    !sql.some(version => cql.includes(version))
  )
}
