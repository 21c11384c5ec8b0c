/** The replica shortages of a keyspace's workloads, with all nodes up and after a single failure, for findings. */

import { omitNetwork, omitTopologyChanges } from '../../analysis/failure/simulated-cluster.ts'
import type { ReplicaShortage, SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { isMeshKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { listGateways } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Workload, WorkloadUse } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { certain, type Joined, likely, onBasis } from '../../source/basis.ts'
import { findTightestReplicaRequirement } from '../assessment/tightest-requirement.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import {
  getDefaultCommitLevel,
  hasDefaultCommitLevel,
  type KeyspaceRequest,
  listKeyspaceRequests,
  mayHaveNoClients,
} from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { asGiven } from '../scenario/prepare-cluster.ts'
import { formatUnitName } from '../wording/unit-names.ts'
import { computeTolerance } from './compute-tolerance.ts'
import { trySingleFailures } from './failure-search.ts'
import { countFailurePoints, countShortage } from './replica-counts.ts'
import type { FailureSize } from './tolerance.ts'
import { judgeTolerance } from './tolerance.ts'

/** The shortages of one consistency level of a workload, for clients in one datacenter. */
export interface WorkloadUseTolerance extends Joined {
  readonly workload: Workload
  readonly use: WorkloadUse
  /** Undefined if the clients can be anywhere, which is only used for non-local consistency levels. */
  readonly client: string | undefined
  /** The clients are only assumed to be in this datacenter. */
  readonly mayHaveNoClients: boolean
  /** The shortage with all nodes up. If there is one, the consistency level can never be met. */
  readonly healthyShortage: ReplicaShortage | undefined
  /**
   * The single failures that break the request, by kind, smallest kind first. Empty if it already fails with all nodes
   * up.
   */
  readonly failures: readonly {
    readonly kind: SinglePointOfFailure['kind']
    readonly critical: readonly SinglePointOfFailure[]
  }[]
}

/**
 * Evaluates the requests of a keyspace, with one entry for each use and client datacenter. Failover datacenters do not
 * count as clients. Empty if the replication is unknown.
 */
export const evaluateWorkloadUses: (keyspace: Keyspace) => readonly WorkloadUseTolerance[] = memoize(keyspace =>
  [...groupBy(listKeyspaceRequests(keyspace), ({ use }) => use).values()].flatMap(requests =>
    [...groupBy(requests, getDecidingDatacenter)].map(([client, group]) =>
      evaluateUse(keyspace.cluster!, client, group),
    ),
  ),
)

/** Returns undefined for clients that can be anywhere and use a level for which that makes no difference. */
const getDecidingDatacenter = ({ isLocationAssumed, level, client }: KeyspaceRequest): string | undefined =>
  isLocationAssumed && !isLocalLevel(level) ? undefined : client

/** Finds the shortage of a workload use with all nodes up, for clients in one datacenter. */
export function findShortageWithAllNodesUp(
  cluster: Cluster,
  replication: RingReplication,
  { kinds, level }: WorkloadUse,
  client: string | undefined,
): ReplicaShortage | undefined {
  const operation = kinds.includes('write') && !kinds.includes('read') ? 'write' : 'read'
  return countShortage(cluster, { replication, operation, level }, client)
}

/** The order in which findings supersede each other. A link is reported with its datacenter, and a zone by itself. */
const reportedKinds = ['node', 'tunnel', 'rack', 'gateway', 'datacenter'] as const

function evaluateUse(
  cluster: Cluster,
  client: string | undefined,
  requests: readonly KeyspaceRequest[],
): WorkloadUseTolerance {
  const { replication, workload, use } = requests[0]!
  const healthyShortage = findShortageWithAllNodesUp(cluster, replication, use, client)
  // The level at which a transaction commits is reported with the writes.
  const own = requests.map(request =>
    hasDefaultCommitLevel(request) ? request : { ...request, ...getDefaultCommitLevel('lwt', request.level) },
  )
  const isStated = requests.some(({ statements }) =>
    statements?.some(({ statement, hasDefaultSerialLevel }) => statement?.keyspace && hasDefaultSerialLevel === false),
  )
  const failures = (healthyShortage ? [] : reportedKinds).flatMap(kind => {
    const critical = listFailurePoints(cluster, own, kind, client)
    return critical.length > 0 ? [{ kind, critical }] : []
  })
  const isDefault = (workload.levelsAssumed && !isStated) || mayHaveNoClients(requests[0]!)
  return {
    workload,
    use,
    client,
    healthyShortage,
    failures,
    mayHaveNoClients: mayHaveNoClients(requests[0]!),
    ...onBasis(isDefault ? likely({ kind: 'default-requests' }) : certain),
  }
}

/** With more gateways than this, practically every node is a hub, and naming individual ones is not useful. */
const maxGateways = 64

/**
 * Gives the numbers behind the single failures that requests do not tolerate. One cause gets one finding, so roles,
 * views and pending replicas are left to their own rules, and the mesh counts only for its tunnels and gateways.
 */
export function listFailurePoints(
  cluster: Cluster,
  requests: readonly ClientRequest[],
  kind: SinglePointOfFailure['kind'],
  client: string | undefined,
): readonly SinglePointOfFailure[] {
  const { simulated, network, isNetworkKnown } = getClusterAnalysisInput(cluster)
  if (isMeshKind(kind)) {
    const gateways = network && isNetworkKnown && isClusterComplete(cluster) ? listGateways(network).length : 0
    if (gateways < (kind === 'tunnel' ? 2 : 1) || gateways > maxGateways) return []
  }

  const basis = {
    ...asGiven(cluster),
    simulated: omitTopologyChanges(isMeshKind(kind) ? simulated : omitNetwork(simulated)),
  }
  const options = { upTo: 1, units: 'avoidable', dependencies: 'none' } as const
  const weak = requests
    .map(request => ({ request, ...computeTolerance(basis, request, kind, options) }))
    .filter(tolerance => judgeTolerance(tolerance) !== 'ok')

  const counted = weak[0] ? countFailurePoints(cluster, weak[0].request, client, kind) : []
  if (counted.length > 0) return counted

  const points = weak
    .filter(({ mayFail, fails }) => mayFail.size === 1 && fails.size === 1)
    .flatMap(({ request }) =>
      [...trySingleFailures({ ...options, basis, request }, kind)].flatMap(
        trial => toFailurePoint(cluster, request, kind, trial) ?? [],
      ),
    )
  return [...groupBy(points, ({ units }) => units[0]).values()].map(([first]) => first!)
}

function toFailurePoint(
  cluster: Cluster,
  request: ClientRequest,
  kind: SinglePointOfFailure['kind'],
  { units = [], assessment }: FailureSize,
): SinglePointOfFailure | undefined {
  if (assessment?.result !== 'fails') return undefined

  const { outcome, hasNoCoordinator } = assessment
  const { clientDatacenter, freshness, ring } = outcome
  const [unit] = units as [FailureUnit]
  const hasMoved = clientDatacenter !== request.client

  // A failover that does not work with all nodes up has its own findings.
  if (hasMoved && countShortage(cluster, request, clientDatacenter)) return undefined
  if (hasNoCoordinator && (kind !== 'node' || !isClusterComplete(cluster))) return undefined

  // A batchlog shortage counts nodes, not replicas. A finding about a rack says how many replicas the rack holds,
  // which only `countFailurePoints` knows.
  const { datacenter, needed, alive, batchlog } = findTightestReplicaRequirement(outcome.required)
  if (batchlog || kind === 'rack') return undefined

  return {
    kind,
    datacenter: unit.kind === 'datacenter' ? unit.name : request.client,
    units: [formatUnitName(unit)],
    certainty: 'exact',
    // A trial does not tell where the replicas are placed.
    failedReplicas: 0,
    placed: 0,
    // An empty read reaches only replicas that have no data yet.
    short:
      freshness === 'empty'
        ? { datacenter: clientDatacenter, needed: 1, remaining: 0, joining: true }
        : { datacenter, needed, remaining: alive },
    // `fraction` is the part of the ring that stays available.
    share: ring.fraction === null || ring.basis === 'bounds' ? undefined : 1 - ring.fraction,
    ...(hasNoCoordinator && { isOnlyCoordinator: true }),
  }
}
