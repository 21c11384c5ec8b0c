import { memoize } from '../../cache/memoize.ts'
import { migrationTools } from '../../catalog/migration-tools.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { findMigrationName } from '../../model/keyspace/migration-name.ts'
import { classifySchemaScript } from '../../model/keyspace/schema-scripts.ts'
import { findToolRun } from '../../model/keyspace/scripted-operations.ts'
import type { TableCatalog } from '../../model/keyspace/table-catalog.ts'
import { hasDefaults, readToolName } from '../../model/keyspace/tool-runs.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { defineRule } from '../rule.ts'
import { locateScript } from '../shared/migration-tools.ts'

export default defineRule({
  id: 'cql/duplicate-version',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'two migrations with the same version',
  description: joinParagraphs(
    'Reports two scripts in one folder that have the same version under the naming scheme of a migration tool.',
    joinSentences(
      'The schemes are those of Flyway (`V7__name.cql`), golang-migrate (`007_name.up.cql`)',
      'and cassandra-migration (`cassandra/migration/7_name.cql`). Only another rollback is a second script for a rollback.',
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
  valid: {
    replace: '#- migrations/V2__total.cql\nALTER TABLE orders ADD total int;',
    with: '#- migrations/U2__note.cql\nALTER TABLE orders DROP note;',
  },
  *check({ parsed, tables }) {
    const place = parsed.kind === 'cql' && tables && findPlace(parsed, tables)
    const twins = (place && groupByPlace(tables).get(place.key)) || []
    if (!place || twins.length < 2) return
    const names = twins.slice(0, 10).map(twin => baseName(twin.file.path))
    yield {
      span: locateScript(parsed),
      headline: `The migration tool will not run because ${formatList(names, 3)} have version ${place.version}`,
      detail: `The names follow the scheme of ${place.tool}, which needs a different version for each script.`,
      help: 'Give the next free version to the script that no cluster has run yet',
      cause: `${dirName(parsed.file.path)} ${place.version}`,
    }
  },
})

/** Returns the version that a tool gives a script, and a key that no other script may have. */
function findPlace(script: ParsedCql, { selected }: TableCatalog) {
  const { path } = script.file
  const run = findToolRun(selected, path)
  const tool = run?.source ? run.tool : findMigrationName(path)?.tool
  const name = tool && readToolName({ tool }, path)
  if (!name || (run && !hasDefaults(run, 'duplicates'))) return undefined
  if (!run?.source && !name.isRollback && classifySchemaScript(script) !== 'forward') return undefined
  // A tool without a list of suffixes reads every extension. Otherwise a template and its result are one script.
  const extension = run?.source && !migrationTools[tool].options.suffixes ? '' : path.slice(path.lastIndexOf('.'))
  return {
    tool,
    version: name.version,
    key: [dirName(path), tool, name.version, name.isRollback, extension].join('\n'),
  }
}

const groupByPlace = memoize((tables: TableCatalog) =>
  groupBy(
    tables.files.filter(parsed => parsed.kind === 'cql'),
    script => findPlace(script, tables)?.key,
  ),
)
