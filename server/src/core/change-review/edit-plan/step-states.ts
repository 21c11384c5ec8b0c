/** Decides which edits of a plan the user's files have, and until which step those files must not be deployed. */

import { groupBy } from '../../collections/group-by.ts'
import { hasEdits, type StepEditState } from '../../plans/plan.ts'
import { listRestartedNodes } from '../../plans/step-actions.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ComparedPlan } from './compare-steps.ts'
import type { Difference, Edit } from './differences.ts'
import { formatFiles } from './edit-names.ts'
import type { OrderedStep } from './ordered-step.ts'

/** The step that adds nodes marks them in foretell.yaml, and a later one removes the mark. */
const isRemovedMark = ({ id, change }: Difference, { changes, gaps }: ComparedPlan, index: number): boolean =>
  change.kind === 'stated' &&
  changes[index]!.some(other => other.change.kind === 'node-added') &&
  !gaps.at(-1)!.some(gap => gap.id === id)

/** Returns undefined for a step without edits. */
export function listStepStates(steps: readonly OrderedStep[], edit: Edit): readonly (StepEditState | undefined)[] {
  const states: (StepEditState | undefined)[] = []
  for (const ordered of steps) {
    const follows = ['made', 'overtaken'].includes(states.findLast(Boolean) ?? '')
    const hasValues = (ordered.origin?.part.changes[ordered.origin.index]?.length ?? 0) > 0
    states.push(hasValues ? compareValues(ordered, follows) : compareTexts(ordered, edit, follows))
  }
  return states
}

/** The comparison of values leaves out some parts of foretell.yaml, and files that no node reads. */
function compareTexts({ step }: OrderedStep, { base, edited }: Edit, follows: boolean): StepEditState | undefined {
  if (!hasEdits(step)) return undefined
  const isIn = ({ parsed }: Snapshot) => step.files.every(({ path, text }) => parsed.get(path)?.file.text === text)
  return step.files.length > 0 && isIn(edited) && (follows || !isIn(base)) ? 'made' : 'open'
}

/** `follows` says that the edit before it is made. A step that only takes an edit back looks made from the start. */
function compareValues({ applies, origin }: OrderedStep, follows: boolean): StepEditState {
  const { part, index } = origin!
  const changes = part.changes[index]!
  const units = new Set(changes.map(({ unitId }) => unitId))
  const isChosen = ({ id }: Difference) => [...part.unmatched].some(([other, last]) => other.id === id && last <= index)
  const gaps = part.gaps[index]!.filter(
    gap => units.has(gap.unitId) && !isRemovedMark(gap, part, index) && !isChosen(gap),
  )

  const isBegun = applies.some(other => changes.some(({ id }) => id === other.id))
  if (gaps.length === 0 && (isBegun || follows)) return 'made'
  if ([...units].some(unitId => (part.lastSteps.get(unitId) ?? -1) > index)) return 'overtaken'
  return isBegun ? 'partly made' : 'open'
}

const maxHolds = 2

/** Says from which step on the files that a procedure orders may be deployed as they are. */
export function describeHolds(steps: readonly OrderedStep[]): readonly string[] {
  const ordered = steps
    .flatMap(({ applies, origin }, at) =>
      applies
        .filter(({ change }) => change.action.kind === 'procedure')
        .map(difference => {
          const delay = origin ? (origin.part.lastSteps.get(difference.unitId) ?? 0) - origin.index : 0
          return { difference, index: at + Math.max(0, delay) }
        }),
    )
    .toSorted((a, b) => a.index - b.index)
  // A file waits for the last of its edits. One script may hold several keyspaces.
  const getFile = ({ difference }: (typeof ordered)[number]) =>
    difference.unit.kind === 'keyspace' ? formatFiles([difference]) : difference.unitId
  const lasts = [...groupBy(ordered, getFile).values()].map(group => group.at(-1)!)

  const removes = (index: number) =>
    steps[index]!.step.actions.some(({ data }) => data?.kind === 'decommission' || data?.kind === 'remove-node')
  const holds = [...groupBy(lasts, ({ index }) => index)]
    .filter(([index]) => index > 0 || removes(index))
    .sort(([a], [b]) => a - b)
  const describeTime = (index: number) =>
    removes(index)
      ? `until \`nodetool status\` no longer lists the nodes of step ${index + 1}`
      : `before step ${index + 1}`

  if (holds.length > maxHolds)
    return [`Do not deploy your files as they are ${describeTime(holds.at(-1)![0])}. Each step says what to deploy.`]
  return holds.map(
    ([index, group]) =>
      `Do not deploy ${formatFiles(group.map(({ difference }) => difference))} ${describeTime(index)}.`,
  )
}

/** Says so if the procedure goes on after the user's files, with edits of its own. */
export function describeEnd(
  steps: readonly OrderedStep[],
  states: readonly (StepEditState | undefined)[],
): readonly string[] {
  const next = states.findIndex(
    (state, index) => state === 'open' && index > states.findLastIndex(other => other && other !== 'open'),
  )
  const changesNodes = steps
    .slice(next)
    .some(({ step }) => listRestartedNodes(step.actions).length > 0 && hasEdits(step))
  return next > 0 && changesNodes
    ? [`Your files end before step ${next + 1}. From there on, the steps finish the procedure with further edits.`]
    : []
}
