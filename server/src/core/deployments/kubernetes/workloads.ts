/**
 * Builds nodes from the pods of plain manifests whose containers run Cassandra. Each node starts with the files that
 * its image's entrypoint writes, and has the host names that its service provides.
 */

import { listOriginFiles } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, NonCassandraService } from '../deployment.ts'
import type { Container } from '../image/container.ts'
import { simulateContainerStart } from '../image/start-container.ts'
import type { ConfigMaps } from './config-maps.ts'
import { isKustomization } from './kustomize/kustomizations.ts'
import { type KubernetesObject, listManifests } from './objects.ts'
import { readPodMounts } from './pod-mounts.ts'
import { readPodContainerFacts } from './pod-storage.ts'
import { type PodInstance, readPodVariables } from './pod-variables.ts'
import { findManifestField, readKubernetesListField, readManifestCount, readManifestString } from './resource-fields.ts'

export interface KubernetesWorkloadPods {
  readonly nodes: readonly KubernetesWorkloadNode[]
  readonly nonNodes: readonly NonCassandraService[]
  readonly usedPaths: readonly string[]
  /** The manifest does not determine the number of pods. */
  readonly mayHaveMorePods: boolean
}

export interface KubernetesWorkloadNode {
  readonly node: DeployedNode
  readonly object: KubernetesObject
  /** The service that gives each pod its own DNS name. */
  readonly service: string | undefined
  readonly template: YamlNode
}

/** No real workload is larger, and a typo must not create a million nodes. */
const maxPods = 1000

/** The path of the pod template in each kind. */
const podTemplatePaths: { readonly [kind: string]: readonly string[] } = {
  Pod: [],
  StatefulSet: ['spec', 'template'],
  Deployment: ['spec', 'template'],
  ReplicaSet: ['spec', 'template'],
  ReplicationController: ['spec', 'template'],
  DaemonSet: ['spec', 'template'],
  Job: ['spec', 'template'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template'],
}
export const kubernetesWorkloadKinds: ReadonlySet<string> = new Set(Object.keys(podTemplatePaths))

/** Returns the pod template of an object. */
export function findPodTemplate({ root, kind }: KubernetesObject): YamlNode | undefined {
  return findManifestField(root, ...(podTemplatePaths[kind] ?? []))
}

export function readWorkloadPods(object: KubernetesObject, configMaps: ConfigMaps): KubernetesWorkloadPods {
  const template = findPodTemplate(object)
  const containers = readKubernetesListField(template, 'spec', 'containers')
  const empty: KubernetesWorkloadPods = { nodes: [], nonNodes: [], usedPaths: [], mayHaveMorePods: false }
  if (!template) return empty
  return containers.reduce((total, container) => {
    const started = startPods(object, template, { container, configMaps })
    return {
      nodes: [...total.nodes, ...started.nodes],
      nonNodes: [...total.nonNodes, ...started.nonNodes],
      usedPaths: [...total.usedPaths, ...started.usedPaths],
      mayHaveMorePods: total.mayHaveMorePods || started.mayHaveMorePods,
    }
  }, empty)
}

interface ContainerSource {
  readonly container: YamlNode
  readonly configMaps: ConfigMaps
}

function startPods(
  object: KubernetesObject,
  template: YamlNode,
  { container, configMaps }: ContainerSource,
): KubernetesWorkloadPods {
  const image = readManifestString(container, 'image')
  const empty: KubernetesWorkloadPods = { nodes: [], nonNodes: [], usedPaths: [], mayHaveMorePods: false }
  if (!image) return empty
  const { names, isCertain } = listPodNames(object)
  const service =
    object.kind === 'StatefulSet' ? readManifestString(object.root, 'spec', 'serviceName')?.value : undefined
  const nodes: KubernetesWorkloadNode[] = []
  const usedPaths: string[] = []
  for (const name of names) {
    const pod: PodInstance = { name, object, template }
    const uniqueName = service === undefined ? name : `${name}.${service}`
    const started = simulateContainerStart(createContainer(pod, { container, configMaps }, { image, uniqueName }))
    if (!started) return empty
    if (started.kind === 'no-node' || isJob(object)) {
      const reason = started.kind === 'no-node' ? started.reason : 'is a job, not a long-running node'
      return { ...empty, nonNodes: [{ name: object.name.value, span: object.name.span, reason }] }
    }
    const { kind: _, usedPaths: files, skipped: _skipped, ...rest } = started
    const facts = readPodContainerFacts(pod, container, image)
    nodes.push({ node: { name, span: object.name.span, ...rest, container: facts }, object, service, template })
    usedPaths.push(...files, ...listMountedPaths(rest))
  }
  return { nodes, nonNodes: [], usedPaths, mayHaveMorePods: !isCertain }
}

/** Lists the workspace files that are mounted through a ConfigMap. They do not count as nodes by themselves. */
function listMountedPaths({
  cassandraYaml,
  rackdc,
}: Pick<DeployedNode, 'cassandraYaml' | 'rackdc'>): readonly string[] {
  const files = [cassandraYaml, rackdc].flatMap(file => (file ? listOriginFiles(file) : []))
  return files.filter(file => listManifests(file).length === 0 && !isKustomization(file)).map(({ path }) => path)
}

function isJob({ kind }: KubernetesObject): boolean {
  return kind === 'Job' || kind === 'CronJob'
}

/** Lists the pod names. StatefulSet pods are numbered; other pods get random names, which numbers stand in for here. */
function listPodNames({ kind, root, name }: KubernetesObject): { names: readonly string[]; isCertain: boolean } {
  if (kind === 'Pod' || isJob({ kind } as KubernetesObject)) return { names: [name.value], isCertain: true }
  const replicas = readManifestCount(root, 'spec', 'replicas')
  const isKnown = kind !== 'DaemonSet' && replicas !== 'unknown'
  const count = isKnown && replicas !== undefined ? Math.min(replicas.value, maxPods) : 1
  if (kind !== 'StatefulSet' && count === 1) return { names: [name.value], isCertain: isKnown }
  const start = readManifestCount(root, 'spec', 'ordinals', 'start')
  const first = start === undefined || start === 'unknown' ? 0 : start.value
  return { names: Array.from({ length: count }, (_, index) => `${name.value}-${first + index}`), isCertain: isKnown }
}

function createContainer(
  pod: PodInstance,
  { container, configMaps }: ContainerSource,
  { image, uniqueName }: { readonly image: Located<string>; readonly uniqueName: string },
): Container {
  const { object, template, name } = pod
  const { variables, mayHaveMoreVariables } = readPodVariables(container, pod, configMaps)
  const readArgv = (key: string) =>
    readKubernetesListField(container, key).flatMap(item => (item.kind === 'scalar' ? [toMappedScalar(item)] : []))
  const [command, args] = [readArgv('command'), readArgv('args')]
  return {
    path: `${joinPath(object.file.path, object.namespace ?? '')}/${name}`,
    declaration: object.name.span,
    uniqueName,
    image,
    variables,
    mayHaveMoreVariables,
    ports: readKubernetesListField(container, 'ports').flatMap(
      port => Number(readManifestString(port, 'containerPort')?.value) || [],
    ),
    ...(command.length > 0 ? { entryPoint: command } : {}),
    ...(args.length > 0 ? { command: args } : {}),
    mounts: readPodMounts(container, findManifestField(template, 'spec') ?? template, configMaps),
  }
}
