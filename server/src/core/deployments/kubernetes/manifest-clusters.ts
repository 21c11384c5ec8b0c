/**
 * Reads clusters from plain manifests. A cluster consists of all pods in an environment that run Cassandra, with the
 * CQL next to them.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { allAspects } from '../../source/not-analyzed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findScriptedImage, listScriptedBuilds } from '../compose/scripted-builds.ts'
import { cacheWithFileReads } from '../compose/tracked-sources.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { separateIsolatedNodes } from '../isolated-nodes.ts'
import { throwIfTooManyNodes } from '../node-limit.ts'
import { hasHiddenNodes, listNotAnalyzed } from '../skipped-input.ts'
import { autoscalerKinds, skipAutoscalers } from './autoscalers.ts'
import { resolveConfigMaps } from './config-maps.ts'
import { assignBudgets, budgetKinds } from './disruption-budgets.ts'
import { detectKubernetesEnvironments } from './environments.ts'
import type { KustomizeOutput } from './kustomize/kustomizations.ts'
import { mergeScopesBySeeds } from './linked-environments.ts'
import {
  findKubernetesObjectsByKind,
  isKubernetesListKind,
  type KubernetesManifest,
  type KubernetesObject,
  listManifests,
} from './objects.ts'
import { createPodNameResolver, isInternalPod, isSameNamespace } from './pod-host-names.ts'
import { readPodFacts } from './pod-runtime.ts'
import { findManifestMapping } from './resource-fields.ts'
import { type KubernetesWorkloadNode, type KubernetesWorkloadPods, readWorkloadPods } from './workloads.ts'

const supportingKinds: ReadonlySet<string> = new Set([
  'ConfigMap',
  'Secret',
  'Service',
  ...autoscalerKinds,
  ...budgetKinds,
])
const serviceKinds: ReadonlySet<string> = new Set(['Service'])

/**
 * Lists the supporting documents of a file: objects that configure or expose pods, whether or not they mention
 * Cassandra.
 */
const listSupportingManifests = memoize((file: SourceFile): readonly KubernetesManifest[] =>
  listManifests(file).filter(({ kind }) => supportingKinds.has(kind) || isKubernetesListKind(kind)),
)

/** Lists the supporting documents of all files. The list keeps its identity until one of its files is edited. */
function collectSupportingManifests(
  { byPath, cache }: DeploymentSources,
  { usedPaths }: KustomizeOutput,
): readonly KubernetesManifest[] {
  const lists: (readonly KubernetesManifest[])[] = []
  for (const file of listDeclarationCandidates(byPath)) {
    const supporting = listSupportingManifests(file)
    if (supporting.length > 0 && !usedPaths.has(file.path)) lists.push(supporting)
  }
  return cache.getOrCompute('manifests beside pods', lists, () => lists.flat())
}

/** Builds the deployments. `objects` are the workloads that may run Cassandra. */
export function readManifestDeployments(
  objects: readonly KubernetesObject[],
  kustomized: KustomizeOutput,
  sources: DeploymentSources,
): readonly Deployment[] {
  if (objects.length === 0) return []
  const manifests = collectSupportingManifests(sources, kustomized)
  const built = kustomized.objects.filter(({ kind }) => supportingKinds.has(kind))
  const environments = groupByEnvironment(
    objects.map(object => getCachedWorkload(object, { manifests, built }, sources)),
  )

  const counted = environments.flatMap(([, workloads]) => selectCountedWorkloads(workloads))
  throwIfTooManyNodes(counted.map(({ count }) => count))
  const podsByWorkload = new Map(counted.map(workload => [workload, workload.getPods()]))
  const pods = [...podsByWorkload.values()].flat()

  const findServices = () => findCandidateServices(pods, manifests)
  const services = [
    ...sources.cache.getOrCompute('services for Cassandra', [...counted, manifests], findServices),
    ...built.filter(({ kind }) => kind === 'Service'),
  ]
  const getHostNames = createPodNameResolver(pods, services)

  const findObjects = (kinds: ReadonlySet<string>) => [
    ...findKubernetesObjectsByKind(manifests, kinds),
    ...built.filter(({ kind }) => kinds.has(kind)),
  ]
  const budgets = getCachedBudgets(findObjects(budgetKinds), environments, sources)

  const namespaces = new Map<DeployedNode, string | undefined>()
  const expose = (pod: KubernetesWorkloadNode, namesakes: readonly KubernetesWorkloadNode[]): DeployedNode => {
    const { namespace } = pod.object
    const isAmbiguous = namespace !== undefined && namesakes.some(({ object }) => object.namespace !== namespace)
    const exposure: Exposure = {
      name: isAmbiguous ? `${namespace}/${pod.node.name}` : pod.node.name,
      hostNames: getHostNames(pod),
      disruptionBudget: budgets.get(pod.object),
      ...(isInternalPod(pod, services) ? { clientScope: 'network' } : {}),
    }
    const node = addExposure(pod, exposure, services, sources)
    namespaces.set(node, namespace)
    return node
  }

  const autoscalers = findObjects(autoscalerKinds)
  const deployments = environments.map(([environment, workloads]): Deployment => {
    const members = workloads.flatMap(workload => podsByWorkload.get(workload) ?? [])
    const byName = groupBy(members, ({ node }) => node.name)
    return {
      kind: 'kubernetes',
      scope: `kubernetes:${environment}`,
      nodes: members.map(pod => expose(pod, byName.get(pod.node.name)!)),
      nonNodes: workloads.flatMap(workload => workload.nonNodes),
      schemas: [],
      usedPaths: new Set(workloads.flatMap(workload => workload.usedPaths)),
      nodeGroups: workloads
        .filter(workload => podsByWorkload.has(workload))
        .map(({ object, count }) => ({ kind: object.kind, name: object.name.value, count })),
      isScaled: workloads.some(({ object, isNode }) => isNode && skipAutoscalers(object, autoscalers).length > 0),
      notAnalyzed: listNotAnalyzed(
        workloads.flatMap(workload => listSkipped(workload, autoscalers)),
        allAspects,
      ),
    }
  })

  const isEmpty = ({ nodeGroups = [], nonNodes, notAnalyzed = [] }: Deployment) =>
    nodeGroups.length + nonNodes.length + notAnalyzed.length === 0
  return mergeScopesBySeeds(
    deployments.filter(deployment => !isEmpty(deployment)),
    node => namespaces.get(node),
  ).flatMap(separateIsolatedNodes)
}

function getCachedBudgets(
  objects: readonly KubernetesObject[],
  environments: readonly (readonly [string, readonly KubernetesWorkloadPods[]])[],
  { cache }: DeploymentSources,
): ReturnType<typeof assignBudgets> {
  const groups = environments.map(([, workloads]) => selectCountedWorkloads(workloads))
  const inputs = [...objects, ...groups.flatMap(group => [group.length, ...group])]
  return cache.getOrCompute('disruption budgets', inputs, () => assignBudgets(objects, groups))
}

const listSkipped = ({ object, isNode, skipped }: KubernetesWorkloadPods, autoscalers: readonly KubernetesObject[]) =>
  isNode ? [...skipped, ...skipAutoscalers(object, autoscalers)] : skipped

function groupByEnvironment(
  workloads: readonly KubernetesWorkloadPods[],
): [string, readonly KubernetesWorkloadPods[]][] {
  const getEnvironment = detectKubernetesEnvironments(
    workloads.map(({ object: { kind, name, earlierIds, file }, isNode }) => ({
      // A Deployment and a StatefulSet that run Cassandra under one name are alternatives.
      identity: `${isNode ? 'Cassandra' : kind}/${earlierIds?.[0]?.name ?? name.value}`,
      path: file.path,
    })),
  )
  return [...groupBy(workloads, ({ object }) => getEnvironment(object.file.path))]
}

/** Leaves out the workloads that may form a cluster with one whose pods cannot be counted. */
function selectCountedWorkloads(workloads: readonly KubernetesWorkloadPods[]): readonly KubernetesWorkloadPods[] {
  const uncounted = workloads.filter(({ skipped }) => hasHiddenNodes(skipped))
  return workloads.filter(
    ({ object, isNode }) =>
      isNode && !uncounted.some(other => isSameNamespace(other.object.namespace, object.namespace)),
  )
}

type Exposure = Pick<DeployedNode, 'name' | 'hostNames' | 'clientScope' | 'disruptionBudget'>

function addExposure(
  pod: KubernetesWorkloadNode,
  exposure: Exposure,
  services: readonly KubernetesObject[],
  { cache }: DeploymentSources,
): DeployedNode {
  const { node, object } = pod
  const key = `pod:${object.file.path}:${object.namespace ?? ''}:${node.name}`
  const inputs = [
    node,
    exposure.name,
    exposure.hostNames?.join(),
    exposure.clientScope,
    exposure.disruptionBudget,
    ...services,
  ]
  return cache.getOrCompute(key, inputs, () => ({ ...node, ...exposure, pod: readPodFacts(pod, services) }))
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
    built,
  }: { readonly manifests: readonly KubernetesManifest[]; readonly built: readonly KubernetesObject[] },
  sources: DeploymentSources,
): KubernetesWorkloadPods {
  const key = `workload:${object.file.path}:${object.namespace ?? ''}:${object.kind}/${object.name.value}`
  const findMaps = () => resolveConfigMaps(object, manifests, built)
  const configMaps = sources.cache.getOrCompute(`maps of ${key}`, [object, manifests, ...built], findMaps)
  const builds = listScriptedBuilds(sources)
  return cacheWithFileReads(sources, { key, inputs: [object, ...configMaps.values(), ...builds] }, files =>
    readWorkloadPods(object, configMaps, image => findScriptedImage(files, builds, image)),
  )
}
