/** Reports two migrations with the same version. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { findMigrationName } from '../../model/keyspace/migration-name.ts'
import { findHistory, type ReplayedHistory } from '../../model/keyspace/replay-history.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'cql/duplicate-version',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'two migrations with the same version',
  description: joinParagraphs(
    'Reports two scripts in one folder that have the same version under the naming scheme of a migration tool.',
    joinSentences(
      'The schemes are those of Flyway (`V7__name.cql`), golang-migrate (`007_name.up.cql`)',
      'and cassandra-migration (`cassandra/migration/7_name.cql`). A rollback is no second script.',
    ),
  ),
  rationale: joinSentences(
    'These tools refuse to run any migration, so an application that migrates at startup does not start.',
    'It usually happens when two branches each add the next number.',
  ),
  remedy: 'Give the next free version to the script that no cluster has run yet.',
  errorMessages: [
    'Found more than one migration with version …',
    'duplicate migration file: …',
    'Found two different files for version …',
  ],
  sources: [
    'golang-migrate: source/migration.go (Migrations.Append)',
    'https://github.com/golang-migrate/migrate/issues/574',
  ],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- migrations/V2__note.cql
ALTER TABLE orders ADD note text;
--^^^... error[cql/duplicate-version]: version 2
#- migrations/V2__total.cql
ALTER TABLE orders ADD total int;
--^^^... error[cql/duplicate-version]: version 2
`,
  valid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- migrations/V2__note.cql
ALTER TABLE orders ADD note text;
#- migrations/U2__note.cql
ALTER TABLE orders DROP note;
`,
  *check({ parsed, tables }) {
    const { file } = parsed
    const name = findMigrationName(file.path)
    const history = name?.tool && tables && findHistory(tables, file.path)
    if (parsed.kind !== 'cql' || !history) return
    const twins = groupByVersion(history).get(getVersionKey(parsed)) ?? []
    if (twins.length < 2 || !twins.includes(parsed)) return
    const start = Math.min(
      parsed.statements[0]?.span.start ?? file.text.length,
      parsed.dataExtents[1] ?? file.text.length,
    )
    const names = twins.slice(0, 10).map(twin => baseName(twin.file.path))
    yield {
      span: createSpan(file, start, start + file.text.slice(start).search(/[\r\n]|$/)),
      headline: `The migration tool will not run because ${formatList(names, 3)} have version ${name.version}`,
      detail: `The names follow the scheme of ${name.tool}, which needs a different version for each script.`,
      help: 'Give the next free version to the script that no cluster has run yet',
      cause: `${name.folder} ${name.version}`,
    }
  },
})

/** A tool reads the files with one extension, so a template and its result are one script. */
function getVersionKey({ file: { path } }: ParsedCql): string {
  const { tool, version } = findMigrationName(path)!
  return `${tool} ${version} ${path.slice(path.lastIndexOf('.'))}`
}

const groupByVersion = memoize(({ scripts }: ReplayedHistory) => groupBy(scripts, getVersionKey))
