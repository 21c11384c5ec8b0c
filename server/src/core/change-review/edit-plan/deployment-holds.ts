/** Says until which step the user's files must not be deployed, and where a procedure goes beyond them. */

import { groupBy } from '../../collections/group-by.ts'
import { hasEdits, type StepEditState } from '../../plans/plan.ts'
import { listRestartedNodes } from '../../plans/safety/step-actions.ts'
import { formatFiles } from './edit-names.ts'
import type { OrderedStep } from './ordered-step.ts'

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
