/** What the CQL grammar of keyspace and table statements gained or lost, with the first release line that has it. */
import { isSince } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'

/** Constructs that came; a release before the one named refuses them. */
const addedIn = {
  /** `ALTER KEYSPACE IF EXISTS`, `ALTER TABLE IF EXISTS`, `ADD IF NOT EXISTS`, `DROP IF EXISTS`, `RENAME IF EXISTS`. */
  'alter-if-exists': '4.1',
  'vector-type': '5.0',
  'masked-column': '5.0',
  'check-constraint': '6.0',
  /** `NOT NULL` behind a column's type, in CREATE TABLE alone. */
  'not-null-column': '6.0',
  'create-table-like': '6.0',
  /** `""` where ALTER TABLE … ALTER names a column. */
  'altering-the-empty-column': '4.0',
  /** The parser itself refuses a column, an order or a primary key that is given twice. */
  'refuses-repeated-columns': '4.0',
  /** Terms with arithmetic and casts. */
  'term-arithmetic': '4.0',
} as const satisfies Record<string, VersionSeries>

/** Constructs that went; the release named and later ones refuse them. */
const removedIn = {
  /** `CREATE SCHEMA` for `CREATE KEYSPACE`. */
  'schema-for-keyspace': '4.0',
} as const satisfies Record<string, VersionSeries>

/** Constraints of CHECK: those that are compared with a value, and those that stand alone. */
export const comparisonConstraints: ReadonlySet<string> = new Set(['length', 'octet_length', 'regexp'])
export const unaryConstraints: ReadonlySet<string> = new Set(['json', 'not_null'])

export type CqlConstruct = keyof typeof addedIn | keyof typeof removedIn

/** Whether the grammar of a release line has a construct. */
export function hasCqlConstruct(construct: CqlConstruct, series: VersionSeries): boolean {
  return construct in addedIn
    ? isSince(series, addedIn[construct as keyof typeof addedIn])
    : !isSince(series, removedIn[construct as keyof typeof removedIn])
}

/** Words behind CREATE, ALTER and DROP, those of ScyllaDB and DataStax Enterprise among them. */
export const ddlObjectKeywords: ReadonlySet<string> = new Set(
  'table keyspace index type role user function aggregate trigger materialized custom columnfamily schema identity generated or search service service_level rls'.split(
    ' ',
  ),
)
