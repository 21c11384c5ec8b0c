/** Reads the `.sql` files of a history as CQL if one of its scripts shows that it is. Flyway names its files so. */

import { memoize } from '../cache/memoize.ts'
import { getSequence } from '../model/keyspace/migration-name.ts'
import type { SourceFile } from '../source/source-file.ts'
import { getLanguageSigns } from '../syntax/cql/detection.ts'
import { parseCql } from '../syntax/cql/parser.ts'
import { isNumberedSql } from '../syntax/cql/schema-candidates.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

const parseAsCql = memoize((file: SourceFile) => parseCql(file))

export function readSqlMigrations(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const numbered = files.filter(({ file }) => isNumberedSql(file.path))
  const histories = new Set(numbered.flatMap(({ kind, file }) => (kind === 'cql' ? getSequence(file.path) : [])))
  if (histories.size === 0) return files
  // A folder may have scripts for several databases.
  for (const { file } of numbered)
    if (histories.has(getSequence(file.path)) && getLanguageSigns(file).sqlSigns > 1)
      histories.delete(getSequence(file.path))
  const isCql = ({ kind, file, encryption }: ParsedFile) =>
    kind === 'unrecognised' &&
    !encryption &&
    file.readError === undefined &&
    isNumberedSql(file.path) &&
    histories.has(getSequence(file.path))
  return files.map(parsed => (isCql(parsed) ? parseAsCql(parsed.file) : parsed))
}
