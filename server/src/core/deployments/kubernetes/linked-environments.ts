/**
 * Merges environments that are linked by seeds. If one uses the pods of another as seeds, they are datacenters of one
 * cluster and not separate environments.
 */
import { groupBy } from '../../collections/group-by.ts'
import type { DeployedNode, Deployment } from '../deployment.ts'
import { isSameNamespace, listSeedHostNames } from './pod-host-names.ts'

interface Pod {
  readonly scope: string
  readonly node: DeployedNode
  readonly namespace: string | undefined
}

/** Returns the deployments, with a shared scope for those that are linked by seeds. */
export function mergeScopesBySeeds(
  deployments: readonly Deployment[],
  getNamespace: (node: DeployedNode) => string | undefined,
): readonly Deployment[] {
  if (deployments.length < 2) return deployments
  const pods = deployments.flatMap(({ scope, nodes }) =>
    nodes.map(node => ({ scope, node, namespace: getNamespace(node) })),
  )
  const owners = indexHostNames(pods)
  const podsByName = groupBy(pods, ({ node }) => node.name)
  // A small and a large copy of one workload share their first pods, and the small one may list seeds that it lacks.
  const hasCopyIn = ({ node, namespace }: Pod, scope: string) =>
    podsByName.get(node.name)!.some(other => other.scope === scope && isSameNamespace(other.namespace, namespace))
  const scopes = new Map(deployments.map(({ scope }) => [scope, scope]))
  for (const pod of pods)
    for (const seed of listSeedHostNames(pod.node)) {
      const owner = owners.get(seed)
      if (!owner || scopes.get(owner.scope) === scopes.get(pod.scope) || hasCopyIn(pod, owner.scope)) continue
      // A name without a namespace resolves only in the namespace of the pod that looks it up.
      if (isSameNamespace(pod.namespace, owner.namespace) || seed.split('.').includes(owner.namespace!, 1))
        mergeScopes(scopes, pod.scope, owner.scope)
    }
  return deployments.map(deployment => ({ ...deployment, scope: scopes.get(deployment.scope)! }))
}

/** Maps each host name to a pod of the only environment that has it, or to undefined if several do. */
function indexHostNames(pods: readonly Pod[]): ReadonlyMap<string, Pod | undefined> {
  const index = new Map<string, Pod | undefined>()
  for (const pod of pods)
    for (const name of pod.node.hostNames ?? [])
      index.set(name, index.has(name) && index.get(name)?.scope !== pod.scope ? undefined : pod)
  return index
}

function mergeScopes(scopes: Map<string, string>, a: string, b: string): void {
  const [from, to] = [scopes.get(a)!, scopes.get(b)!]
  for (const [scope, current] of scopes) if (current === from) scopes.set(scope, to)
}
