/**
 * What a page can show that works alone, where nobody is there to be asked: the answers to nothing lost and to every
 * single thing lost, as far as there is room. Answers share their outcomes: most of them are alike.
 */
import type { Snapshot } from '../workspace/snapshot.ts'
import { buildFailureReport, type ClusterFailure, type ComparedOutcome } from './failure-report.ts'
import { listClusterFailureTargets } from './losable-things.ts'
import { listOutageAdvice, type OutageAdvice } from './outage-advice.ts'

export interface PrecomputedSimulations {
  readonly outcomes: readonly ComparedOutcome[]
  readonly answers: readonly PrecomputedSimulation[]
  /** Things that there was no room for. */
  readonly leftOut: number
}

export interface PrecomputedSimulation {
  readonly lose: readonly string[]
  readonly failure: Omit<ClusterFailure, 'outcomes'> & {
    /** Indexes into the outcomes that all share. */
    readonly outcomes: readonly number[]
  }
  readonly advice: readonly OutageAdvice[]
}

/** Datacenters and racks come first; `most` things of each cluster are answered. */
export function precomputeSimulations(snapshot: Snapshot, maxTargets: number): PrecomputedSimulations {
  const indexes = new Map<string, number>()
  const outcomes: ComparedOutcome[] = []
  const internOutcome = (outcome: ComparedOutcome) => {
    const key = JSON.stringify(outcome)
    const index = indexes.get(key) ?? outcomes.push(outcome) - 1
    indexes.set(key, index)
    return index
  }
  const simulations: PrecomputedSimulation[] = []
  let leftOut = 0
  for (const cluster of snapshot.clusters) {
    const targets = listClusterFailureTargets(cluster).map(({ id }) => [id])
    leftOut += Math.max(targets.length - maxTargets, 0)
    for (const lose of [[], ...targets.slice(0, maxTargets)]) {
      const result = buildFailureReport(snapshot, { lose, cluster: cluster.name })
      if (!result.ok) continue
      const { report, pages } = result.value
      const failure = report.clusters[0]
      if (failure)
        simulations.push({
          lose,
          failure: { ...failure, outcomes: failure.outcomes.map(internOutcome) },
          advice: listOutageAdvice(pages[0]!),
        })
    }
  }
  return { outcomes, answers: simulations, leftOut }
}
