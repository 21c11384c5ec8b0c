/**
 * A request resolved for evaluation: the requirements that Cassandra checks, and how a joining datacenter can affect
 * the result.
 *
 * The nodes of a joining datacenter hold no existing data until `nodetool rebuild` has finished. They are live, so they
 * count toward every consistency level.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { sumBy } from '../../collections/lists.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  defaultCommitLevels,
  listAllowedLevels,
  type RequestOperation,
} from '../requests/consistency-level.ts'
import {
  type ClientRequest,
  getRequestRequirements,
  type ReplicaRequirement,
  type RequestRequirement,
} from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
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
  /** The joining datacenters with replicas that the request may read from. */
  readonly emptyDatacenters: readonly string[]
  /**
   * The same read restricted to empty replicas. Present if there are enough of them to satisfy it, so that it may
   * return no rows. The dynamic snitch sends a read that is not confined to the client's datacenter to the replicas
   * that responded fastest, and to those it has never contacted (DynamicEndpointSnitch.sortedByProximityWithBadness,
   * measured by test/lab).
   */
  readonly emptyRead?: EmptyReplicaRead
  /**
   * A read of so many empty replicas that the others need not overlap a quorum of the replicas with data. If it can
   * succeed, the request may miss a write from before the datacenter joined.
   */
  readonly staleRead?: EmptyReplicaRead
}

export type EmptyReplicaRead = Pick<ResolvedRequest, 'operation' | 'requirements' | 'replication'>

/** Returns the same object for the same request, or undefined if Cassandra rejects it as invalid. */
export const resolveClientRequest = memoizeWithKey(resolveRequest, (cluster, replication, request) => [
  cluster,
  replication,
  request.datacenter,
  request.operation,
  request.level,
  request.commitLevel,
])

function resolveRequest(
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
  const { requirements } = result
  const reads = readingOperations.has(operation) ? requirements.filter(isReadRequirement) : []
  const emptyDatacenters = listEmptyDatacenters(cluster, replication, reads)
  return {
    operation,
    level,
    ...(commitLevel ? { commitLevel } : {}),
    datacenter,
    replication,
    requirements,
    emptyDatacenters,
    ...(emptyDatacenters.length > 0 &&
      replication.kind !== 'simple' &&
      buildEmptyReplicaReads({ topology: cluster.topology, replication, emptyDatacenters }, requirements)),
  }
}

const readingOperations: ReadonlySet<RequestOperation> = new Set(['read', 'scan', 'lwt'])

/** The commit of an LWT is a write. */
const isReadRequirement = (requirement: RequestRequirement): requirement is ReplicaRequirement =>
  requirement.kind === 'replicas' && !requirement.isCommit

function listEmptyDatacenters(
  { joiningDatacenters }: ClusterRequestContext,
  replication: RingReplication,
  reads: readonly ReplicaRequirement[],
): readonly string[] {
  const isRead = (name: string) =>
    reads.some(({ clauses }) => clauses.some(({ datacenter }) => datacenter === null || datacenter === name))
  return [...(joiningDatacenters ?? [])].filter(name => getDatacenterRf(replication, name) > 0 && isRead(name)).sort()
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

/** A keyspace that has empty replicas. */
interface EmptyReadContext {
  readonly topology: ClusterTopology
  readonly replication: Extract<RingReplication, { kind: 'networkTopology' }>
  readonly emptyDatacenters: readonly string[]
}

function buildEmptyReplicaReads(
  { topology, replication, emptyDatacenters }: EmptyReadContext,
  requirements: readonly RequestRequirement[],
): Pick<ResolvedRequest, 'emptyRead' | 'staleRead'> {
  const populated = [...replication.rfByDatacenter.keys()].filter(name => !emptyDatacenters.includes(name))
  const countPlaced = (names: readonly string[], scope: string | null = null) =>
    sumBy(
      names.filter(name => scope === null || name === scope),
      name => countPlacedReplicas(topology, replication, name),
    )

  const reads = requirements.filter(isReadRequirement)
  const clauses = reads
    .flatMap(read => read.clauses)
    .map(({ datacenter, needed }) => ({
      datacenter,
      needed: countNeededReplicas(needed, countPlaced([...populated, ...emptyDatacenters], datacenter)),
    }))

  const restrict = (read: ReplicaRequirement): ReplicaRequirement => ({ ...read, ignoredDatacenters: populated })
  const toRead = (checks: readonly RequestRequirement[]): EmptyReplicaRead => ({
    operation: 'read',
    requirements: checks,
    replication,
  })

  const canBeEmpty = clauses.every(({ datacenter, needed }) => needed <= countPlaced(emptyDatacenters, datacenter))
  const populatedCount = countPlaced(populated)
  // A read that includes at most this many replicas with data can avoid a quorum of them.
  const maxWithoutOverlap = populatedCount - computeQuorum(populatedCount)
  const needed = Math.max(1, ...clauses.map(clause => clause.needed - maxWithoutOverlap))
  const canBeStale = clauses.every(({ datacenter }) => datacenter === null) && needed <= countPlaced(emptyDatacenters)

  return {
    ...(canBeEmpty && {
      emptyRead: toRead(requirements.map(check => (isReadRequirement(check) ? restrict(check) : check))),
    }),
    ...(canBeStale && {
      staleRead: toRead([restrict({ ...reads[0]!, clauses: [{ datacenter: null, needed }], needsFull: false })]),
    }),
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
export const resolveRequestRequirements = memoizeWithKey(
  resolveRequests,
  (cluster, replication, datacenter, { operations, levels, commitLevels } = {}) => [
    cluster,
    replication,
    `${operations} ${levels} ${commitLevels} ${datacenter}`,
  ],
)

function resolveRequests(
  cluster: ClusterRequestContext,
  replication: RingReplication,
  datacenter: string,
  filter: SimulatedRequestFilter = {},
): readonly ResolvedRequest[] {
  const { operations = defaultOperations, levels, commitLevels = defaultCommitLevels } = filter
  const requests: ResolvedRequest[] = []
  for (const operation of operations)
    for (const level of listAllowedLevels(operation).filter(allowed => !levels || levels.includes(allowed)))
      for (const commitLevel of operation === 'lwt' ? commitLevels : [undefined]) {
        const request = resolveClientRequest(cluster, replication, { operation, level, commitLevel, datacenter })
        if (request) requests.push(request)
      }
  return requests
}
