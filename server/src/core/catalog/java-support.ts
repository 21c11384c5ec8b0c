/** The Java versions that each Cassandra version supports, and the garbage collectors that it ships with. */

import { createSeriesLookup, isSeriesBefore } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

export interface JavaSupport {
  /** The supported versions as text for messages. */
  readonly description: string
  /** The Java versions that the option files of this Cassandra version are written for. */
  readonly defaultVersions: readonly number[]
  accepts(java: number): boolean
}

/** Finds the Java versions that the startup scripts of a version series accept. Before 4.0 the scripts do not check. */
export const findJavaSupport = createSeriesLookup<JavaSupport>({
  '4.0': { description: 'Java 8, 11 or newer', defaultVersions: [8, 11], accepts: java => java === 8 || java >= 11 },
  '5.0': { description: 'Java 11, 17 or newer', defaultVersions: [11, 17], accepts: java => java === 11 || java >= 17 },
  '6.0': {
    description: 'Java 11, 17 or 21',
    defaultVersions: [11, 17, 21],
    accepts: java => java === 11 || java === 17 || java === 21,
  },
})

/**
 * Lists each N for which a series may read jvmN-server.options. If the running Java is known, that is only the newest
 * one that is not newer than it. 3.11 has a single jvm.options, which is for Java 8.
 */
export function listOptionFileJavas(series: VersionSeries, runningJava?: number): readonly number[] {
  const versions = findJavaSupport(series)?.defaultVersions ?? [8]
  return runningJava === undefined ? versions : [versions.findLast(java => java <= runningJava) ?? versions[0]!]
}

export type GarbageCollector = 'G1' | 'CMS' | 'Parallel' | 'Serial' | 'Shenandoah' | 'ZGC'

/** Returns the option file that selects the collector, and the one that it selects as Cassandra ships it. */
export function getShippedCollector(
  series: VersionSeries,
  java: number,
): { readonly fileName: string; readonly name: GarbageCollector } {
  const fileName = isSeriesBefore(series, '4.0') ? 'jvm.options' : `jvm${java}-server.options`
  if (isSeriesBefore(series, '5.0')) return { fileName, name: 'CMS' }
  return { fileName, name: java < 21 ? 'G1' : 'ZGC' }
}
