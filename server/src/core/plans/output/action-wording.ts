/** The sentences that follow from the type of an action. They are made last, after the plan fits its deployment. */

import { code, joinSentences } from '../../format/message-template.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import type { PrintableStep } from '../plan.ts'
import type { PlanStepAction } from '../procedure.ts'
import { isStreaming, listOwnUndo } from '../safety/step-actions.ts'
import { formatNames } from './name-lists.ts'

/** A node's own `nodetool status` shows it as UN even while it is drained or the other nodes cannot reach it. */
export const restartCheck: string = joinSentences(
  'Continue only when `nodetool statusbinary` prints "running" on each restarted node,',
  'and `nodetool status` on a node that stayed up shows every node as UN.',
)

export const describeRestartCheck = ({ after }: PrintableStep): string =>
  after && hasExactlyOneNode(after.cluster) ? 'Wait until `nodetool statusbinary` prints "running".' : restartCheck

export function describeBatches(batches: readonly (readonly string[])[]): string {
  return `${batches.flat().length === 1 ? 'Node' : 'Nodes'} ${batches.map(formatNames).join(', then ')}.`
}

export function describeVerification({ kind, verify }: PlanStepAction, step: PrintableStep): string | undefined {
  return kind === 'restart' ? joinSentences(describeRestartCheck(step), verify) : verify
}

/** Describes the undo of one action in a paragraph. */
export function describeUndo(action: PlanStepAction): string | undefined {
  const text =
    action.undo === undefined
      ? undefined
      : joinSentences(...listOwnUndo(action).flatMap(own => [describeAction(own), isStreaming(own) && own.retry]))
  if (action.isIrreversible) return joinSentences('This cannot be undone.', text)
  return text === '' ? 'There is nothing to undo.' : text
}

function describeAction(action: PlanStepAction): string {
  switch (action.kind) {
    case 'do':
      return action.instruction
    case 'cql':
      return `Run ${code(action.statement)}`
    case 'run':
      return `On ${action.on}, run ${code(action.command)}.`
    case 'restart':
      return `Restart: ${describeBatches(action.batches)}`
  }
}
