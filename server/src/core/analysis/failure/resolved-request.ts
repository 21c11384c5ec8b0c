/**
 * A request resolved for evaluation: the requirements that Cassandra checks, and the replicas that count toward them.
 *
 * The nodes of a joining datacenter are up and accept writes, but hold no data until `nodetool rebuild` has finished,
 * so reads do not count them.
 */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  defaultCommitLevels,
  type LiveReplicaCondition,
  listAllowedLevels,
  type RequestOperation,
} from '../requests/consistency-level.ts'
import {
  type ClientRequest,
  getRequestRequirements,
  type RequestRequirement,
} from '../requests/request-requirements.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-topology.ts'

/** The properties of a cluster that determine the requirements of a request. */
export interface ClusterRequestContext {
  readonly topology: ClusterTopology
  readonly version: VersionSeries
  /** `paxos_variant` of the coordinators. Defaults to v1. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenters whose nodes have no data yet. */
  readonly joiningDatacenters?: ReadonlySet<string>
}

export interface ResolvedRequest {
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  /** The datacenter of the clients, and therefore of the coordinators. */
  readonly datacenter: string
  readonly requirements: readonly RequestRequirement[]
  readonly replication: RingReplication
  /** The names of the joining datacenters whose replicas do not count for reads. */
  readonly emptyDatacenters: readonly string[]
  /**
   * The same read restricted to empty replicas. Present if those alone can satisfy it, so that it may return no data.
   * The dynamic snitch sends a read that is not confined to the client's datacenter to the replicas that responded
   * fastest, and to those it has never contacted (DynamicEndpointSnitch.sortedByProximityWithBadness, measured by
   * test/lab).
   */
  readonly emptyRead?: EmptyReplicaRead
}

export type EmptyReplicaRead = Pick<ResolvedRequest, 'operation' | 'requirements' | 'replication'>

/** Returns undefined if Cassandra rejects the request as invalid. */
export function resolveClientRequest(
  cluster: ClusterRequestContext,
  replication: RingReplication,
  request: Omit<ClientRequest, 'paxos'>,
): ResolvedRequest | undefined {
  const { operation, level, commitLevel, datacenter } = request
  const result = getRequestRequirements(
    { ...request, ...(cluster.paxos ? { paxos: cluster.paxos } : {}) },
    replication,
    cluster.version,
  )
  if (result.kind === 'refused') return undefined
  const emptyDatacenters = readingOperations.has(operation) ? listEmptyDatacenters(cluster, replication) : []
  const common = {
    operation,
    level,
    ...(commitLevel ? { commitLevel } : {}),
    datacenter,
    replication,
    emptyDatacenters,
  }
  if (emptyDatacenters.length === 0 || replication.kind === 'simple')
    return { ...common, requirements: result.requirements }
  const context = { topology: cluster.topology, replication, emptyDatacenters, datacenter }
  return {
    ...common,
    // A commit is a write, and the nodes of a joining datacenter accept writes.
    requirements: result.requirements.map(requirement =>
      requirement.kind === 'replicas' && !requirement.isCommit
        ? {
            ...requirement,
            clauses: requirement.clauses.map(clause => adjustClauseForEmptyReplicas(context, clause)),
            emptyDatacenters,
          }
        : requirement,
    ),
    ...buildEmptyRead(context, result.requirements),
  }
}

const readingOperations: ReadonlySet<RequestOperation> = new Set(['read', 'scan', 'lwt'])

/** Lists the joining datacenters in which the keyspace has replicas. */
function listEmptyDatacenters(
  { joiningDatacenters }: ClusterRequestContext,
  replication: RingReplication,
): readonly string[] {
  return [...(joiningDatacenters ?? [])].filter(name => getDatacenterRf(replication, name) > 0).sort()
}

/**
 * Returns whether only some keys have empty replicas. SimpleStrategy places replicas in any datacenter, so the result
 * of a read is then not predicted.
 */
export function hasScatteredEmptyReplicas({
  replication,
  emptyDatacenters = [],
}: Pick<ResolvedRequest, 'replication'> & Partial<Pick<ResolvedRequest, 'emptyDatacenters'>>): boolean {
  return replication.kind === 'simple' && emptyDatacenters.length > 0
}

/** The clients of one datacenter, reading from a keyspace that has empty replicas. */
interface EmptyReadContext {
  readonly topology: ClusterTopology
  readonly replication: Extract<RingReplication, { kind: 'networkTopology' }>
  readonly emptyDatacenters: readonly string[]
  readonly datacenter: string
}

/**
 * Returns a clause that requires the configured number of replicas from those that have data. The nearest replicas
 * respond first. If the empty replicas in the client's own datacenter are enough, no others are contacted and the read
 * returns no data.
 */
function adjustClauseForEmptyReplicas(
  { topology, replication, emptyDatacenters, datacenter }: EmptyReadContext,
  clause: LiveReplicaCondition,
): LiveReplicaCondition {
  const countPlaced = (name: string) => countPlacedReplicas(topology, replication, name)
  const scope = clause.datacenter === null ? topology.datacenters : [clause.datacenter]
  const needed =
    clause.needed === 'majority of placed'
      ? computeQuorum(scope.reduce((sum, name) => sum + countPlaced(name), 0))
      : clause.needed
  const isServedLocally =
    clause.datacenter === null && emptyDatacenters.includes(datacenter) && needed <= countPlaced(datacenter)
  return { datacenter: isServedLocally ? datacenter : clause.datacenter, needed }
}

function buildEmptyRead(
  { topology, replication, emptyDatacenters, datacenter }: EmptyReadContext,
  [requirement]: readonly RequestRequirement[],
): Pick<ResolvedRequest, 'emptyRead'> {
  if (requirement?.kind !== 'replicas' || requirement.clauses.some(clause => clause.datacenter !== null)) return {}
  const emptyCount = emptyDatacenters.reduce((sum, name) => sum + countPlacedReplicas(topology, replication, name), 0)
  // If the nearest replicas are empty and sufficient, they always serve the read. See `adjustClauseForEmptyReplicas`.
  const localEmptyCount = emptyDatacenters.includes(datacenter)
    ? countPlacedReplicas(topology, replication, datacenter)
    : 0
  const isEnough = ({ needed }: LiveReplicaCondition) =>
    needed !== 'majority of placed' && needed > localEmptyCount && needed <= emptyCount
  if (!requirement.clauses.every(isEnough)) return {}
  const populated = [...replication.rfByDatacenter.keys()].filter(name => !emptyDatacenters.includes(name))
  return {
    emptyRead: { operation: 'read', requirements: [{ ...requirement, emptyDatacenters: populated }], replication },
  }
}

const countPlacedReplicas = (topology: ClusterTopology, replication: RingReplication, name: string) =>
  Math.min(
    getDatacenterRf(replication, name),
    topology.ownersByDatacenter[topology.datacenters.indexOf(name)]?.length ?? 0,
  )

export interface SimulatedRequestFilter {
  readonly operations?: readonly RequestOperation[]
  readonly levels?: readonly ConsistencyLevel[]
  readonly commitLevels?: readonly ConsistencyLevel[]
}

const defaultOperations: readonly RequestOperation[] = ['read', 'write', 'lwt']

/** Resolves every request in the filter from one datacenter, except those that Cassandra rejects as invalid. */
export function resolveRequestRequirements(
  cluster: ClusterRequestContext,
  replication: RingReplication,
  datacenter: string,
  filter: SimulatedRequestFilter = {},
): readonly ResolvedRequest[] {
  const { operations = defaultOperations, levels, commitLevels = defaultCommitLevels } = filter
  return operations.flatMap(operation =>
    listAllowedLevels(operation)
      .filter(level => !levels || levels.includes(level))
      .flatMap(level =>
        (operation === 'lwt' ? commitLevels : [undefined]).flatMap(commitLevel => {
          const request = { operation, level, datacenter, ...(commitLevel ? { commitLevel } : {}) }
          return resolveClientRequest(cluster, replication, request) ?? []
        }),
      ),
  )
}
