/** One consistent view of a workspace: what was parsed, what it means, what the rules found. Immutable. */

import type { CassandraVersion } from '../catalog/release.ts'
import type { Task } from '../control-flow/in-slices.ts'
import type { Deployment } from '../deployments/deployment.ts'
import { listDeploymentPaths } from '../deployments/paths-behind.ts'
import type { Finding, FindingAtOccurrence } from '../findings/finding.ts'
import type { SuppressedFinding } from '../findings/suppressions.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import type { OmittedFiles } from '../model/left-out.ts'
import type { Mesh } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import type { ProjectConfigIndex } from '../model/project-config/declared-folders.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

/**
 * Paths of the files that are configuration of Cassandra or WireGuard, in order: by their kind, or because nodes are
 * made from them. Scripts of images only explain it.
 */
export function listConfigurationPaths({ parsed, deployments }: Pick<Snapshot, 'parsed' | 'deployments'>): string[] {
  const deploymentPaths = new Set(deployments.flatMap(listDeploymentPaths))
  return [...parsed].flatMap(([path, { kind }]) =>
    (kind !== 'unrecognised' && kind !== 'image-script') || deploymentPaths.has(path) ? [path] : [],
  )
}

/** How much was judged. */
export function countChecked(snapshot: Pick<Snapshot, 'parsed' | 'deployments' | 'clusters'>) {
  const { clusters } = snapshot
  return {
    files: listConfigurationPaths(snapshot).length,
    nodes: clusters.reduce((sum, cluster) => sum + cluster.nodes.length, 0),
    clusters: clusters.length,
  }
}

export interface Snapshot {
  /** By path; excluded files are left out. */
  readonly parsed: ReadonlyMap<string, ParsedFile>
  readonly clusters: readonly Cluster[]
  /** Counted nodes, in path order. */
  readonly nodes: readonly Node[]
  /** What is no node of its own, templates among it: judged file by file. */
  readonly templates: readonly Node[]
  /** What no cluster has, and why: for people who miss a file. */
  readonly omitted: OmittedFiles
  readonly keyspaces: readonly Keyspace[]
  readonly unassignedKeyspaces: Model['unassignedKeyspaces']
  readonly reportingClusters: Model['reportingClusters']
  readonly meshes: readonly Mesh[]
  readonly configs: ProjectConfigIndex
  /** What compose files, manifests, resources of operators and inventories declare. */
  readonly deployments: readonly Deployment[]
  /** What they make for their nodes; no file of the workspace. */
  readonly renderedFiles: readonly ParsedFile[]
  /** A file of the workspace, or a rendered one. */
  findFile(path: string): ParsedFile | undefined
  /** The release of a file that belongs to no node. */
  getFallbackVersion(path: string): CassandraVersion
  /** Sorted by file, position, rule; what is suppressed is left out. */
  readonly findings: readonly Finding[]
  /** What comments and foretell.yaml suppress. */
  readonly suppressed: readonly SuppressedFinding[]
  /** Rules that threw: what they had to say is missing. */
  readonly failedRules: readonly string[]
  /** Rules whose fixes threw when they were asked for, so far. */
  readonly failedFixes: readonly string[]
  /** The workspace as it would be after edits, judged; this one and the real one stay as they are. */
  withEdits(edits: readonly TextEdit[]): Task<Snapshot>
  /** The workspace as it would be with these texts by path; a file without one is gone. */
  withTexts(texts: ReadonlyMap<string, string | undefined>): Snapshot
  /** The workspace as it would be with its files at other paths. */
  withPaths(mapPath: (path: string) => string): Snapshot
  /** As an editor shows them: of each finding every place in the file by itself. */
  getFileFindings(path: string): readonly FindingAtOccurrence[]
}
