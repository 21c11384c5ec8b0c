/** How a message says that its release was inferred, and from what. */
import { type CassandraVersion, isVersionSeries } from '../../catalog/release.ts'

/** Said at the end of a message whose release was inferred; empty when it is stated. */
export function formatInferredVersionNote(version: CassandraVersion): string {
  if (version.stated || !isVersionSeries(version.series)) return ''
  const evidence = version.pathHint === undefined ? 'the keys present' : `the name ${version.pathHint}`
  return ` (taken for ${version.series} from ${evidence}; say so in foretell.yaml)`
}
