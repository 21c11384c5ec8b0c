/** Tells from the name of a CQL script how it is run: as a migration, as a rollback, or only on request. */

import { memoize } from '../../cache/memoize.ts'
import { migrationTools } from '../../catalog/migration-tools.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findMigrationName, isRepeatableScript } from './migration-name.ts'

/**
 * - `forward`: the script is part of the sequence that produces the schema.
 * - `rollback`: it undoes a migration.
 * - `cleanup`: it removes a schema, and someone runs it on request.
 */
export type SchemaScriptRole = 'forward' | 'rollback' | 'cleanup'

const rollbackWords: ReadonlySet<string> = new Set(['down', 'rollback', 'undo'])
const cleanupWords: ReadonlySet<string> = new Set(['teardown', 'drop', 'cleanup', 'clean', 'destroy', 'delete'])
/** Scripts with these words may also create the schema again. */
const resetWords: ReadonlySet<string> = new Set(['reset', 'wipe', 'purge', 'nuke'])
/** Words that name no particular object. */
const generalWords: ReadonlySet<string> = new Set(
  'all and create data database db everything keyspace keyspaces schema table tables up'.split(' '),
)

/** Among the migrations of a tool, only these words make a cleanup script. */
const wholeSchemaWords: ReadonlySet<string> = new Set(
  'all database db destroy everything keyspace keyspaces schema teardown'.split(' '),
)

const numberPattern = /^v?\d[\d._-]{0,40}/i

const listWords = (path: string): readonly string[] =>
  baseName(path).replace(numberPattern, '').toLowerCase().split(/[._-]/).slice(0, -1)

/** Counts the words that may mean a rollback at the ends of a title. `004_scale_down_rf.cql` has none. */
export function countRollbackWords(path: string): number {
  if (!findMigrationName(path) || !numberPattern.test(baseName(path))) return 0
  return listWords(path).filter((word, i, { length }) => (i === 0 || i === length - 1) && rollbackWords.has(word))
    .length
}

export const classifySchemaScript = memoize(
  ({ file: { path }, isOwnStep }: Pick<ParsedCql, 'file' | 'isOwnStep'>): SchemaScriptRole => {
    const name = baseName(path)
    if (migrationTools.Flyway.rollbackPattern!.test(name) || rollbackWords.has(baseName(dirName(path))))
      return 'rollback'

    const migration = findMigrationName(path)
    if (migration && migrationTools['golang-migrate'].rollbackPattern!.test(name)) return 'rollback'
    // A tool runs these whatever they are called, as in `V7__undo_rename.cql` and `008_cleanup.up.cql`.
    if (migration?.tool) return 'forward'

    const words = listWords(path)
    const isRollback =
      migration && numberPattern.test(name)
        ? countRollbackWords(path) > 0 && !isOwnStep
        : words.some(word => rollbackWords.has(word))
    if (isRollback) return 'rollback'

    const removes = (word: string) => cleanupWords.has(word) || rollbackWords.has(word)
    if (!words.some(removes)) return 'forward'

    // `003_drop_legacy_orders.cql` is a migration, and `99_drop_all.cql` is not.
    const namesObject = words.some(word => !removes(word) && !generalWords.has(word))
    const isStep = isTrackedMigration(path) && !words.some(word => wholeSchemaWords.has(word))
    return (migration && namesObject) || isStep ? 'forward' : 'cleanup'
  },
)

/** Checks whether the name of a script, or of the shell script that contains it, says that it removes a schema. */
export function hasResetName(path: string): boolean {
  const scriptPath = ['.sh', '.bash'].some(suffix => dirName(path).endsWith(suffix)) ? dirName(path) : path
  const words = baseName(scriptPath).toLowerCase().split(/[._-]/)
  return !isNumberedScript(scriptPath) && words.some(word => cleanupWords.has(word) || resetWords.has(word))
}

/** A numbered script runs once, in the order of its number. */
export function isNumberedScript(path: string): boolean {
  return findMigrationName(path) !== undefined
}

/** Checks whether the path suggests a migration tool, which records each script that it has run. */
export function isTrackedMigration(path: string): boolean {
  const name = findMigrationName(path)
  return name !== undefined && (name.tool !== undefined || /\.up\.|migrat|versioned\//i.test(path))
}

/** Checks whether a tool may have recorded the script, so that an edit fails a checksum or runs it again. */
export const mayBeRecorded = ({ path, text }: SourceFile): boolean =>
  isNumberedScript(path) ||
  isRepeatableScript(path) ||
  liquibasePattern.test(text) ||
  /changelog|changeset|liquibase/i.test(path)

const liquibasePattern = /--[ \t]{0,9}(?:liquibase formatted|changeset )/i

/** dbmate, goose, sql-migrate and Pillar keep the rollback in the same file, below this comment. */
const rollbackSectionPattern = /^--[ \t]*(?:(?:migrate:down|\+goose down|\+migrate down)\b|down:[ \t\r]*$)/im

/** Returns the offset at which the rollback section of a script starts, or the length of the text if it has none. */
export function findRollbackSection({ text }: SourceFile): number {
  return rollbackSectionPattern.exec(text)?.index ?? text.length
}

/** The folders that hold the parts of a service, as opposed to those that name it. */
const partFolderPattern =
  /^(?:src|internal|pkg|lib|app|resources|db|databases?|schemas?|migrations?|migrate|cql|cassandra|sql|scripts)$/i

/** Returns `services/cart` for `services/cart/db/migrations/1_init.cql`. */
export function getScriptServiceFolder(path: string): string {
  const folders = dirName(path).split('/')
  const end = folders.findIndex(name => partFolderPattern.test(name))
  return folders.slice(0, end < 0 ? undefined : end).join('/')
}
