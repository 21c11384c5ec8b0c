/** Lists the edits of each step of a plan, for the terminal, Markdown and JSON. */
import { describeManualEdits, type SettingLocations } from './deployed/manual-edit-descriptions.ts'
import type { EditDescription } from './edit-description.ts'
import { describeFileEdits } from './file-edit-descriptions.ts'
import type { Plan } from './plan.ts'

export function describeStepEdits({ start, steps }: Plan): readonly (readonly EditDescription[])[] {
  const locations: SettingLocations = new Map()
  return steps.map(({ files, pendingEdits, manualEdits = [], after }, index) => {
    const before = steps[index - 1]?.after ?? start
    return [
      ...describeManualEdits(pendingEdits, before.cluster, locations),
      ...describeFileEdits(files, before, after),
      ...manualEdits,
    ]
  })
}
