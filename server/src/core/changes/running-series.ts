/**
 * Lists the version series that a running node may have, for checks that only apply to a live cluster. Preview versions
 * are left out unless they are the only candidates, because a project that runs a preview states so.
 */
import type { CassandraVersion } from '../catalog/cassandra-version.ts'
import { previewSeries, type VersionSeries } from '../catalog/versions/version-series.ts'

export function listRunningSeries({ candidates }: CassandraVersion): readonly VersionSeries[] {
  const stable = candidates.filter(series => !previewSeries.includes(series))
  return stable.length > 0 ? stable : candidates
}
