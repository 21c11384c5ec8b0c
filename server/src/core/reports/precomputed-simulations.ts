/**
 * Precomputed simulations for a standalone page, which has no server to query. They cover the state with all nodes up
 * and the failure of each single target, up to a limit. Most outcomes are identical, so the simulations share one list
 * of them.
 */
import { listStandaloneMeshes } from '../model/mesh/standalone-meshes.ts'
import { resolveMeshFailure } from '../simulation/mesh-failure.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { buildFailureReport, type ClusterFailureReport, type ComparedOutcome } from './failure-report.ts'
import { listClusterFailureTargets } from './failure-target-list.ts'
import { buildMeshFailureReport, type MeshFailureSummary, summarizeMeshFailure } from './mesh/mesh-failure-report.ts'
import { listMeshFailureTargets } from './mesh/mesh-map.ts'
import { listOutageAdvice, type OutageAdvice } from './outage-advice.ts'

export interface PrecomputedSimulations {
  readonly outcomes: readonly ComparedOutcome[]
  readonly answers: readonly PrecomputedSimulation[]
  readonly meshAnswers: readonly MeshSimulation[]
  /** The number of failure targets that exceeded the limit. */
  readonly leftOut: number
}

export interface MeshSimulation {
  readonly lose: readonly string[]
  readonly failure: MeshFailureSummary
}

export interface PrecomputedSimulation {
  readonly lose: readonly string[]
  readonly failure: Omit<ClusterFailureReport, 'outcomes'> & {
    /** Indexes into the shared list of outcomes. */
    readonly outcomes: readonly number[]
  }
  readonly advice: readonly OutageAdvice[]
}

/** Simulates up to `maxTargets` failure targets of each cluster, starting with datacenters and racks. */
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
  const meshAnswers = listStandaloneMeshes(snapshot).flatMap(mesh => {
    const targets = listMeshFailureTargets(mesh).map(({ id }) => [id])
    leftOut += Math.max(targets.length - maxTargets, 0)
    return [[], ...targets.slice(0, maxTargets)].map(lose => ({
      lose,
      failure: summarizeMeshFailure(buildMeshFailureReport(mesh, resolveMeshFailure(mesh, lose), snapshot.coverage)),
    }))
  })
  return { outcomes, answers: simulations, meshAnswers, leftOut }
}
