/**
 * Names by which pods are reached inside of a Kubernetes cluster. A namespace that no manifest states is whatever
 * somebody names who asks for the pod.
 */

import { memo } from '../../cache/memo.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode } from '../deployment.ts'
import { blockOf, fieldOf, itemsOf, textOf, truthOf } from './fields.ts'
import type { KubernetesObject } from './objects.ts'
import type { WorkloadNode } from './workloads.ts'

/** Answers all names of a pod that any of the pods asks for, and those that are always there. */
export function hostNamesIn(
  nodes: readonly WorkloadNode[],
  services: readonly KubernetesObject[],
): (one: WorkloadNode) => readonly string[] {
  const asked = [...new Set(nodes.flatMap(({ node }) => seedNames(node)))]
  const selecting = memo(({ object, service, template }: WorkloadNode): readonly string[] => {
    const names = services
      .filter(one => isSameNamespace(one.namespace, object.namespace) && selects(one, template))
      .map(one => one.name.value)
    return [...new Set(service === undefined ? names : [service, ...names])]
  })
  return one => {
    const { node, object } = one
    const own = selecting(one).flatMap(name => [name, `${node.name}.${name}`])
    const complete = asked.filter(name => own.some(known => isCompletedBy(known, name, object.namespace)))
    return [...new Set([node.name, ...own, ...complete].map(name => name.toLowerCase()))]
  }
}

/** Whether only other pods reach a pod: it has no port of its machine, and no service that leads in from outside. */
export function isInside({ object, template }: WorkloadNode, services: readonly KubernetesObject[]): boolean {
  const ports = itemsOf(template, 'spec', 'containers').flatMap(container => itemsOf(container, 'ports'))
  const hasHostPort = truthOf(template, 'spec', 'hostNetwork') === true || ports.some(port => fieldOf(port, 'hostPort'))
  const published = services.filter(({ root }) =>
    /^(?:LoadBalancer|NodePort)$/.test(textOf(root, 'spec', 'type')?.value ?? ''),
  )
  const leadsIn = (one: KubernetesObject) => isSameNamespace(one.namespace, object.namespace) && selects(one, template)
  return !hasHostPort && !published.some(leadsIn)
}

/** Seeds of a node, in lower case and without ports. */
export function seedNames({ cassandraYaml }: DeployedNode): readonly string[] {
  const line = cassandraYaml && /- seeds:([^\n]*)/.exec(cassandraYaml.text)?.[1]
  const names = line?.split(/[\s"',]+/).map(name => name.replace(/:\d+$/, '').toLowerCase())
  return names?.filter(name => name !== '') ?? []
}

function isSameNamespace(one: string | undefined, other: string | undefined): boolean {
  return one === undefined || other === undefined || one === other
}

function selects(service: KubernetesObject, template: YamlNode): boolean {
  const selector = blockOf(service.root, 'spec', 'selector')
  const labels = fieldOf(template, 'metadata', 'labels')
  const wanted = selector?.entries ?? []
  return (
    wanted.length > 0 &&
    wanted.every(({ key }) => textOf(selector, key.text)?.value === textOf(labels, key.text)?.value)
  )
}

/** `db-0.db` is also `db-0.db.NAMESPACE`, `….svc` and `….svc.DOMAIN`. */
function isCompletedBy(own: string, asked: string, namespace: string | undefined): boolean {
  const name = asked.replace(/\.$/, '')
  if (!name.startsWith(`${own.toLowerCase()}.`)) return false
  const [space, service, ...domain] = name.slice(own.length + 1).split('.')
  if (namespace !== undefined && space !== namespace) return false
  return service === undefined || (service === 'svc' && domain.every(part => part !== ''))
}
