/**
 * The generation of the tables that a release writes, as a number that grows. A node reads its own and older ones, and
 * refuses to start on newer ones.
 */
import { createSeriesLookup, isBefore } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'

const getNativeGeneration = createSeriesLookup({ '3.11': 3, '4.0': 4, '5.0': 5, '6.0': 6 })

/** `mode`: storage_compatibility_mode, which later releases than 4.1 have. */
export function getSstableFormatGeneration(series: VersionSeries, mode: string | undefined): number {
  const nativeGeneration = getNativeGeneration(series)!
  const modeMatch = isBefore(series, '5.0') ? null : /^CASSANDRA_(\d+)$/.exec(mode ?? '')
  return modeMatch ? Math.min(Number(modeMatch[1]), nativeGeneration) : nativeGeneration
}
