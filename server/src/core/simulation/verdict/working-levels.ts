/** Finds the consistency levels that have enough replicas, which an UNKNOWN can still tell. */

import { lacksCoordinators } from '../../analysis/failure/failure-summary.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { listReplicaDatacenters } from '../../model/client/workload.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { AssessedCluster, Assessment } from './assess-failure.ts'
import type { Doubt } from './doubts.ts'

export interface WorkingLevels {
  readonly working: readonly ConsistencyLevel[]
  /** The levels that fail, or may. */
  readonly others: readonly ConsistencyLevel[]
  /** Some datacenter has no node left, and the levels hold only for the clients of the others. */
  readonly losesDatacenter: boolean
}

/** The common ones first. A serial level needs the same replicas as its quorum. */
const levels = ['LOCAL_ONE', 'ONE', 'LOCAL_QUORUM', 'QUORUM', 'ALL', 'EACH_QUORUM', 'TWO', 'THREE'] as const

/** The other doubts suggest that replicas which count as up do not answer. */
const reasonsBesideReplicas: ReadonlySet<Doubt['reason']> = new Set([
  'not-analyzed',
  'unknown-authentication',
  'unresolved-name',
  'skipped-keyspace',
  'unassigned-keyspace',
])

/** A level works if it does in each of the failures, for every keyspace and in every datacenter with its replicas. */
export function findWorkingLevels(
  { scenario, expected }: AssessedCluster,
  { doubts }: Assessment,
  failures: readonly Failure[],
): WorkingLevels | undefined {
  const { cluster, assumedKeyspaces, rivalKeyspaces } = scenario
  if (assumedKeyspaces.size + rivalKeyspaces.length > 0) return undefined
  if (!doubts.every(({ reason }) => reasonsBesideReplicas.has(reason))) return undefined

  const { topology } = getClusterAnalysisInput(cluster)
  const replications = new Map(
    expected.requests.map(({ replication }) => [getReplicationKey(replication), replication]),
  )
  const all = [...replications.values()].flatMap(replication =>
    listReplicaDatacenters(cluster, replication).flatMap(client =>
      failures.map(failure => ({ replication, client, failure })),
    ),
  )

  const live = all.filter(({ failure, client }) => !lacksCoordinators(topology, failure, client))
  const working = levels.filter(level =>
    live.every(({ failure, ...place }) =>
      (['read', 'write'] as const).every(
        operation =>
          assessRequest(
            { basis: scenario, failure, onlyCertain: true, dependencies: 'none' },
            { ...place, operation, level, failover: [] },
          )?.result === 'ok',
      ),
    ),
  )

  if (live.length === 0 || working.length === 0) return undefined
  return {
    working,
    others: levels.filter(level => !working.includes(level)),
    losesDatacenter: live.length < all.length,
  }
}
