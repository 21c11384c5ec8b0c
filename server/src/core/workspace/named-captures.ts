/**
 * Narrows a workspace to the clusters of the saved output that the user named. That output alone gives their state, and
 * the files around it add settings, workloads and clients.
 */

import { type Cluster, listClustersWithNodes } from '../model/cluster/cluster.ts'
import { isOnlyObserved, listObservedNodes } from '../model/observed/cluster-membership.ts'
import { isKeyspaceListWhole } from '../model/observed/keyspace-evidence.ts'
import { createCoverage, isAboutClients, type NotAnalyzed } from '../source/not-analyzed.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import { recognizeSavedOutput } from '../syntax/saved-output/recognize.ts'
import type { SavedOutput } from '../syntax/saved-output/saved-output.ts'
import { listReferencedPaths } from './project-config-file.ts'
import { listSavedOutputPaths, type Snapshot } from './snapshot.ts'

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

export const hasNodeFiles = ({ nodes }: Cluster): boolean => !nodes.every(isOnlyObserved)

/**
 * Lists the other files of saved output that may be about the same clusters. Output of clusters with other addresses
 * stays, because it shows where their clients connect.
 */
export function listSupersededOutputs(snapshot: Snapshot, paths: ReadonlySet<string>): readonly string[] {
  const listAliases = (cluster: Cluster) => listObservedNodes(cluster).flatMap(({ observed }) => observed!.aliases)
  const captured = listCapturedClusters(snapshot, paths)
  const aliases = new Set(captured.flatMap(listAliases))
  const related = snapshot.clusters.filter(
    cluster => captured.includes(cluster) || listAliases(cluster).some(alias => aliases.has(alias)),
  )
  const kept = new Set(listSavedOutputPaths(snapshot.clusters))
  for (const path of listSavedOutputPaths(related)) kept.delete(path)
  for (const path of [...paths, ...snapshot.configs.all.flatMap(listReferencedPaths)]) kept.add(path)
  return [...snapshot.parsed].flatMap(([path, parsed]) => {
    if (parsed.kind !== 'saved-output' || kept.has(path)) return []
    return parsed.outputs.length > 0 && parsed.outputs.every(({ kind }) => kind === 'wg-show') ? [] : path
  })
}

/** Returns a view of the snapshot without the other clusters, and without the doubts that the named output settles. */
export function focusOnCaptures(snapshot: Snapshot, paths: ReadonlySet<string>): Snapshot {
  const clusters = listCapturedClusters(snapshot, paths)
  const foreignPaths = new Set(listClustersWithNodes(snapshot).flatMap(listClusterPaths))
  for (const path of [...paths, ...clusters.flatMap(listClusterPaths)]) foreignPaths.delete(path)
  const hasAllMembers = clusters.every(({ observed }) => observed?.hasAllMembers)
  const isSettled = (entry: NotAnalyzed) =>
    foreignPaths.has(entry.file)
      ? !isAboutClients(entry)
      : hasAllMembers &&
        !paths.has(entry.file) &&
        entry.affects.every(aspect => aspect === 'membership' || aspect === 'locations')
  // A spread would evaluate the lazy findings.
  return Object.create(snapshot, {
    clusters: { value: clusters },
    nodes: { value: clusters.flatMap(({ nodes }) => nodes) },
    meshes: { value: snapshot.meshes.filter(mesh => clusters.some(cluster => cluster.mesh === mesh)) },
    unassignedKeyspaces: { value: clusters.every(isKeyspaceListWhole) ? [] : snapshot.unassignedKeyspaces },
    coverage: { value: createCoverage(snapshot.coverage.notAnalyzed.filter(entry => !isSettled(entry))) },
    findings: { get: () => snapshot.findings.filter(({ span }) => !foreignPaths.has(span.file.path)) },
  })
}

function listClusterPaths(cluster: Cluster): readonly string[] {
  return [
    ...listSavedOutputPaths([cluster]),
    ...cluster.nodes.flatMap(({ span, files }) => [getOriginPath(span), ...files.map(({ path }) => path)]),
    ...cluster.clients.map(({ span }) => getOriginPath(span)),
  ]
}
