/** Checks that the nodes that a step starts or restarts will come up, whatever the plan itself changes. */

import { groupBy } from '../collections/group-by.ts'
import type { Finding } from '../findings/finding.ts'
import type { StartupFinding } from '../findings/startup-findings.ts'
import { listRestartErrors } from '../reports/restart-errors.ts'
import { createPlanFileDrafts, writeProjectConfig } from './file-drafts.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from './procedure.ts'
import { listJoiningNodes, listRestartedNodes } from './step-actions.ts'

const maxListedErrors = 3

/**
 * Lists the startup errors that the files had before the plan and still have, as unmet preconditions. A running node
 * may have started with an earlier version of its files, so such an error shows only at its next restart.
 */
export function checkNodesCanStart(
  actions: readonly PlanStepAction[],
  start: PlanClusterState,
  { snapshot, cluster }: PlanClusterState,
): readonly PlanPrecondition[] {
  const names = [...listRestartedNodes(actions), ...listJoiningNodes(actions)]
  if (names.length === 0) return []
  const getKey = ({ finding: { rule, headline } }: StartupFinding): string => `${rule} ${headline}`
  const old = new Set(start.snapshot.startupFindings.map(getKey))
  return [...groupBy(listRestartErrors(snapshot, cluster, names), getKey)]
    .flatMap(([key, [first]]) => (old.has(key) ? first!.finding : []))
    .slice(0, maxListedErrors)
    .map(({ message, span }) => ({
      description: `Fix ${span.file.path} before the ${listJoiningNodes(actions).length > 0 ? 'start' : 'restart'}. ${message}`,
      isMet: false,
    }))
}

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
