/** Consistency levels, the operations that accept them, and the number of replicas that each level requires. */
import { sumBy } from '../../collections/lists.ts'
import { getDatacenterRf, getTotalRf, omitDatacenters, type RingReplication } from '../ring/cluster-topology.ts'

export const consistencyLevels = [
  'ANY',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
  'LOCAL_ONE',
] as const
export type ConsistencyLevel = (typeof consistencyLevels)[number]
export type SerialLevel = 'SERIAL' | 'LOCAL_SERIAL'

export const requestOperations = ['read', 'write', 'lwt', 'counter', 'batch', 'scan', 'truncate'] as const
export type RequestOperation = (typeof requestOperations)[number]

/** The LWT commit levels that a simulation reports by default. */
export const defaultCommitLevels = ['QUORUM', 'LOCAL_QUORUM'] as const

export function isConsistencyLevel(text: string): text is ConsistencyLevel {
  return (consistencyLevels as readonly string[]).includes(text)
}

export function isSerialLevel(level: ConsistencyLevel): level is SerialLevel {
  return level === 'SERIAL' || level === 'LOCAL_SERIAL'
}

/** Returns whether only replicas in the coordinator's datacenter can satisfy the level. */
export function isLocalLevel(level: ConsistencyLevel): boolean {
  return level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM' || level === 'LOCAL_SERIAL'
}

/**
 * Lists the levels that Cassandra accepts for an operation. For an LWT, these are the serial levels. TRUNCATE has no
 * level of its own, because it contacts every node.
 */
export function listAllowedLevels(operation: RequestOperation): readonly ConsistencyLevel[] {
  switch (operation) {
    case 'read':
      return consistencyLevels.filter(level => level !== 'ANY')
    case 'scan':
      return consistencyLevels.filter(level => level !== 'ANY' && !isSerialLevel(level))
    case 'write':
    case 'batch':
      return consistencyLevels.filter(level => !isSerialLevel(level))
    case 'counter':
      return consistencyLevels.filter(level => level !== 'ANY' && !isSerialLevel(level))
    case 'lwt':
      return ['SERIAL', 'LOCAL_SERIAL']
    case 'truncate':
      return ['ALL']
  }
}

/** Returns a majority, floor(n / 2) + 1. The quorum of zero replicas is 1, which can never be reached. */
export function computeQuorum(replicas: number): number {
  return Math.floor(replicas / 2) + 1
}

/** Requires at least `needed` live replicas in the datacenter, or in any datacenter if it is null. */
export interface LiveReplicaCondition {
  readonly datacenter: string | null
  /**
   * A number derived from the configured RFs, or a majority of the replicas that actually exist (the Paxos electorate).
   */
  readonly needed: number | 'majority of placed'
}

/**
 * Returns the clauses that an ordinary read or write at the level must meet. They follow from the configured RFs, even
 * if there are fewer nodes. EACH_QUORUM has one clause per datacenter in the replication map, and equals QUORUM with
 * SimpleStrategy. For serial levels, only the electorate is returned.
 * With SimpleStrategy, LOCAL_QUORUM needs a majority of the total RF.
 */
export function getLiveReplicaConditions(
  level: ConsistencyLevel,
  replication: RingReplication,
  localDatacenter: string,
): readonly LiveReplicaCondition[] {
  switch (level) {
    case 'ANY':
      return [{ datacenter: null, needed: 0 }]
    case 'ONE':
      return [{ datacenter: null, needed: 1 }]
    case 'TWO':
      return [{ datacenter: null, needed: 2 }]
    case 'THREE':
      return [{ datacenter: null, needed: 3 }]
    case 'QUORUM':
      return [{ datacenter: null, needed: computeQuorum(getTotalRf(replication)) }]
    case 'ALL':
      return [{ datacenter: null, needed: getTotalRf(replication) }]
    case 'LOCAL_ONE':
      return [{ datacenter: localDatacenter, needed: 1 }]
    case 'LOCAL_QUORUM':
      return [{ datacenter: localDatacenter, needed: computeQuorum(getDatacenterRf(replication, localDatacenter)) }]
    case 'EACH_QUORUM':
      if (replication.kind === 'simple') return getLiveReplicaConditions('QUORUM', replication, localDatacenter)
      return [...replication.rfByDatacenter].map(([datacenter, rf]) => ({
        datacenter,
        needed: computeQuorum(rf.total),
      }))
    case 'SERIAL':
      return [{ datacenter: null, needed: 'majority of placed' }]
    case 'LOCAL_SERIAL':
      return [{ datacenter: localDatacenter, needed: 'majority of placed' }]
  }
}

/** Returns the total number of acknowledgments that a level waits for (Cassandra's blockFor). */
export function computeBlockFor(
  level: ConsistencyLevel,
  replication: RingReplication,
  localDatacenter: string,
): number {
  if (level === 'ANY') return 1
  if (level === 'SERIAL') return computeQuorum(getTotalRf(replication))
  if (level === 'LOCAL_SERIAL') return computeQuorum(getDatacenterRf(replication, localDatacenter))
  return sumBy(getLiveReplicaConditions(level, replication, localDatacenter), clause => clause.needed as number)
}

/** A consistency level and the datacenter of the coordinator that uses it. */
export interface DatacenterConsistencyLevel {
  readonly level: ConsistencyLevel
  readonly datacenter: string
}

/**
 * Returns whether a read is guaranteed to see an acknowledged write, each with its own level and datacenter. That is
 * quorum intersection: in every range, each replica set that can serve the read overlaps each set that can accept the
 * write.
 *
 * While datacenters are joining, that must also hold for the writes from before they had replicas.
 */
export function isStronglyConsistent(
  replication: RingReplication,
  read: DatacenterConsistencyLevel,
  write: DatacenterConsistencyLevel,
  joiningDatacenters: ReadonlySet<string> = new Set(),
): boolean {
  if (write.level === 'ANY') return false
  const getClauses = ({ level, datacenter }: DatacenterConsistencyLevel, replicas: RingReplication) =>
    toNumericClauses(getLiveReplicaConditions(toNonSerialLevel(level), replicas, datacenter))
  const reads = getClauses(read, replication)
  if (!mustOverlap(replication, reads, getClauses(write, replication))) return false
  const empty = [...joiningDatacenters].filter(name => getDatacenterRf(replication, name) > 0)
  if (empty.length === 0) return true
  // SimpleStrategy can move all replicas of a key to a joining datacenter, which only a local read elsewhere avoids.
  if (replication.kind === 'simple') return isLocalLevel(read.level) && !empty.includes(read.datacenter)
  const before = omitDatacenters(replication, empty)
  const emptyCount = getTotalRf(replication) - getTotalRf(before)
  const readsWithData = reads
    .map(({ datacenter, needed }) => ({ datacenter, needed: datacenter === null ? needed - emptyCount : needed }))
    .filter(({ datacenter, needed }) => needed > 0 && (datacenter === null || !empty.includes(datacenter)))
  if (readsWithData.length === 0) return false
  // No write at a local level comes from a datacenter before it has replicas.
  if (isLocalLevel(write.level) && empty.includes(write.datacenter)) return true
  return mustOverlap(before, readsWithData, getClauses(write, before))
}

/** Returns whether every replica set that meets all of `reads` overlaps every set that meets all of `writes`. */
function mustOverlap(
  replication: RingReplication,
  reads: readonly NumericClause[],
  writes: readonly NumericClause[],
): boolean {
  if (reads.some(r => writes.some(w => mustIntersect(replication, r, w)))) return true
  // A set from any datacenters avoids a quorum in each datacenter only if all of them together fit in the total RF.
  const [perDatacenter, otherClauses] = reads.length > 1 ? [reads, writes] : [writes, reads]
  const total = sumBy([...perDatacenter, ...otherClauses], clause => clause.needed)
  return (
    perDatacenter.length > 1 &&
    otherClauses.every(clause => clause.datacenter === null) &&
    total > getTotalRf(replication)
  )
}

interface NumericClause {
  readonly datacenter: string | null
  readonly needed: number
}

/** Returns whether any two replica sets that meet the two clauses have a replica in common. */
function mustIntersect(replication: RingReplication, a: NumericClause, b: NumericClause): boolean {
  const needed = a.needed + b.needed
  // With SimpleStrategy, the number of replicas in a datacenter depends on the key. Local sets of two different
  // datacenters are never guaranteed to overlap.
  if (a.datacenter === b.datacenter && a.datacenter !== null) return needed > getDatacenterRf(replication, a.datacenter)
  return (a.datacenter === null || b.datacenter === null) && needed > getTotalRf(replication)
}

/** Maps a serial level to the quorum at which it reads and commits. */
function toNonSerialLevel(level: ConsistencyLevel): ConsistencyLevel {
  return isSerialLevel(level) ? getSerialReadLevel(level) : level
}

/** Returns the level of the ordinary read that Paxos v1 performs after checking the electorate. */
export function getSerialReadLevel(serial: SerialLevel): 'QUORUM' | 'LOCAL_QUORUM' {
  return serial === 'SERIAL' ? 'QUORUM' : 'LOCAL_QUORUM'
}

function toNumericClauses(clauses: readonly LiveReplicaCondition[]): readonly NumericClause[] {
  return clauses.map(clause => ({ datacenter: clause.datacenter, needed: clause.needed as number }))
}
