/** Changes to the CQL grammar, each with the version series that introduced it. */
import { isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/** Added constructs. Versions before the given series reject them. */
const addedIn = {
  /** `ALTER KEYSPACE IF EXISTS`, `ALTER TABLE IF EXISTS`, `ADD IF NOT EXISTS`, `DROP IF EXISTS`, `RENAME IF EXISTS`. */
  'alter-if-exists': '4.1',
  'vector-type': '5.0',
  'masked-column': '5.0',
  'check-constraint': '6.0',
  /** `NOT NULL` after a column's type, in CREATE TABLE only. */
  'not-null-column': '6.0',
  'create-table-like': '6.0',
  /** `""` as the column name in ALTER TABLE … ALTER. */
  'altering-the-empty-column': '4.0',
  /** The parser itself rejects a duplicate column, ordering or primary key. */
  'refuses-repeated-columns': '4.0',
  /** Terms with arithmetic and casts. */
  'term-arithmetic': '4.0',
  /** `SELECT map['key']`. */
  'element-selection': '4.0',
  /** CONTAINS after IF. */
  'contains-condition': '4.1',
  /** `ORDER BY column ANN OF vector`. */
  'vector-search': '5.0',
  /** BETWEEN, NOT IN and NOT CONTAINS. */
  'between-and-not': '6.0',
  /** `SELECT … WITH included_indexes = …`. */
  'select-options': '6.0',
  /** `ACCESS TO DATACENTERS` in a role. */
  'role-datacenters': '4.0',
  'hashed-password': '4.1',
  /** `GRANT SELECT, MODIFY`, and `ON ALL TABLES IN KEYSPACE`. */
  'wider-grants': '4.1',
  /** `ACCESS FROM CIDRS` in a role. */
  'role-cidrs': '5.0',
  'generated-password': '6.0',
} as const satisfies Record<string, VersionSeries>

/** Removed constructs. The given series and later ones reject them. */
const removedIn = {
  /** `CREATE SCHEMA` as a synonym for `CREATE KEYSPACE`. */
  'schema-for-keyspace': '4.0',
} as const satisfies Record<string, VersionSeries>

/** CHECK constraints that are compared with a value. */
export const cqlComparisonConstraints: ReadonlySet<string> = new Set(['length', 'octet_length', 'regexp'])
/** CHECK constraints that take no comparison. */
export const unaryCqlConstraints: ReadonlySet<string> = new Set(['json', 'not_null'])

export type CqlConstruct = keyof typeof addedIn | keyof typeof removedIn

/** Returns whether the grammar of a version series includes a construct. */
export function hasCqlConstruct(construct: CqlConstruct, series: VersionSeries): boolean {
  return construct in addedIn
    ? isSince(series, addedIn[construct as keyof typeof addedIn])
    : !isSince(series, removedIn[construct as keyof typeof removedIn])
}

/** The words that can follow CREATE, ALTER and DROP, including those of ScyllaDB and DataStax Enterprise. */
export const ddlObjectKeywords: ReadonlySet<string> = new Set(
  'table keyspace index type role user function aggregate trigger materialized custom columnfamily schema identity generated or search service service_level rls'.split(
    ' ',
  ),
)
