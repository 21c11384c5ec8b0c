/** One consistent view of a workspace: what was parsed, what it means, what the rules found. Immutable. */

import type { Release } from '../catalog/release.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import type { Deployment } from '../deployments/deployment.ts'
import { pathsBehind } from '../deployments/paths-behind.ts'
import type { Finding, FindingHere } from '../findings/finding.ts'
import type { SuppressedFinding } from '../findings/suppressions.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import type { LeftOut } from '../model/left-out.ts'
import type { Mesh } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import type { DeclaredFolders } from '../model/project-config/declared-folders.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

/**
 * Paths of the files that are configuration of Cassandra or WireGuard, in order: by their kind, or because nodes are
 * made from them. Scripts of images only explain it.
 */
export function configurationPaths({ parsed, deployments }: Pick<Snapshot, 'parsed' | 'deployments'>): string[] {
  const declaring = new Set(deployments.flatMap(pathsBehind))
  return [...parsed].flatMap(([path, { kind }]) =>
    (kind !== 'unrecognised' && kind !== 'image-script') || declaring.has(path) ? [path] : [],
  )
}

/** How much was judged. */
export function judgedCounts(snapshot: Pick<Snapshot, 'parsed' | 'deployments' | 'clusters'>) {
  const { clusters } = snapshot
  return {
    files: configurationPaths(snapshot).length,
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
  readonly leftOut: LeftOut
  readonly keyspaces: readonly Keyspace[]
  readonly unassignedKeyspaces: Model['unassignedKeyspaces']
  readonly reportingClusters: Model['reportingClusters']
  readonly meshes: readonly Mesh[]
  readonly declared: DeclaredFolders
  /** What compose files, manifests, resources of operators and inventories declare. */
  readonly deployments: readonly Deployment[]
  /** What they make for their nodes; no file of the workspace. */
  readonly rendered: readonly ParsedFile[]
  /** A file of the workspace, or a rendered one. */
  fileAt(path: string): ParsedFile | undefined
  /** The release of a file that belongs to no node. */
  releaseOfOthers(path: string): Release
  /** Sorted by file, position, rule; what is suppressed is left out. */
  readonly findings: readonly Finding[]
  /** What comments and foretell.yaml suppress. */
  readonly suppressed: readonly SuppressedFinding[]
  /** Rules that threw: what they had to say is missing. */
  readonly failedRules: readonly string[]
  /** Rules whose fixes threw when they were asked for, so far. */
  readonly failedFixes: readonly string[]
  /** The workspace as it would be after edits, judged; this one and the real one stay as they are. */
  withEdits(edits: readonly TextEdit[]): Slices<Snapshot>
  /** The workspace as it would be with these texts by path; a file without one is gone. */
  withTexts(texts: ReadonlyMap<string, string | undefined>): Snapshot
  /** The workspace as it would be with its files at other paths. */
  withPaths(pathAfter: (path: string) => string): Snapshot
  /** As an editor shows them: of each finding every place in the file by itself. */
  findingsOf(path: string): readonly FindingHere[]
}
