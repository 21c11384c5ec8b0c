/** What lies between two releases when a running cluster goes from one to the other. */
import { isBefore, isSince } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'

/**
 * A release that all nodes must reach first: 5.0 and later speak to nodes of 4.0 and later only. Undefined where the
 * way is free.
 */
export function findIntermediateSeries(from: VersionSeries, target: VersionSeries): VersionSeries | undefined {
  return isBefore(from, '4.0') && isSince(target, '5.0') ? '4.1' : undefined
}

/**
 * The `storage_compatibility_mode` in which nodes of `target` write what those of `from` can read; undefined where
 * there is no such setting, or nothing to be compatible with.
 */
export function findCompatibilityMode(from: VersionSeries, target: VersionSeries): string | undefined {
  if (isBefore(target, '5.0') || !isBefore(from, target)) return undefined
  return isBefore(from, '5.0') ? 'CASSANDRA_4' : 'CASSANDRA_5'
}
