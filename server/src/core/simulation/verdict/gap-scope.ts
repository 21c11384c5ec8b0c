/** Decides which results an entry of coverage can change, within a cluster that it concerns. */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'

export const canChangeReplication = ({ affects, keyspaces }: NotAnalyzed, keyspace: string | undefined): boolean =>
  affects.includes('replication') && (keyspace === undefined || (keyspaces?.includes(keyspace) ?? true))

/** An unread image or `.env` file adds no container, and SimpleStrategy ignores the datacenter that it may set. */
export function canAddReplicas(entry: NotAnalyzed, cluster: Cluster, replication: RingReplication): boolean {
  const isOwnSetup =
    entry.kind === 'setup' && cluster.nodes.some(({ deployment }) => deployment?.gapPaths.includes(entry.file))
  if (
    isOwnSetup &&
    getKnowledge(cluster).extent !== 'open' &&
    replication.kind === 'simple' &&
    cluster.datacenters.length === 1
  )
    return false
  return mayChangeMembers(entry)
}

export const mayChangeMembers = ({ affects }: NotAnalyzed): boolean =>
  affects.includes('membership') || affects.includes('locations')
