/** Lists the edits of each step of a plan, for the terminal, Markdown and JSON. */
import { describeManualEdits, type SettingLocations } from '../deployed/manual-edit-descriptions.ts'
import { isSimulated, type PlannedStep, type PrintablePlan } from '../plan.ts'
import type { PlanClusterState } from '../procedure.ts'
import type { EditDescription } from './edit-description.ts'
import { describeFileEdits } from './file-edit-descriptions.ts'

export function describeStepEdits(plan: PrintablePlan): readonly (readonly EditDescription[])[] {
  const locations: SettingLocations = new Map()
  return plan.steps.map(({ shownEdits }, index) => {
    if (shownEdits || !isSimulated(plan)) return shownEdits ?? []
    return describeEditsOfStep(plan.steps[index]!, plan.steps[index - 1]?.after ?? plan.start, locations)
  })
}

export function describeEditsOfStep(
  { files, pendingEdits, manualEdits = [], after }: PlannedStep,
  before: PlanClusterState,
  locations: SettingLocations,
): readonly EditDescription[] {
  return [
    ...describeManualEdits(pendingEdits, before.cluster, locations),
    ...describeFileEdits(files, before, after),
    ...manualEdits,
  ]
}
