/** The lines that a release may be, for what only a running cluster shows: nobody runs a preview without saying so. */
import type { CassandraVersion } from '../catalog/release.ts'
import { previewSeries, type VersionSeries } from '../catalog/releases/release-lines.ts'

export function listRunningSeries({ candidates }: CassandraVersion): readonly VersionSeries[] {
  const stable = candidates.filter(series => !previewSeries.includes(series))
  return stable.length > 0 ? stable : candidates
}
