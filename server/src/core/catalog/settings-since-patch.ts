/** What the catalog knows about patch releases. `npm run catalogue -- patches` reads the table from their jars. */
import type { CassandraVersion } from './cassandra-version.ts'
import firstPatches from './versions/first-patches.json'
import { latestVersionBySeries, previewSeries, type VersionSeries } from './versions/version-series.ts'

/** Returns the first patch version of a series that has a setting, or undefined if the series has always had it. */
export function findFirstPatchWithSetting(series: VersionSeries, setting: string): number | undefined {
  const table: { readonly [S in VersionSeries]?: Readonly<Record<string, number>> } = firstPatches
  const bySetting = table[series] ?? {}
  return Object.hasOwn(bySetting, setting) ? bySetting[setting] : undefined
}

/** Checks for a release that may have settings which the catalog lacks. 6.0.0 is newer than any preview of 6.0. */
export function isNewerThanCatalog({ series, patch }: CassandraVersion): boolean {
  if (patch === undefined) return false
  return previewSeries.includes(series) || patch > Number(latestVersionBySeries[series].split('.')[2])
}
