/** Takes the promise of steps out of the lenses of an edit whose plan has none. */

import { memoizeWithKey } from '../../core/cache/memoize.ts'
import type { ChangeLens } from '../../core/change-review/change-lenses.ts'
import type { ChangeReport } from '../../core/change-review/change-report.ts'
import { planEdit } from '../../core/change-review/edit-plan/plan-edit.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'

interface ComparedFiles {
  readonly base: Snapshot
  readonly edited: Snapshot
  readonly today: string
  /** A syntax error keeps the editor from planning at all. */
  readonly isStale: boolean
}

/** The plan of a procedure simulates each step, which takes too long for a lens in a larger workspace. */
const maxNodesForProcedures = 24

export function followPlans(
  lenses: readonly ChangeLens[],
  { added, review }: ChangeReport,
  files: ComparedFiles,
): readonly ChangeLens[] {
  const kinds = review.byCluster.flatMap(({ changes }) => changes.map(({ action }) => action.kind))
  const mayLackSteps =
    added.some(({ severity }) => severity === 'error') ||
    kinds.includes('manual') ||
    (kinds.includes('procedure') && files.edited.nodes.length <= maxNodesForProcedures)

  return lenses.map(lens => {
    if (!lens.plan) return lens
    if (files.isStale) return { ...lens, title: 'No steps until the syntax error is fixed: show where…' }
    return mayLackSteps && !hasSteps(files, lens.plan.cluster) ? { ...lens, title: 'No steps: show why…' } : lens
  })
}

const hasSteps = memoizeWithKey(
  ({ base, edited, today }: ComparedFiles, cluster: string | undefined): boolean => {
    const answer = planEdit(base, edited, { cluster, today, surface: 'editor' })
    return answer.ok && answer.value.plans.some(({ steps }) => steps.length > 0)
  },
  ({ base, edited, today }, cluster) => [base, edited, today, cluster],
)
