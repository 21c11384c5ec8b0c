/** The errors with which Cassandra rejects a table, type, index or view, and the versions that raise each. */
import { isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

export type SchemaErrorKind =
  | 'duplicate-column'
  | 'duplicate-field'
  | 'duplicate-key-column'
  | 'key-not-frozen'
  | 'key-counter'
  | 'key-duration'
  | 'key-static'
  | 'counter-mixed'
  | 'counter-ttl'
  | 'unknown-type'
  | 'nested-counter'
  | 'nested-not-frozen'
  | 'sorted-duration'
  | 'type-with-collection'
  | 'field-not-frozen'
  | 'unknown-column'
  | 'existing-column'
  | 'static-added'
  | 'counter-added'
  | 'non-counter-added'
  | 'key-dropped'
  | 'non-key-renamed'
  | 'type-changed'
  | 'indexed-column-dropped'
  | 'base-column-dropped'
  | 'base-dropped'
  | 'base-gc-grace'
  | 'index-on-view'
  | 'index-on-counters'
  | 'index-of-several-columns'
  | 'index-on-partition-key'
  | 'index-on-duration'
  | 'index-on-type'
  | 'index-needs-full'
  | 'index-selector'
  | 'index-sai'
  | 'index-class'
  | 'view-ttl'
  | 'view-gc-grace-altered'
  | 'view-on-view'
  | 'view-on-counters'
  | 'view-gc-grace'
  | 'view-static'
  | 'view-filter'
  | 'view-order'
  | 'view-key-incomplete'
  | 'view-key-too-wide'
  | 'view-key-nullable'
  | 'view-partition-key-nullable'
  | 'view-key-not-selected'
  | 'view-as-table'
  | 'table-as-view'
  | 'view-truncated'
  | 'existing-object'
  | 'dropped-object'
  | 'dropped-column'
  | 'renamed-column'
  | 'existing-field'
  | 'readded-type'
  | 'readded-kind'
  | 'readded-counter'
  | 'unfrozen-type-dropped'
  | 'indexed-column-renamed'
  | 'type-in-use'
  | 'type-in-partition-key'
  | 'type-contains-itself'
  | 'field-dropped'
  | 'field-type-changed'
  | 'alter-condition'
  | 'vector-field'
  | 'index-duplicate'
  /** No error for Cassandra, which does nothing: IF NOT EXISTS finds an index of that name on another table. */
  | 'index-skipped'
  | 'index-option'
  | 'index-analyzer'
  /** No script creates the name, so something else may. */
  | 'missing-object'
  | 'missing-column'

/** The first version that raises an error. An error that is not listed occurs in every version. */
const firstSeriesByError: { readonly [K in SchemaErrorKind]?: VersionSeries } = {
  'view-order': '4.0',
  'view-key-not-selected': '4.0',
  'view-partition-key-nullable': '4.0',
  'unfrozen-type-dropped': '4.0',
}

/** The first version that accepts what older ones reject. */
const firstAcceptingSeries: { readonly [K in SchemaErrorKind]?: VersionSeries } = {
  'index-sai': '5.0',
  'index-class': '5.0',
  'vector-field': '5.0',
  'alter-condition': '4.1',
}

export function raisesSchemaError(kind: SchemaErrorKind, series: VersionSeries): boolean {
  const [first, accepting] = [firstSeriesByError[kind], firstAcceptingSeries[kind]]
  return (first === undefined || isSince(series, first)) && (accepting === undefined || !isSince(series, accepting))
}

/** Type names of other languages that are mistaken for CQL, each with the equivalent CQL type. */
export const cqlTypeByForeignName: ReadonlyMap<string, string> = new Map([
  ['string', 'text'],
  ['integer', 'int'],
  ['long', 'bigint'],
  ['bool', 'boolean'],
])

/** Types of SQL that could also be the name of a user-defined type. */
export const cqlTypeBySqlName: ReadonlyMap<string, string> = new Map([
  ...cqlTypeByForeignName,
  ...Object.entries({
    datetime: 'timestamp',
    timestamptz: 'timestamp',
    numeric: 'decimal',
    real: 'float',
    char: 'text',
    longtext: 'text',
    jsonb: 'text',
    bytea: 'blob',
    datetime2: 'timestamp',
    mediumint: 'int',
    int2: 'smallint',
    int4: 'int',
    int8: 'bigint',
    float4: 'float',
    float8: 'double',
    nchar: 'text',
    nvarchar: 'text',
    varchar2: 'text',
    tinytext: 'text',
    mediumtext: 'text',
    clob: 'text',
    binary: 'blob',
    varbinary: 'blob',
    mediumblob: 'blob',
    longblob: 'blob',
    guid: 'uuid',
    uniqueidentifier: 'uuid',
  }),
])

/** Types of SQL for which several of CQL may be right. CQL generates no numbers, as `serial` does. */
export const cqlTypeChoicesBySqlName: ReadonlyMap<string, readonly string[]> = new Map([
  ['number', ['int', 'bigint', 'double', 'decimal']],
  ['serial', ['uuid', 'timeuuid', 'int']],
  ['bigserial', ['uuid', 'timeuuid', 'bigint']],
])

export const isSqlTypeName = (name: string): boolean => cqlTypeBySqlName.has(name) || cqlTypeChoicesBySqlName.has(name)

/** The last second since 1970 at which data can expire before 5.0, and in compatibility mode CASSANDRA_4. */
export const legacyMaxExpirationSeconds = 2 ** 31 - 2
/** The first version that can store later expiration dates. */
export const extendedExpirationSince: VersionSeries = '5.0'
export const storageAttachedIndexSince: VersionSeries = '5.0'
