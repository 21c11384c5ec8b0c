/**
 * Requests as the analysis judges them: what the server tests, and the copies that count for it. The nodes of a joining
 * datacenter are up and take writes, and hold nothing until `nodetool rebuild` has ended: what reads does not count
 * them.
 */

import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  defaultCommitLevels,
  listAllowedLevels,
  type Operation,
  type ReplicaClause,
} from '../requests/consistency-level.ts'
import { type ClientRequest, getRequirements, type Requirement } from '../requests/request-checks.ts'
import { type ClusterTopology, getDatacenterRf, type RingReplication } from '../ring/cluster-shape.ts'

/** What of a cluster decides what a request needs. */
export interface RequestContext {
  readonly topology: ClusterTopology
  readonly version: VersionSeries
  /** `paxos_variant` of the coordinators; v1 when left out. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenters whose nodes hold nothing yet. */
  readonly joiningDatacenters?: ReadonlySet<string>
}

export interface ResolvedRequest {
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  /** Of the clients, and so of the coordinators. */
  readonly datacenter: string
  readonly requirements: readonly Requirement[]
  readonly replication: RingReplication
  /** Joining datacenters with copies that do not count for what is read, by name. */
  readonly emptyDatacenters: readonly string[]
  /**
   * The same read of empty copies alone, where they are enough for it: its answer may be theirs. The dynamic snitch
   * sends a read that is not confined to the clients' datacenter to whoever answered quickest, and to whom it never
   * asked (DynamicEndpointSnitch.sortedByProximityWithBadness, measured by test/lab).
   */
  readonly emptyRead?: EmptyRead
}

export type EmptyRead = Pick<ResolvedRequest, 'operation' | 'requirements' | 'replication'>

/** Undefined where the server refuses the request as such. */
export function resolveRequest(
  cluster: RequestContext,
  replication: RingReplication,
  request: Omit<ClientRequest, 'paxos'>,
): ResolvedRequest | undefined {
  const { operation, level, commitLevel, datacenter } = request
  const result = getRequirements(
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
    // A commit is a write, which the nodes of a joining datacenter take.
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

const readingOperations: ReadonlySet<Operation> = new Set(['read', 'scan', 'lwt'])

/** Joining datacenters that the keyspace has copies in. */
function listEmptyDatacenters({ joiningDatacenters }: RequestContext, replication: RingReplication): readonly string[] {
  return [...(joiningDatacenters ?? [])].filter(name => getDatacenterRf(replication, name) > 0).sort()
}

/**
 * Whether some keys have empty copies and others none: SimpleStrategy puts copies anywhere, so that what reads find is
 * not told.
 */
export function hasScatteredEmptyReplicas({
  replication,
  emptyDatacenters = [],
}: Pick<ResolvedRequest, 'replication'> & Partial<Pick<ResolvedRequest, 'emptyDatacenters'>>): boolean {
  return replication.kind === 'simple' && emptyDatacenters.length > 0
}

/** Clients of a datacenter, and copies of which some hold nothing. */
interface EmptyReadContext {
  readonly topology: ClusterTopology
  readonly replication: Extract<RingReplication, { kind: 'networkTopology' }>
  readonly emptyDatacenters: readonly string[]
  readonly datacenter: string
}

/**
 * As many as the configured copies ask for, of those with data. The nearest copies answer first: where the empty ones
 * of the clients' own datacenter are enough, nobody else is asked, and the answer is that there is nothing.
 */
function adjustClauseForEmptyReplicas(
  { topology, replication, emptyDatacenters, datacenter }: EmptyReadContext,
  clause: ReplicaClause,
): ReplicaClause {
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
  [requirement]: readonly Requirement[],
): Pick<ResolvedRequest, 'emptyRead'> {
  if (requirement?.kind !== 'replicas' || requirement.clauses.some(clause => clause.datacenter !== null)) return {}
  const emptyCount = emptyDatacenters.reduce((sum, name) => sum + countPlacedReplicas(topology, replication, name), 0)
  // Where the nearest copies are empty and enough, theirs is the answer for sure: see `clauseForData`.
  const localEmptyCount = emptyDatacenters.includes(datacenter)
    ? countPlacedReplicas(topology, replication, datacenter)
    : 0
  const isEnough = ({ needed }: ReplicaClause) =>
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

export interface RequestFilter {
  readonly operations?: readonly Operation[]
  readonly levels?: readonly ConsistencyLevel[]
  readonly commitLevels?: readonly ConsistencyLevel[]
}

const defaultOperations: readonly Operation[] = ['read', 'write', 'lwt']

/** Every request of the filter from one datacenter that the server does not refuse as such. */
export function resolveRequests(
  cluster: RequestContext,
  replication: RingReplication,
  datacenter: string,
  filter: RequestFilter = {},
): readonly ResolvedRequest[] {
  const { operations = defaultOperations, levels, commitLevels = defaultCommitLevels } = filter
  return operations.flatMap(operation =>
    listAllowedLevels(operation)
      .filter(level => !levels || levels.includes(level))
      .flatMap(level =>
        (operation === 'lwt' ? commitLevels : [undefined]).flatMap(commitLevel => {
          const request = { operation, level, datacenter, ...(commitLevel ? { commitLevel } : {}) }
          return resolveRequest(cluster, replication, request) ?? []
        }),
      ),
  )
}
