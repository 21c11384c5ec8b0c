/**
 * Some steps of a procedure bring a warning that a later step ends, such as a leaving datacenter without a seed. Its
 * usual help would undo the step, so the review first says to go on.
 */

import { qualify } from '../../findings/advice.ts'
import type { Finding } from '../../findings/finding.ts'
import { reviseFinding } from '../../findings/revise-finding.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { RecognizedProcedure } from '../steps/recognize-procedures.ts'

export function markPassingFindings(
  added: readonly Finding[],
  procedures: readonly RecognizedProcedure[],
  after: Snapshot,
): readonly Finding[] {
  const followed = procedures.filter(({ isOutOfOrder }) => !isOutOfOrder)
  if (followed.length === 0) return added

  // The findings of the change rules are about this step itself.
  const standing = new Set(after.findings.map(({ id }) => id))
  return added.map(finding => {
    if (finding.severity !== 'warning' || !standing.has(finding.id)) return finding
    const procedure = followed.find(({ getEndState }) => getEndState()?.findings.every(({ id }) => id !== finding.id))
    if (!procedure) return finding

    const laterStep = `If you are following the ${procedure.name} plan, go on with it, because a later step ends this`
    return reviseFinding(finding, occurrence => qualify(occurrence, { laterStep }))
  })
}
