/** Revises the numbered scripts whose meaning depends on the other scripts of their folder. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { findMigrationName, getSequence } from '../../model/keyspace/migration-name.ts'
import { countRollbackWords } from '../../model/keyspace/schema-scripts.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isStandInPath } from '../../source/source-file.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { isNumberedSql } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

/**
 * The options say which scripts a `diff` puts after those of its base, and which before its new datacenters. A plan's
 * stand-ins come last too.
 */
export const readNumberedScripts = (
  files: readonly ParsedFile[],
  { newScripts, baseMembers }: WorkspaceOptions,
): readonly ParsedFile[] =>
  markOwnSteps(readSqlMigrations(files)).map(parsed => {
    if (parsed.kind !== 'cql') return parsed
    const { path } = parsed.file
    const ordered: ParsedCql = newScripts?.has(path) || isStandInPath(path) ? { ...parsed, isNew: true } : parsed
    return baseMembers?.earlierScripts.has(path) ? { ...ordered, predatesDatacenters: true } : ordered
  })

const parseAsCql = memoize((file: SourceFile) => parseCql(file))

/**
 * Reads the `.sql` files of a history as CQL if one of them shows that it is. Flyway names its files so. Whether some
 * are SQL after all is decided in `model/joins/script-readers.ts`.
 */
function readSqlMigrations(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const numbered = files.filter(({ file }) => isNumberedSql(file.path))
  const histories = new Set(numbered.flatMap(({ kind, file }) => (kind === 'cql' ? getSequence(file.path) : [])))
  if (histories.size === 0) return files
  const isCql = ({ kind, file, encryption }: ParsedFile) =>
    kind === 'unrecognised' &&
    !encryption &&
    file.readError === undefined &&
    isNumberedSql(file.path) &&
    histories.has(getSequence(file.path))
  return files.map(parsed => (isCql(parsed) ? parseAsCql(parsed.file) : parsed))
}

const toOwnStep = memoize((script: ParsedCql): ParsedCql => ({ ...script, isOwnStep: true }))

/** `002_undo_log.cql` is a rollback only if there is a migration 2 for it to undo. */
function markOwnSteps(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const paths = files.flatMap(({ kind, file: { path } }) => (kind === 'cql' && findMigrationName(path) ? path : []))
  if (!paths.some(path => countRollbackWords(path) > 0)) return files
  const byVersion = groupBy(paths, path => findMigrationName(path)!.version)
  const withSteps = new Set(paths.filter(path => countRollbackWords(path) === 0).map(getSequence))
  // A folder in which every title has such a word may undo the scripts of another.
  const mayUndo = (path: string, other: string) =>
    (getSequence(other) === getSequence(path) || !withSteps.has(getSequence(path))) &&
    countRollbackWords(other) < countRollbackWords(path)
  return files.map(parsed => {
    const { path } = parsed.file
    if (parsed.kind !== 'cql' || countRollbackWords(path) === 0) return parsed
    return byVersion.get(findMigrationName(path)!.version)!.some(other => mayUndo(path, other))
      ? parsed
      : toOwnStep(parsed)
  })
}
