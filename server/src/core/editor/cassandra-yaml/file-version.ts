/**
 * The Cassandra version that a cassandra.yaml is checked against: the version of its node, or else of the workspace.
 */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findNodesUsingFile } from './node-values.ts'

export function resolveFileCassandraVersion(snapshot: Snapshot, yaml: ParsedCassandraYaml): CassandraVersion {
  // In an interim snapshot, the nodes have an earlier text of the file.
  const { path } = yaml.file
  const node = findNodesUsingFile(snapshot, path)?.nodes[0]
  return node?.version ?? snapshot.getFallbackVersion(path)
}
