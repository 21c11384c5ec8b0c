/**
 * Narrows a snapshot to the clusters and meshes that have a file in some folders. The model stays that of the whole
 * workspace, so a cluster is never cut in two, and has the same name and verdict wherever a command runs.
 */

import { lazy, memoize } from '../cache/memoize.ts'
import { listHostPaths } from '../deployments/deployment-paths.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { createGapFilter, listClusterPaths } from '../model/joins/unread-scope.ts'
import type { Mesh } from '../model/mesh/mesh.ts'
import { listInterfaceSources } from '../model/mesh/mesh-interfaces.ts'
import { createCoverage, type NotAnalyzed } from '../source/not-analyzed.ts'
import { getOriginPath, listOriginFiles } from '../source/rendered-file.ts'
import { isInFolder, type SourceFile } from '../source/source-file.ts'
import { listSavedOutputPaths, type Snapshot } from './snapshot.ts'

/** It knows only paths, so that it holds for every revision and every step of a plan. */
export interface Selection {
  /** The files and folders that the user asked about. */
  readonly requested: readonly string[]
  /** The files that only the selected clusters have. They select a cluster that loses its requested files. */
  readonly own: ReadonlySet<string>
  /** The files outside the requested ones that cannot affect the selected clusters. */
  readonly foreign: ReadonlySet<string>
}

type Owner = Cluster | Mesh

const listOwners = ({ clusters, meshes }: Snapshot): readonly Owner[] => [
  ...clusters,
  ...meshes.filter(mesh => !clusters.some(cluster => cluster.mesh === mesh)),
]

const listSourcePaths = (files: readonly SourceFile[]): readonly string[] =>
  files.flatMap(listOriginFiles).map(({ path }) => path)

/** An Ansible inventory counts every variable file and playbook as its own, also those of the other inventories. */
function listPaths(owner: Owner): readonly string[] {
  return 'interfaces' in owner ? listDirectPaths(owner) : [...listClusterPaths(owner), ...listDirectPaths(owner)]
}

/** Lists the files that the values of a cluster or a mesh come from. */
const listDirectPaths = memoize((owner: Owner): readonly string[] => {
  if ('interfaces' in owner)
    return listSourcePaths([
      ...owner.interfaces.flatMap(({ file }) => listInterfaceSources(file)),
      ...[...owner.observed.values()].map(({ span }) => span.file),
    ])

  const { nodes, templates, keyspaces, repairJobs = [], mesh, config } = owner
  const claimed = new Set(nodes.flatMap(({ deployment }) => (deployment?.kind === 'ansible' ? [deployment] : [])))
  const loose = new Set([...claimed].flatMap(({ paths }) => paths))
  return [
    ...[...listClusterPaths(owner)].filter(path => !loose.has(path)),
    ...nodes.map(({ span }) => getOriginPath(span)),
    ...listSavedOutputPaths([owner]),
    ...listSourcePaths([...nodes, ...templates].flatMap(({ files }) => files)),
    ...[...keyspaces.map(({ statement }) => statement), ...repairJobs.map(({ span }) => span)].map(getOriginPath),
    ...(mesh ? listDirectPaths(mesh) : []),
    ...(config.file ? [config.file.path] : []),
  ]
})

export const listOwnedPaths = (snapshot: Snapshot): readonly string[] => listOwners(snapshot).flatMap(listDirectPaths)

const isRequested = (path: string, requested: readonly string[]): boolean =>
  requested.some(folder => isInFolder(path, folder))

function splitOwners(snapshot: Snapshot, { requested, own }: Omit<Selection, 'foreign'>) {
  const owners = listOwners(snapshot)
  const isWanted = (path: string): boolean => own.has(path) || isRequested(path, requested)
  const direct = owners.filter(owner => listDirectPaths(owner).some(isWanted))
  const selected = direct.length > 0 ? direct : owners.filter(owner => listPaths(owner).some(isWanted))
  return { selected, others: owners.filter(owner => !selected.includes(owner)) }
}

/** A cluster is selected if one of the revisions has a file of it among the requested paths. */
export function selectByPaths(revisions: readonly Snapshot[], requested: readonly string[]): Selection {
  const own = new Set<string>()
  for (const snapshot of revisions) {
    const { selected, others } = splitOwners(snapshot, { requested, own: new Set() })
    const shared = new Set(others.flatMap(listDirectPaths))
    for (const path of selected.flatMap(listDirectPaths)) if (!shared.has(path)) own.add(path)
  }

  const splits = revisions.map(snapshot => ({ snapshot, ...splitOwners(snapshot, { requested, own }) }))
  const foreign = new Set(
    splits.flatMap(({ snapshot, others }) => [
      ...others.flatMap(listPaths),
      ...snapshot.coverage.notAnalyzed.map(({ file }) => file),
    ]),
  )
  const taken = new Set(splits.flatMap(({ others }) => others.flatMap(listDirectPaths)))
  for (const { snapshot, selected } of splits) {
    const gaps = snapshot.coverage.notAnalyzed.filter(createConcernTest(snapshot, selected)).map(({ file }) => file)
    const possible = selected.flatMap(listPaths).filter(path => !taken.has(path))
    for (const path of [...selected.flatMap(listDirectPaths), ...possible, ...gaps]) foreign.delete(path)
  }
  return { requested, own, foreign: new Set([...foreign].filter(path => !isRequested(path, requested))) }
}

function createConcernTest(snapshot: Snapshot, selected: readonly Owner[]): (entry: NotAnalyzed) => boolean {
  const clusterPaths = new Set(snapshot.clusters.flatMap(cluster => [...listClusterPaths(cluster)]))
  const mayChangeMesh = ({ file, affects }: NotAnalyzed) => affects.includes('network') && !clusterPaths.has(file)
  const tests = selected.map(owner => ('interfaces' in owner ? mayChangeMesh : createGapFilter(owner, snapshot)))
  return entry => tests.some(test => test(entry))
}

/** Checks whether the paths have anything of a cluster or a mesh, or anything that was not analyzed. */
export function hasInputIn(snapshot: Snapshot, requested: readonly string[]): boolean {
  const paths = [...snapshot.inputs, ...snapshot.coverage.notAnalyzed].map(({ file }) => file)
  return [...paths, ...listOwners(snapshot).flatMap(listPaths)].some(path => isRequested(path, requested))
}

/** Checks whether the paths have a cluster or a mesh, and all the files of each one that they have a part of. */
export function holdsWholeClusters(snapshot: Snapshot, requested: readonly string[]): boolean {
  const configPaths = new Set(snapshot.configs.all.map(({ file }) => file?.path))
  const { selected } = splitOwners(snapshot, { requested, own: new Set() })
  const isInside = (path: string) => isRequested(path, requested) || configPaths.has(path)
  return selected.length > 0 && selected.flatMap(listDirectPaths).every(isInside)
}

/** Returns a view without the other clusters and their files. The snapshots that it tries are narrowed too. */
export function narrowSnapshot(snapshot: Snapshot, selection: Selection): Snapshot {
  const { foreign } = selection
  const { selected, others } = splitOwners(snapshot, selection)
  if (others.length === 0 && foreign.size === 0) return snapshot

  const clusters = snapshot.clusters.filter(cluster => selected.includes(cluster))
  const nodes = new Set(clusters.flatMap(cluster => cluster.nodes))
  const isKept = ({ file }: { readonly file: string }): boolean => !foreign.has(file)
  const areKept = (paths: readonly string[]): boolean => paths.length === 0 || paths.some(path => !foreign.has(path))
  const narrow = (other: Snapshot): Snapshot => (other === snapshot ? view : narrowSnapshot(other, selection))

  // The findings and the lists of files are computed only if they are read.
  const getters: { readonly [K in keyof Snapshot]?: () => Snapshot[K] } = {
    clusters: () => clusters,
    nodes: () => snapshot.nodes.filter(node => nodes.has(node)),
    meshes: () => snapshot.meshes.filter(mesh => selected.includes(mesh) || clusters.some(own => own.mesh === mesh)),
    keyspaces: () => snapshot.keyspaces.filter(({ cluster }) => !cluster || !others.includes(cluster)),
    templates: () => snapshot.templates.filter(({ files }) => areKept(listSourcePaths(files))),
    clients: () => snapshot.clients.filter(({ span }) => !foreign.has(getOriginPath(span))),
    deployments: () => snapshot.deployments.filter(deployment => areKept(listHostPaths(deployment))),
    parsed: () => new Map([...snapshot.parsed].filter(([path]) => !foreign.has(path))),
    renderedFiles: () => snapshot.renderedFiles.filter(({ file }) => areKept(listSourcePaths([file]))),
    findings: () => snapshot.findings.filter(({ occurrences }) => areKept(occurrences.map(at => at.span.file.path))),
    coverage: () => createCoverage(snapshot.coverage.notAnalyzed.filter(isKept)),
    inputs: () => snapshot.inputs.filter(isKept),
    omitted: () => {
      const { templates, notNodes, skipped, ...rest } = snapshot.omitted
      return {
        ...rest,
        templates: templates.filter(isKept),
        notNodes: notNodes.filter(isKept),
        skipped: skipped.filter(isKept),
      }
    },
    withTexts: () => (texts, isShown) => {
      const added = [...texts.keys()].filter(path => !snapshot.parsed.has(path))
      const own = new Set([...selection.own, ...added])
      return narrowSnapshot(snapshot.withTexts(texts, isShown), { ...selection, own })
    },
    withDeployments: () => revise => narrow(snapshot.withDeployments(revise)),
    withBaseScripts: () => scripts => narrow(snapshot.withBaseScripts(scripts)),
    withFiles: () => revise => narrow(snapshot.withFiles(revise)),
    withVersions: () => byPath => narrow(snapshot.withVersions(byPath)),
    withPaths: () => mapPath => narrow(snapshot.withPaths(mapPath)),
    withEdits: () =>
      function* (edits) {
        return narrow(yield* snapshot.withEdits(edits))
      },
  }
  const properties = Object.entries(getters).map(([key, get]) => [key, { get: lazy<unknown>(get) }])
  const view: Snapshot = Object.create(snapshot, Object.fromEntries(properties))
  return view
}
