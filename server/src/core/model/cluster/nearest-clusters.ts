/** Finds the cluster that is nearest to a file in the folder tree. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { keepBest } from '../../collections/lists.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Node } from '../node/node.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from '../node/node-layout.ts'
import type { Cluster } from './cluster.ts'

/**
 * Returns the index of the cluster that shares the most leading folders with the file. The result is empty if several
 * clusters tie.
 */
export function findNearestClusterIndexes(
  file: ParsedFile | undefined,
  groups: readonly (readonly Node[])[],
): readonly number[] {
  if (!file || groups.length === 0) return []
  const indexes = groups.map((_, i) => i)
  if (groups.length === 1) return indexes
  const depths = groups.map(group => getProximity(group, file.file.path))
  const maxDepth = Math.max(...depths)
  const nearest = indexes.filter(i => depths[i] === maxDepth)
  return nearest.length === 1 ? nearest : []
}

/** Returns the version that foretell.yaml has for a file of no member: that of the nearest clusters, if they agree. */
export function findNearestVersion(
  path: string,
  clusters: readonly Pick<Cluster, 'nodes' | 'config'>[],
  config: ProjectConfig,
): CassandraVersion | undefined {
  const own = clusters.filter(cluster => cluster.config.file === config.file)
  const [first = config, ...others] = keepBest(own, ({ nodes }) => getProximity(nodes, path)).map(each => each.config)
  return others.every(({ version }) => version?.series === first.version?.series) ? first.version : undefined
}

/** Counts the leading folders that a path shares with the nearest node. */
export const getProximity = memoizeByKey((nodes: readonly Node[], path: string): number =>
  nodes.reduce((max, node) => Math.max(max, countCommonFolders(path, getNodeCassandraYamlPath(node))), 0),
)
