/** Checks that the nodes that a step adds can join. */

import type { Finding } from '../../findings/finding.ts'
import { createPlanFileDrafts, writeProjectConfig } from '../edits/file-drafts.ts'
import type { PlanClusterState, PlanStepAction } from '../procedure.ts'
import { listJoiningNodes } from './step-actions.ts'

/**
 * Lists the findings that keep the new nodes of a step from joining. The files show these nodes like any others, so the
 * rules only warn about some future node until foretell.yaml says which nodes are new.
 */
export function listJoinBlockers(actions: readonly PlanStepAction[], state: PlanClusterState): readonly Finding[] {
  const names = listJoiningNodes(actions)
  const warnings = names.length === 0 ? [] : state.snapshot.findings.filter(({ effect }) => effect === 'breaks-later')
  if (warnings.length === 0) return []
  const drafts = createPlanFileDrafts(state)
  for (const name of names) writeProjectConfig(drafts, state, ['nodes', name, 'state'], 'new')
  const ids = new Set(warnings.map(({ id }) => id))
  return state.snapshot
    .withTexts(drafts.contents)
    .findings.filter(({ id, effect }) => effect === 'never-works' && ids.has(id))
}
