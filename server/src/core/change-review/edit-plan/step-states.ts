/** Decides which edits of a plan the user's files have, and from which step on each of those files may be deployed. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { hasEdits, type PlannedStep, type StepEditState } from '../../plans/plan.ts'
import type { ComparedPlan, Edit } from './compare-steps.ts'
import type { Difference } from './differences.ts'

/** A unit that the user has edited, and that the plan is about. */
export interface Release {
  readonly difference: Difference
  /** The index of the step that deploys it. Undefined if no step has it exactly as it is. */
  readonly step: number | undefined
  /** The earlier steps that deploy it in another state. */
  readonly earlierSteps: readonly number[]
}

interface ComparedStep {
  readonly step: PlannedStep
  readonly part: ComparedPlan
  readonly units: readonly string[]
  readonly gaps: readonly Difference[]
}

/** The step that adds nodes marks them in foretell.yaml, and a later one removes the mark. */
const isRemovedMark = ({ id, change }: Difference, { changes, gaps }: ComparedPlan, index: number): boolean =>
  change.kind === 'stated' &&
  changes[index]!.some(other => other.change.kind === 'node-added') &&
  !gaps.at(-1)!.some(gap => gap.id === id)

const listSteps = (parts: readonly ComparedPlan[]): readonly ComparedStep[] =>
  parts.flatMap(part =>
    part.plan.steps.map((step, index) => ({
      step,
      part,
      units: unique(part.changes[index]!.map(({ unitId }) => unitId)),
      gaps: part.gaps[index]!.filter(gap => !isRemovedMark(gap, part, index)),
    })),
  )

const hasUnitOf = ({ gaps }: ComparedStep, unitId: string): boolean => !gaps.some(gap => gap.unitId === unitId)

export function listReleases(parts: readonly ComparedPlan[]): readonly Release[] {
  const steps = listSteps(parts)
  const byUnit = groupBy(
    parts.flatMap(part => [...part.matched, ...part.unmatched].map(difference => ({ part, difference }))),
    ({ difference }) => difference.unitId,
  )

  return [...byUnit].map(([unitId, edits]) => {
    // A file with the edits of several procedures waits for the last of them.
    const [{ difference }, { part }] = [edits[0]!, edits.at(-1)!]
    const isExact = (step: ComparedStep) => step.units.includes(unitId) && hasUnitOf(step, unitId)
    const own = steps.findIndex(step => step.part === part && isExact(step))

    // A new node may have a setting that only a later procedure gives it.
    const isLater = (step: ComparedStep) => parts.indexOf(step.part) > parts.indexOf(part) && isExact(step)
    const index = own < 0 && difference.change.kind === 'node-added' ? steps.findIndex(isLater) : own
    const earlierSteps = steps.flatMap(({ units }, other) => (other < index && units.includes(unitId) ? other : []))
    return { difference, step: index < 0 ? undefined : index, earlierSteps }
  })
}

/** Returns undefined for a step without edits. */
export function listStepStates(
  parts: readonly ComparedPlan[],
  releases: readonly Release[],
  { base, edited }: Edit,
): readonly (StepEditState | undefined)[] {
  const releaseByUnit = new Map(releases.map(release => [release.difference.unitId, release]))
  const states: (StepEditState | undefined)[] = []

  for (const [index, compared] of listSteps(parts).entries()) {
    const { step, part, units } = compared
    const follows = ['made', 'overtaken'].includes(states.findLast(Boolean) ?? '')

    // The comparison of values leaves out some parts of foretell.yaml, and files that no node reads.
    if (units.length === 0) {
      const isIn = ({ parsed }: typeof base) =>
        step.files.every(({ path, text }) => parsed.get(path)?.file.text === text)
      const isMade = step.files.length > 0 && isIn(edited) && (follows || !isIn(base))
      states.push(hasEdits(step) ? toState(isMade, false) : undefined)
      continue
    }

    // A step that only takes an earlier edit back looks made from the start.
    const own = units.flatMap(unitId => releaseByUnit.get(unitId) ?? [])
    const isAhead = own.some(({ earlierSteps }) => earlierSteps.includes(index))
    const isExact = units.every(unitId => hasUnitOf(compared, unitId)) && (own.length > 0 || follows)
    const isBegun = part.matched.some(
      ({ id, unitId }) =>
        units.includes(unitId) && isChangedBy(compared, id) && !compared.gaps.some(gap => gap.id === id),
    )
    states.push(isAhead ? 'overtaken' : toState(isExact, isBegun))
  }
  return states
}

const isChangedBy = ({ part, step }: ComparedStep, id: string): boolean =>
  part.changes[part.plan.steps.indexOf(step)]!.some(change => change.id === id)

function toState(isMade: boolean, isBegun: boolean): StepEditState {
  if (isMade) return 'made'
  return isBegun ? 'partly made' : 'open'
}
