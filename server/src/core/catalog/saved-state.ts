/**
 * What a node that has joined does when its files no longer say what its data say: by release, as measured on restarted
 * nodes of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2.
 */
import { createSeriesLookup } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'

/** `starts-empty`: it takes none of its data for its own. `keeps`: the edit has no effect. */
export type MismatchBehavior = 'refuses' | 'starts-empty' | 'keeps'

export type SavedProperty = 'cluster_name' | 'partitioner' | 'num_tokens' | 'datacenter' | 'rack'

const behaviors: { readonly [F in SavedProperty]: (series: VersionSeries) => MismatchBehavior | undefined } = {
  cluster_name: createSeriesLookup({ '3.11': 'refuses' }),
  partitioner: createSeriesLookup({ '3.11': 'refuses', '5.0': 'starts-empty', '6.0': 'refuses' }),
  num_tokens: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
  datacenter: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
  rack: createSeriesLookup({ '3.11': 'refuses', '6.0': 'keeps' }),
}

export function getMismatchBehavior(series: VersionSeries, property: SavedProperty): MismatchBehavior {
  return behaviors[property](series)!
}

/** What makes a node start in another datacenter or rack than its data say. */
export const locationStartupChecks = {
  datacenter: { property: 'cassandra.ignore_dc', startupCheck: 'check_dc' },
  rack: { property: 'cassandra.ignore_rack', startupCheck: 'check_rack' },
} as const
