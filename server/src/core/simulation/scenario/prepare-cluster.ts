/** Makes the cluster that a simulation runs on, with the nodes and clients that its purpose may assume. */

import { prepareClients } from '../../model/client/prepare-clients.ts'
import { completeLayout, growLayout } from '../../model/cluster/assumed-layout.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import type { RequestedReplication } from '../../project-config/replication-text.ts'
import { countRequestedNodes } from './replication-option.ts'

/**
 * - `answer`: people read the result, so missing nodes are assumed, and each client is tried wherever it may be.
 * - `gate`: it shows assumed nodes, in order to refuse them, and assumes nothing about clients.
 * - `strict`: an assertion, a restart batch or a plan. Nodes are assumed only if there are none.
 * - `as-given`: nothing is added. Rules and remedies judge the cluster that they are handed.
 */
type Purpose = 'answer' | 'gate' | 'strict' | 'as-given'

/** `keyspaces` are those that the user asks about, and `requested` is a replication to try. */
export function prepareCluster(
  given: Cluster,
  purpose: Purpose,
  keyspaces?: readonly string[],
  requested?: RequestedReplication,
): PreparedCluster {
  if (purpose === 'as-given') return given as PreparedCluster
  const completed = purpose === 'strict' && given.nodes.length > 0 ? given : completeForRequest(given, requested)
  return prepareClients(completed, purpose === 'answer' ? purpose : 'strict', keyspaces) as PreparedCluster
}

export const completeForRequest = (given: Cluster, requested: RequestedReplication | undefined): Cluster =>
  requested ? growLayout(given, countRequestedNodes(completeCluster(given), requested)) : completeLayout(given)

/** Returns the basis for simulating a cluster as it is. */
export const asGiven = (cluster: Cluster): { readonly cluster: PreparedCluster } => ({
  cluster: prepareCluster(cluster, 'as-given'),
})
