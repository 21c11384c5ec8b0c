/** The configuration that each release ships, which images start with: settings alone, without comments. */
import { allVersionSeries, type VersionSeries } from './releases/release-lines.ts'
import data from './releases/shipped-files.json'

interface DefaultYamlFiles {
  /** cassandra.yaml. */
  readonly usual: string
  /** cassandra_latest.yaml, from 5.0 on. */
  readonly latest?: string
}
const filesBySeries: { readonly [series: string]: DefaultYamlFiles } = data

/** A release that is newer than this data ships what the newest known one does. */
export function getDefaultYamlFiles(series: VersionSeries): DefaultYamlFiles {
  const candidates = allVersionSeries.slice(0, allVersionSeries.indexOf(series) + 1).reverse()
  return filesBySeries[candidates.find(candidate => filesBySeries[candidate]) ?? allVersionSeries[0]!]!
}

/** cassandra-rackdc.properties, the same in every release. */
export const defaultRackdcText = 'dc=dc1\nrack=rack1\n'
