/** Finds the cluster that is nearest to a file in the folder tree. */

import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { getProximity } from '../node/nearest-nodes.ts'
import type { Node } from '../node/node.ts'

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
