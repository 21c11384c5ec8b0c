/**
 * Requests as the analysis judges them: what the server tests, and the copies that count for it. The nodes of a joining
 * datacenter are up and take writes, and hold nothing until `nodetool rebuild` has ended: what reads does not count
 * them.
 */

import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import {
  allowedLevels,
  type Clause,
  type ConsistencyLevel,
  type Operation,
  quorumOf,
  usualCommitLevels,
} from '../requests/consistency-level.ts'
import { type Check, checksOf, type Request } from '../requests/request-checks.ts'
import { type ClusterShape, factorIn, type PlacedReplication } from '../ring/cluster-shape.ts'

/** What of a cluster decides what a request needs. */
export interface RequestedCluster {
  readonly shape: ClusterShape
  readonly release: ReleaseLine
  /** `paxos_variant` of the coordinators; v1 when left out. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenters whose nodes hold nothing yet. */
  readonly joining?: ReadonlySet<string>
}

export interface AskedRequest {
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  /** Of the clients, and so of the coordinators. */
  readonly datacenter: string
  readonly checks: readonly Check[]
  readonly copies: PlacedReplication
  /** Joining datacenters with copies that do not count for what is read, by name. */
  readonly empty: readonly string[]
  /**
   * The same read of empty copies alone, where they are enough for it: its answer may be theirs. The dynamic snitch
   * sends a read that is not confined to the clients' datacenter to whoever answered quickest, and to whom it never
   * asked (DynamicEndpointSnitch.sortedByProximityWithBadness, measured by test/lab).
   */
  readonly readOfNothing?: ReadOfCopies
}

export type ReadOfCopies = Pick<AskedRequest, 'operation' | 'checks' | 'copies'>

/** Undefined where the server refuses the request as such. */
export function askedRequest(
  cluster: RequestedCluster,
  replication: PlacedReplication,
  request: Omit<Request, 'paxos'>,
): AskedRequest | undefined {
  const { operation, level, commitLevel, datacenter } = request
  const asked = checksOf(
    { ...request, ...(cluster.paxos ? { paxos: cluster.paxos } : {}) },
    replication,
    cluster.release,
  )
  if (asked.kind === 'refused') return undefined
  const empty = readsData.has(operation) ? emptyDatacenters(cluster, replication) : []
  const common = {
    operation,
    level,
    ...(commitLevel ? { commitLevel } : {}),
    datacenter,
    copies: replication,
    empty,
  }
  if (empty.length === 0 || replication.kind === 'simple') return { ...common, checks: asked.checks }
  const clients = { shape: cluster.shape, replication, empty, datacenter }
  return {
    ...common,
    // A commit is a write, which the nodes of a joining datacenter take.
    checks: asked.checks.map(check =>
      check.kind === 'replicas' && !check.commits
        ? { ...check, clauses: check.clauses.map(clause => clauseForData(clients, clause)), empty }
        : check,
    ),
    ...readOfNothing(clients, asked.checks),
  }
}

const readsData: ReadonlySet<Operation> = new Set(['read', 'scan', 'lwt'])

/** Joining datacenters that the keyspace has copies in. */
function emptyDatacenters({ joining }: RequestedCluster, replication: PlacedReplication): readonly string[] {
  return [...(joining ?? [])].filter(name => factorIn(replication, name) > 0).sort()
}

/**
 * Whether some keys have empty copies and others none: SimpleStrategy puts copies anywhere, so that what reads find is
 * not told.
 */
export function hasEmptyCopiesAnywhere({
  copies,
  empty = [],
}: Pick<AskedRequest, 'copies'> & Partial<Pick<AskedRequest, 'empty'>>): boolean {
  return copies.kind === 'simple' && empty.length > 0
}

/** Clients of a datacenter, and copies of which some hold nothing. */
interface ReadingClients {
  readonly shape: ClusterShape
  readonly replication: Extract<PlacedReplication, { kind: 'networkTopology' }>
  readonly empty: readonly string[]
  readonly datacenter: string
}

/**
 * As many as the configured copies ask for, of those with data. The nearest copies answer first: where the empty ones
 * of the clients' own datacenter are enough, nobody else is asked, and the answer is that there is nothing.
 */
function clauseForData({ shape, replication, empty, datacenter }: ReadingClients, clause: Clause): Clause {
  const placed = (name: string) => placedIn(shape, replication, name)
  const scope = clause.datacenter === null ? shape.datacenters : [clause.datacenter]
  const needed =
    clause.needed === 'majority of placed'
      ? quorumOf(scope.reduce((sum, name) => sum + placed(name), 0))
      : clause.needed
  const isAnsweredNearby = clause.datacenter === null && empty.includes(datacenter) && needed <= placed(datacenter)
  return { datacenter: isAnsweredNearby ? datacenter : clause.datacenter, needed }
}

function readOfNothing(
  { shape, replication, empty, datacenter }: ReadingClients,
  [check]: readonly Check[],
): Pick<AskedRequest, 'readOfNothing'> {
  if (check?.kind !== 'replicas' || check.clauses.some(clause => clause.datacenter !== null)) return {}
  const placed = empty.reduce((sum, name) => sum + placedIn(shape, replication, name), 0)
  // Where the nearest copies are empty and enough, theirs is the answer for sure: see `clauseForData`.
  const nearby = empty.includes(datacenter) ? placedIn(shape, replication, datacenter) : 0
  const isEnough = ({ needed }: Clause) => needed !== 'majority of placed' && needed > nearby && needed <= placed
  if (!check.clauses.every(isEnough)) return {}
  const filled = [...replication.factors.keys()].filter(name => !empty.includes(name))
  return { readOfNothing: { operation: 'read', checks: [{ ...check, empty: filled }], copies: replication } }
}

const placedIn = (shape: ClusterShape, replication: PlacedReplication, name: string) =>
  Math.min(factorIn(replication, name), shape.ownersOfDatacenter[shape.datacenters.indexOf(name)]?.length ?? 0)

export interface RequestFilter {
  readonly operations?: readonly Operation[]
  readonly levels?: readonly ConsistencyLevel[]
  readonly commitLevels?: readonly ConsistencyLevel[]
}

const usualOperations: readonly Operation[] = ['read', 'write', 'lwt']

/** Every request of the filter from one datacenter that the server does not refuse as such. */
export function askedRequests(
  cluster: RequestedCluster,
  replication: PlacedReplication,
  datacenter: string,
  filter: RequestFilter = {},
): readonly AskedRequest[] {
  const { operations = usualOperations, levels, commitLevels = usualCommitLevels } = filter
  return operations.flatMap(operation =>
    allowedLevels(operation)
      .filter(level => !levels || levels.includes(level))
      .flatMap(level =>
        (operation === 'lwt' ? commitLevels : [undefined]).flatMap(commitLevel => {
          const request = { operation, level, datacenter, ...(commitLevel ? { commitLevel } : {}) }
          return askedRequest(cluster, replication, request) ?? []
        }),
      ),
  )
}
