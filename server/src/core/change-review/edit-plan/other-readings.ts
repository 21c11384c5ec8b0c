/** Some edits look the same for two procedures. The plan then says which one it assumes, and names the other. */

import { quoteShellWord } from '../../format/escape.ts'
import { renderOn, type Surface } from '../../format/text.ts'
import { getProcedure } from '../../plans/all-procedures.ts'
import type { CandidateProcedure } from '../../plans/requests/candidate-procedures.ts'

export function listConditions(
  { name, request: { node, to } }: CandidateProcedure,
  surface: Surface,
): readonly string[] {
  const describe = getProcedure(name).describeOtherReading
  if (!describe || node === undefined) return []
  return [renderOn(surface, describe(node, `--node ${quoteShellWord(node)}${to === undefined ? '' : ` --to ${to}`}`))]
}
