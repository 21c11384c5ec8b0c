/** Counts that are known only if the files show every node. Code that asks here needs no test of its own for that. */

import type { Cluster, Datacenter } from './cluster.ts'
import { hasAllMembers, hasAllRacks, isClusterComplete } from './knowledge.ts'

/** Counts the nodes of a datacenter, or of the whole cluster. Returns undefined if there may be more. */
export function countAllNodes(cluster: Cluster | undefined, datacenter?: string | null): number | undefined {
  if (!cluster) return undefined
  if (!isClusterComplete(cluster) && !hasAllMembers(cluster, datacenter ?? ''))
    return cluster.stated?.sizes.get(datacenter ?? '')
  const scope = typeof datacenter === 'string' ? cluster.datacenters.find(({ name }) => name === datacenter) : cluster
  return scope?.nodes.length ?? 0
}

/** Checks that no node is in a datacenter, not even one without files. */
export const lacksDatacenter = (cluster: Cluster | undefined, name: string): boolean =>
  countAllNodes(cluster, name) === 0

/** Returns undefined if the rack of some node is unknown, or if there may be more nodes. */
export const countAllRacks = ({ cluster, name, nodes, racks }: Datacenter): number | undefined =>
  hasAllRacks(cluster, name) && countAllNodes(cluster, name) === nodes.length ? racks.length : undefined
