/**
 * Pods of plain manifests whose containers run Cassandra: each starts as its image's entry point leaves it, and is
 * known by the names that its service gives it.
 */

import { filesBehind } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { placedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, NoNode } from '../deployment.ts'
import type { Container } from '../image/container.ts'
import { startContainer } from '../image/start-container.ts'
import type { ConfigMaps } from './config-maps.ts'
import { countOf, fieldOf, itemsOf, textOf } from './fields.ts'
import { isKustomization } from './kustomize/kustomizations.ts'
import { type KubernetesObject, manifestsOf } from './objects.ts'
import { mountsOf } from './pod-mounts.ts'
import { type PodOfSet, variablesOf } from './pod-variables.ts'

export interface Workload {
  readonly nodes: readonly WorkloadNode[]
  readonly noNodes: readonly NoNode[]
  readonly uses: readonly string[]
  /** How many pods there are is not said here. */
  readonly mayHaveMore: boolean
}

export interface WorkloadNode {
  readonly node: DeployedNode
  readonly object: KubernetesObject
  /** The service that gives each pod a name of its own. */
  readonly service: string | undefined
  readonly template: YamlNode
}

/** No set is larger; a slip of the finger must not make a million nodes. */
const mostPods = 1000

/** Where each kind keeps what its pods are made from. */
const templates: { readonly [kind: string]: readonly string[] } = {
  Pod: [],
  StatefulSet: ['spec', 'template'],
  Deployment: ['spec', 'template'],
  ReplicaSet: ['spec', 'template'],
  ReplicationController: ['spec', 'template'],
  DaemonSet: ['spec', 'template'],
  Job: ['spec', 'template'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template'],
}
export const kindsOfWorkloads: ReadonlySet<string> = new Set(Object.keys(templates))

/** What the pods of an object are made from. */
export function templateOf({ root, kind }: KubernetesObject): YamlNode | undefined {
  return fieldOf(root, ...(templates[kind] ?? []))
}

export function workloadOf(object: KubernetesObject, configMaps: ConfigMaps): Workload {
  const template = templateOf(object)
  const containers = itemsOf(template, 'spec', 'containers')
  const found: Workload = { nodes: [], noNodes: [], uses: [], mayHaveMore: false }
  if (!template) return found
  return containers.reduce((before, container) => {
    const started = startedPods(object, template, { container, configMaps })
    return {
      nodes: [...before.nodes, ...started.nodes],
      noNodes: [...before.noNodes, ...started.noNodes],
      uses: [...before.uses, ...started.uses],
      mayHaveMore: before.mayHaveMore || started.mayHaveMore,
    }
  }, found)
}

interface Asked {
  readonly container: YamlNode
  readonly configMaps: ConfigMaps
}

function startedPods(object: KubernetesObject, template: YamlNode, { container, configMaps }: Asked): Workload {
  const image = textOf(container, 'image')
  const nothing: Workload = { nodes: [], noNodes: [], uses: [], mayHaveMore: false }
  if (!image) return nothing
  const { names, isCertain } = podNames(object)
  const service = object.kind === 'StatefulSet' ? textOf(object.root, 'spec', 'serviceName')?.value : undefined
  const nodes: WorkloadNode[] = []
  const uses: string[] = []
  for (const name of names) {
    const pod: PodOfSet = { name, object, template }
    const ownName = service === undefined ? name : `${name}.${service}`
    const started = startContainer(containerOf(pod, { container, configMaps }, { image, ownName }))
    if (!started) return nothing
    if (started.kind === 'no-node' || isTask(object)) {
      const why = started.kind === 'no-node' ? started.why : 'runs once'
      return { ...nothing, noNodes: [{ name: object.name.value, span: object.name.span, why }] }
    }
    const { kind: _, uses: files, ...rest } = started
    nodes.push({ node: { name, span: object.name.span, ...rest }, object, service, template })
    uses.push(...files, ...filesMountedInto(rest))
  }
  return { nodes, noNodes: [], uses, mayHaveMore: !isCertain }
}

/** Files of the workspace that came by a ConfigMap: they are no nodes by themselves. */
function filesMountedInto({
  cassandraYaml,
  rackdc,
}: Pick<DeployedNode, 'cassandraYaml' | 'rackdc'>): readonly string[] {
  const files = [cassandraYaml, rackdc].flatMap(file => (file ? filesBehind(file) : []))
  return files.filter(file => manifestsOf(file).length === 0 && !isKustomization(file)).map(({ path }) => path)
}

function isTask({ kind }: KubernetesObject): boolean {
  return kind === 'Job' || kind === 'CronJob'
}

/** Pods of a set are numbered; those of others get names by chance, for which numbers stand here. */
function podNames({ kind, root, name }: KubernetesObject): { names: readonly string[]; isCertain: boolean } {
  if (kind === 'Pod' || isTask({ kind } as KubernetesObject)) return { names: [name.value], isCertain: true }
  const replicas = countOf(root, 'spec', 'replicas')
  const isKnown = kind !== 'DaemonSet' && replicas !== 'unknown'
  const count = isKnown && replicas !== undefined ? Math.min(replicas.value, mostPods) : 1
  if (kind !== 'StatefulSet' && count === 1) return { names: [name.value], isCertain: isKnown }
  const start = countOf(root, 'spec', 'ordinals', 'start')
  const first = start === undefined || start === 'unknown' ? 0 : start.value
  return { names: Array.from({ length: count }, (_, at) => `${name.value}-${first + at}`), isCertain: isKnown }
}

function containerOf(
  pod: PodOfSet,
  { container, configMaps }: Asked,
  { image, ownName }: { readonly image: Located<string>; readonly ownName: string },
): Container {
  const { object, template, name } = pod
  const { variables, mayBeElsewhere } = variablesOf(container, pod, configMaps)
  const words = (key: string) =>
    itemsOf(container, key).flatMap(item => (item.kind === 'scalar' ? [placedScalar(item)] : []))
  const [command, args] = [words('command'), words('args')]
  return {
    path: `${joinPath(object.file.path, object.namespace ?? '')}/${name}`,
    declaration: object.name.span,
    ownName,
    image,
    variables,
    variablesMayBeElsewhere: mayBeElsewhere,
    ports: itemsOf(container, 'ports').flatMap(port => Number(textOf(port, 'containerPort')?.value) || []),
    ...(command.length > 0 ? { entryPoint: command } : {}),
    ...(args.length > 0 ? { command: args } : {}),
    mounts: mountsOf(container, fieldOf(template, 'spec') ?? template, configMaps),
  }
}
