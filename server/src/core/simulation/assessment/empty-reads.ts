/** Finds the declared reads that can succeed with no rows, because a datacenter is joining. */

import { noFailure } from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { getRingReplication, type Workload, type WorkloadUse } from '../../model/client/workload.ts'
import { listKeyspaceRequests, requestOperationByUseKind } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { asGiven } from '../scenario/prepare-cluster.ts'
import { findOutcome } from './simulated-failure.ts'

/** Lists the client datacenters from which a declared use can read only empty replicas with all nodes up. */
export function listEmptyReadClients({ keyspace, config, clients }: Workload, use: WorkloadUse): readonly string[] {
  const replication = getRingReplication(keyspace)
  if (!keyspace.cluster || !replication || !config) return []
  const { simulated } = getClusterAnalysisInput(keyspace.cluster)
  if (!simulated.joiningDatacenters) return []
  const requests = listKeyspaceRequests(keyspace).filter(
    ({ operation, level, client }) =>
      level === use.level &&
      use.kinds.some(kind => requestOperationByUseKind[kind] === operation) &&
      // Clients of unknown location are not assumed to be in a joining datacenter.
      (clients.length > 0 ? clients.includes(client) : !simulated.joiningDatacenters?.has(client)),
  )
  const healthy = { basis: asGiven(keyspace.cluster), failure: noFailure, onlyCertain: true }
  const empty = requests.filter(request => findOutcome(healthy, request, request.client)?.freshness === 'empty')
  return unique(empty.map(({ client }) => client))
}
