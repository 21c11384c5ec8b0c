/**
 * The Cassandra version that a cassandra.yaml is checked against: the version of its node, or else of the workspace.
 */
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export function resolveFileCassandraVersion(snapshot: Snapshot, yaml: ParsedCassandraYaml): CassandraVersion {
  const node =
    snapshot.nodes.find(candidate => candidate.yaml === yaml) ??
    snapshot.templates.find(candidate => candidate.yaml === yaml)
  return node?.version ?? snapshot.getFallbackVersion(yaml.file.path)
}
