/** Reports a table, type, index or materialized view that Cassandra rejects. */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { raisesSchemaError, type SchemaErrorKind } from '../../catalog/cql-schema-errors.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { statementEntity } from '../../model/entity.ts'
import { getKeyspaceSchema, listScriptSchemas } from '../../model/keyspace/keyspace-schema.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ReplayedSchema } from '../../validation/cql/schema/replay-schema.ts'
import { defineRule, type Violation } from '../rule.ts'
import { formatCassandraWithVersion } from '../shared/replication-maps.ts'
import { describeSchemaError } from './schema-error-messages.ts'

type ReplayError = ReplayedSchema['errors'][number]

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
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'table, type, index or view that Cassandra rejects',
  description: joinSentences(
    'Reports a schema statement that Cassandra rejects,',
    'such as a table that mixes counters with other columns.',
    'The rule checks counters, primary keys, nested types, ALTER TABLE, indexes and materialized views.',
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
  valid: `
#- schema.cql
CREATE TABLE shop.page_views (page text PRIMARY KEY, views counter);
CREATE TABLE shop.pages (page text PRIMARY KEY, title text);
`,
  checkFile({ parsed, version }) {
    return parsed.kind === 'cql' ? reportErrors([...indexScriptErrors(parsed).values()], version) : []
  },
  /** Reports the errors that show only when the scripts run one after another. */
  check(keyspace) {
    const errors = getKeyspaceSchema(keyspace).errors.filter(error => {
      const { script } = error.operation
      if (indexScriptErrors(script).has(getErrorKey(error))) return false
      return !orderDependentErrors.has(error.kind) || isNumberedScript(script.file.path)
    })
    return reportErrors(errors, keyspace.version)
  },
})

const getErrorKey = ({ kind, span }: ReplayError) => `${kind} ${span.start}`

const indexScriptErrors = memoize(
  (script: ParsedCql) =>
    new Map(listScriptSchemas(script).flatMap(({ errors }) => errors.map(error => [getErrorKey(error), error]))),
)

function* reportErrors(errors: readonly ReplayError[], version: CassandraVersion): Iterable<Violation> {
  for (const error of errors) {
    const { kind, span, name, operation } = error
    if (operation.script.isSchemaDump) continue
    if (!version.candidates.every(series => raisesSchemaError(kind, series))) continue
    const isUniversal = allVersionSeries.every(series => raisesSchemaError(kind, series))
    yield {
      span,
      ...describeSchemaError(error, isUniversal ? 'Cassandra' : formatCassandraWithVersion(version)),
      entities: [statementEntity(operation.script, `${operation.objectKind} ${operation.name.value} ${name} ${kind}`)],
    }
  }
}
