/** Keeps a step from promising anything beside a fault that the files have at that step. */

import type { Fault } from '../model/fault.ts'
import { getRunningCluster } from '../model/observed/running-cluster.ts'
import { listRestartRefusals } from '../reports/restart-errors.ts'
import { listExpectedRequests } from '../simulation/requests/expected-requests.ts'
import { type ClusterFault, listClusterFaults } from '../simulation/verdict/cluster-faults.ts'
import type { PlannedStep } from './plan.ts'
import type { PlanClusterState } from './procedure.ts'
import { listJoiningNodes, listRestartedNodes } from './step-actions.ts'

/** Steps move lines and change the nodes that a headline names, so neither identifies a fault. */
const getKey = ({ rule, span }: Fault): string => `${rule} ${span.file.path}`

function listFaults({ snapshot, cluster }: PlanClusterState): readonly ClusterFault[] {
  const running = getRunningCluster(cluster)
  return listClusterFaults(running, snapshot.faults.standing, listExpectedRequests(running).coversKeyspace)
}

/**
 * Adds the faults that were there before the plan as unmet preconditions. Those that a step brings are among its
 * findings. `real` is the state with any saved output, which `start` has replaced by stand-in files.
 */
export function admitFaults(
  steps: readonly PlannedStep[],
  real: PlanClusterState,
  start: PlanClusterState,
): readonly PlannedStep[] {
  const initial = listFaults(real)
  const listKeys = ({ snapshot }: PlanClusterState) => new Set(snapshot.faults.standing.map(getKey))
  const [atStart, atEnd] = [listKeys(start), listKeys(steps.at(-1)?.after ?? start)]

  return steps.map(step => {
    const restarted = [...listRestartedNodes(step.actions), ...listJoiningNodes(step.actions)]
    const present = listKeys(step.after)
    const stands = (fault: ClusterFault): boolean => {
      // Only saved output shows this fault, so no step can tell that it has gone.
      if (!atStart.has(getKey(fault))) return true
      // A fault that the plan removes does not block it, but a node cannot start before that.
      return present.has(getKey(fault)) && (fault.preventsStart || atEnd.has(getKey(fault)))
    }
    // Whether a client can connect does not decide a step that stops no node.
    const faults = initial.filter(fault => stands(fault) && (restarted.length > 0 || fault.hosts.length > 0))
    return refuseStep(step, listRestartRefusals(step.after.snapshot, step.after.cluster, faults, restarted))
  })
}

function refuseStep(step: PlannedStep, refusals: readonly string[]): PlannedStep {
  if (refusals.length === 0) return step
  const { preconditions, result } = step
  return {
    ...step,
    preconditions: [
      ...preconditions.filter(({ topic, isMet }) => topic !== 'prediction' || isMet !== true),
      ...refusals.map(description => ({ description, isMet: false })),
    ],
    result: result.guarantee.isMet ? { ...result, guarantee: { isMet: undefined, reasons: [] } } : result,
  }
}
