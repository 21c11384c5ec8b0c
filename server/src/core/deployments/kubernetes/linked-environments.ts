/**
 * Merges environments that are linked by seeds. If one uses the pods of another as seeds, they are datacenters of one
 * cluster and not separate environments.
 */
import type { Deployment } from '../deployment.ts'
import { listSeedHostNames } from './pod-host-names.ts'

/** Returns the deployments, with a shared scope for those that are linked by seeds. */
export function mergeScopesBySeeds(deployments: readonly Deployment[]): readonly Deployment[] {
  if (deployments.length < 2) return deployments
  const scopesByHostName = indexHostNames(deployments)
  const scopes = new Map(deployments.map(({ scope }) => [scope, scope]))
  for (const { scope, nodes } of deployments)
    for (const name of new Set(nodes.flatMap(listSeedHostNames))) {
      const owner = scopesByHostName.get(name)
      if (owner) mergeScopes(scopes, scope, owner)
    }
  return deployments.map(deployment => ({ ...deployment, scope: scopes.get(deployment.scope)! }))
}

/** Maps each host name to the only environment that has it, or to undefined if several do. */
function indexHostNames(deployments: readonly Deployment[]): ReadonlyMap<string, string | undefined> {
  const index = new Map<string, string | undefined>()
  for (const { scope, nodes } of deployments)
    for (const name of nodes.flatMap(({ hostNames = [] }) => hostNames))
      index.set(name, index.has(name) && index.get(name) !== scope ? undefined : scope)
  return index
}

function mergeScopes(scopes: Map<string, string>, a: string, b: string): void {
  const [from, to] = [scopes.get(a)!, scopes.get(b)!]
  for (const [scope, current] of scopes) if (current === from) scopes.set(scope, to)
}
