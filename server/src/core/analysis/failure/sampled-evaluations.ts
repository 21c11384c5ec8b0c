/**
 * Evaluates one request on hundreds of sampled rings.
 *
 * Most rings consist of the same few range states in different proportions. Each combination of states is evaluated
 * once, and only the shares are stored per ring.
 */

import { type CoordinatorReach, countReplicasMissingWrite } from '../network/forwarded-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import {
  type CoordinatorClass,
  evaluateRequestOnRanges,
  type RequestRequirements,
  type TokenRangeEvaluation,
} from '../requests/range-evaluation.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'

/** Sampled rings that have the same range states. */
export interface SampledRingGroup {
  readonly states: readonly RangeState[]
  /** The share of each state, in the order of `states`, by ring number. */
  readonly shares: ReadonlyMap<number, Float64Array>
}

/** Groups the rings that look the same to all `views`. `rings` holds the range states of each ring. */
export function groupSampledRings(
  topology: ClusterTopology,
  rings: readonly (readonly RangeState[])[],
  views: readonly CoordinatorReach[],
): readonly SampledRingGroup[] {
  const groups = new Map<
    string,
    { readonly states: readonly RangeState[]; readonly shares: Map<number, Float64Array> }
  >()
  for (const [ring, states] of rings.entries()) {
    const key = states.map(state => getStateKey(topology, state, views)).join()
    const group = groups.get(key) ?? { states, shares: new Map<number, Float64Array>() }
    group.shares.set(
      ring,
      Float64Array.from(states, ({ share }) => share),
    )
    groups.set(key, group)
  }
  return [...groups.values()]
}

/** Returns a key that is equal for ranges that no request can distinguish: the replica counts in each view. */
function getStateKey(
  { datacenters, datacenterByNode }: ClusterTopology,
  state: RangeState,
  views: readonly CoordinatorReach[],
): string {
  const { replicas, isFull } = state
  const counts: number[] = []
  for (let datacenter = 0; datacenter < datacenters.length; datacenter++) {
    const localIndexes = replicas.flatMap((node, i) => (datacenterByNode[node] === datacenter ? [i] : []))
    counts.push(localIndexes.length)
    for (const view of views) {
      const alive = localIndexes.filter(i => view.reaches[replicas[i]!] === 1)
      counts.push(alive.length, alive.filter(i => isFull[i]).length)
      if (view.forwarderReach) counts.push(countReplicasMissingWrite(datacenter, replicas, view, datacenterByNode))
    }
  }
  return counts.join(' ')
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

function sumAvailableShares({ isAvailable }: TokenRangeEvaluation, shares: Float64Array): number {
  let available = 0
  for (let state = 0; state < shares.length; state++) if (isAvailable[state]) available += shares[state]!
  return Math.min(1, available)
}
