/** What the gate would object to in the restarts that `resilience` offers for a running cluster. */

import { resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { assessFailure } from '../../simulation/verdict/assess-failure.ts'
import { listGateObstacles } from '../../simulation/verdict/outage-gate.ts'
import { describeObstacle } from '../../simulation/wording/gate-messages.ts'
import type { ClusterOutput } from '../../syntax/saved-output/saved-output.ts'
import type { ResilienceTextReportData } from './resilience-report.ts'

/** Unlike the gate, restart batches need no named file, and take a named one of any age. */
const isRecent = ({ timing, freshness }: ClusterOutput): boolean => timing === 'present' || freshness === 'unnamed'

export function listRestartConditions(subject: ResilienceTextReportData): readonly string[] {
  const { scenario } = subject
  if (!scenario.savedState) return []

  const { topology, network } = getClusterAnalysisInput(scenario.cluster)
  const conditions = selectDistinctBatches(subject).flatMap(batch => {
    const units = batch.map(name => ({ kind: 'node', name }) as const)
    const failure = addDownNodes(scenario, resolveFailureUnits(topology, network, units).failure)
    return listGateObstacles({ subject, assessment: assessFailure(subject, failure), failure }, {}, isRecent)
  })
  return unique(conditions.map(obstacle => describeObstacle(obstacle, scenario)))
}

/** Single nodes that the scorecard does not tell apart have the same conditions, so a few stand for all. */
function selectDistinctBatches({
  scenario: { cluster },
  scorecard,
  restartPlan: { batches },
}: ResilienceTextReportData): readonly (readonly string[])[] {
  const distinct = new Set(scorecard.rows[0]?.distinctUnits.flatMap(unit => (unit.kind === 'node' ? unit.name : [])))
  const places = new Map(
    getClusterAnalysisInput(cluster).topology.nodes.map(({ name, datacenter, rack }) => [
      name,
      `${datacenter} ${rack}`,
    ]),
  )

  // The node that stands for a rack may be down or not offered, so the first offered one counts too.
  const seen = new Set<string | undefined>()
  return batches.filter(batch => {
    const place = places.get(batch[0]!)
    return batch.length > 1 || distinct.has(batch[0]!) || (!seen.has(place) && seen.add(place))
  })
}
