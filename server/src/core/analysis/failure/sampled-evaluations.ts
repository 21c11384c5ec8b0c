/**
 * Evaluates one request on hundreds of sampled rings.
 *
 * Most rings consist of the same few range states in different proportions. Each combination of states is evaluated
 * once, and only the shares are stored per ring.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import type { CoordinatorReach } from '../network/forwarded-writes.ts'
import {
  doesReplicaChoiceMatter,
  encodeStates,
  getRangeReplicas,
  type RangeState,
  type ReplicaSets,
  sumSharesByState,
} from '../replicas/range-states.ts'
import { getPlacementParts, pickArbitraryReplicas } from '../replicas/replica-placement.ts'
import {
  type CoordinatorClass,
  evaluateRequestOnRanges,
  type RequestRequirements,
  type TokenRangeEvaluation,
} from '../requests/range-evaluation.ts'
import {
  type ClusterTopology,
  getReplicationKey,
  omitDatacenters,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import type { RingLayout } from '../ring/token-ring.ts'

/** Sampled rings that have the same range states. */
interface SampledRingGroup {
  readonly states: readonly RangeState[]
  /** The share of each state, in the order of `states`, for each of the rings. */
  readonly shares: readonly (readonly number[])[]
}

/**
 * Groups the rings that look the same to all `views`. Replicas are placed only in the datacenters where it matters
 * which nodes they are, so keyspaces with the same RFs there share the work.
 */
export const groupSampledRings = memoizeWithKey(
  (
    rings: readonly RingLayout[],
    replication: RingReplication,
    views: readonly CoordinatorReach[],
  ): readonly SampledRingGroup[] => {
    if (replication.kind === 'simple') return groupByStates(rings, replication, views)
    const { topology } = rings[0]!
    const uniform = topology.datacenters.filter((_, index) => !doesReplicaChoiceMatter(topology, index, views))
    const others = topology.datacenters.flatMap((name, index) => {
      const rf = replication.rfByDatacenter.get(name)
      return rf && uniform.includes(name) ? pickArbitraryReplicas(topology, index, rf) : []
    })
    return groupByStates(rings, omitDatacenters(replication, uniform), views).map(({ states, shares }) => ({
      shares,
      states: states.map(state => ({
        ...state,
        replicas: [state, ...others].flatMap(({ replicas }) => replicas),
        isFull: [state, ...others].flatMap(({ isFull }) => isFull),
      })),
    }))
  },
  (rings, replication, views) => [rings, views, getReplicationKey(replication)],
)

const groupByStates = memoizeWithKey(
  (
    rings: readonly RingLayout[],
    replication: RingReplication,
    views: readonly CoordinatorReach[],
  ): readonly SampledRingGroup[] => {
    // The rings are laid end to end, so that a state has the same number in all of them.
    const joined = joinRings(rings)
    const parts = getPlacementParts(rings[0]!, replication).map((_, index) => joinParts(rings, replication, index))
    const { codes, first } = encodeStates(joined, parts, views)
    const used = [...first.keys()].filter(code => first[code] !== -1)

    const groups = new Map<string, { readonly states: readonly RangeState[]; readonly shares: number[][] }>()
    let start = 0
    for (const { shares } of rings) {
      const sums = sumSharesByState(shares!, codes.subarray(start), first.length)
      start += shares!.length
      const own = used.filter(code => sums[code]! > 0)
      const key = own.join()
      const group = groups.get(key) ?? {
        states: own.map(code => ({ share: sums[code]!, ...getRangeReplicas(parts, first[code]!) })),
        shares: [],
      }
      group.shares.push(own.map(code => sums[code]!))
      groups.set(key, group)
    }
    return [...groups.values()]
  },
  // The coordinators of all datacenters that reach the same nodes share the result.
  (rings, replication, views) => [
    rings,
    views.length === 1 && !views[0]!.forwarderReach ? views[0]!.reaches : views,
    getReplicationKey(replication),
  ],
)

const joinRings = memoize(
  (rings: readonly RingLayout[]): RingLayout => ({
    topology: rings[0]!.topology,
    owners: concatenate(rings.map(({ owners }) => owners)),
    shares: undefined,
  }),
)

const joinParts = memoizeWithKey(
  (rings: readonly RingLayout[], replication: RingReplication, index: number): ReplicaSets => {
    const parts = rings.map(ring => getPlacementParts(ring, replication)[index]!)
    let offset = 0
    const indexOf = concatenate(
      parts.map(part => {
        const shifted = addToAll(part.indexOf, offset)
        offset += part.at.length
        return shifted
      }),
    )
    return { ...parts[0]!, indexOf, replicas: concatenate(parts.map(part => part.replicas)) }
  },
  (rings, replication, index) => [getPlacementParts(rings[0]!, replication)[index]!],
)

function addToAll(values: Int32Array, amount: number): Int32Array {
  const sums = values.slice()
  for (let i = 0; i < sums.length; i++) sums[i]! += amount
  return sums
}

function concatenate(arrays: readonly Int32Array[]): Int32Array {
  const joined = new Int32Array(sumBy(arrays, ({ length }) => length))
  let offset = 0
  for (const array of arrays) {
    joined.set(array, offset)
    offset += array.length
  }
  return joined
}

export interface SampledRingEvaluation {
  /** The available share of each ring that has this evaluation. */
  readonly fractions: readonly number[]
  readonly evaluation: TokenRangeEvaluation
}

/** Returns one evaluation per group of rings. */
export function evaluateSampledRings(
  topology: ClusterTopology,
  ringGroups: readonly SampledRingGroup[],
  groups: readonly CoordinatorClass[],
  request: RequestRequirements,
): readonly SampledRingEvaluation[] {
  return ringGroups.map(({ states, shares }) => {
    const evaluation = evaluateRequestOnRanges(topology, states, groups, request)
    const fractions =
      evaluation.verdict === 'partial' ? listFractions(shares, evaluation) : shares.map(() => evaluation.fraction)
    return { evaluation, fractions }
  })
}

/** Most levels, operations and clients lose the same states, and share the result. */
const listFractions = memoizeWithKey(
  (shares: SampledRingGroup['shares'], evaluation: TokenRangeEvaluation): readonly number[] =>
    shares.map(ringShares => sumAvailableShares(evaluation, ringShares)),
  (shares, { isAvailable }) => [shares, isAvailable.join()],
)

function sumAvailableShares({ isAvailable }: TokenRangeEvaluation, shares: readonly number[]): number {
  let available = 0
  for (let state = 0; state < shares.length; state++) if (isAvailable[state]) available += shares[state]!
  return Math.min(1, available)
}
