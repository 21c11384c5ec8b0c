/** Requirements for a rolling upgrade from one Cassandra version series to another. */
import { isSeriesBefore, isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/**
 * Returns the series that all nodes must reach first, or undefined if a direct upgrade is possible. Cassandra 5.0 and
 * later can only communicate with nodes of 4.0 and later.
 */
export function findIntermediateSeries(from: VersionSeries, target: VersionSeries): VersionSeries | undefined {
  return isSeriesBefore(from, '4.0') && isSince(target, '5.0') ? '4.1' : undefined
}

/**
 * Returns the `storage_compatibility_mode` in which nodes of `target` write data that nodes of `from` can read.
 * Undefined if the setting does not exist or no compatibility is needed.
 */
export function findStorageCompatibilityMode(from: VersionSeries, target: VersionSeries): string | undefined {
  if (isSeriesBefore(target, '5.0') || !isSeriesBefore(from, target)) return undefined
  return isSeriesBefore(from, '5.0') ? 'CASSANDRA_4' : 'CASSANDRA_5'
}
