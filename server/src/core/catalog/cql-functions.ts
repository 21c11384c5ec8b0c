/** The native CQL functions that have a fixed result type or that only some versions have. */
import { isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

export interface CqlFunction {
  /** The usual spelling, if it is not in lowercase. */
  readonly spelling?: string
  readonly returns?: string
  readonly takesNothing?: true
  /** Its argument is a date, a timestamp or a timeuuid. */
  readonly convertsTime?: true
  /** A selector stands between SELECT and FROM. A value stands anywhere else. */
  readonly onlyAs?: 'selector' | 'value'
  /** The version that lifts `onlyAs`. */
  readonly anywhereSince?: VersionSeries
  readonly since?: VersionSeries
  readonly removedIn?: VersionSeries
  /** The function to use in the versions that lack this one. */
  readonly replacement?: string
}

/** 5.0 added a snake case name for each of these. */
const camelCaseFunctions: Readonly<Record<string, CqlFunction>> = {
  minTimeuuid: { returns: 'timeuuid' },
  maxTimeuuid: { returns: 'timeuuid' },
  toDate: { returns: 'date', convertsTime: true },
  toTimestamp: { returns: 'timestamp', convertsTime: true },
  toUnixTimestamp: { returns: 'bigint', convertsTime: true },
  toJson: { onlyAs: 'selector', anywhereSince: '5.0' },
  fromJson: { onlyAs: 'value' },
  currentDate: { returns: 'date', takesNothing: true, since: '4.0' },
  currentTime: { returns: 'time', takesNothing: true, since: '4.0' },
  currentTimestamp: { returns: 'timestamp', takesNothing: true, since: '4.0' },
  currentTimeuuid: { returns: 'timeuuid', takesNothing: true, since: '4.0' },
}

const addedIn50 =
  'abs exp log log10 round map_keys map_values collection_count collection_min collection_max collection_sum collection_avg maxwritetime similarity_cosine similarity_euclidean similarity_dot_product mask_null mask_default mask_replace mask_inner mask_outer mask_hash'

/** By lowercase name. */
export const cqlFunctions: ReadonlyMap<string, CqlFunction> = new Map<string, CqlFunction>([
  ['now', { returns: 'timeuuid', takesNothing: true }],
  ['uuid', { returns: 'uuid', takesNothing: true }],
  ['floor', { since: '4.1' }],
  ['dateof', { returns: 'timestamp', removedIn: '5.0', replacement: 'toTimestamp' }],
  ['unixtimestampof', { returns: 'bigint', removedIn: '5.0', replacement: 'toUnixTimestamp' }],
  ...Object.entries(camelCaseFunctions).flatMap(([name, entry]): [string, CqlFunction][] => [
    [name.toLowerCase(), { ...entry, spelling: name }],
    [
      name.replace(/[A-Z]/g, '_$&').toLowerCase(),
      { ...entry, since: '5.0', ...(entry.since ? {} : { replacement: name }) },
    ],
  ]),
  ...addedIn50.split(' ').map(name => [name, { since: '5.0' }] as const),
])

export function hasCqlFunction({ since, removedIn }: CqlFunction, series: VersionSeries): boolean {
  return (!since || isSince(series, since)) && !(removedIn && isSince(series, removedIn))
}

/** Returns the only place where a version allows a function, or undefined if it allows it anywhere. */
export const findFunctionPlace = (
  { onlyAs, anywhereSince }: CqlFunction,
  series: VersionSeries,
): CqlFunction['onlyAs'] => (anywhereSince && isSince(series, anywhereSince) ? undefined : onlyAs)
