/** Drafts the file edits of the next step of a plan on the user's files, so that their keys and comments stay. */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { enableOverrides } from '../../plans/deployed/adapt-plan.ts'
import { applyStepEdit } from '../../plans/edits/apply-step-edit.ts'
import { followPlanCluster, type NamedPlanRequest } from '../../plans/named-plan.ts'
import { hasEdits, isSimulated, isStepMade, type PlannedFileChange, type PrintablePlan } from '../../plans/plan.ts'
import { addAssumedNodes } from '../../plans/steps/assumed-nodes.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface NextStep {
  readonly index: number
  /** None is deleted. */
  readonly files: readonly (PlannedFileChange & { readonly text: string })[]
}

export function draftNextStep(
  plan: PrintablePlan,
  named: NamedPlanRequest,
  snapshot: Snapshot,
  cluster?: string,
): Result<NextStep> {
  const { lines = [], obstacles = lines, states = [] } = plan.progress ?? {}
  const problem = obstacles.find(({ kind }) => kind === 'bad')
  if (problem) return err(problem.text)

  const isDone = (index: number) => isStepMade(states[index])
  const index = plan.steps.findIndex((step, other) => hasEdits(step) && !isDone(other))
  const step = plan.steps[index]
  if (!step || !isSimulated(plan))
    return err('No step has edits left, but the commands of the plan may still have to run.')
  const later = plan.steps.findIndex((_, other) => other > index && isDone(other))
  if (later >= 0) return err(`Your files have the edit of step ${later + 1}, so they are past step ${index + 1}.`)

  const byHand = (reason: string) => err(`Step ${index + 1} ${reason}, so make its edits by hand.`)
  if (step.files.some(({ text }) => text === undefined)) return byHand('deletes files')
  const outline = named.procedure.plan(named.request, plan.start)
  const edit = outline.ok ? outline.value.steps.find(({ title }) => title === step.title)?.edit : undefined
  const current = followPlanCluster(named, snapshot, plan.start.snapshot, cluster)
  if (!edit || !current.ok || step.pendingEdits.length > 0 || step.manualEdits?.length)
    return byHand('edits what Foretell cannot write')

  const state = addAssumedNodes(enableOverrides({ snapshot, cluster: current.value }), plan.start.assumedSizes)
  const applied = applyStepEdit(state, edit(state), named.request.hosts)
  if (!applied.ok) return applied

  const files = applied.value.files.flatMap(({ text, ...file }) => (text === undefined ? [] : { ...file, text }))
  const isWhole = files.length > 0 && files.length === applied.value.files.length
  return isWhole && applied.value.pendingEdits.length === 0 ? ok({ index, files }) : byHand('does not fit your files')
}
