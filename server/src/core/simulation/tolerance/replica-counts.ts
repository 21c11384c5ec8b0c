/** Counts the replicas of a request without simulating it, which also works if most nodes are unknown. */

import { findSinglePointsOfFailure } from '../../analysis/failure/failure-point-search.ts'
import type {
  ReplicaShortage,
  SingleFailureQuery,
  SinglePointOfFailure,
} from '../../analysis/failure/single-points-of-failure.ts'
import { countReplicasPerRange, findShortageWhenHealthy } from '../../analysis/failure/single-points-of-failure.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { getRequestRequirements } from '../../analysis/requests/request-requirements.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasAllRacks, isClusterComplete } from '../../model/cluster/knowledge.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'

type CountedRequest = Pick<ClientRequest, 'replication' | 'operation' | 'level' | 'commitLevel'>

/** `client` is undefined if the clients can be anywhere. */
function buildQuery(cluster: Cluster, request: CountedRequest, client: string | undefined): SingleFailureQuery {
  const { replication, operation, level, commitLevel } = request
  const { topology, ring, paxos = 'v1', version } = getClusterAnalysisInput(cluster).simulated
  const resolved = getRequestRequirements(
    { operation, level, commitLevel, paxos, datacenter: client ?? '' },
    replication,
    version,
  )
  const isComplete = isClusterComplete(cluster)
  return {
    topology,
    ring: isComplete ? ring : undefined,
    replication,
    requirements: resolved.kind === 'checks' ? resolved.requirements : [],
    isComplete,
    datacentersWithUnknownRacks: new Set(
      cluster.datacenters.flatMap(({ name }) => (hasAllRacks(cluster, name) ? [] : name)),
    ),
    clientDatacenter: client,
  }
}

/** Finds the replicas that a request lacks with all nodes up. */
export function countShortage(
  cluster: Cluster,
  request: CountedRequest,
  client: string | undefined,
): ReplicaShortage | undefined {
  const { topology, replication, isComplete, requirements } = buildQuery(cluster, request, client)
  return findShortageWhenHealthy(replication, countReplicasPerRange(topology, replication, isComplete), requirements)
}

/** Finds the nodes, racks or remote datacenters that hold more replicas than a request can spare. */
export function countFailurePoints(
  cluster: Cluster,
  request: CountedRequest,
  client: string | undefined,
  kind: FailureKind,
): readonly SinglePointOfFailure[] {
  const holdsReplicas = kind === 'node' || kind === 'rack' || kind === 'datacenter'
  return holdsReplicas ? findSinglePointsOfFailure(buildQuery(cluster, request, client), kind) : []
}
