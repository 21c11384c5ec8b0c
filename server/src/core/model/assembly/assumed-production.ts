/** The production cluster of an application, whose own files have only what its developers run. */

import type { Client, ExecutionProfile } from '../client/client.ts'
import { listClientsWithoutCluster } from '../client/client-gaps.ts'
import { usesEveryDatacenter } from '../client/client-routing.ts'
import { forgetLocalDatacenter } from '../client/undecided-datacenter.ts'
import { type Cluster, hasKnownNodes } from '../cluster/cluster.ts'
import { growCluster } from '../cluster/complete-cluster.ts'
import { copyCluster } from '../cluster/copy-cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import { countMapReplicas, isDevelopmentKeyspace, type MapReplicas } from '../keyspace/map-replicas.ts'
import { withoutNodes } from './schema-clusters.ts'

/** Checks for a single node for development, or for a schema alone in which each RF is 1 or filled in by a program. */
export function isForDevelopment(cluster: Cluster): boolean {
  if (hasKnownNodes(cluster)) return !cluster.observed && isDevelopmentCluster(cluster)
  return (
    cluster.nodes.length < 2 &&
    cluster.keyspaces.every(keyspace => !countMapReplicas(keyspace) || isDevelopmentKeyspace(keyspace))
  )
}

/** Returns a cluster with the same schema and clients, and with only assumed nodes. */
export function assumeProduction(
  cluster: Cluster,
  sizes: MapReplicas,
  workspace: { readonly clusters: readonly Cluster[]; readonly clients: readonly Client[] },
): Cluster {
  // The contact points for production lead to none of the nodes in the files.
  const unconnected = hasKnownNodes(cluster) ? listClientsWithoutCluster(workspace) : []
  const isElsewhere = ({ loadBalancing: { localDatacenter } }: ExecutionProfile): boolean =>
    localDatacenter.kind === 'known' ? !sizes.get(localDatacenter.value) : localDatacenter.kind === 'absent'
  const clients = [...cluster.clients, ...unconnected].map(client =>
    forgetLocalDatacenter(client, profile => isElsewhere(profile) && !usesEveryDatacenter(profile.loadBalancing)),
  )
  const keyspaces = cluster.keyspaces.filter(({ isSystem }) => !isSystem)
  return growCluster(copyCluster(cluster, { ...withoutNodes, takenNodeNames: [], clients, keyspaces }), sizes)
}
