/** Some edits look the same for two procedures. The plan then says which one it assumes, and names the other. */

import { mentionPlan } from '../../format/commands.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { renderOn, type Surface, type Text, text } from '../../format/text.ts'
import type { CandidateProcedure } from '../../plans/candidate-procedures.ts'

const conditionByProcedure: Readonly<Record<string, (node: string, options: string) => Text>> = {
  'change-address': (node, options) =>
    text`This plan is right only if node ${node} keeps its disk. For an empty machine, use ${mentionPlan('replace-node', options)}.`,
  decommission: (node, options) =>
    text`This plan is right only if node ${node} is up. If it is dead, use ${mentionPlan('remove-node', options)}.`,
  'remove-node': (node, options) =>
    text`The saved output shows node ${node} as down. If it is up again, use ${mentionPlan('decommission', options)}.`,
}

export function listConditions(
  { name, request: { node, to } }: CandidateProcedure,
  surface: Surface,
): readonly string[] {
  const describe = conditionByProcedure[name]
  if (!describe || node === undefined) return []
  return [renderOn(surface, describe(node, `--node ${quoteShellWord(node)}${to === undefined ? '' : ` --to ${to}`}`))]
}
