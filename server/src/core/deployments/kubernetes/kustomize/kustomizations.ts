/**
 * Finds and builds the Kustomize overlays that concern Cassandra. A base that an overlay builds on is not a cluster by
 * itself, and a patch is not an object.
 */

import { addToGroup } from '../../../collections/group-by.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { getSpanText } from '../../../source/span.ts'
import { cacheWithFileReads } from '../../compose/tracked-sources.ts'
import type { Deployment, DeploymentSources, Overlay } from '../../deployment.ts'
import { identifyCassandraImage } from '../../image/image-name.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import { type KubernetesObject, mentionsDatabase } from '../objects.ts'
import { readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { type BuiltOverlay, buildOverlay } from './build-overlay.ts'
import { findKustomization, isKustomization, type Kustomization, readKustomization } from './kustomization-file.ts'

export interface KustomizeOutput {
  readonly objects: readonly KubernetesObject[]
  readonly overlays: readonly Overlay[]
  readonly skipped: readonly SkippedInput[]
  /** The manifests and patches that the overlays consist of. Their objects do not count by themselves. */
  readonly usedPaths: ReadonlySet<string>
}

export function buildKustomizations(sources: DeploymentSources, isRelevant = mentionsDatabase): KustomizeOutput {
  const { byPath } = sources
  const all = [...byPath.values()].filter(isKustomization).map(readKustomization)
  const listBases = ({ resources, components }: Kustomization) =>
    [...resources, ...components].flatMap(({ value }) => findKustomization(byPath, value) ?? [])
  const listFiles = ({ file, resources, patchPaths }: Kustomization): readonly SourceFile[] => [
    file,
    ...[...resources.map(({ value }) => value), ...patchPaths].flatMap(path => byPath.get(path) ?? []),
  ]

  const users = new Map<Kustomization, Kustomization[]>()
  for (const kustomization of all) for (const base of listBases(kustomization)) addToGroup(users, base, kustomization)
  const mentioning = all.filter(kustomization => listFiles(kustomization).some(isRelevant))
  const relevant = [...findReachable(mentioning, kustomization => users.get(kustomization) ?? [])]
  const tops = relevant.filter(kustomization => !users.has(kustomization))
  const reached = findReachable(tops, listBases)
  // Kustomizations that only include each other have no top. Building one of them reports the cycle.
  const roots = [...tops, ...relevant.filter(kustomization => !reached.has(kustomization)).slice(0, 1)]

  const overlays = roots
    .filter(({ root }) => readManifestString(root, 'kind')?.value !== 'Component')
    .map(kustomization => {
      const cacheKey = { key: `overlay ${kustomization.file.path}`, inputs: [kustomization] }
      const overlay = cacheWithFileReads(sources, cacheKey, files => buildOverlay(kustomization, files.byPath))
      const files = [...findReachable([kustomization], listBases)].flatMap(listFiles).map(({ path }) => path)
      const skipped = selectSkippedInput(overlay, listFiles(kustomization))
      const nodeRoots = overlay.objects.filter(declaresNodes).map(({ root }) => root)
      return { ...overlay, path: kustomization.file.path, files, nodeRoots, skipped }
    })

  return {
    objects: overlays.flatMap(({ objects }) => objects),
    overlays,
    skipped: overlays.flatMap(({ skipped }) => skipped),
    usedPaths: new Set([...findReachable(relevant, listBases)].flatMap(listFiles).map(({ path }) => path)),
  }
}

/** Gives each deployment its overlays. What an overlay of several clusters declares may be for any of them. */
export function addOverlays(deployments: readonly Deployment[], overlays: readonly Overlay[]): readonly Deployment[] {
  const byDeployment = new Map<Deployment, Overlay[]>()
  for (const overlay of overlays) {
    const [only, second] = deployments.filter(({ nodes }) =>
      nodes.some(({ cassandraYaml }) => cassandraYaml?.path.startsWith(`${overlay.path}/`)),
    )
    if (only && !second) addToGroup(byDeployment, only, overlay)
  }
  return deployments.map(deployment =>
    byDeployment.has(deployment) ? { ...deployment, overlays: byDeployment.get(deployment)! } : deployment,
  )
}

function findReachable<T>(start: readonly T[], listNext: (item: T) => readonly T[]): ReadonlySet<T> {
  const reached = new Set(start)
  // Breadth-first traversal: the loop also visits the items that it adds.
  for (const item of reached) for (const next of listNext(item)) reached.add(next)
  return reached
}

/** The overlay of an application may mention Cassandra too, and what it lacks cannot affect a node. */
function selectSkippedInput({ objects, skipped }: BuiltOverlay, files: readonly SourceFile[]): readonly SkippedInput[] {
  if (skipped.length === 0) return skipped
  const nodePatchPattern = /kind: *(?:K8ssandraCluster|CassandraDatacenter)|\bname: *cassandra\b(?![.-])/
  if (objects.some(declaresNodes) || files.some(({ text }) => nodePatchPattern.test(text))) return skipped
  return skipped.filter(({ span }) => /cassandra|k8ssandra/i.test(getSpanText(span)))
}

function declaresNodes({ kind, root }: KubernetesObject): boolean {
  const containers = readKubernetesListField(root, 'spec', 'template', 'spec', 'containers')
  const images = kind === 'Job' ? [] : containers.flatMap(container => readManifestString(container, 'image') ?? [])
  return /^(?:K8ssandraCluster|CassandraDatacenter|CassandraCluster)$/.test(kind) || images.some(identifyCassandraImage)
}
