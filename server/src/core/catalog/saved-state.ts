/**
 * The behavior of a node that has joined a cluster when its configuration no longer matches the state saved in its
 * data.
 *
 * Measured by restarting nodes of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2.
 */
import { createSeriesLookup } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/**
 * `refuses`: the node will not start. `starts-empty`: it does not recognize any of its data. `keeps`: the change has no
 * effect.
 */
export type SavedStateMismatchBehavior = 'refuses' | 'starts-empty' | 'keeps'

export type SavedStateProperty = 'cluster_name' | 'partitioner' | 'num_tokens' | 'datacenter' | 'rack'

const behaviors: {
  readonly [F in SavedStateProperty]: (series: VersionSeries) => SavedStateMismatchBehavior | undefined
} = {
  cluster_name: createSeriesLookup({ '3.11': 'refuses' }),
  partitioner: createSeriesLookup({ '3.11': 'refuses', '5.0': 'starts-empty', '6.0': 'refuses' }),
  num_tokens: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
  datacenter: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
  rack: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
}

export function getSavedStateMismatchBehavior(
  series: VersionSeries,
  property: SavedStateProperty,
): SavedStateMismatchBehavior {
  return behaviors[property](series)!
}

/**
 * The system properties and startup checks that can let a node start in a different datacenter or rack than the saved
 * one.
 */
export const locationStartupChecks = {
  datacenter: { property: 'cassandra.ignore_dc', startupCheck: 'check_dc' },
  rack: { property: 'cassandra.ignore_rack', startupCheck: 'check_rack' },
} as const
