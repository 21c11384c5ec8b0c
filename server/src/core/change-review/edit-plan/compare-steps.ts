/**
 * Compares the user's files with the state after each step of one procedure. The result is only about files, which
 * never show whether a command has run.
 */

import type { Plan } from '../../plans/plan.ts'
import { type Difference, type Edit, listDifferences, type TypedDifference, wholeUnit } from './differences.ts'

export interface ComparedPlan {
  readonly plan: Plan
  /** What each step changes. */
  readonly changes: readonly (readonly Difference[])[]
  /** After each step, where the user's files differ in something that the plan is about. */
  readonly gaps: readonly (readonly Difference[])[]
  /** The user's edits that some step makes too, each with the index of the first such step. */
  readonly matched: ReadonlyMap<TypedDifference, number>
  /** The user's values that no step has, each with the index of the last step that changes it. */
  readonly unmatched: ReadonlyMap<TypedDifference, number>
  /** For each unit that the user has edited, the index of the last step that deploys it from the user's files. */
  readonly lastSteps: ReadonlyMap<string, number>
}

export function compareWithSteps(plan: Plan, edit: Edit): ComparedPlan {
  const states = [plan.start, ...plan.steps.map(({ after }) => after)].map(({ snapshot }) => snapshot)
  const changes = plan.steps.map((_, index) => listDifferences(states[index]!, states[index + 1]!, edit))
  const planned = new Set(changes.flat().map(({ id }) => id))
  const own = edit.differences.filter(({ id }) => planned.has(id))

  // A new node comes from the user's files, so it differs from them only in what passes through stages.
  const newNodes = new Set(own.flatMap(({ unitId, change }) => (change.kind === 'node-added' ? unitId : [])))
  const gaps = states
    .slice(1)
    .map(state =>
      listDifferences(state, edit.edited, edit).filter(gap => planned.has(gap.id) || newNodes.has(gap.unitId)),
    )

  const changedIds = changes.map(step => new Set(step.map(({ id }) => id)))
  const gapIds = gaps.map(step => new Set(step.map(({ id }) => id)))
  const [matched, unmatched] = [new Map<TypedDifference, number>(), new Map<TypedDifference, number>()]
  for (const difference of own) {
    const { id, unitId } = difference
    const index = gapIds.findIndex(
      (open, at) => changedIds[at]!.has(id) && !open.has(id) && !open.has(`${unitId} ${wholeUnit}`),
    )
    if (index >= 0) matched.set(difference, index)
    else
      unmatched.set(
        difference,
        changedIds.findLastIndex(ids => ids.has(id)),
      )
  }

  // A unit that still has a staged value then is as the user typed it only after a later step.
  const openUnits = gaps.map(step => new Set(step.map(({ unitId }) => unitId)))
  const lastSteps = new Map<string, number>()
  for (const [{ unitId }, index] of [...matched, ...unmatched].filter(([other]) => other.change.kind !== 'stated')) {
    const whole = openUnits.findIndex((open, at) => at >= index && !open.has(unitId))
    lastSteps.set(unitId, Math.max(lastSteps.get(unitId) ?? 0, index, whole))
  }
  return { plan, changes, gaps, matched, unmatched, lastSteps }
}
