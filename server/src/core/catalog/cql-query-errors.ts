/** The reasons for which Cassandra rejects a query that has valid syntax, and the versions that do. */
import { isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/** Limitations, each with the series that lifted it. */
const liftedIn = {
  'filtered-in': '4.0',
  'in-with-collections': '4.0',
  'order-skips-equality': '4.0',
  'collection-metadata': '5.0',
  'list-element': '6.0',
  'not-equal': '6.0',
  'like-without-index': '6.0',
} as const satisfies Record<string, VersionSeries>

export type QueryErrorKind =
  | keyof typeof liftedIn
  // Names and values
  | 'dropped-table'
  | 'unknown-column'
  | 'unknown-field'
  | 'unavailable-function'
  | 'wrong-type'
  | 'invalid-value'
  | 'not-numeric'
  | 'not-a-time'
  | 'element-count'
  | 'marker-in-collection'
  | 'null-in-collection'
  | 'null-key'
  | 'empty-key'
  | 'null-comparison'
  | 'unsupported-operation'
  | 'ttl-range'
  | 'limit-range'
  // WHERE
  | 'is-not-null'
  | 'restricted-twice'
  | 'token-arguments'
  | 'tuple-columns'
  | 'filtered-partition'
  | 'filtered-gap'
  | 'filtered-column'
  | 'filtered-indexes'
  | 'static-with-clustering'
  | 'write-at-serial'
  // SELECT
  | 'read-at-any'
  | 'key-metadata'
  | 'list-selection'
  | 'distinct-columns'
  | 'distinct-restriction'
  | 'partition-limit'
  | 'group-columns'
  | 'order-columns'
  | 'order-direction'
  | 'order-without-partition'
  | 'order-with-index'
  | 'ann-without-index'
  | 'ann-without-limit'
  | 'ann-filtered'
  // Writes
  | 'view-write'
  | 'missing-key'
  | 'key-range'
  | 'non-key-restriction'
  | 'key-changed'
  | 'value-count'
  | 'repeated-column'
  | 'counter-set'
  | 'counter-option'
  | 'key-condition'
  | 'conditional-timestamp'
  | 'conditional-in'
  // Batches
  | 'batch-ttl'
  | 'batch-timestamps'
  | 'batch-counters'
  | 'batch-non-counters'
  | 'batch-conditions'

/** Returns the first series that accepts what older ones reject with this error, if there is one. */
export const findLiftingSeries = (kind: QueryErrorKind): VersionSeries | undefined =>
  (liftedIn as Partial<Record<QueryErrorKind, VersionSeries>>)[kind]

export function raisesQueryError(kind: QueryErrorKind, series: VersionSeries): boolean {
  const lifting = findLiftingSeries(kind)
  return lifting === undefined || !isSince(series, lifting)
}

/** Older versions allow one filter without ALLOW FILTERING if a restricted key column has an index. */
export const allowsFilterBesideIndex = (series: VersionSeries): boolean => !isSince(series, '5.0')
