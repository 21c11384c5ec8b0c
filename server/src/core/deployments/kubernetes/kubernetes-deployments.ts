/**
 * Reads Kubernetes manifests and operator resources as deployments. In a large tree, only files that mention Cassandra
 * are parsed.
 */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { prepareInSteps, type Task } from '../../control-flow/task.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { listScriptedBuilds } from '../compose/scripted-builds.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { readDeploymentsWithinNodeLimit } from '../node-limit.ts'
import { createSkippedDeployments } from '../skipped-input.ts'
import { readCasskopDeployment } from './casskop.ts'
import { budgetKinds, skipOperatorBudgets } from './disruption-budgets.ts'
import { addHelmOutput } from './helm/helm-nodes.ts'
import { buildHelmReleases } from './helm/helm-releases.ts'
import { readInstaclustrDeployment } from './instaclustr.ts'
import { addOverlays, buildKustomizations } from './kustomize/kustomizations.ts'
import { readManifestDeployments } from './manifest-clusters.ts'
import { extractCqlFromManifests } from './manifest-schemas.ts'
import {
  databasePattern,
  findKubernetesObjectsByKind,
  isKubernetesListKind,
  type KubernetesManifest,
  listManifests,
  mentionsDatabase,
  parseKubernetesManifest,
} from './objects.ts'
import { readOperatorDeployments } from './operator-clusters.ts'
import { databaseKindPattern, isSupportedResource, readUnsupportedResource } from './other-operators.ts'
import { kubernetesWorkloadKinds } from './workloads.ts'

interface ManifestScan {
  /** Documents that may declare nodes. */
  readonly manifests: readonly KubernetesManifest[]
  readonly schemas: readonly RenderedFile[]
}

/** Scans a file for Cassandra manifests and CQL. Each file is scanned once, and most belong to other applications. */
export const scanManifestFile = memoize((file: SourceFile): ManifestScan | undefined => {
  if (!mentionsDatabase(file) && !/cqlsh|\.cql\b/i.test(file.text)) return undefined
  const documents = listManifests(file)
  const manifests = documents.filter(({ part }) => databasePattern.test(file.text.slice(part.start, part.end)))
  return documents.length === 0 ? undefined : { manifests, schemas: extractCqlFromManifests(documents) }
})

export function* readKubernetesDeployments(sources: DeploymentSources): Task<readonly Deployment[]> {
  const candidates = listDeclarationCandidates(sources.byPath)
  yield* prepareInSteps(candidates, 'reading the deployments', scanManifestFile)
  const scans = candidates.flatMap(file => scanManifestFile(file) ?? [])

  const overlays = buildKustomizations(sources)
  const helm = yield* buildHelmReleases(sources, overlays)

  yield 'reading the deployments'
  const kustomized = { ...overlays, objects: [...overlays.objects, ...helm.objects] }

  const mayDeclareNodes = (kind: string) => kubernetesWorkloadKinds.has(kind) || databaseKindPattern.test(kind)
  const plainObjects = unique([...scans.flatMap(scan => scan.manifests), ...listManifestsWithBuiltImages(sources)])
    .filter(
      ({ kind, file }) => (mayDeclareNodes(kind) || isKubernetesListKind(kind)) && !kustomized.usedPaths.has(file.path),
    )
    .flatMap(parseKubernetesManifest)
  const objects = [...plainObjects, ...kustomized.objects]

  const resources = objects.filter(({ kind }) => databaseKindPattern.test(kind))
  const supported = resources.filter(isSupportedResource)
  const instaclustr = supported.filter(({ kind }) => kind === 'CassandraDataCenter')
  const casskop = supported.filter(({ group }) => group.endsWith('db.orange.com'))
  const workloads = objects.filter(({ kind }) => kubernetesWorkloadKinds.has(kind))

  const operators = readOperatorDeployments(supported, sources)
  const listBudgets = () => [
    ...findKubernetesObjectsByKind(
      scans.flatMap(scan => scan.manifests),
      budgetKinds,
    ).filter(({ file }) => !kustomized.usedPaths.has(file.path)),
    ...kustomized.objects.filter(({ kind }) => budgetKinds.has(kind)),
  ]

  const deployments = [
    ...operators,
    ...createSkippedDeployments('kubernetes', operators.length > 0 ? skipOperatorBudgets(listBudgets()) : []),
    ...readDeploymentsWithinNodeLimit(instaclustr, readInstaclustrDeployment),
    ...readDeploymentsWithinNodeLimit(casskop, readCasskopDeployment),
    ...resources.filter(resource => !isSupportedResource(resource)).flatMap(readUnsupportedResource),
    ...readManifestDeployments(workloads, kustomized, sources),
    ...createSkippedDeployments('kubernetes', kustomized.skipped),
    ...scans.flatMap(({ schemas }) => (schemas.length > 0 ? [createSchemaDeployment(schemas)] : [])),
  ]
  return addHelmOutput(addOverlays(deployments, overlays.overlays), helm)
}

/** Only the Dockerfile of an image that a script builds may show that it runs Cassandra. */
function listManifestsWithBuiltImages(sources: DeploymentSources): readonly KubernetesManifest[] {
  const tags = listScriptedBuilds(sources).flatMap(build => build.tags)
  const namesImage = (text: string) => tags.some(tag => text.includes(tag))
  return (tags.length === 0 ? [] : listDeclarationCandidates(sources.byPath))
    .filter(({ text }) => namesImage(text))
    .flatMap(listManifests)
    .filter(({ file, part }) => namesImage(file.text.slice(part.start, part.end)))
}

/** Creates a deployment for CQL without nodes. Like a CQL file, it belongs to the closest cluster. */
function createSchemaDeployment(schemas: readonly RenderedFile[]): Deployment {
  const scope = `schemas:${schemas[0]?.declaration.file.path}`
  return { kind: 'kubernetes', scope, nodes: [], nonNodes: [], schemas, usedPaths: new Set() }
}
