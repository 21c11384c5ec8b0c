/**
 * The default configuration files of each Cassandra version, without comments. Container images start from these files.
 */

import data from './versions/default-files.json'
import { allVersionSeries, type VersionSeries } from './versions/version-series.ts'

interface DefaultYamlFiles {
  /** The text of the default cassandra.yaml. */
  readonly usual: string
  /** The text of cassandra_latest.yaml, which exists since 5.0. */
  readonly latest?: string
  /** The top-level settings with a unit, also those that are commented out, unless they are zero. */
  readonly quantities: Readonly<Record<string, string>>
}
const filesBySeries: { readonly [series: string]: DefaultYamlFiles } = data

/**
 * Returns the default YAML files of a version series. A series that is newer than the data gets the files of the newest
 * known one.
 */
export function getDefaultYamlFiles(series: VersionSeries): DefaultYamlFiles {
  const candidates = allVersionSeries.slice(0, allVersionSeries.indexOf(series) + 1).reverse()
  return filesBySeries[candidates.find(candidate => filesBySeries[candidate]) ?? allVersionSeries[0]!]!
}

export function findShippedQuantity(series: VersionSeries, name: string): string | undefined {
  const { quantities } = getDefaultYamlFiles(series)
  return Object.hasOwn(quantities, name) ? quantities[name] : undefined
}

/** The default cassandra-rackdc.properties, which is the same in every version. */
export const defaultRackdcText = 'dc=dc1\nrack=rack1\n'
