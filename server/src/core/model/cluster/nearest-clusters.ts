/** Finds the cluster that is nearest to a file in the folder tree. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Node } from '../node/node.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from '../node/node-layout.ts'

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

/** Counts the leading folders that a path shares with the nearest node. */
export const getProximity = memoizeByKey((nodes: readonly Node[], path: string): number =>
  nodes.reduce((max, node) => Math.max(max, countCommonFolders(path, getNodeCassandraYamlPath(node))), 0),
)
