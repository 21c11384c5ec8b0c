/** Runs the data-safety check on the steps of a plan, from each step's files and the `data` tags of its actions. */

import type { DataRisk } from '../changes/data-risks.ts'
import { getReplicaLayout } from '../changes/replica-layout.ts'
import { advanceReplicaStates, createReplicaStates, listRemainingRisks } from '../changes/replica-states.ts'
import type { PlanClusterState, PlanStepAction } from './procedure.ts'

interface StepWithActions {
  readonly actions: readonly PlanStepAction[]
  readonly after: PlanClusterState
}

/** Returns the risks of each step. Those that remain at the end of the plan are added to the last step. */
export function checkDataSafety(
  start: PlanClusterState,
  steps: readonly StepWithActions[],
): readonly (readonly DataRisk[])[] {
  let states = createReplicaStates(getReplicaLayout(start.cluster))
  return steps.map(({ actions, after }, index) => {
    const operations = actions.flatMap(({ data }) => data ?? [])
    const transition = advanceReplicaStates(states, getReplicaLayout(after.cluster), operations)
    states = transition.states
    return index === steps.length - 1 ? [...transition.risks, ...listRemainingRisks(states)] : transition.risks
  })
}
