/** Tells which clusters of a comparison a finding is about. */

import { memoize } from '../cache/memoize.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import { findEntityCluster } from '../findings/entity-names.ts'
import type { Finding } from '../findings/finding.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { getNodeFilePaths } from '../model/node/node.ts'
import { getOriginPath } from '../source/rendered-file.ts'

/** Lists the paths of the files of its nodes and its schema, both rendered and as the user edits them. */
export const listClusterFiles = memoize(
  ({ nodes, schemas }: Cluster): ReadonlySet<string> =>
    new Set([
      ...nodes.flatMap(node => [...getNodeFilePaths(node), ...node.files.map(({ path }) => path)]),
      ...schemas.map(({ file }) => getOriginPath({ file, start: 0, end: 0 })),
    ]),
)

/** Its entities decide, or else its files. */
export function listFindingClusters(
  { occurrences }: Finding,
  all: readonly ChangedCluster[],
): readonly ChangedCluster[] {
  const entities = occurrences.flatMap(occurrence => occurrence.entities)
  const hasEntity = (cluster: Cluster) =>
    entities.some(
      entity =>
        findEntityCluster(entity, owner =>
          (owner.kind === 'node' ? cluster.nodes.includes(owner) : listClusterFiles(cluster).has(owner.file.path))
            ? cluster
            : undefined,
        )?.name === cluster.name,
    )

  const named = all.filter(({ before, after }) => hasEntity(after) || hasEntity(before))
  return named.length > 0
    ? named
    : all.filter(({ after }) => occurrences.some(({ span }) => listClusterFiles(after).has(getOriginPath(span))))
}
