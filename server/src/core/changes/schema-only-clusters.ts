/** Matches the clusters that only their schema shows, because a change of replication needs no nodes. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { type Cluster, hasShownNodes } from '../model/cluster/cluster.ts'
import { matchClients } from './client-changes.ts'
import type { ChangedCluster, ModelComparison } from './comparison.ts'
import type { BeforeAfter } from './match-by-keys.ts'

const isSchemaOnly = (cluster: Cluster): boolean => !hasShownNodes(cluster) && cluster.keyspaces.length > 0

export function listSchemaOnlyClusters({ before, after, outsideClusters }: ModelComparison): readonly ChangedCluster[] {
  return before.clusters.filter(isSchemaOnly).flatMap((cluster): ChangedCluster | [] => {
    const hasKeyspace = ({ name }: { readonly name: string }) => cluster.keyspaces.some(own => own.name === name)
    const alike = after.clusters.filter(other => isSchemaOnly(other) && other.keyspaces.some(hasKeyspace))
    const successor = alike.find(({ name }) => name === cluster.name) ?? alike[0]
    if (!successor) return []

    const isOwn = (pair: BeforeAfter<Keyspace>) => hasKeyspace(pair.before)
    const { pairs, recreated } = outsideClusters.keyspaces
    const sides = { before: cluster, after: successor, afterWithGateways: successor }
    const members = { nodes: [], added: [], removed: [], clients: matchClients(cluster.clients, after.clients).pairs }
    return {
      ...outsideClusters,
      kind: 'changed-cluster',
      ...sides,
      ...members,
      keyspaces: { pairs: pairs.filter(isOwn), recreated: recreated.filter(isOwn), added: [], removed: [] },
    }
  })
}
