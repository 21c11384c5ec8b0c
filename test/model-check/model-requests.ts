/**
 * Whether one coordinator can answer one request for one range, from the replicas that it reaches: what each operation
 * and consistency level requires, and what counts towards it.
 */
import type { ClusterSpec, KeyspaceSpec, Level, Operation, Request } from './described-cluster.ts'
import {
  getFactorsByDatacenter,
  getSimpleStrategyFactor,
  type Replica,
  type ReplicationFactor,
} from './model-replicas.ts'

/** What a request is asked under. */
export interface RequestContext {
  readonly cluster: ClusterSpec
  readonly keyspace: KeyspaceSpec
  readonly factors: ReadonlyMap<string, ReplicationFactor>
  readonly request: Request
}

export const createRequestContext = (
  cluster: ClusterSpec,
  keyspace: KeyspaceSpec,
  request: Request,
): RequestContext => ({
  cluster,
  keyspace,
  factors: keyspace.strategy === 'SimpleStrategy' ? new Map() : getFactorsByDatacenter(cluster, keyspace),
  request,
})

/** One condition: so many replicas of a datacenter, or of all (null), must answer. */
export interface ModelRequirement {
  readonly datacenter: string | null
  readonly needed: number
}

const getQuorum = (replicaCount: number) => Math.floor(replicaCount / 2) + 1
export const isLocalLevel = (level: Level) => level.startsWith('LOCAL_')

function getTotalFactor({ keyspace, factors }: RequestContext): number {
  if (keyspace.strategy === 'SimpleStrategy') return getSimpleStrategyFactor(keyspace).all
  return [...factors.values()].reduce((sum, { all }) => sum + all, 0)
}

/**
 * What a level requires by the configured factor, whether or not there are as many replicas. Of a keyspace without any
 * copy ALL and EACH_QUORUM require nothing, and yet nobody answers: as if one were missing.
 */
export function listRequirements(context: RequestContext, level: Level): readonly ModelRequirement[] {
  const requiresNothing = getTotalFactor(context) === 0 && (level === 'ALL' || level === 'EACH_QUORUM')
  return requiresNothing ? [{ datacenter: null, needed: 1 }] : listConfiguredRequirements(context, level)
}

function listConfiguredRequirements(context: RequestContext, level: Level): readonly ModelRequirement[] {
  const { keyspace, factors, request } = context
  const localDatacenter = request.clientDatacenter
  const isSimpleStrategy = keyspace.strategy === 'SimpleStrategy'
  const requireAnywhere = (needed: number) => [{ datacenter: null, needed }]
  switch (level) {
    case 'ANY':
      return requireAnywhere(0)
    case 'ONE':
      return requireAnywhere(1)
    case 'TWO':
      return requireAnywhere(2)
    case 'THREE':
      return requireAnywhere(3)
    case 'ALL':
      return requireAnywhere(getTotalFactor(context))
    case 'QUORUM':
    case 'SERIAL':
      return requireAnywhere(getQuorum(getTotalFactor(context)))
    case 'LOCAL_ONE':
      return [{ datacenter: localDatacenter, needed: 1 }]
    case 'LOCAL_QUORUM':
    case 'LOCAL_SERIAL':
      return [
        {
          datacenter: localDatacenter,
          needed: getQuorum(isSimpleStrategy ? getTotalFactor(context) : (factors.get(localDatacenter)?.all ?? 0)),
        },
      ]
    case 'EACH_QUORUM':
      if (isSimpleStrategy) return requireAnywhere(getQuorum(getTotalFactor(context)))
      return [...factors].map(([datacenter, { all }]) => ({ datacenter, needed: getQuorum(all) }))
  }
}

interface RangeState {
  readonly replicas: readonly Replica[]
  /** Of them. */
  readonly alive: readonly Replica[]
}

const filterByDatacenter = (replicas: readonly Replica[], datacenter: string | null) =>
  replicas.filter(({ node }) => datacenter === null || node.datacenter === datacenter)

/** A write counts every replica that is alive. */
const canWrite = (context: RequestContext, level: Level, alive: readonly Replica[]) =>
  listRequirements(context, level).every(
    ({ datacenter, needed }) => filterByDatacenter(alive, datacenter).length >= needed,
  )

/** A read counts those that hold the data, and one of them must be a full replica. */
function canRead(context: RequestContext, level: Level, { replicas, alive }: RangeState): boolean {
  const withData = alive.filter(({ node }) => node.datacenter !== context.cluster.joiningDatacenter)
  const localDatacenter = context.request.clientDatacenter
  if (!canWrite(context, level, withData)) return false
  if (!filterByDatacenter(withData, isLocalLevel(level) ? localDatacenter : null).some(({ full }) => full)) return false
  // The nearest copies are asked first: where those are empty, and enough for the level, nothing is found (measured).
  // Those that are lost or cut off count, too: whoever reaches them is told that there is nothing.
  const needed = Math.max(...listRequirements(context, level).map(requirement => requirement.needed))
  return (
    localDatacenter !== context.cluster.joiningDatacenter ||
    needed > filterByDatacenter(replicas, localDatacenter).length
  )
}

/**
 * Whether empty copies alone may answer. A read that is not confined to the clients' datacenter goes to whoever answered
 * quickest, and to whom nobody asked yet (DynamicEndpointSnitch).
 */
export function mayReadEmpty(context: RequestContext, alive: readonly Replica[]): boolean {
  const { cluster, request } = context
  const { joiningDatacenter: joining } = cluster
  if (joining === undefined || joining === request.clientDatacenter || !isRead(request.operation)) return false
  const requirements = listRequirements(context, request.level)
  if (requirements.some(({ datacenter }) => datacenter !== null) || request.level === 'SERIAL') return false
  return requirements.every(({ needed }) => needed <= filterByDatacenter(alive, joining).length)
}

/** The round of Paxos asks a majority of the replicas that there are. */
function hasPaxosQuorum({ request }: RequestContext, replicas: readonly Replica[], alive: readonly Replica[]): boolean {
  const electorate = request.level === 'LOCAL_SERIAL' ? request.clientDatacenter : null
  return filterByDatacenter(alive, electorate).length >= getQuorum(filterByDatacenter(replicas, electorate).length)
}

const toNonSerialLevel = (serial: Level): Level => (serial === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : 'QUORUM')

/** `alive`: of the range's replicas those that live and that the coordinator reaches. */
export function canSatisfyRequest(
  context: RequestContext,
  replicas: readonly Replica[],
  alive: readonly Replica[],
): boolean {
  const { request, cluster } = context
  const { level, commitLevel } = request
  const isSerial = level === 'SERIAL' || level === 'LOCAL_SERIAL'
  const range = { replicas, alive }
  if (!isSerial) return isRead(request.operation) ? canRead(context, level, range) : canWrite(context, level, alive)
  const withData = alive.filter(({ node }) => node.datacenter !== cluster.joiningDatacenter)
  // The second variant reads within its round.
  const isRoundComplete =
    cluster.paxos === 'v2'
      ? hasPaxosQuorum(context, replicas, withData)
      : hasPaxosQuorum(context, replicas, alive) && canRead(context, toNonSerialLevel(level), range)
  if (!isRoundComplete || commitLevel === undefined) return isRoundComplete
  return cluster.paxos === 'v2'
    ? commitLevel === toNonSerialLevel(level) || canCommit(context, commitLevel, alive)
    : canWrite(context, commitLevel, alive)
}

/** The second variant counts the sum of EACH_QUORUM, wherever the answers come from. */
function canCommit(context: RequestContext, level: Level, alive: readonly Replica[]): boolean {
  if (level !== 'EACH_QUORUM') return canWrite(context, level, alive)
  return alive.length >= listRequirements(context, level).reduce((sum, { needed }) => sum + needed, 0)
}

export const isRead = (operation: Operation): boolean => operation === 'read' || operation === 'scan'

/**
 * A logged batch is first written to two nodes of the coordinator's datacenter, unless it is alone there. `reached`
 * counts the coordinator.
 */
export function canWriteBatchlog({ cluster, request }: RequestContext, reachableCount: number): boolean {
  const localNodeCount = cluster.nodes.filter(
    node => node.datacenter === request.clientDatacenter && node.state !== 'new',
  ).length
  const isAnyExempt = cluster.version === '3.11' || cluster.version === '6.0'
  return reachableCount >= 2 || localNodeCount === 1 || (request.level === 'ANY' && isAnyExempt)
}

/** Levels that the server takes for an operation, with the commit levels that are shown. */
export function listRequests(operation: Operation, clientDatacenter: string): readonly Request[] {
  const plainLevels: readonly Level[] = [
    'ONE',
    'TWO',
    'THREE',
    'QUORUM',
    'ALL',
    'LOCAL_QUORUM',
    'EACH_QUORUM',
    'LOCAL_ONE',
  ]
  const serial: readonly Level[] = ['SERIAL', 'LOCAL_SERIAL']
  const commitLevels: readonly Level[] = ['QUORUM', 'LOCAL_QUORUM']
  if (operation === 'lwt')
    return serial.flatMap(level =>
      commitLevels.map(commitLevel => ({ operation, level, commitLevel, clientDatacenter })),
    )
  const extra: { readonly [O in Exclude<Operation, 'lwt'>]: readonly Level[] } = {
    read: serial,
    scan: [],
    write: ['ANY'],
    batch: ['ANY'],
    counter: [],
  }
  return [...plainLevels, ...extra[operation]].map(level => ({ operation, level, clientDatacenter }))
}
