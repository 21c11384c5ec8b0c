/**
 * Builds nodes from the pods of plain manifests whose containers run Cassandra. Each node starts with the files that
 * its image's entrypoint writes, and has the host names that its service provides.
 */

import { lazy } from '../../cache/memoize.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ServiceImage } from '../compose/service-image.ts'
import type { DeployedNode, NonCassandraService } from '../deployment.ts'
import type { CassandraContainer, Container } from '../image/container.ts'
import { toShellCode } from '../image/script-effects.ts'
import { simulateContainerStart } from '../image/start-container.ts'
import { hasHiddenNodes, type SkippedInput, skipNodes, skipUnknownKeys } from '../skipped-input.ts'
import type { ConfigMaps } from './config-maps.ts'
import { containerKeys, podSpecKeys, workloadSpecKeys } from './kubernetes-keys.ts'
import { isKustomization } from './kustomize/kustomization-file.ts'
import { readLivenessProbe } from './liveness-probes.ts'
import { readMemoryLimit } from './memory-limits.ts'
import { type KubernetesObject, listManifests } from './objects.ts'
import { readPodMounts } from './pod-mounts.ts'
import { readPodZone } from './pod-placement.ts'
import { readPodContainerFacts } from './pod-storage.ts'
import { expandReferences, type PodInstance, readPodVariables } from './pod-variables.ts'
import { findManifestField, readKubernetesListField, readManifestCount, readManifestString } from './resource-fields.ts'

export interface KubernetesWorkloadPods {
  readonly object: KubernetesObject
  /** A container runs Cassandra, or may do so in an unknown image. */
  readonly isNode: boolean
  readonly count: Located<number>
  /** Builds the nodes. It is called only after the counts of all workloads have been checked. */
  readonly getPods: () => readonly KubernetesWorkloadNode[]
  readonly nonNodes: readonly NonCassandraService[]
  readonly usedPaths: readonly string[]
  readonly skipped: readonly SkippedInput[]
}

export interface KubernetesWorkloadNode {
  readonly node: DeployedNode
  readonly object: KubernetesObject
  /** The service that gives each pod its own DNS name. */
  readonly service: string | undefined
  readonly template: YamlNode
}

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

/**
 * `findImage` returns the build of an image that a script of the workspace builds.
 *
 * The first pod shows which containers are servers. The other pods are built only on request (`getPods`), because the
 * number of replicas may be over the limit.
 */
export function readWorkloadPods(
  object: KubernetesObject,
  configMaps: ConfigMaps,
  findImage: (name: string) => ServiceImage | undefined,
): KubernetesWorkloadPods {
  const { value: name, span } = object.name
  const template = findPodTemplate(object) ?? object.root
  const replicas = readReplicaCount(object)
  const count = 'value' in replicas ? replicas : { value: 1, span }

  const start = (container: YamlNode, index: number) => {
    const pod: PodInstance = { name: getPodName(object, count.value, index), object, template }
    const own = createContainer(pod, container, configMaps)
    const built = findImage(own.image.value)
    const declared = built ? applyBuiltImage(own, built) : own
    return { pod, container, declared, built, result: simulateContainerStart(declared) }
  }

  const started = readKubernetesListField(template, 'spec', 'containers').map(container => start(container, 0))
  const servers = isJob(object) ? [] : started.filter(({ result }) => result?.kind === 'node')
  // The other containers in a node's pod are sidecars, whatever they mount.
  const candidates = servers.length > 0 || isJob(object) ? servers : started
  const containerInput = candidates.flatMap(({ result }) => result?.skipped ?? [])
  const isNode = servers.length > 0 || hasHiddenNodes(containerInput)
  const objectInput = [object, ...configMaps.values()].flatMap(({ kind, skipped = [] }) =>
    kind === 'Secret' ? [] : skipped,
  )

  const buildPods = () =>
    servers.flatMap(first =>
      Array.from({ length: count.value }, (_, index) => {
        const { pod, container, declared, result } = index === 0 ? first : start(first.container, index)
        const { kind: _kind, usedPaths: _usedPaths, skipped: _skipped, ...files } = result as CassandraContainer
        const facts = {
          container: readPodContainerFacts(pod, container, declared),
          memoryLimit: readMemoryLimit(container),
          livenessProbe: readLivenessProbe(container),
          zone: readPodZone(findManifestField(template, 'spec')),
        }
        const node = { name: pod.name, span, ...files, ...facts }
        return { node, object, service: findGoverningService(pod), template }
      }),
    )

  return {
    object,
    isNode,
    count: { ...count, value: count.value * servers.length },
    getPods: lazy(buildPods),
    nonNodes: started.flatMap(({ result }) => {
      if (!result || (result.kind === 'node' && !isJob(object))) return []
      if (result.kind === 'node') return [{ name, span, reason: 'is a job, not a long-running node' }]
      const hostNames = result.isOtherDatabase ? [name] : undefined
      return [
        {
          name,
          span,
          reason: result.reason,
          hostNames,
          replacedServer: isJob(object) ? undefined : result.replacedServer,
        },
      ]
    }),
    usedPaths: servers.flatMap(({ result, built }) =>
      result?.kind === 'node'
        ? [...result.usedPaths, ...listMountedPaths(result), ...[built?.dockerfilePath ?? []].flat()]
        : [],
    ),
    skipped: [...containerInput, ...(isNode ? [...objectInput, ...('value' in replicas ? [] : [replicas])] : [])],
  }
}

/** As in Compose, `command` replaces both the entrypoint and the command of the image. */
function applyBuiltImage(container: Container, built: ServiceImage): Container {
  const { entryPoint = built.entryPoint, command = container.entryPoint ? undefined : built.command } = container
  // A source of variables that was not read may override those of the image.
  const inherited = container.mayHaveMoreVariables ? [] : built.variables
  return {
    ...container,
    ...omitUndefined({ entryPoint, command, buildScripts: built.buildScripts }),
    image: built.image,
    variables: new Map([...inherited, ...container.variables]),
    mayHaveMoreVariables: container.mayHaveMoreVariables || built.hasUnknownFiles === true,
    hasUnknownFiles: container.hasUnknownFiles === true || built.hasUnknownFiles === true,
    workingDir: container.workingDir ?? built.workingDir,
    mounts: [...built.mounts, ...container.mounts],
    skipped: [...(built.skipped ?? []), ...(container.skipped ?? [])],
  }
}

function findGoverningService({ object, template }: PodInstance): string | undefined {
  const isStatefulSet = object.kind === 'StatefulSet'
  return (
    isStatefulSet
      ? readManifestString(object.root, 'spec', 'serviceName')
      : readManifestString(template, 'spec', 'subdomain')
  )?.value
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

function readReplicaCount({ kind, root, name }: KubernetesObject): Located<number> | SkippedInput {
  const subject = `The number of pods of ${kind} \`${name.value}\``
  if (kind === 'DaemonSet') return skipNodes(name.span, `${subject} is the number of matching machines`)
  const replicas = readManifestCount(root, 'spec', 'replicas') ?? { value: 1, span: name.span }
  if (replicas !== 'unknown') return replicas
  return skipNodes(findManifestField(root, 'spec', 'replicas')!.span, `${subject} is not in the files`)
}

/** StatefulSet pods are numbered. Other pods get random names, which numbers stand in for here. */
function getPodName({ kind, root, name }: KubernetesObject, count: number, index: number): string {
  if (kind !== 'StatefulSet' && count === 1) return name.value
  const start = readManifestCount(root, 'spec', 'ordinals', 'start')
  return `${name.value}-${(start === undefined || start === 'unknown' ? 0 : start.value) + index}`
}

function createContainer(pod: PodInstance, container: YamlNode, configMaps: ConfigMaps): Container {
  const { object, template, name } = pod
  const spec = findManifestField(template, 'spec') ?? template
  const { variables, unreadSources } = readPodVariables(container, pod, configMaps)
  const readArgv = (...path: readonly string[]) =>
    readKubernetesListField(container, ...path).flatMap(item => (item.kind === 'scalar' ? [toMappedScalar(item)] : []))
  const [command = [], args = []] = ['command', 'args'].map(key =>
    readArgv(key).map(word => expandReferences(word, variables)),
  )

  const workloadSpec = object.kind === 'Pod' ? undefined : findManifestField(object.root, 'spec')
  const unknownKeys = [
    ...skipUnknownKeys(workloadSpec, workloadSpecKeys, `a ${object.kind}`),
    ...skipUnknownKeys(spec, podSpecKeys, 'a pod'),
    ...skipUnknownKeys(container, containerKeys, 'a container'),
  ]

  const service = findGoverningService(pod)
  const image = readManifestString(container, 'image')
  // Without an image, the manifest is a patch, and only the container's name tells what it changes.
  const podName = image ? name : (readManifestString(container, 'name')?.value ?? name)

  return {
    path: `${joinPath(object.file.path, object.namespace ?? '')}/${name}`,
    declaration: object.name.span,
    uniqueName: service === undefined ? podName : `${podName}.${service}`,
    image: image ?? { value: '', span: container.span },
    variables,
    mayHaveMoreVariables: unreadSources.length + unknownKeys.length > 0,
    hasUnknownFiles: unknownKeys.length > 0,
    ports: readKubernetesListField(container, 'ports').flatMap(
      port => Number(readManifestString(port, 'containerPort')?.value) || [],
    ),
    ...(command.length > 0 ? { entryPoint: command } : {}),
    ...(args.length > 0 ? { command: args } : {}),
    workingDir: readManifestString(container, 'workingDir')?.value,
    mounts: readPodMounts(container, spec, configMaps),
    hooks: [toShellCode(readArgv('lifecycle', 'postStart', 'exec', 'command'))],
    hostAliases: readKubernetesListField(spec, 'hostAliases')
      .flatMap(alias => readKubernetesListField(alias, 'hostnames'))
      .flatMap(item => readManifestString(item) ?? []),
    skipped: [...unreadSources, ...unknownKeys],
  }
}
