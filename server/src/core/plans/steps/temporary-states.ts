/** The states that a plan needs for a while, such as paused repairs. The last step ends each of them. */

import { joinSentences } from '../../format/message-template.ts'
import type { PlannedStep } from '../plan.ts'
import type { PlanPrecondition, PlanStepAction } from '../procedure.ts'
import { noRepairPrecondition } from '../safety/data-preconditions.ts'
import { isStreaming, listRestartedNodes } from '../safety/step-actions.ts'
import { resumeRepairsAction } from './cluster-checks.ts'

const hasTopic = (steps: readonly PlannedStep[], topic: PlanPrecondition['topic']): boolean =>
  steps.some(({ preconditions }) => preconditions.some(precondition => precondition.topic === topic))

/** A repair fails when a replica restarts, so the first rolling restart needs paused repairs. */
export function pauseRepairsForRestarts(steps: readonly PlannedStep[]): readonly PlannedStep[] {
  const index = steps.findIndex(({ actions }) => listRestartedNodes(actions).length > 1)
  const earlier = steps.slice(0, index + 1)
  const isPaused =
    hasTopic(earlier, 'paused-repairs') ||
    earlier.some(({ actions }) => actions.some(({ purpose }) => purpose === 'pause-repairs'))
  const step = steps[index]
  if (!step || isPaused) return steps
  return steps.with(index, { ...step, preconditions: [...step.preconditions, noRepairPrecondition] })
}

/** A stream fails if its table no longer exists. */
export function keepTablesWhileStreaming(steps: readonly PlannedStep[]): readonly PlannedStep[] {
  const index = steps.findIndex(({ actions }) => actions.some(isStreaming))
  const step = steps[index]
  const precondition = { description: 'Nothing drops a table while data streams.', topic: 'once' } as const
  return step ? steps.with(index, { ...step, preconditions: [...step.preconditions, precondition] }) : steps
}

const restoreRolloutAction: PlanStepAction = {
  kind: 'do',
  instruction: joinSentences(
    'Restore the update strategy that you set to `OnDelete`.',
    'Kubernetes then restarts every pod with an outdated template,',
    'so first drain and delete those pods yourself, one at a time.',
  ),
}

/** Deleted data comes back if repairs stay paused, and with `OnDelete` no later edit reaches the pods. */
export function endTemporaryStates(steps: readonly PlannedStep[]): readonly PlannedStep[] {
  const end = (some: readonly PlannedStep[], index: number, action: PlanStepAction) =>
    some.with(index, { ...some.at(index)!, actions: [...some.at(index)!.actions, action] })

  // A later restart is a rollout, which `OnDelete` would prevent.
  const lastManual = steps.findLastIndex(step => hasTopic([step], 'manual-rollout'))
  const rollsOut = steps.slice(lastManual + 1).some(({ actions }) => listRestartedNodes(actions).length > 0)
  const restored = lastManual < 0 ? steps : end(steps, rollsOut ? lastManual : -1, restoreRolloutAction)
  return hasTopic(steps, 'paused-repairs') ? end(restored, -1, resumeRepairsAction) : restored
}
