/**
 * The outcome of a failure for one keyspace, operation, consistency level and client datacenter. It holds data only,
 * and no text for users.
 */

import type { TopologyChange } from '../replicas/pending-ranges.ts'
import type { ConsistencyLevel, RequestOperation } from '../requests/consistency-level.ts'
import type { RequirementCount, TokenRangeEvaluation } from '../requests/range-evaluation.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import { negligibleShare } from '../ring/narrow-ranges.ts'

/** Whether the best coordinator and forwarder can serve all (`survives`), some (`partial`) or no token ranges. */
export type AvailabilityVerdict = 'survives' | 'partial' | 'fails' | 'unknown'

/**
 * What a read with enough live replicas can return while a datacenter is joining.
 * - `empty`: it can consist only of replicas without data, and then succeeds with no rows. The verdict is `fails` or
 *   `partial`.
 * - `stale`: it includes a replica with data, but may miss a write. The verdict is `survives`.
 */
export type Freshness = 'empty' | 'stale'

export interface RingAvailability {
  /** The available share of the ring, 0 to 1. Null if the width of the partitioner's ring is unknown. */
  readonly fraction: number | null
  readonly basis: 'exact' | 'bounds' | 'expected' | 'unknown'
  readonly lower: number
  readonly upper: number
}

/**
 * Returns whether some data is unavailable in a typical ring, rather than only with unlucky tokens or for an unknown
 * reason.
 */
export function isLikelyPartlyUnavailable({ verdict, ring }: Pick<FailureOutcome, 'verdict' | 'ring'>): boolean {
  return verdict === 'partial' || (verdict === 'unknown' && ring.basis === 'expected' && ring.lower < ring.fraction!)
}

export interface RequestTimeouts {
  readonly coordinators: readonly string[]
  /** The share of the requests through those coordinators, 0 to 1. Null if it is unknown. */
  readonly share: number | null
}

/** How a request fails once the failure detector has settled. */
export interface RequestErrors {
  /** Null unless some requests are certain to get an error. If both errors occur, it is `unavailable`. */
  readonly failsWith: 'unavailable' | 'timeout' | null
  /** The timeouts that last as long as the failure. They are only possible if `failsWith` is null. */
  readonly timeouts?: RequestTimeouts | undefined
  /** Reads succeed, but time out until the dynamic snitch avoids the silent replicas, and again when it resets. */
  readonly timesOutBriefly?: true | undefined
}

export interface FailureOutcome extends RequestErrors {
  readonly keyspace: string
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel | undefined
  readonly clientDatacenter: string
  readonly verdict: AvailabilityVerdict
  /** Missing if no joining datacenter affects the result, or if too few replicas are live for it to do so. */
  readonly freshness?: Freshness | undefined
  /** The share of the ring that stays available, without the ranges whose reads can be empty. */
  readonly ring: RingAvailability
  /** The needed and the live replicas in the worst range. */
  readonly required: readonly RequirementCount[]
  readonly dependsOnCoordinator: boolean
  readonly reason: OutcomeReason
  /** The joining datacenters with replicas that the request may read from. */
  readonly emptyDatacenters: readonly string[]
}

export type OutcomeReason =
  /** Evaluated on the states of all ranges of a known ring. */
  | { readonly kind: 'evaluated'; readonly evaluation: TokenRangeEvaluation }
  /** Proven for every token assignment. */
  | {
      readonly kind: 'bounds'
      readonly verdict: 'survives' | 'fails'
      readonly requirement: RequestRequirement
      /**
       * The counts in the worst range that any token assignment can produce. `bestCase` has those in the best range.
       */
      readonly required: readonly RequirementCount[]
      readonly bestCase: readonly RequirementCount[]
      /** The indexes of two coordinators. The first serves every range and the second may not. */
      readonly differingCoordinators?: readonly [number, number]
    }
  /** Estimated from sampled rings. */
  | { readonly kind: 'expected'; readonly ringCount: number; readonly ring: RingAvailability }
  /** There are enough replicas, but not with those that the changes of the ring add. */
  | { readonly kind: 'pending'; readonly level: ConsistencyLevel; readonly changes: readonly TopologyChange[] }
  /** SimpleStrategy has replicas in a joining datacenter, and the keys that are read from them are not predicted. */
  | { readonly kind: 'empty copies anywhere' }
  /** With unlucky tokens, enough replicas in joining datacenters are reachable to serve the read alone. */
  | { readonly kind: 'empty copies possible' }
  /**
   * The datacenter has no live coordinator. `elsewhere` has the verdicts that clients would get in other datacenters.
   */
  | {
      readonly kind: 'no coordinator'
      readonly elsewhere: readonly ({ readonly datacenter: string } & Pick<FailureOutcome, 'verdict' | 'freshness'>)[]
    }

/** Returns the verdict without the ranges that are too narrow to hold a key. */
export function getVerdictForKeys(
  { verdict, ring }: { readonly verdict: AvailabilityVerdict; readonly ring: RingAvailability },
  operation: RequestOperation,
): AvailabilityVerdict {
  if (verdict !== 'partial' || ring.basis !== 'exact' || operation === 'scan') return verdict
  if (ring.upper < negligibleShare) return 'fails'
  return ring.lower < 1 - negligibleShare ? verdict : 'survives'
}

/** Checks whether requests time out although the replica counts of the best coordinator do not show it. */
export const hasHiddenTimeouts = ({ verdict, timeouts }: Pick<FailureOutcome, 'verdict' | 'timeouts'>): boolean =>
  timeouts !== undefined && (verdict === 'survives' || verdict === 'unknown')
