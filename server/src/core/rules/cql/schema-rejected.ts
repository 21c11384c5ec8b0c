import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { raisesSchemaError, type SchemaErrorKind } from '../../catalog/cql-schema-errors.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { getKeyspaceSchema, listScriptErrors } from '../../model/keyspace/keyspace-schema.ts'
import { getSequence } from '../../model/keyspace/migration-name.ts'
import { listSchemaErrors } from '../../model/keyspace/replay-history.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import type { ReplayError } from '../../validation/cql/schema/replay-schema.ts'
import type { ScriptOperation } from '../../validation/cql/schema/schema-state.ts'
import { defineRule, type Violation } from '../rule.ts'
import { formatCassandraWithVersion } from '../shared/replication-maps.ts'
import { isAboutUnknownName, toSchemaViolation } from '../shared/schema-error-messages.ts'

/** Errors that another order of the scripts would avoid. Only numbers in the file names prove the order. */
const orderDependentErrors: ReadonlySet<SchemaErrorKind> = new Set([
  'base-column-dropped',
  'base-dropped',
  'base-gc-grace',
  'indexed-column-dropped',
  'view-gc-grace',
  'view-key-incomplete',
  'view-static',
])

export default defineRule({
  id: 'cql/schema-rejected',
  scope: 'keyspace',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  title: 'table, type, index or view that Cassandra rejects',
  description: joinParagraphs(
    joinSentences(
      'Reports a schema statement that Cassandra rejects,',
      'such as a table that mixes counters with other columns.',
      'The rule checks counters, primary keys, nested types, ALTER TABLE, indexes and materialized views.',
      'With IF NOT EXISTS, Cassandra skips an index whose name another table has, which is a warning.',
    ),
    joinSentences(
      'In a complete history of migrations, it also reports a duplicate, a name that was dropped or renamed,',
      'a dropped column that returns with another type, and a type that is dropped while in use.',
    ),
  ),
  rationale: joinSentences(
    'A migration tool stops at the rejected statement, so the schema is only partly updated.',
    'Earlier statements stay applied, and later statements do not run.',
  ),
  remedy: 'Change the CQL statement as the finding describes.',
  errorMessages: [
    'Cannot mix counter and non counter columns in the same table',
    'Cannot set default_time_to_live on a table with counters',
    'counter type is not supported for PRIMARY KEY column …',
    'Invalid non-frozen collection type … for PRIMARY KEY column …',
    'Non-frozen collections are not allowed inside collections: …',
    'Non-frozen UDTs are not allowed inside collections: …',
    'Cannot drop PRIMARY KEY column …',
    'Cannot re-add previously dropped column …',
    'Cannot drop user type … as it is still used by …',
    'Index … is a duplicate of existing index …',
    'Cannot rename non PRIMARY KEY column …',
    'Altering column types is no longer supported',
    'Cannot create secondary index on the only partition key column …',
    'Cannot create materialized view … for base table … with gc_grace_seconds of 0',
    'Cannot include more than one non-primary key column in materialized view primary key',
  ],
  sources: [
    'Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Cassandra: CreateTableStatement, AlterTableStatement, CreateIndexStatement, CreateViewStatement, CQL3Type',
  ],
  invalid: `
#- schema.cql
CREATE TABLE shop.page_views (
    page text PRIMARY KEY,
    views counter,
    title text
--  ^^^^^ error[cql/schema-rejected]: Keep counters in a table of their own
);
`,
  moreInvalid: [
    `
#- schema.cql
CREATE TABLE shop.prices (sku text PRIMARY KEY, cents integer);
--                                              ^^^^^ 💡 error[cql/schema-rejected]: integer
`,
    `
#- schema.cql
CREATE TABLE shop.orders (id uuid PRIMARY KEY, status text);
CREATE TABLE shop.refunds (id uuid PRIMARY KEY, status text);
CREATE INDEX IF NOT EXISTS by_status ON shop.orders (status);
CREATE INDEX IF NOT EXISTS by_status ON shop.refunds (status);
--                         ^^^^^^^^^ warning[cql/schema-rejected]: table orders already has an index by_status
`,
  ],
  valid: `
#- schema.cql
CREATE TABLE shop.page_views (page text PRIMARY KEY, views counter);
CREATE TABLE shop.pages (page text PRIMARY KEY, title text);
`,
  fixed: { replace: 'integer', with: 'int' },
  checkFile({ parsed, version, tables }) {
    return parsed.kind === 'cql' ? reportErrors(listSchemaErrors(parsed, tables), version) : []
  },
  /** Reports the errors in a table that another script or history creates. */
  check(keyspace) {
    const errors = getKeyspaceSchema(keyspace).errors.filter(error => {
      const {
        kind,
        span,
        origin,
        operation: { script },
      } = error
      if (origin && getSequence(origin.script.file.path) === getSequence(script.file.path)) return false
      if (listScriptErrors(script).some(other => other.kind === kind && other.span.start === span.start)) return false
      return !orderDependentErrors.has(kind) || isOrdered(error, keyspace.operations)
    })
    return reportErrors(errors, keyspace.version)
  },
})

/**
 * A history runs after the scripts without a number, unless it creates the table itself: they are then a copy of its
 * result. Two histories have no order between them.
 */
function isOrdered({ operation, origin, other }: ReplayError, operations: readonly ScriptOperation[]): boolean {
  const { path } = operation.script.file
  const listHistories = (wanted: string | undefined) =>
    operations.flatMap(({ verb, name, script: { file } }) =>
      verb === 'create' && name.value === wanted && isNumberedScript(file.path) ? getSequence(file.path) : [],
    )
  return (
    isNumberedScript(path) &&
    listHistories((origin ?? operation).name.value).length === 0 &&
    listHistories(other).every(history => history === getSequence(path))
  )
}

function* reportErrors(errors: readonly ReplayError[], version: CassandraVersion): Iterable<Violation> {
  for (const error of errors) {
    const { kind, operation } = error
    if (operation.script.isSchemaDump || isAboutUnknownName(error)) continue
    if (!version.candidates.every(series => raisesSchemaError(kind, series))) continue
    const isUniversal = allVersionSeries.every(series => raisesSchemaError(kind, series))
    const violation = toSchemaViolation(error, isUniversal ? 'Cassandra' : formatCassandraWithVersion(version))
    yield { ...violation, effect: kind === 'index-skipped' ? 'breaks-later' : 'refuses' }
  }
}
