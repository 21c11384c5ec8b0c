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
  computeRangeStates,
  createRangeStateCache,
  doesReplicaChoiceMatter,
  mapPositionsToStates,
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
  /** The share of each state, in the order of `states`, by ring number. */
  readonly shares: ReadonlyMap<number, readonly number[]>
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
    const cache = createRangeStateCache()
    const states = computeRangeStates(joined, parts, views, cache)
    const stateByPosition = mapPositionsToStates(joined, parts, views, cache)
    const groups = new Map<string, SampledRingGroup & { readonly shares: Map<number, readonly number[]> }>()
    let start = 0
    for (const [index, { shares }] of rings.entries()) {
      const sums = [...sumSharesByState(shares!, stateByPosition.subarray(start), states.length)]
      start += shares!.length
      const key = sums.map(Math.sign).join()
      const group = groups.get(key) ?? {
        states: states.flatMap((state, i) => (sums[i] ? { ...state, share: sums[i] } : [])),
        shares: new Map<number, readonly number[]>(),
      }
      group.shares.set(index, sums.filter(Boolean))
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
  /** The available share of this ring. */
  readonly fraction: number
  readonly evaluation: TokenRangeEvaluation
}

/** Returns one evaluation per ring, in ring order. */
export function evaluateSampledRings(
  topology: ClusterTopology,
  ringGroups: readonly SampledRingGroup[],
  groups: readonly CoordinatorClass[],
  request: RequestRequirements,
): readonly SampledRingEvaluation[] {
  const evaluations: SampledRingEvaluation[] = []
  for (const { states, shares } of ringGroups) {
    const evaluation = evaluateRequestOnRanges(topology, states, groups, request)
    for (const [ring, ringShares] of shares)
      evaluations[ring] = {
        evaluation,
        fraction: evaluation.verdict === 'partial' ? sumAvailableShares(evaluation, ringShares) : evaluation.fraction,
      }
  }
  return evaluations
}

function sumAvailableShares({ isAvailable }: TokenRangeEvaluation, shares: readonly number[]): number {
  let available = 0
  for (let state = 0; state < shares.length; state++) if (isAvailable[state]) available += shares[state]!
  return Math.min(1, available)
}
