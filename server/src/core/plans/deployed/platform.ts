/** Identifies what runs the nodes of a cluster, and the names that its commands need. */
import type { DeploymentKind } from '../../deployments/deployment.ts'
import { type KubernetesObject, listManifests, parseKubernetesManifest } from '../../deployments/kubernetes/objects.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestString,
} from '../../deployments/kubernetes/resource-fields.ts'
import { quoteShellWord } from '../../format/escape.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { trimChars } from '../../strings/trim.ts'

/** `hosts` stands for nodes with their own files, and `mixed` for a cluster that is deployed in several ways. */
export type Platform = DeploymentKind | 'hosts' | 'mixed'

export const getNodePlatform = ({ deployment }: Node): Platform => deployment?.kind ?? 'hosts'

export function getPlatform({ nodes }: Cluster): Platform {
  const [platform = 'hosts', ...others] = new Set(nodes.map(getNodePlatform))
  return others.length === 0 ? platform : 'mixed'
}

const operatorNames: Partial<Record<Platform, string>> = {
  k8ssandra: 'the K8ssandra operator',
  'cass-operator': 'cass-operator',
  casskop: 'the CassKop operator',
  instaclustr: 'the Instaclustr operator',
}

/** Returns the name of the operator that manages any of the nodes. */
export const findOperatorName = ({ nodes }: Cluster): string | undefined =>
  nodes.map(node => operatorNames[getNodePlatform(node)]).find(Boolean)

export const isManagedByOperator = (cluster: Cluster): boolean => findOperatorName(cluster) !== undefined

export const isContainer = (node: Node): boolean =>
  ['compose', 'kubernetes', ...Object.keys(operatorNames)].includes(getNodePlatform(node))

export const isPod = (node: Node): boolean => isContainer(node) && getNodePlatform(node) !== 'compose'

/** Returns the name in a node's declaration: its Compose service, its StatefulSet or its datacenter resource. */
export const getDeclaredName = ({ span, deployed }: Node): string =>
  deployed?.helm?.workload.name.value ?? trimChars(getSpanText(span), `"'`)

/** Formats a span as `path:line` of the workspace file that it comes from. */
export function formatSourceLocation(span: Span): string {
  const { file, start } = resolveOrigin(span)
  return `${file.path}:${offsetToPosition(file, start).line + 1}`
}

/** Finds the Kubernetes object that declares a node. */
export function findKubernetesObject({ span, deployed }: Node): KubernetesObject | undefined {
  if (deployed?.helm) return deployed.helm.workload
  const { file, start } = resolveOrigin(span)
  return listManifests(file)
    .filter(({ part }) => part.start <= start && start < part.end)
    .flatMap(parseKubernetesManifest)
    .findLast(({ name, root }) => Math.min(resolveOrigin(name.span).start, resolveOrigin(root.span).start) <= start)
}

/** An overlay may put an object into another namespace than its manifest has. */
const findNamespace = (node: Node): string | undefined =>
  node.deployed?.operator?.appliedNamespace ?? node.deployed?.pod?.namespace ?? findKubernetesObject(node)?.namespace

/** Returns `kubectl` with the namespace of the resource that declares a node. */
export const formatResourceKubectl = (node: Node): string => formatKubectl(findNamespace(node))

/** Returns `kubectl` with the context and namespace of a node's pod. K8ssandra can set both for each datacenter. */
export function formatPodKubectl(node: Node): string {
  const object = findKubernetesObject(node)
  const datacenter = readKubernetesListField(findManifestField(object?.root, 'spec', 'cassandra'), 'datacenters').find(
    item => readManifestString(item, 'metadata', 'name')?.value === getDeclaredName(node),
  )
  return formatKubectl(
    readManifestString(datacenter, 'metadata', 'namespace')?.value ?? findNamespace(node),
    readManifestString(datacenter, 'k8sContext')?.value,
  )
}

function formatKubectl(namespace: string | undefined, context?: string): string {
  const formatOption = (name: string, value: string | undefined) => (value ? ` ${name} ${quoteShellWord(value)}` : '')
  return `kubectl${formatOption('--context', context)}${formatOption('-n', namespace)}`
}
