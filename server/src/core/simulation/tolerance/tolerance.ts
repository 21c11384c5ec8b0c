/** The question of how many failures a request tolerates, and its answer. */

import type { MinimalCutSets } from '../../analysis/cut-sets/failure-units.ts'
import type { SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { RequestAssessment, Verdict } from '../assessment/assess-request.ts'
import type { OutcomeBasis } from '../assessment/simulated-failure.ts'
import type { DependencyScope, RoleRead } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { formatUnitName } from '../wording/unit-names.ts'

export interface ToleranceOptions {
  /**
   * Only asks whether this many failures are tolerated, and simulates as many combinations as that takes. Without it,
   * a number above one comes from cut sets, and may be a lower bound.
   */
  readonly upTo?: number | undefined
  /**
   * `remote` leaves out the clients' own datacenter. `avoidable` leaves out what no replication makes up for: the only
   * rack of a datacenter, the tunnels of single nodes, and the own datacenter of clients that declare no failover.
   */
  readonly units?: 'remote' | 'avoidable'
  readonly dependencies?: DependencyScope | undefined
  /** Keeps the clients in their datacenter, which is more cautious than the verdict. */
  readonly withoutFailover?: boolean
  /** Answers for the nodes and racks that are known, as if there were no others. */
  readonly knownNodesOnly?: boolean
  /** Samples rings where the tokens decide on a single failure, as the scorecard does. */
  readonly samplesRings?: boolean
}

export interface ToleranceQuery extends ToleranceOptions {
  readonly basis: OutcomeBasis
  readonly request: ClientRequest
}

/** Units that are down together: the `fixed` ones, and up to `count` of each other kind. */
export interface MixedFailure {
  readonly any: readonly { readonly count: number; readonly unit: FailureKind }[]
  readonly fixed: readonly FailureUnit[]
}

/** A number of failed units, with what is known about such a failure. */
export interface FailureSize {
  /** 0 stands for no failure at all, and infinity for none that matters. */
  readonly size: number
  /** Missing if the tokens decide which units they are. */
  readonly units?: readonly FailureUnit[]
  readonly assessment?: RequestAssessment
  readonly cutSets?: MinimalCutSets | undefined
  /** Set if the replicas were counted instead of simulated. */
  readonly counted?: SinglePointOfFailure
  /** Set if the cut sets are those of the role. */
  readonly role?: RoleRead | undefined
  /** Why nothing was simulated. */
  readonly gap?: 'topology' | 'no-client-datacenter' | 'too-many'
}

/** The two are equal in size if the tolerance is known exactly. */
export interface Tolerance {
  /** Every smaller failure is tolerated. */
  readonly mayFail: FailureSize
  /** The smallest failure that is known to break the request. */
  readonly fails: FailureSize
}

export const noSuchFailure: FailureSize = { size: Number.POSITIVE_INFINITY }

export const failAt = (fails: FailureSize): Tolerance => ({ mayFail: fails, fails })
export const doubtFrom = (mayFail: FailureSize): Tolerance => ({ mayFail, fails: noSuchFailure })

/** Combines the tolerances of things that a request needs all of. The first wins a tie. */
export function findWeakest(tolerances: readonly Tolerance[]): Tolerance {
  const findSmallest = (field: keyof Tolerance): FailureSize =>
    tolerances.map(tolerance => tolerance[field]).reduce((a, b) => (b.size < a.size ? b : a))
  return { mayFail: findSmallest('mayFail'), fails: findSmallest('fails') }
}

/** Returns the worst verdict over all failures of at most `count` units. */
export function judgeTolerance({ mayFail, fails }: Tolerance, count = 1): Verdict {
  if (fails.size <= count) return 'fails'
  return mayFail.size <= count ? 'unknown' : 'ok'
}

/** Converts a tolerance to the form that tables and JSON have. */
export function toCutSets({ mayFail, fails }: Tolerance): MinimalCutSets {
  const { size, units, cutSets } = mayFail.size < fails.size ? mayFail : fails
  if (cutSets) return cutSets
  if (size < fails.size) return { size: null, atLeast: size, count: null, sets: [], basis: 'bounds' }
  if (size === noSuchFailure.size) return { size: null, count: 0, sets: [], basis: 'exact' }
  return { size, count: null, sets: units ? [units.map(formatUnitName).sort(compareAscending)] : [], basis: 'exact' }
}
