/** What a loss does to one keyspace, operation and level, from one client datacenter: facts, without words. */
import type { ConsistencyLevel, Operation } from '../requests/consistency-level.ts'
import type { Requirement } from '../requests/request-checks.ts'
import type { RangeEvaluation, RequirementCount } from '../requests/verdict-of-ranges.ts'

export type Verdict = 'survives' | 'partial' | 'fails' | 'unknown'

export interface RingAvailability {
  /** Of the ring, still served: 0 to 1; null where the partitioner's ring has no known width. */
  readonly fraction: number | null
  readonly basis: 'exact' | 'bounds' | 'expected' | 'unknown'
  readonly lower: number
  readonly upper: number
}

/**
 * Whether some data is unavailable in a typical ring, rather than only with unlucky tokens or for an unknown reason.
 */
export function isLikelyPartial({ verdict, ring }: Pick<FailureOutcome, 'verdict' | 'ring'>): boolean {
  return verdict === 'partial' || (verdict === 'unknown' && ring.basis === 'expected' && ring.lower < ring.fraction!)
}

export interface FailureOutcome {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
  readonly verdict: Verdict
  readonly ring: RingAvailability
  readonly required: readonly RequirementCount[]
  readonly dependsOnCoordinator: boolean
  readonly reason: OutcomeReason
  /** Joining datacenters whose copies do not count for it. */
  readonly emptyDatacenters: readonly string[]
  /**
   * Datacenters whose live nodes do not all reach each other: one replica there passes the write on, and the verdict is
   * that of the best one. The server may choose another, and then wait in vain. The clients' own is one for counters.
   */
  readonly partitionedDatacenters: readonly string[]
}

export type OutcomeReason =
  /** By the states of all ranges of a known ring. */
  | { readonly kind: 'judged'; readonly evaluation: RangeEvaluation }
  /** Whatever the tokens are. */
  | {
      readonly kind: 'bounds'
      readonly verdict: 'survives' | 'fails'
      readonly requirement: Requirement
      /** In the worst range that any assignment could make; `most` in the best. */
      readonly required: readonly RequirementCount[]
      readonly bestCase: readonly RequirementCount[]
      /** Coordinators, by index, of which the first serves every range and the second may not. */
      readonly differingCoordinators?: readonly [number, number]
    }
  /** By rings drawn from a seed. */
  | { readonly kind: 'expected'; readonly ringCount: number; readonly ring: RingAvailability }
  /** SimpleStrategy has copies in a joining datacenter: which keys are read from them is not told. */
  | { readonly kind: 'empty copies anywhere' }
  /** So many copies of joining datacenters are reached that the read may be answered by them alone. */
  | { readonly kind: 'empty copies possible' }
  /** Nobody is left to ask; what clients would get elsewhere. */
  | {
      readonly kind: 'no coordinator'
      readonly elsewhere: readonly { readonly datacenter: string; readonly verdict: Verdict }[]
    }
