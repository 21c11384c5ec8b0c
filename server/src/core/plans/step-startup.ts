/** Checks that the nodes that a step restarts can start again, whatever the plan itself changes. */
import type { Finding } from '../findings/finding.ts'
import { getNodeFilePaths } from '../model/node/node.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from './procedure.ts'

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
  const names = new Set(actions.flatMap(action => (action.kind === 'restart' ? action.batches.flat() : [])))
  if (names.size === 0) return []
  const paths = new Set(cluster.nodes.flatMap(node => (names.has(node.name) ? [...getNodeFilePaths(node)] : [])))
  const oldIds = new Set(start.snapshot.findings.map(({ id }) => id))
  const preventsStart = ({ id, severity, effect, occurrences }: Finding) =>
    severity === 'error' &&
    effect === 'refuses' &&
    oldIds.has(id) &&
    occurrences.some(({ span }) => paths.has(span.file.path))
  return snapshot.findings
    .filter(preventsStart)
    .slice(0, maxListedErrors)
    .map(({ message, span }) => ({ description: `Fix ${span.file.path} before the restart. ${message}`, isMet: false }))
}
