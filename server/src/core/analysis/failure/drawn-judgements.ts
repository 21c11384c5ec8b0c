/**
 * One request judged on hundreds of drawn rings. Most of them are made of the same few kinds of ranges, in other
 * shares: each combination is judged once, and of a ring only its shares are kept.
 */

import { type CoordinatorReach, countMissedReplicas } from '../network/passed-on-writes.ts'
import type { RangeState } from '../replicas/range-states.ts'
import {
  type CoordinatorClass,
  evaluateRanges,
  type RangeEvaluation,
  type RangeRequest,
} from '../requests/verdict-of-ranges.ts'
import type { ClusterTopology } from '../ring/cluster-shape.ts'

export interface SampledRingGroup {
  readonly states: readonly RangeState[]
  /** Of every ring with such states, in their order; rings by number. */
  readonly shares: ReadonlyMap<number, Float64Array>
}

/** `statesOf`: by ring, as `views` see them. */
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

/** The same text for ranges that no request tells apart: what each view counts of their replicas. */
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
      if (view.forwarderReach) counts.push(countMissedReplicas(datacenter, replicas, view, datacenterByNode))
    }
  }
  return counts.join(' ')
}

export interface SampledEvaluation {
  /** Share of this ring that is served. */
  readonly fraction: number
  readonly evaluation: RangeEvaluation
}

/** By ring, in order. */
export function evaluateSampledRings(
  topology: ClusterTopology,
  ringGroups: readonly SampledRingGroup[],
  groups: readonly CoordinatorClass[],
  request: RangeRequest,
): readonly SampledEvaluation[] {
  const evaluations: SampledEvaluation[] = []
  for (const { states, shares } of ringGroups) {
    const evaluation = evaluateRanges(topology, states, groups, request)
    for (const [ring, ringShares] of shares)
      evaluations[ring] = {
        evaluation,
        fraction: evaluation.verdict === 'partial' ? sumAvailableShares(evaluation, ringShares) : evaluation.fraction,
      }
  }
  return evaluations
}

function sumAvailableShares({ isAvailable }: RangeEvaluation, shares: Float64Array): number {
  let available = 0
  for (let state = 0; state < shares.length; state++) if (isAvailable[state]) available += shares[state]!
  return Math.min(1, available)
}
