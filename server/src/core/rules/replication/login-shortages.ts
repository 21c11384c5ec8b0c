/** Whether a login finds enough replicas of `system_auth`, with all nodes up and with one down. */

import { omitNetwork, omitTopologyChanges } from '../../analysis/failure/simulated-cluster.ts'
import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { type ConsistencyLevel, isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { assessRequest, findWorstVerdict, type Verdict } from '../../simulation/assessment/assess-request.ts'
import { getSimulatedCluster } from '../../simulation/assessment/simulated-failure.ts'
import type { ClientRequest } from '../../simulation/requests/workload-requests.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { findShortageWithAllNodesUp, listFailurePoints } from '../../simulation/tolerance/workload-tolerance.ts'
import type { ReplicaAdviceQuery } from '../shared/replica-advice.ts'

interface Shortages {
  /** The replica shortage of a login when every node is up. */
  readonly withAllUp: ReplicaShortage | undefined
  readonly withNodeDown: readonly ReplicaShortage[]
}

export function findShortages({ cluster, replication, level }: ReplicaAdviceQuery): Shortages {
  const use = { level, kinds: ['read' as const], span: undefined }
  const coordinators = isLocalLevel(level) && cluster.datacenters.length > 0 ? cluster.datacenters : [undefined]
  const results = coordinators.map(datacenter => {
    const client = datacenter?.name
    if (client === undefined && isLocalLevel(level))
      return findShortages({ cluster, keyspace: authKeyspaceName, replication, level: toNonLocalLevel(level) })
    const datacenters = client === undefined ? cluster.datacenters.map(({ name }) => name) : []
    const login: ClientRequest = {
      replication,
      operation: 'read',
      level,
      client: client ?? datacenters[0] ?? '',
      failover: datacenters.slice(1),
    }
    // When the only node of a datacenter is down, no coordinator is left there to log in to.
    const failures = (datacenter ?? cluster).nodes.length > 1 ? listFailurePoints(cluster, [login], 'node', client) : []
    return {
      withAllUp: findShortageWithAllNodesUp(cluster, replication, use, client),
      withNodeDown: failures.map(({ short }) => short),
    }
  })
  return {
    withAllUp: results.find(({ withAllUp }) => withAllUp)?.withAllUp,
    withNodeDown: results.flatMap(({ withNodeDown }) => withNodeDown),
  }
}

/**
 * Maps a local consistency level to its cluster-wide equivalent. If no datacenter is known, all replicas count as
 * local.
 */
function toNonLocalLevel(level: ConsistencyLevel): ConsistencyLevel {
  return level === 'LOCAL_ONE' ? 'ONE' : 'QUORUM'
}

export function isAvailable(request: ReplicaAdviceQuery): boolean {
  const { withAllUp, withNodeDown } = findShortages(request)
  return !withAllUp && withNodeDown.length === 0
}

/**
 * Unlike a count of replicas, the simulation also sees that SimpleStrategy puts some roles in another datacenter. With
 * `onlyCertain`, the verdict is unknown if that depends on the tokens, and no time goes into sampling them.
 */
export function judgeWithAllUp(
  cluster: Cluster,
  replication: RingReplication,
  { level, onlyCertain = false }: { readonly level: ConsistencyLevel; readonly onlyCertain?: boolean },
): Verdict {
  const simulated = omitTopologyChanges(omitNetwork(getSimulatedCluster(asGiven(cluster))))
  const basis = { ...asGiven(cluster), simulated }
  const allUp = { basis, failure: noFailure, dependencies: 'none', onlyCertain } as const
  return findWorstVerdict(
    cluster.datacenters.flatMap(
      ({ name }) =>
        assessRequest(allUp, { replication, operation: 'read', level, client: name, failover: [] })?.result ?? [],
    ),
  )
}
