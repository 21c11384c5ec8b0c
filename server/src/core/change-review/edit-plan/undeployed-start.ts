/** Keeps a named procedure from starting at an edit that no cluster has seen, as a plan from RF 5 to 3 after a typo. */

import { followCluster } from '../../changes/match-clusters.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Plan } from '../../plans/plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { createEdit, listDifferences } from '../steps/differences.ts'
import { alignBase } from './align-edit.ts'
import { formatEdits } from './edit-names.ts'
import type { Revision } from './resume-plan.ts'

/** `plan` starts at the `edited` files. Says why not to follow it, if it takes back or continues their edit. */
export function describeUndeployedStart(plan: Plan, base: Revision, edited: Snapshot): string | undefined {
  const aligned = alignBase(base.snapshot, edited)
  const edit = createEdit(aligned, edited, followCluster(plan.start.cluster, plan.start.snapshot, aligned))
  const end = plan.steps.at(-1)?.after.snapshot
  const typed = edit.differences.filter(({ change }) => change.action.kind !== 'none')
  if (!end || typed.length === 0) return undefined

  const listIds = (from: Snapshot) => new Set(listDifferences(from, end, edit).map(({ id }) => id))
  const [changed, lasting] = [listIds(edited), listIds(edit.base)]
  const touched = typed.filter(
    ({ id, change: { action } }) =>
      changed.has(id) && (!lasting.has(id) || (action.kind === 'procedure' && action.name === plan.name)),
  )
  if (touched.length === 0) return undefined

  return joinSentences(
    `This plan would start from your edit of ${formatEdits(touched)}, which ${base.name} does not have.`,
    'If that edit is not deployed, only correct it in the files. If it is, commit it first.',
  )
}
