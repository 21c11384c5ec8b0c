/** The saved output that the user named, and the doubts that it settles. */

import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasNodeFiles } from '../../model/observed/cluster-membership.ts'
import { isKeyspaceListWhole } from '../../model/observed/keyspace-evidence.ts'
import { createCoverage, type NotAnalyzed } from '../../source/not-analyzed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { recognizeSavedOutput } from '../../syntax/saved-output/recognize.ts'
import type { SavedOutput } from '../../syntax/saved-output/saved-output.ts'
import type { Snapshot } from '../snapshot.ts'

export const listsMembers = (output: SavedOutput): boolean =>
  'nodes' in output && output.nodes.some(({ isLocal }) => !isLocal)

export const isCaptureFile = (file: SourceFile): boolean =>
  recognizeSavedOutput(file)?.outputs.some(listsMembers) === true

export function listMemberListPaths({ observed }: Cluster): readonly string[] {
  return (observed?.outputs ?? []).filter(listsMembers).map(({ span }) => span.file.path)
}

/** Lists the clusters whose members one of these files lists. */
export function listCapturedClusters({ clusters }: Snapshot, paths: ReadonlySet<string>): readonly Cluster[] {
  return clusters.filter(cluster => listMemberListPaths(cluster).some(path => paths.has(path)))
}

export const joinsNodeFiles = (snapshot: Snapshot, paths: ReadonlySet<string>): boolean =>
  listCapturedClusters(snapshot, paths).some(hasNodeFiles)

/** Returns a view of the snapshot without the doubts that the named output of its clusters settles. */
export function settleByCaptures(snapshot: Snapshot, paths: ReadonlySet<string>): Snapshot {
  const { clusters, coverage } = snapshot
  const hasAllMembers = clusters.every(({ observed }) => observed?.hasAllMembers)
  const isSettled = ({ file, affects }: NotAnalyzed) =>
    hasAllMembers && !paths.has(file) && affects.every(aspect => aspect === 'membership' || aspect === 'locations')

  // A spread would evaluate the lazy findings.
  return Object.create(snapshot, {
    unassignedKeyspaces: { value: clusters.every(isKeyspaceListWhole) ? [] : snapshot.unassignedKeyspaces },
    coverage: { value: createCoverage(coverage.notAnalyzed.filter(entry => !isSettled(entry))) },
  })
}
