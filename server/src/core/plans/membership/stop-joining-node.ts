/**
 * How to stop a node that streams its data in order to join the ring, and what that costs.
 *
 * Writes need one more acknowledgment for such a node, even after it has stopped. And SIGTERM does not cancel the
 * streaming: a node may join the ring first and exit afterward (measured on 5.0.9).
 */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'

/** What the node joins as. `same-address` and `new-address` replace a dead node. */
export type JoinKind = 'bootstrap' | 'same-address' | 'new-address'

/** Before 6.0, a node that keeps the address gets no writes while it streams (StorageService.prepareToJoin). */
export const isHibernating = ({ version }: Cluster, kind: JoinKind): boolean =>
  kind === 'same-address' && !hasMetadataService(version.series)

/** The other nodes drop a silent joining node after `cassandra.failed_bootstrap_timeout_ms`, but not since 6.0. */
function describeCost(cluster: Cluster, kind: JoinKind): string {
  if (isHibernating(cluster, kind)) return 'Stopping the new node leaves the cluster as it was with the dead node.'
  const duration = hasMetadataService(cluster.version.series) ? 'until you abort its join' : 'for up to 5 minutes'
  if (kind === 'bootstrap')
    return joinSentences(
      `If the new node stops, writes to its ranges that cannot spare a replica fail ${duration}.`,
      'That includes LOCAL_QUORUM at RF 2, and at RF 3 while another node is down.',
    )
  return joinSentences(
    `If the new node stops, writes to its ranges that cannot spare two replicas fail ${duration}.`,
    'That includes LOCAL_QUORUM at RF 3.',
    cluster.datacenters.length > 1 && 'If you can, move the clients to another datacenter first.',
  )
}

/** Follows the instruction to stop the node. */
export function describeStop(cluster: Cluster, kind: JoinKind): string {
  const status = `${code(nodetoolCommands.status)} on another node`
  // With the address of the dead node, `nodetool status` shows DN in either case.
  const sign = kind === 'same-address' ? 'its log has "Bootstrap completed"' : `${status} shows it as DN`
  const unlist = hasMetadataService(cluster.version.series)
    ? 'run `nodetool abortbootstrap --ip ITS_ADDRESS` on another node, and '
    : kind !== 'same-address' && 'wait until it is no longer listed, and '
  return joinSentences(
    describeCost(cluster, kind),
    'It may still join before it exits, so check after the stop.',
    `If ${sign}, it has joined: keep its data, and start it again.`,
    `Otherwise, ${unlist || ''}empty its directories before you try again.`,
  )
}
