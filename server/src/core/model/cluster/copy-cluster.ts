/** The one way to copy a cluster. Its keyspaces and datacenters refer back to it, which a spread would not update. */

import type { DatacenterName } from '../names.ts'
import type { Node } from '../node/node.ts'
import { buildDatacenters } from './build-datacenters.ts'
import type { Cluster, Datacenter, Keyspace } from './cluster.ts'
import type { Preparation } from './prepared-cluster.ts'

interface CopyOptions {
  /** Returns the datacenter of a node, instead of the one in its files. */
  readonly locate?: (node: Node) => DatacenterName | undefined
  /** Builds the keyspaces, once the copy has its datacenters. */
  readonly buildKeyspaces?: (copy: Cluster) => readonly Keyspace[]
}

/** A copy with the same nodes shares the original's datacenters, and so the placements that are cached on them. */
export function copyCluster<C extends Cluster>(
  original: C,
  changes: Partial<Cluster> & Preparation = {},
  { locate, buildKeyspaces }: CopyOptions = {},
): C {
  const keyspaces: Keyspace[] = []
  const datacenters: Datacenter[] = []
  const cluster: C = { ...original, ...(changes.nodes && { datacenters }), ...changes, keyspaces }
  if (cluster.datacenters === datacenters)
    for (const datacenter of buildDatacenters(cluster, locate)) datacenters.push(datacenter)
  const built =
    buildKeyspaces?.(cluster) ?? (changes.keyspaces ?? original.keyspaces).map(keyspace => ({ ...keyspace, cluster }))
  for (const keyspace of built) keyspaces.push(keyspace)
  return cluster
}
