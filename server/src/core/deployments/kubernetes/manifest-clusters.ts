/**
 * Reads clusters from plain manifests. A cluster consists of all pods in an environment that run Cassandra, with the
 * CQL next to them.
 */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { mapOrThrowAtNodeLimit } from '../node-limit.ts'
import { resolveConfigMaps } from './config-maps.ts'
import { detectKubernetesEnvironments } from './environments.ts'
import { generateConfigMaps } from './kustomize/config-map-generator.ts'
import { applyKustomizations } from './kustomize/kustomizations.ts'
import { mergeScopesBySeeds } from './linked-environments.ts'
import {
  findKubernetesObjectsByKind,
  isKubernetesListKind,
  type KubernetesManifest,
  type KubernetesObject,
  listManifests,
} from './objects.ts'
import { createPodNameResolver, isInternalPod } from './pod-host-names.ts'
import { findManifestMapping } from './resource-fields.ts'
import {
  type KubernetesWorkloadNode,
  type KubernetesWorkloadPods,
  kubernetesWorkloadKinds,
  readWorkloadPods,
} from './workloads.ts'

const serviceKinds: ReadonlySet<string> = new Set(['Service'])

/**
 * Lists the supporting documents of a file: objects that configure or expose pods, whether or not they mention
 * Cassandra.
 */
const listSupportingManifests = memoize((file: SourceFile): readonly KubernetesManifest[] =>
  listManifests(file).filter(({ kind }) => kind === 'ConfigMap' || kind === 'Service' || isKubernetesListKind(kind)),
)

/** Lists the supporting documents of all files. The list keeps its identity until one of its files is edited. */
function collectSupportingManifests({ byPath, cache }: DeploymentSources): readonly KubernetesManifest[] {
  const lists: (readonly KubernetesManifest[])[] = []
  for (const file of byPath.values()) {
    const supporting = listSupportingManifests(file)
    if (supporting.length > 0) lists.push(supporting)
  }
  return cache.getOrCompute('manifests beside pods', lists, () => lists.flat())
}

/** Builds the deployments. `cassandraManifests` are the documents that mention Cassandra. */
export function readManifestDeployments(
  cassandraManifests: readonly KubernetesManifest[],
  sources: DeploymentSources,
): readonly Deployment[] {
  const objects = applyKustomizations(findKubernetesObjectsByKind(cassandraManifests, kubernetesWorkloadKinds), sources)
  if (objects.length === 0) return []
  const manifests = collectSupportingManifests(sources)
  const generated = generateConfigMaps(sources)
  const workloads = mapOrThrowAtNodeLimit(
    objects,
    object => ({ object, workload: getCachedWorkload(object, { manifests, generated }, sources) }),
    ({ workload }) => workload.nodes.map(({ node }) => node),
  )
  const nodes = workloads.flatMap(({ workload }) => workload.nodes)
  const findServices = () => findCandidateServices(nodes, manifests)
  const services = sources.cache.getOrCompute('services for Cassandra', [...objects, manifests], findServices)
  const getHostNames = createPodNameResolver(nodes, services)
  const getExposure = (pod: KubernetesWorkloadNode): Exposure => ({
    hostNames: getHostNames(pod),
    ...(isInternalPod(pod, services) ? { clientScope: 'network' } : {}),
  })
  const exposedNodes = new Map(nodes.map(pod => [pod, addExposure(pod, getExposure(pod), sources)]))
  const getEnvironment = detectKubernetesEnvironments(
    workloads.map(({ object: { kind, name, file }, workload }) => ({
      // A Deployment and a StatefulSet that run Cassandra under one name are alternatives.
      identity: `${workload.nodes.length > 0 ? 'Cassandra' : kind}/${getSpanText(name.span)}`,
      path: file.path,
    })),
  )
  const deployments = [...new Set(objects.map(({ file }) => getEnvironment(file.path)))].map(
    (environment): Deployment => {
      const matching = workloads.filter(({ object }) => getEnvironment(object.file.path) === environment)
      const members = matching.map(({ workload }) => workload)
      return {
        kind: 'kubernetes',
        scope: `kubernetes:${environment}`,
        nodes: members.flatMap(workload => workload.nodes.map(pod => exposedNodes.get(pod)!)),
        nonNodes: members.flatMap(workload => workload.nonNodes),
        schemas: [],
        usedPaths: new Set(members.flatMap(workload => workload.usedPaths)),
        mayHaveOtherNodes: members.some(workload => workload.mayHaveMorePods),
      }
    },
  )
  return mergeScopesBySeeds(deployments.filter(({ nodes, nonNodes }) => nodes.length + nonNodes.length > 0))
}

type Exposure = Pick<DeployedNode, 'hostNames' | 'clientScope'>

function addExposure(
  { node, object }: KubernetesWorkloadNode,
  exposure: Exposure,
  { cache }: DeploymentSources,
): DeployedNode {
  const key = `pod:${object.file.path}:${object.namespace ?? ''}:${node.name}`
  return cache.getOrCompute(key, [node, exposure.hostNames?.join(), exposure.clientScope], () => ({
    ...node,
    ...exposure,
  }))
}

/**
 * Finds the services that may select the pods. A service selects by label, so one that contains no label value is not
 * parsed.
 */
function findCandidateServices(
  nodes: readonly KubernetesWorkloadNode[],
  manifests: readonly KubernetesManifest[],
): readonly KubernetesObject[] {
  const templates = new Set(nodes.map(({ template }) => template))
  const labels = [...templates].flatMap(template => findManifestMapping(template, 'metadata', 'labels')?.entries ?? [])
  const labelValues = new Set(labels.flatMap(({ value }) => (value?.kind === 'scalar' ? value.text : [])))
  const candidates = manifests.filter(({ file, part }) => {
    const document = file.text.slice(part.start, part.end)
    return [...labelValues].some(label => document.includes(label))
  })
  return findKubernetesObjectsByKind(candidates, serviceKinds)
}

function getCachedWorkload(
  object: KubernetesObject,
  {
    manifests,
    generated,
  }: { readonly manifests: readonly KubernetesManifest[]; readonly generated: readonly KubernetesObject[] },
  { cache }: DeploymentSources,
): KubernetesWorkloadPods {
  const key = `workload:${object.file.path}:${object.kind}/${object.name.value}`
  const findMaps = () => resolveConfigMaps(object, manifests, generated)
  const configMaps = cache.getOrCompute(`maps of ${key}`, [object, manifests, ...generated], findMaps)
  return cache.getOrCompute(key, [object, ...configMaps.values()], () => readWorkloadPods(object, configMaps))
}
