/**
 * Precomputed answers for a standalone page, which has no server to query. They cover the state with all nodes up and
 * the failure of each single target, up to a limit.
 */

import type { Task } from '../../control-flow/task.ts'
import { listAnsweredClusters } from '../../model/cluster/assumed-layout.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { resolveMeshFailure } from '../../simulation/mesh/mesh-failure.ts'
import { getSavedState } from '../../simulation/scenario/saved-state.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildFailureReport } from '../failure/failure-report.ts'
import { buildMeshFailureReport } from '../mesh/mesh-failure-report.ts'
import { listMeshFailureTargets } from '../mesh/mesh-map.ts'
import {
  buildFailureOverview,
  type FailureOverview,
  type SingleFailure,
  summarizeClusterFailure,
} from '../resilience/failure-overview.ts'
import { type FailureTarget, listClusterFailureTargets } from '../scenarios/failure-target-list.ts'
import { describeBasis } from '../what-if/banner-sources.ts'
import { markMeshFaults } from '../what-if/find-faults.ts'
import type { Standing } from '../what-if/scorecard-answer.ts'
import { buildClusterAnswer, buildMeshAnswer, buildRestartField, type WhatIfAnswer } from '../what-if/what-if-answer.ts'

export interface PrecomputedReport {
  readonly answers: readonly WhatIfAnswer[]
  /** One for each cluster and standalone mesh. */
  readonly overviews: readonly FailureOverview[]
}

/**
 * Simulates up to `maxTargets` failure targets of each cluster and standalone mesh, and those that the rows of its
 * scorecard play.
 */
export function* precomputeSimulations(
  snapshot: Snapshot,
  maxTargets: number,
  standings: ReadonlyMap<string, Standing> = new Map(),
): Task<PrecomputedReport> {
  const answers: WhatIfAnswer[] = []
  const overviews: FailureOverview[] = []

  for (const cluster of listAnsweredClusters(snapshot)) {
    const alreadyDown = getSavedState(getRunningCluster(cluster), false)?.down.map(({ name }) => `node:${name}`)
    const targets = listClusterFailureTargets(cluster).filter(({ id }) => !alreadyDown?.includes(id))
    const { scorecard, faults } = standings.get(cluster.name) ?? {}

    const simulate = (lose: readonly string[], target?: FailureTarget) => {
      const result = buildFailureReport(snapshot, { lose, cluster: cluster.name })
      const [failure, page] = result.ok ? [result.value.report.clusters[0], result.value.pages[0]] : []
      if (!failure || !page) return undefined
      const current = lose.length === 0 && buildRestartField(cluster)
      answers.push({
        ...buildClusterAnswer(failure, page, { scorecard, faults }),
        basis: describeBasis(page, snapshot),
        lose,
        ...current,
      })
      return summarizeClusterFailure(target, page.lines)
    }

    overviews.push(yield* simulateTargets({ name: cluster.name, isMesh: false, targets }, maxTargets, simulate))
    // A click on a row of the scorecard needs an answer, even if its target is beyond the limit.
    for (const { target } of scorecard?.rows ?? [])
      if (target !== '' && !answers.some(answer => answer.cluster === cluster.name && answer.lose[0] === target))
        simulate([target])
  }

  for (const mesh of listStandaloneMeshes(snapshot)) {
    const faults = markMeshFaults(snapshot, mesh)
    const simulate = (lose: readonly string[], target?: FailureTarget): SingleFailure => {
      const failure = buildMeshFailureReport(mesh, resolveMeshFailure(mesh, lose), snapshot)
      answers.push(buildMeshAnswer(mesh, failure, lose, faults))
      const impact = failure.isolated.length
      return {
        target,
        lines: failure.says.map(line => ({ ...line, key: line.status === 'OK' ? '' : line.says, impact })),
      }
    }
    const targets = listMeshFailureTargets(mesh)
    overviews.push(yield* simulateTargets({ name: mesh.name, isMesh: true, targets }, maxTargets, simulate))
  }

  return { answers, overviews }
}

function* simulateTargets(
  subject: Parameters<typeof buildFailureOverview>[0],
  maxTargets: number,
  simulate: (lose: readonly string[], target?: FailureTarget) => SingleFailure | undefined,
): Task<FailureOverview> {
  const targets = [undefined, ...selectTargets(subject.targets, maxTargets)]
  const failures: SingleFailure[] = []
  for (const [index, target] of targets.entries()) {
    yield `${index + 1} of ${targets.length} in ${subject.name}`
    const failure = simulate(target ? [target.id] : [], target)
    if (failure) failures.push(failure)
  }
  return buildFailureOverview(subject, failures)
}

/** Takes the largest failure units first. A few of many tunnels would tell nothing, so it takes all of them or none. */
function selectTargets(targets: readonly FailureTarget[], maxTargets: number): readonly FailureTarget[] {
  if (targets.length <= maxTargets) return targets
  const kinds: readonly FailureTarget['kind'][] = ['datacenter', 'link', 'zone', 'gateway', 'rack', 'node']
  return kinds.flatMap(kind => targets.filter(target => target.kind === kind)).slice(0, maxTargets)
}
