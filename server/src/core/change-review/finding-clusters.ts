/** Tells which clusters of a comparison a finding is about. */

import { memoize } from '../cache/memoize.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import type { ClusterChanges } from '../changes/list-changes.ts'
import { findEntityCluster } from '../findings/entity-names.ts'
import type { Finding } from '../findings/finding.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { FileEntity } from '../model/entity.ts'
import { getNodeFilePaths, type Node } from '../model/node/node.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { getLineKey } from './change-groups.ts'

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
  parts: readonly ClusterChanges[],
): readonly ChangedCluster[] {
  const entities = occurrences.flatMap(occurrence => occurrence.entities)
  const hasEntity = (cluster: Cluster) =>
    entities.some(
      entity => findEntityCluster(entity, owner => (owns(cluster, owner) ? cluster : undefined))?.name === cluster.name,
    )

  // A finding about a line names only one of the files that are rendered from it.
  const isAboutLine = entities.every(({ kind }) => kind === 'setting' || kind === 'file' || kind === 'statement')
  const lines = new Set(isAboutLine ? occurrences.map(({ span }) => getLineKey(span)) : [])
  const named = parts.filter(
    ({ cluster, changes }) =>
      cluster &&
      (hasEntity(cluster.after) ||
        hasEntity(cluster.before) ||
        changes.some(({ span }) => lines.has(getLineKey(span)))),
  )

  const hasFile = ({ cluster }: ClusterChanges) =>
    cluster && occurrences.some(({ span }) => listClusterFiles(cluster.after).has(getOriginPath(span)))
  return (named.length > 0 ? named : parts.filter(hasFile)).map(({ cluster }) => cluster!)
}

const owns = (cluster: Cluster, owner: Node | FileEntity | ParsedFile): boolean =>
  owner.kind === 'node' ? cluster.nodes.includes(owner) : listClusterFiles(cluster).has(owner.file.path)
