/** The stated or inferred Cassandra version of a file, and comparisons between version series. */

import { allVersionSeries, type VersionSeries } from './versions/version-series.ts'

/** A version that has no catalog of its own, and the series that it is checked as. */
const legacyVersion = { version: '3.0', series: '3.11' } as const

export interface CassandraVersion {
  /**
   * Whether `--cassandra`, foretell.yaml or a marker comment specifies the version. If so, only that series is checked.
   */
  readonly stated: boolean
  /** The series to display: the stated one, or else the candidate that the files fit best. */
  readonly series: VersionSeries
  /** The patch version, if stated (13 for `4.0.13`). */
  readonly patch?: number
  /**
   * All possible series, oldest first, or exactly one if the version is stated. A version-dependent finding must hold
   * in all of them.
   */
  readonly candidates: readonly VersionSeries[]
  /** The path segment that selected one of the candidates inferred from the file's keys. */
  readonly pathHint?: string
  /** The stated version is 3.0. It is checked as 3.11, which one informational finding reports. */
  readonly isVersion30?: boolean
  /** The version of an image that is older than every series, such as `2.2` or `3.9`. It is checked as the oldest. */
  readonly olderVersion?: string
}

export function isVersionSeries(text: string): text is VersionSeries {
  return (allVersionSeries as readonly string[]).includes(text)
}

/** Compares two series. The result is negative if `a` is older than `b`. */
export function compareSeries(a: VersionSeries, b: VersionSeries): number {
  return allVersionSeries.indexOf(a) - allVersionSeries.indexOf(b)
}

/**
 * Returns whether `series` is `first` or newer.
 *
 * A feature is assumed to remain until its removal is recorded, so a newly added series starts out like the newest one.
 */
export function isSince(series: VersionSeries, first: VersionSeries): boolean {
  return compareSeries(series, first) >= 0
}

/** The cluster metadata service takes the place of gossip for the ring and the schema. */
export const hasMetadataService = (series: VersionSeries): boolean => isSince(series, '6.0')

export function isSeriesBefore(series: VersionSeries, end: VersionSeries): boolean {
  return compareSeries(series, end) < 0
}

/** Returns whether `series` is in the range from `first` (inclusive) to `end` (exclusive). */
export function isSeriesBetween(series: VersionSeries, first: VersionSeries, end: VersionSeries): boolean {
  return isSince(series, first) && isSeriesBefore(series, end)
}

export function listSeriesSince(first: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isSince(series, first))
}

export function listSeriesBefore(end: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isSeriesBefore(series, end))
}

export function listSeriesBetween(first: VersionSeries, end: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isSeriesBetween(series, first, end))
}

/**
 * Creates a lookup for a table whose values apply from a series onward. The lookup returns the value of the newest
 * entry that is not newer than the given series, or undefined before the first entry.
 */
export function createSeriesLookup<T>(
  table: { readonly [L in VersionSeries]?: T },
): (series: VersionSeries) => T | undefined {
  const values = new Map<VersionSeries, T | undefined>()
  let value: T | undefined
  for (const series of allVersionSeries) {
    if (Object.hasOwn(table, series)) value = table[series]
    values.set(series, value)
  }
  return series => values.get(series)
}

/** Returns whether every candidate series of a version is older than `end`. */
export function isCertainlyBefore({ candidates }: CassandraVersion, end: VersionSeries): boolean {
  return candidates.every(series => isSeriesBefore(series, end))
}

/** Returns whether every candidate series of a version is `first` or newer. */
export function isVersionCertainlySince({ candidates }: CassandraVersion, first: VersionSeries): boolean {
  return candidates.every(series => isSince(series, first))
}

/** Parses a version such as `4.1`, `4.1.10` or `3.0`. Returns undefined if Foretell does not support its series. */
export function parseCassandraVersion(text: string): CassandraVersion | undefined {
  const match = /^v?(\d+\.\d+)(?:\.(\d+))?(?:[-.].*)?$/.exec(text.trim())
  if (!match) return undefined
  const isLegacy = match[1] === legacyVersion.version
  const series = isLegacy ? legacyVersion.series : match[1]!
  if (!isVersionSeries(series)) return undefined
  const version: CassandraVersion = { stated: true, series, candidates: [series] }
  if (isLegacy) return { ...version, isVersion30: true }
  return match[2] === undefined ? version : { ...version, patch: Number(match[2]) }
}

/** Like `parseCassandraVersion`, but also accepts the old versions that exist as container images. */
export function parseImageVersion(text: string): CassandraVersion | undefined {
  const { series } = legacyVersion
  const olderVersion = /^[23]\.\d+/.exec(text)?.[0]
  const older = olderVersion === undefined ? undefined : { stated: true, series, candidates: [series], olderVersion }
  return parseCassandraVersion(text) ?? older
}
