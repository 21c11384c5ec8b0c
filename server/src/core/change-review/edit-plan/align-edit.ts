/**
 * Decides which saved output the plan of an edit reads. That is the newest, unless it was saved in the middle of the
 * plan: then it would hide the steps that have begun, and with them a repair that may not have run.
 */

import { followCluster } from '../../changes/match-clusters.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findRecoveryStep, type Plan } from '../../plans/plan.ts'
import { copyLineEnds, copySavedOutput } from '../../workspace/revisions/align-revisions.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** Neither new line ends nor newly saved output are an edit. */
export const alignBase = (base: Snapshot, edited: Snapshot): Snapshot =>
  copySavedOutput(edited, copyLineEnds(edited, base))

const differsFromOutput = ({ differences = [] }: Cluster): boolean =>
  differences.some(({ kind }) => kind !== 'absent-keyspace')

/** Calls `generate` with both revisions, which then have the same output. */
export function withAlignedOutput<T>(
  given: Snapshot,
  edited: Snapshot,
  generate: (base: Snapshot, edited: Snapshot) => T,
  getPlan: (result: T) => Plan | undefined,
): T {
  const original = copyLineEnds(edited, given)
  const base = copySavedOutput(edited, original)

  if (base !== original && base.clusters.some(differsFromOutput)) {
    const result = generate(original, copySavedOutput(original, edited))
    const plan = getPlan(result)
    if (plan && showsStepOf(plan, edited)) return result
  }
  return generate(base, edited)
}

/** A node that is down must block the plan, so only the newest output will do then. */
function showsStepOf(plan: Plan, edited: Snapshot): boolean {
  const deadNodes = findRecoveryStep(plan)?.deadNodes ?? []

  return plan.steps.some(({ after }) => {
    const cluster = followCluster(after.cluster, after.snapshot, copySavedOutput(edited, after.snapshot))
    const isSettled = cluster?.nodes.every(
      ({ name, observed }) => observed?.state !== 'down' || deadNodes.includes(name),
    )
    return cluster?.observed !== undefined && isSettled === true && !differsFromOutput(cluster)
  })
}
