/** Consistency levels: which exist, where each is allowed, and how many replicas each requires of a replication. */
import { getDatacenterRf, getTotalRf, type RingReplication } from '../ring/cluster-shape.ts'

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

export const operations = ['read', 'write', 'lwt', 'counter', 'batch', 'scan', 'truncate'] as const
export type Operation = (typeof operations)[number]

/** The commit levels of LWT that a simulation reports unless asked for others. */
export const defaultCommitLevels = ['QUORUM', 'LOCAL_QUORUM'] as const

export function isConsistencyLevel(text: string): text is ConsistencyLevel {
  return (consistencyLevels as readonly string[]).includes(text)
}

export function isSerialLevel(level: ConsistencyLevel): level is SerialLevel {
  return level === 'SERIAL' || level === 'LOCAL_SERIAL'
}

/** Levels that only replicas of the coordinator's own datacenter can satisfy. */
export function isLocalLevel(level: ConsistencyLevel): boolean {
  return level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM' || level === 'LOCAL_SERIAL'
}

/**
 * Levels that the server accepts for an operation; of LWT, the serial ones. TRUNCATE has no level of its own: it asks
 * every node.
 */
export function listAllowedLevels(operation: Operation): readonly ConsistencyLevel[] {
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

/** More than half of them: floor(n / 2) + 1. The quorum of nothing is 1, which nothing can reach. */
export function computeQuorum(replicas: number): number {
  return Math.floor(replicas / 2) + 1
}

/** At least `needed` live replicas in the datacenter, or anywhere when it is null. */
export interface ReplicaClause {
  readonly datacenter: string | null
  /**
   * A number from the configured factors, or the majority of the replicas that are really placed (Paxos' electorate).
   */
  readonly needed: number | 'majority of placed'
}

/**
 * What an ordinary read or write at the level requires, from the configured factors (whether or not so many nodes
 * exist). EACH_QUORUM gives a clause for each datacenter of the map, by name; with SimpleStrategy it is QUORUM. Serial
 * levels: the electorate alone.
 */
export function getLevelClauses(
  level: ConsistencyLevel,
  replication: RingReplication,
  localDatacenter: string,
): readonly ReplicaClause[] {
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
      if (replication.kind === 'simple') return getLevelClauses('QUORUM', replication, localDatacenter)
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

/** How many acknowledgements a level waits for in all (the server's blockFor). */
export function computeBlockFor(
  level: ConsistencyLevel,
  replication: RingReplication,
  localDatacenter: string,
): number {
  if (level === 'ANY') return 1
  if (level === 'SERIAL') return computeQuorum(getTotalRf(replication))
  if (level === 'LOCAL_SERIAL') return computeQuorum(getDatacenterRf(replication, localDatacenter))
  return getLevelClauses(level, replication, localDatacenter).reduce(
    (sum, clause) => sum + (clause.needed as number),
    0,
  )
}

/** A level, and the datacenter that it is asked from. */
export interface DatacenterLevel {
  readonly level: ConsistencyLevel
  readonly datacenter: string
}

/**
 * Whether a read at one level, from one datacenter, must see what a write at another level from another (or the same)
 * acknowledged: whether every set of replicas that answers the read meets every set that took the write, for every
 * range.
 */
export function isStronglyConsistent(
  replication: RingReplication,
  read: DatacenterLevel,
  write: DatacenterLevel,
): boolean {
  if (write.level === 'ANY') return false
  const reads = toNumericClauses(getLevelClauses(toNonSerialLevel(read.level), replication, read.datacenter))
  const writes = toNumericClauses(getLevelClauses(toNonSerialLevel(write.level), replication, write.datacenter))
  if (reads.some(r => writes.some(w => mustIntersect(replication, r, w)))) return true
  // A set that everybody may choose from must miss a quorum of some datacenter to stay apart from a quorum of each.
  const [perDatacenter, otherClauses] = reads.length > 1 ? [reads, writes] : [writes, reads]
  const total = [...perDatacenter, ...otherClauses].reduce((sum, clause) => sum + clause.needed, 0)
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

/** Whether so many of the ones and so many of the others have one in common, whichever they are. */
function mustIntersect(replication: RingReplication, a: NumericClause, b: NumericClause): boolean {
  const needed = a.needed + b.needed
  // With SimpleStrategy the replicas of a datacenter are as many as the key makes them: local sets of two datacenters
  // never must meet.
  if (a.datacenter === b.datacenter && a.datacenter !== null) return needed > getDatacenterRf(replication, a.datacenter)
  return (a.datacenter === null || b.datacenter === null) && needed > getTotalRf(replication)
}

/** A serial level reads and commits at a quorum. */
function toNonSerialLevel(level: ConsistencyLevel): ConsistencyLevel {
  return isSerialLevel(level) ? getSerialReadLevel(level) : level
}

/** The level of the ordinary read that follows Paxos v1's electorate. */
export function getSerialReadLevel(serial: SerialLevel): 'QUORUM' | 'LOCAL_QUORUM' {
  return serial === 'SERIAL' ? 'QUORUM' : 'LOCAL_QUORUM'
}

function toNumericClauses(clauses: readonly ReplicaClause[]): readonly NumericClause[] {
  return clauses.map(clause => ({ datacenter: clause.datacenter, needed: clause.needed as number }))
}
