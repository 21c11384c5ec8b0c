/**
 * Decides which steps of a procedure an edit has made, for `diff` and `plan`. It compares the user's files with the
 * state after each step, and simulates nothing. Files never show whether a command has run.
 */

import { mapInSteps, type Task } from '../../control-flow/task.ts'
import { hasEdits, isStepMade, type PlannedStep, type StepEditState } from '../../plans/plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type Difference, type Edit, listDifferences, type TypedDifference, wholeUnit } from './differences.ts'

export type AppliedStep = Pick<PlannedStep, 'files' | 'pendingEdits' | 'manualEdits' | 'after'>

export interface StepMatch {
  /** What each step changes. */
  readonly changes: readonly (readonly Difference[])[]
  /** After each step, where the user's files differ in something that the procedure is about. */
  readonly gaps: readonly (readonly Difference[])[]
  /** The user's edits that some step makes too, each with the index of the first such step. */
  readonly matched: ReadonlyMap<TypedDifference, number>
  /** The user's values that no step has, each with the index of the last step that changes it. */
  readonly unmatched: ReadonlyMap<TypedDifference, number>
  /** For each unit that the user has edited, the index of the last step that deploys it from the user's files. */
  readonly lastSteps: ReadonlyMap<string, number>
  /** Undefined for a step without edits. */
  readonly states: readonly (StepEditState | undefined)[]
}

type ValueMatch = Omit<StepMatch, 'states'>

export function* matchSteps(start: Snapshot, steps: readonly AppliedStep[], edit: Edit): Task<StepMatch> {
  const match = yield* matchValues([start, ...steps.map(({ after }) => after.snapshot)], edit)

  // A step that only takes an edit back looks made from the start, so it counts only after one that is made.
  const states: (StepEditState | undefined)[] = []
  for (const [index, step] of steps.entries()) {
    const follows = isStepMade(states.findLast(Boolean))
    const hasValues = match.changes[index]!.length > 0
    states.push(hasValues ? compareValues(match, index, follows) : compareTexts(step, edit, follows))
  }
  return { ...match, states }
}

/** Finds the step that makes an edit of the user's. The last stage of any value but an RF is the user's. */
export const findOwnStep = ({ matched, unmatched }: ValueMatch, difference: TypedDifference): number | undefined =>
  matched.get(difference) ?? (difference.unit.kind === 'keyspace' ? undefined : unmatched.get(difference))

/** Checks whether the user has typed any of the values that a step gives. */
const isBegun = (match: ValueMatch, index: number): boolean =>
  [...match.matched.keys(), ...match.unmatched.keys()].some(difference => findOwnStep(match, difference) === index)

/**
 * Checks for each step whether the edit has any of it. A value that the user left alone counts too, if the step before
 * changes it and this one brings it back, as with `optional: false`.
 */
export function listReachedSteps(match: StepMatch): readonly boolean[] {
  const reached: boolean[] = []
  for (const [index, state] of match.states.entries()) {
    const follows = reached[match.states.slice(0, index).findLastIndex(Boolean)] ?? true
    const isInFiles = match.changes[index]!.length > 0 ? restoresValue(match, index) : state === 'made'
    reached.push(isBegun(match, index) || (follows && isInFiles))
  }
  return reached
}

/** Marks in foretell.yaml do not count, because nobody has to write them. */
function restoresValue({ changes, gaps }: ValueMatch, index: number): boolean {
  const staged = new Set(changes.slice(0, index).flatMap(step => step.map(({ id }) => id)))
  const open = new Set(gaps[index]!.map(({ id }) => id))
  return changes[index]!.some(({ id, change }) => change.kind !== 'stated' && staged.has(id) && !open.has(id))
}

function* matchValues([start, ...states]: readonly Snapshot[], edit: Edit): Task<ValueMatch> {
  const changes = yield* mapInSteps(states.entries(), 'comparing steps', ([index, state]) =>
    listDifferences(states[index - 1] ?? start!, state, edit),
  )
  const planned = new Set(changes.flat().map(({ id }) => id))
  const own = edit.differences.filter(({ id }) => planned.has(id))

  // A new node comes from the user's files, so it differs from them only in what passes through stages.
  const newNodes = new Set(own.flatMap(({ unitId, change }) => (change.kind === 'node-added' ? unitId : [])))
  const gaps = yield* mapInSteps(states, 'comparing steps', state =>
    (planned.size > 0 ? listDifferences(state, edit.edited, edit) : []).filter(
      gap => planned.has(gap.id) || newNodes.has(gap.unitId),
    ),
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
  return { changes, gaps, matched, unmatched, lastSteps }
}

function compareValues(match: ValueMatch, index: number, follows: boolean): StepEditState {
  const units = new Set(match.changes[index]!.map(({ unitId }) => unitId))
  const chosen = new Set([...match.unmatched].flatMap(([{ id }, last]) => (last <= index ? id : [])))
  const gaps = match.gaps[index]!.filter(
    gap => units.has(gap.unitId) && !isRemovedMark(gap, match, index) && !chosen.has(gap.id),
  )

  if (gaps.length === 0 && (isBegun(match, index) || follows)) return 'made'
  if ([...units].some(unitId => (match.lastSteps.get(unitId) ?? -1) > index)) return 'overtaken'
  return isBegun(match, index) ? 'partly made' : 'open'
}

/** The step that adds nodes marks them in foretell.yaml, and a later one removes the mark. */
const isRemovedMark = ({ id, change }: Difference, { changes, gaps }: ValueMatch, index: number): boolean =>
  change.kind === 'stated' &&
  changes[index]!.some(other => other.change.kind === 'node-added') &&
  !gaps.at(-1)!.some(gap => gap.id === id)

/** The comparison of values leaves out some parts of foretell.yaml, and files that no node reads. */
function compareTexts(step: AppliedStep, { base, edited }: Edit, follows: boolean): StepEditState | undefined {
  if (!hasEdits(step)) return undefined
  const isIn = ({ parsed }: Snapshot) => step.files.every(({ path, text }) => parsed.get(path)?.file.text === text)
  return step.files.length > 0 && isIn(edited) && (follows || !isIn(base)) ? 'made' : 'open'
}
