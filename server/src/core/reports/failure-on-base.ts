/** The same loss before and after an edit: which cells of the matrix the edit changes. */
import { compareModels } from '../changes/comparison.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import { keyOf } from '../simulation/workload-fates.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type ClusterFailure, type FailureRequest, failureInSlices } from './failure-report.ts'

export interface NamedRevision {
  readonly name: string
  readonly snapshot: Snapshot
}

/** `failure`, which is of `now`, with the verdicts that the base has otherwise; `says` how to read them. */
export function* failureBesideBase(
  base: NamedRevision,
  now: Snapshot,
  failure: ClusterFailure,
  { lose, replication }: Pick<FailureRequest, 'lose' | 'replication'>,
): Slices<{ readonly failure: ClusterFailure; readonly says: string }> {
  const changed = compareModels(base.snapshot, now).clusters.find(({ after }) => after.name === failure.cluster)
  if (!changed) return { failure, says: `${base.name} does not have this cluster, so there is nothing to compare.` }
  const called = new Map(changed.nodes.map(({ before, after }) => [`node:${after.name}`, `node:${before.name}`]))
  const request = { cluster: changed.before.name, lose: lose.map(id => called.get(id) ?? id), replication }
  const result = yield* failureInSlices(base.snapshot, request)
  const before = result.ok ? result.value.report.clusters[0] : undefined
  if (!before)
    return { failure, says: `${base.name} does not have everything that is down here, so there is nothing to compare.` }
  const verdicts = new Map(before.outcomes.map(outcome => [keyOf(outcome), outcome.verdict]))
  const outcomes = failure.outcomes.map(outcome => {
    const onBase = verdicts.get(keyOf(outcome))
    return onBase === undefined || onBase === outcome.verdict ? outcome : { ...outcome, onBase }
  })
  const says = outcomes.some(({ onBase }) => onBase)
    ? `A cell with an arrow shows the result on ${base.name}, then the result with your changes.`
    : `Your changes do not alter any result, compared with ${base.name}.`
  return { failure: { ...failure, outcomes }, says }
}
