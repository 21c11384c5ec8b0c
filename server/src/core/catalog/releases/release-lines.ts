/**
 * The release lines of Cassandra that are judged, the oldest first.
 * Made by `npm run generate` from tasks/catalogue/releases.tsv. Do not edit.
 */

export const allVersionSeries = ['3.11', '4.0', '4.1', '5.0', '6.0'] as const
export type VersionSeries = (typeof allVersionSeries)[number]

/** The newest stable line: shown when nothing says more. */
export const latestStableSeries: VersionSeries = '5.0'

/** The newest of all: what a grammar that only grows knows most of. */
export const latestSeries: VersionSeries = '6.0'

/** Not released yet: never taken without a word. */
export const previewSeries: readonly VersionSeries[] = ['6.0']

/** The newest patch level that was asked, of each line. */
export const latestVersionBySeries: { readonly [L in VersionSeries]: string } = {
  '3.11': '3.11.19',
  '4.0': '4.0.19',
  '4.1': '4.1.10',
  '5.0': '5.0.9',
  '6.0': '6.0-alpha2',
}
