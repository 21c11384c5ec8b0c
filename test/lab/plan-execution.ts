/** Carries out a generated plan on real nodes, with writes and reads after every step and restart. */

import type { Plan, PlannedStep } from '../../server/src/core/plans/plan.ts'
import { listUndoActions } from '../../server/src/core/plans/safety/step-actions.ts'
import { requirePlan } from '../unit/plans/plan-fixtures.ts'
import { parseAction } from './plan-actions.ts'
import { assertClientsSucceed, deployFiles, type PlanCluster, waitForRing } from './plan-cluster.ts'
import type { LabPlan } from './plan-workspaces.ts'
import type { ExperimentReporter } from './restart-lab.ts'

export interface PlanLab {
  readonly cluster: PlanCluster
  readonly observe: ExperimentReporter
  /** A kind of data operation to leave out, such as `repair`. The lab must then fail. */
  readonly skippedOperation?: string | undefined
}

/** The experiments that a lab adds to a step. */
interface StepHooks {
  /** A node that clients must not use, according to the step. */
  readonly avoidedNode?: string
  readonly before?: () => Promise<void>
  readonly afterRestart?: () => Promise<void>
  readonly after?: () => Promise<void>
}

/** `hooks` is keyed by the first words of a step's title. A key that matches no step is an error. */
export async function executePlan(
  lab: PlanLab,
  [procedure, request]: LabPlan,
  hooks: Readonly<Record<string, StepHooks>> = {},
): Promise<Plan> {
  const plan = requirePlan(procedure, request, lab.cluster.files)
  for (const prefix of Object.keys(hooks))
    if (!plan.steps.some(({ title }) => title.startsWith(prefix)))
      throw new Error(`${procedure} has no step "${prefix}"`)
  await executeSteps(lab, plan, hooks)
  return plan
}

/** Takes the printed undo of the steps from the last one back to `first`, and restores the files of each. */
export async function undoSteps({ cluster, observe }: PlanLab, plan: Plan, first: PlannedStep): Promise<void> {
  const { name, steps, start } = plan
  for (let index = steps.length - 1; index >= steps.indexOf(first); index--) {
    const { title, actions } = steps[index]!
    deployFiles(cluster, steps[index - 1]?.after ?? start)
    for (const action of listUndoActions(actions)) {
      await parseAction(action)(cluster, async () => {})
      await waitForRing(cluster)
    }
    await assertClientsSucceed(cluster)
    observe(`${name}, undo: ${title}`)
  }
}

export async function executeSteps(
  { cluster, observe, skippedOperation }: PlanLab,
  { name: procedure, steps }: Pick<Plan, 'name' | 'steps'>,
  hooks: Readonly<Record<string, StepHooks>> = {},
): Promise<void> {
  for (const step of steps) {
    if (step.pendingEdits.length > 0) throw new Error(`step "${step.title}" has edits that the plan did not write`)
    const { avoidedNode, before, afterRestart, after } =
      Object.entries(hooks).find(([prefix]) => step.title.startsWith(prefix))?.[1] ?? {}
    await before?.()
    deployFiles(cluster, step.after)
    for (const action of step.actions) {
      if (action.data && action.data.kind === skippedOperation) continue
      await parseAction(action)(cluster, async () => {
        await assertClientsSucceed(cluster, avoidedNode)
        await afterRestart?.()
      })
      await waitForRing(cluster)
    }
    await assertClientsSucceed(cluster, avoidedNode)
    await after?.()
    observe(`${procedure}: ${step.title}`)
  }
}
