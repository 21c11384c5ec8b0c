/**
 * The SSTable format that each Cassandra version writes, as a number that increases with each format generation.
 *
 * A node reads its own format and older ones. It will not start on SSTables in a newer format.
 */
import { createSeriesLookup, isSeriesBefore } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

const getNativeGeneration = createSeriesLookup({ '3.11': 3, '4.0': 4, '5.0': 5, '6.0': 6 })

/**
 * Returns the generation of the SSTable format that a node writes. `mode` is its `storage_compatibility_mode`, which
 * exists since 5.0.
 */
export function getSstableFormatGeneration(series: VersionSeries, mode: string | undefined): number {
  const nativeGeneration = getNativeGeneration(series)!
  const modeMatch = isSeriesBefore(series, '5.0') ? null : /^CASSANDRA_(\d+)$/.exec(mode ?? '')
  return modeMatch ? Math.min(Number(modeMatch[1]), nativeGeneration) : nativeGeneration
}
