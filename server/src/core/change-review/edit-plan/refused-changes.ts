/** Brings the refusals of procedures into a review, which would otherwise call an edit without steps free of errors. */

import { describePlanError } from '../../plans/plan-error.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ReviewedChange } from '../change-actions.ts'
import { buildChangeReport, type ChangeReport } from '../change-report.ts'
import type { EditPlanOptions } from './edit-plan-options.ts'
import { planReport } from './plan-edit.ts'

/** Builds the change report, in which a change is manual if its procedure has no plan for it. */
export function reviewWithPlans(base: Snapshot, edited: Snapshot, options: EditPlanOptions): ChangeReport {
  const report = buildChangeReport(base, edited, options.today, options.facts)
  const { changes, added, review } = report
  if (changes.every(({ action }) => action.kind !== 'procedure') || added.some(({ severity }) => severity === 'error'))
    return report

  const answer = planReport(report, base, edited, options)
  const refused = answer.ok ? answer.value.refused : []
  const mark = (change: ReviewedChange): ReviewedChange => {
    const refusal = refused.find(
      ({ difference: { change: other, node } }) =>
        other.kind === change.kind &&
        other.key === change.key &&
        (!node || change.nodes.some(({ name }) => name === node.name)),
    )
    return refusal ? { ...change, action: { kind: 'manual', why: describePlanError(refusal.error, 'flags') } } : change
  }
  const byCluster = review.byCluster.map(part => ({ ...part, changes: part.changes.map(mark) }))
  return { ...report, changes: changes.map(mark), review: { ...review, byCluster } }
}
