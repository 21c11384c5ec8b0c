/** Decides which results an entry of coverage can change, within a cluster that it concerns. */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { type Cluster, hasAllNodes } from '../../model/cluster/cluster.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'

export const canChangeReplication = ({ affects, keyspaces }: NotAnalyzed, keyspace: string | undefined): boolean =>
  affects.includes('replication') && (keyspace === undefined || (keyspaces?.includes(keyspace) ?? true))

/** An unread image or `.env` file adds no container, and SimpleStrategy ignores the datacenter that it may set. */
export function canAddReplicas(entry: NotAnalyzed, cluster: Cluster, replication: RingReplication): boolean {
  const isOwnSetup =
    entry.kind === 'setup' && cluster.nodes.some(({ deployment }) => deployment?.gapPaths.includes(entry.file))
  if (isOwnSetup && hasAllNodes(cluster) && replication.kind === 'simple' && cluster.datacenters.length === 1)
    return false
  return entry.affects.includes('membership') || entry.affects.includes('locations')
}
