/** The quick fixes that take an edit back, from the last comparison. */

import type { QuickFix } from '../../core/editor/editor-types.ts'
import type { PlanAction } from '../../core/editor/remedy-actions.ts'
import { type FindingAtOccurrence, listFixes } from '../../core/findings/finding.ts'
import { shareLine } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import { getResultKey } from '../../core/workspace/causes/try-fix.ts'
import { isDrift } from '../../core/workspace/fix-harms/copied-errors.ts'
import { hasFileText } from '../../core/workspace/snapshot.ts'
import { listFindingsInRange } from '../diagnostics/diagnostics.ts'
import type { LspRequestContext } from '../session/session-state.ts'

/**
 * Finds the fix that gives a line its committed value back, if the line has a finding about drift or a new difference.
 * The list is empty if that may do harm.
 */
export function findWayBack(
  request: LspRequestContext,
  range: Span,
  findings: readonly FindingAtOccurrence[],
): readonly QuickFix[] | undefined {
  const wayBack = request
    .listWaysBack()
    .find(({ span, otherSpans }) => [span, ...otherSpans].some(each => shareLine(each, range)))
  if (!wayBack || !(wayBack.isNewDifference || findings.some(isDrift))) return undefined

  const finding = wayBack.getFinding()
  const fixes = (finding ? listFixes(finding, 'all') : []).filter(fix => !fix.caution && isCurrent(fix, request))
  return fixes.map(fix => ({ ...fix, span: wayBack.span, preferred: true, purpose: 'fix' }))
}

/** A fix of the comparison may reach into a file that was edited since. */
const isCurrent = ({ edits }: Pick<QuickFix, 'edits'>, { snapshot }: LspRequestContext): boolean =>
  edits.every(({ span }) => hasFileText(snapshot, span.file))

export const isAmong = (fix: QuickFix | PlanAction, others: readonly QuickFix[]): boolean =>
  'edits' in fix && others.some(other => haveSameResult(fix, other))

/** Lists the fixes of the comparison, without those that give the same files as one that is offered already. */
export function listReverts(
  request: LspRequestContext,
  range: Span,
  wayBack: readonly QuickFix[],
  offered: readonly QuickFix[],
): readonly QuickFix[] {
  const ofRules = listFindingsInRange(request.listChanges(), range).flatMap(finding =>
    listFixes(finding).map((fix): QuickFix => ({ ...fix, span: finding.span, preferred: false, purpose: 'fix' })),
  )
  const reverts = [...ofRules.filter(fix => isCurrent(fix, request)), ...wayBack]
  return reverts.filter((fix, index) => !isAmong(fix, [...offered, ...reverts.slice(0, index)]))
}

/** Only fixes that touch are applied, because a selection may have thousands. */
export function haveSameResult(a: QuickFix, b: QuickFix): boolean {
  const first = a.edits[0]?.span
  const touches = b.edits.some(({ span }) => first && span.start <= first.end && first.start <= span.end)
  return touches && getResultKey(a) === getResultKey(b)
}
