/** Release lines of Cassandra, and what is known of the release that a file is for. */

import { allVersionSeries, type VersionSeries } from './releases/release-lines.ts'

/** A release that has no catalogue of its own, and the line that it is judged as. */
const legacyVersion = { version: '3.0', series: '3.11' } as const

export interface CassandraVersion {
  /** Named by `--cassandra`, foretell.yaml or a marker comment: verdicts are those of that line alone. */
  readonly stated: boolean
  /** The line that is shown; the one stated, or the newest stable of the candidates. */
  readonly series: VersionSeries
  /** Patch level, when stated (`4.0.13`). */
  readonly patch?: number
  /** All lines that it may be, in order; exactly one when stated. A version-dependent finding must hold in each. */
  readonly candidates: readonly VersionSeries[]
  /** The segment of a path that decided between the candidates of the keys. */
  readonly pathHint?: string
  /** 3.0 is judged as 3.11, with one information. */
  readonly isVersion30?: boolean
}

export function isVersionSeries(text: string): text is VersionSeries {
  return (allVersionSeries as readonly string[]).includes(text)
}

/** Negative when `a` is older than `b`. */
export function compareSeries(a: VersionSeries, b: VersionSeries): number {
  return allVersionSeries.indexOf(a) - allVersionSeries.indexOf(b)
}

/**
 * What a line has, a newer one has too, unless somebody says that it ended: so a new release begins as the newest one
 * is.
 */
export function isSince(series: VersionSeries, first: VersionSeries): boolean {
  return compareSeries(series, first) >= 0
}

export function isBefore(series: VersionSeries, end: VersionSeries): boolean {
  return compareSeries(series, end) < 0
}

/** From `first` on, up to the line before `end`. */
export function isBetween(series: VersionSeries, first: VersionSeries, end: VersionSeries): boolean {
  return isSince(series, first) && isBefore(series, end)
}

export function listSeriesSince(first: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isSince(series, first))
}

export function listSeriesBefore(end: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isBefore(series, end))
}

export function listSeriesBetween(first: VersionSeries, end: VersionSeries): readonly VersionSeries[] {
  return allVersionSeries.filter(series => isBetween(series, first, end))
}

/**
 * The value that holds in a line: that of the newest line in the table which is not newer. Undefined before the first.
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

/** Whatever the release is, it is so old. */
export function isCertainlyBefore({ candidates }: CassandraVersion, end: VersionSeries): boolean {
  return candidates.every(series => isBefore(series, end))
}

/** Whatever the release is, it is so new. */
export function isCertainlySince({ candidates }: CassandraVersion, first: VersionSeries): boolean {
  return candidates.every(series => isSince(series, first))
}

/** `4.1`, `4.1.10`, `3.0` … as an operator writes it; undefined when it names no line that is judged. */
export function parseVersion(text: string): CassandraVersion | undefined {
  const match = /^v?(\d+\.\d+)(?:\.(\d+))?(?:[-.].*)?$/.exec(text.trim())
  if (!match) return undefined
  const isLegacy = match[1] === legacyVersion.version
  const series = isLegacy ? legacyVersion.series : match[1]!
  if (!isVersionSeries(series)) return undefined
  const version: CassandraVersion = { stated: true, series, candidates: [series] }
  if (isLegacy) return { ...version, isVersion30: true }
  return match[2] === undefined ? version : { ...version, patch: Number(match[2]) }
}
