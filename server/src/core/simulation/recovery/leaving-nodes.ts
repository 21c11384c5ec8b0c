/** The commands that take nodes out of the ring, in the form that Cassandra accepts. Plans and advice share them. */

import { hasMetadataService, isSince } from '../../catalog/cassandra-version.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'

/** Nodes are matched by name, because the running cluster has other objects than the files. */
type Leaving = readonly { readonly name: string }[]

interface Shortage {
  readonly keyspace: string
  readonly rf: number
  readonly remaining: number
}

function countRemaining(nodes: readonly Node[], leaving: Leaving): number {
  const names = new Set(leaving.map(({ name }) => name))
  return nodes.filter(({ name }) => !names.has(name)).length
}

/** Lists the keyspaces that lose a replica, because fewer nodes remain than their replication factor. */
export function listReplicaShortages(cluster: Cluster, leaving: Leaving): readonly Shortage[] {
  const shrinking = cluster.datacenters.filter(({ nodes }) => countRemaining(nodes, leaving) < nodes.length)
  return cluster.keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    const groups =
      replication?.kind === 'simple'
        ? [{ nodes: cluster.nodes, rf: replication.rf }]
        : shrinking.map(({ name, nodes }) => ({ nodes, rf: replication?.rfByDatacenter.get(name) }))
    return (
      groups
        .map(({ nodes, rf }) => ({
          keyspace: keyspace.name,
          rf: rf?.total ?? 0,
          remaining: countRemaining(nodes, leaving),
        }))
        .find(({ rf, remaining }) => rf > remaining) ?? []
    )
  })
}

/** These keyspaces use SimpleStrategy until someone alters them. */
const defaultSystemRfs = { system_distributed: 3, system_traces: 2 }

/** Before 4.0, a decommission checks no replication factor, and has no `--force`. */
export const checksRemainingNodes = ({ version }: Cluster): boolean => isSince(version.series, '4.0')

/** A decommission needs `--force` if fewer nodes remain than any keyspace has replicas. */
export function needsForce(cluster: Cluster, leaving: Leaving): boolean {
  const remaining = countRemaining(cluster.nodes, leaving)
  const lacksSystemReplicas = Object.entries(defaultSystemRfs).some(
    ([name, rf]) => rf > remaining && !cluster.keyspaces.some(keyspace => keyspace.name === name),
  )
  return checksRemainingNodes(cluster) && (lacksSystemReplicas || listReplicaShortages(cluster, leaving).length > 0)
}

export const formatDecommission = (isForced: boolean): string => `nodetool decommission${isForced ? ' --force' : ''}`

/** Before 6.0, removenode does not check replication factors. Since then, it needs `--force` like a decommission. */
export const formatRemoveNode = ({ version }: Cluster, isForced: boolean, hostId: string): string =>
  `nodetool removenode ${isForced && hasMetadataService(version.series) ? '--force ' : ''}${hostId}`

/** Follows all advice to decommission outside a plan, because a second attempt skips ranges. It has no final period. */
export const interruptedDecommissionAdvice =
  'If the decommission is interrupted, do not just repeat it, but follow the `decommission` plan'

/** For the page of a rule, which knows no cluster. */
export const generalDecommissionAdvice = `Since 4.0, Cassandra refuses a decommission that leaves fewer nodes than a keyspace has replicas, and \`system_distributed\` has RF 3 by default. In that case, first run ${formatRepair({ on: 'the node that leaves', isOneNode: true })}, and add \`--force\` to the decommission. ${interruptedDecommissionAdvice}.`
