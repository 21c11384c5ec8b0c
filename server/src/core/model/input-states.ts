/**
 * Accounts for the input: each recognized file and each entry of foretell.yaml is used, contradicts another source, or
 * is unused for a reason. A file is unused unless the model shows that it has it, so no stage can drop one in silence.
 */

import { lazy } from '../cache/memoize.ts'
import { addToGroup } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { listOriginFiles } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Model } from './build-model.ts'
import type { Client } from './client/client.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { InputState } from './input-state.ts'
import { listEntryStates } from './members/entry-states.ts'
import { listStatedConflicts } from './members/stated-conflicts.ts'
import type { Mesh } from './mesh/mesh.ts'
import { listInterfaceSources } from './mesh/mesh-interfaces.ts'
import { listUnmatchedWireGuardOutputs } from './mesh/observed-interfaces.ts'
import { findMissedFileGap } from './node/missed-files.ts'
import { listStrayFiles } from './node/stand-in-nodes.ts'
import type { SetAsideFiles } from './set-aside-files.ts'

/** The recognized kinds, each with what is said about a file that is not used if no stage gave a reason. */
const generalReasons: Partial<Record<ParsedFile['kind'], string>> = {
  'cassandra-yaml': 'it reaches no node',
  rackdc: 'it reaches no node',
  topology: 'it reaches no node',
  'jvm-options': 'it reaches no node',
  'cassandra-env': 'it reaches no node',
  wireguard: 'it reaches no host',
  'network-config': 'it sets up no tunnel of a known host',
  cql: 'it is checked by itself, because no known cluster runs it',
  'client-config': 'it configures no client of a known cluster',
  'saved-output': 'it describes no known cluster or mesh',
}

export function listInputStates(
  model: Model,
  files: readonly ParsedFile[],
  getSetAside: () => SetAsideFiles,
): readonly InputState[] {
  const users = indexUsers(model, files)
  const rivals = indexContradictions(model.clusters)
  const getReasons = lazy(() => {
    const { templates, notNodes, skipped } = getSetAside()
    return new Map([...skipped, ...notNodes, ...templates].map(({ file, why }) => [file, why]))
  })
  const getStrays = lazy(() => new Set(listStrayFiles(model, files).map(({ file }) => file.path)))

  const ofFiles = files.flatMap((parsed): InputState | [] => {
    const file = parsed.file.path
    const generalReason = generalReasons[parsed.kind]
    if (generalReason === undefined) return []
    if (rivals.has(file)) return { file, state: 'contradicts', clusters: rivals.get(file)! }
    if (users.has(file)) return { file, state: 'used', clusters: unique(users.get(file)!) }
    if (parsed.kind === 'saved-output' && parsed.isReplaced)
      return { file, state: 'unused', why: 'newer output replaces it' }

    const why =
      getReasons().get(file) ?? (model.getPurpose(file) === 'fixture' ? 'it is a test resource' : generalReason)
    const gap =
      getStrays().has(file) && model.getPurpose(file) !== 'vendored'
        ? findMissedFileGap(parsed, model.nodes)
        : undefined
    return { file, state: 'unused', why, gap }
  })

  return [...ofFiles, ...model.configs.all.flatMap(config => listEntryStates(config, model.clusters))]
}

function indexContradictions(clusters: readonly Cluster[]): ReadonlyMap<string, readonly Cluster[]> {
  const byPath = new Map<string, Cluster[]>()
  for (const cluster of clusters) {
    const files = listStatedConflicts(cluster).flatMap(conflict =>
      conflict.kind === 'rack-file' ? conflict.inFile.span.file : [],
    )
    for (const path of listPaths(files)) addToGroup(byPath, path, cluster)
  }
  return byPath
}

/** Returns the clusters of each file that the model has. A file of a mesh may have none. */
function indexUsers(model: Model, files: readonly ParsedFile[]): ReadonlyMap<string, readonly Cluster[]> {
  const byPath = new Map<string, Cluster[]>()
  for (const cluster of model.clusters) for (const path of listClusterPaths(cluster)) addToGroup(byPath, path, cluster)

  const unmatched = new Set(listUnmatchedWireGuardOutputs(model.meshes, files).map(({ file }) => file))
  const meshOutputs = files.filter(
    parsed =>
      parsed.kind === 'saved-output' &&
      parsed.outputs.some(({ kind }) => kind === 'wg-show') &&
      !unmatched.has(parsed.file.path),
  )
  for (const path of listPaths([...model.meshes.flatMap(listMeshFiles), ...meshOutputs.map(({ file }) => file)]))
    if (!byPath.has(path)) byPath.set(path, [])
  return byPath
}

function listClusterPaths({ nodes, schemas, keyspaces, clients, mesh, observed }: Cluster): ReadonlySet<string> {
  return listPaths([
    ...nodes.flatMap(({ files }) => files),
    ...schemas.map(({ file }) => file),
    ...keyspaces.map(({ statement }) => statement.file),
    ...clients.flatMap(listClientFiles),
    ...(mesh ? listMeshFiles(mesh) : []),
    ...(observed?.outputs ?? []).map(({ span }) => span.file),
  ])
}

const listClientFiles = ({ span, options }: Client): readonly SourceFile[] =>
  [span, ...options.values()].map(({ file }) => file)

const listMeshFiles = ({ interfaces }: Mesh): readonly SourceFile[] =>
  interfaces.flatMap(({ file }) => listInterfaceSources(file))

/** A rendered file stands for the workspace files that it comes from. */
const listPaths = (files: readonly SourceFile[]): ReadonlySet<string> =>
  new Set(
    unique(files)
      .flatMap(listOriginFiles)
      .map(({ path }) => path),
  )
