/** Questions about the actions of a step, answered from their typed fields. */

import { joinSentences } from '../../format/message-template.ts'
import type { PlanStepAction, RestoredFiles } from '../procedure.ts'

export const listRestartedNodes = (actions: readonly PlanStepAction[]): readonly string[] =>
  actions.flatMap(action => (action.kind === 'restart' ? action.batches.flat() : (action.restarts ?? [])))

/** Lists the nodes that start for the first time. A replacement takes over the tokens of a node that has joined. */
export const listJoiningNodes = (actions: readonly PlanStepAction[]): readonly string[] =>
  actions.flatMap(({ data }) => (data?.kind === 'bootstrap' || data?.kind === 'start-empty' ? data.nodes : []))

const streamingOperations: readonly string[] = ['bootstrap', 'replace', 'rebuild', 'decommission', 'remove-node']

export const isStreaming = ({ data }: PlanStepAction): boolean => streamingOperations.includes(data?.kind ?? '')

export const hasIrreversibleAction = (actions: readonly PlanStepAction[]): boolean =>
  actions.some(({ isIrreversible }) => isIrreversible)

export const restoresFiles = (undo: PlanStepAction['undo']): undo is RestoredFiles =>
  typeof undo === 'object' && 'after' in undo

export function listOwnUndo({ undo = [] }: PlanStepAction): readonly PlanStepAction[] {
  if (typeof undo === 'string') return [{ kind: 'do', instruction: undo }]
  if (!restoresFiles(undo)) return undo

  const { before, files = 'the files as they were before this step', after } = undo
  return [{ kind: 'do', instruction: joinSentences(before, `Deploy ${files}.`, after) }]
}

/** Lists the actions that undo a step, in the order in which to take them. Each appears once. */
export function listUndoActions(actions: readonly PlanStepAction[]): readonly PlanStepAction[] {
  const runs: (readonly PlanStepAction[])[][] = []
  for (const [index, action] of actions.entries()) {
    if (action.kind !== 'cql' || actions[index - 1]?.kind !== 'cql') runs.push([])
    runs.at(-1)!.push(listOwnUndo(action))
  }
  const all = runs.toReversed().flatMap(mergeStatements)
  // Two commands for different nodes may have an undo in the same words.
  const identify = ({ data, ...text }: PlanStepAction) => JSON.stringify([text, data?.kind])
  return [...new Map(all.map(action => [identify(action), action])).values()]
}

/** Merges the undo of consecutive statements, so that their own statements form one block. */
function mergeStatements(lists: readonly (readonly PlanStepAction[])[]): readonly PlanStepAction[] {
  const parts = lists.map(list => {
    const index = list.findIndex(({ kind }) => kind === 'cql')
    return index < 0 ? [[], [], list] : [list.slice(0, index), [list[index]!], list.slice(index + 1)]
  })
  return [0, 1, 2].flatMap(phase => parts.flatMap(part => part[phase]!))
}
