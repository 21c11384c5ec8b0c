/** Finds the nodes that are nearest to a file in the folder tree, and the version that it gets from their cluster. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { keepBest } from '../../collections/lists.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from './node.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from './node-layout.ts'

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
