/** The note in a message that says that the Cassandra version was inferred, and from what evidence. */
import { type CassandraVersion, isVersionSeries } from '../../catalog/cassandra-version.ts'

/** Returns the note to append to a message if the version was inferred, or an empty string if it was stated. */
export function formatInferredVersionNote(version: CassandraVersion): string {
  if (version.stated || !isVersionSeries(version.series)) return ''
  const evidence = version.pathHint === undefined ? 'the keys present' : `the name ${version.pathHint}`
  return ` (taken for ${version.series} from ${evidence}; say so in foretell.yaml)`
}
