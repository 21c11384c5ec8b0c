/** The same loss before and after an edit: which cells of the matrix the edit changes. */
import { compareModels } from '../../changes/comparison.ts'
import { keyOf } from '../../survival/workload-fates.ts'
import type { Slices } from '../../text/in-slices.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type ClusterFailure, failureInSlices } from './failure-report.ts'

export interface NamedRevision {
  readonly name: string
  readonly snapshot: Snapshot
}

/** `failure`, which is of `now`, with the verdicts that the base has otherwise; `says` how to read them. */
export function* failureBesideBase(
  base: NamedRevision,
  now: Snapshot,
  failure: ClusterFailure,
  lose: readonly string[],
): Slices<{ readonly failure: ClusterFailure; readonly says: string }> {
  const changed = compareModels(base.snapshot, now).clusters.find(({ after }) => after.name === failure.cluster)
  if (!changed) return { failure, says: `${base.name} does not have this cluster: nothing is compared.` }
  const called = new Map(changed.nodes.map(({ before, after }) => [`node:${after.name}`, `node:${before.name}`]))
  const request = { cluster: changed.before.name, lose: lose.map(id => called.get(id) ?? id) }
  const before = (yield* failureInSlices(base.snapshot, request)).report?.clusters[0]
  if (!before) return { failure, says: `${base.name} does not have all that is lost here: nothing is compared.` }
  const verdicts = new Map(before.outcomes.map(outcome => [keyOf(outcome), outcome.verdict]))
  const outcomes = failure.outcomes.map(outcome => {
    const onBase = verdicts.get(keyOf(outcome))
    return onBase === undefined || onBase === outcome.verdict ? outcome : { ...outcome, onBase }
  })
  const says = outcomes.some(({ onBase }) => onBase)
    ? `Cells with an arrow: on ${base.name} → with the edits.`
    : `No request that ${base.name} has, too, gets another verdict with the edits.`
  return { failure: { ...failure, outcomes }, says }
}
