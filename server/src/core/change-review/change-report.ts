/**
 * What an edit does to running clusters: what differs and when it takes effect, findings that are new and mended,
 * losses that are survived no more or from now on, and data that has to move. What `foretell diff` prints in every
 * format.
 */

import type { Change } from '../changes/change.ts'
import { changesOf } from '../changes/list-changes.ts'
import { type MovedData, movedData } from '../changes/moved-data.ts'
import { type ResilienceChange, resilienceChanges } from '../changes/resilience-changes.ts'
import type { Finding } from '../findings/finding.ts'
import { type RecognisedProcedure, recogniseProcedures } from '../plans/recognise-procedures.ts'
import { effectOnRunningNode } from '../rules/effect-on-running-node.ts'
import { type MissingFact, projectCluster } from '../simulation/cluster-projection.ts'
import { writtenAt } from '../source/rendered-file.ts'
import { compareRevisions } from '../workspace/compare-revisions.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface ChangeReport {
  readonly changes: readonly Change[]
  readonly added: readonly Finding[]
  readonly fixed: readonly Finding[]
  readonly resilience: readonly ResilienceChange[]
  readonly moved: readonly MovedData[]
  /** What the edit is a step of. */
  readonly procedures: readonly RecognisedProcedure[]
  readonly unknown: readonly MissingFact[]
}

/** `today` is `YYYY-MM-DD`: suppressions expire by it. */
export function changeReport(before: Snapshot, after: Snapshot, today: string | undefined): ChangeReport {
  const { comparison, added, fixed } = compareRevisions(before, after, today)
  const { clusters } = comparison
  return {
    changes: changesOf(comparison).map(change => ({ ...change, at: writtenAt(change.at) })),
    added: added.map(finding => {
      const effect = effectOnRunningNode(finding)
      return effect === finding.effect ? finding : { ...finding, effect }
    }),
    fixed,
    resilience: clusters.flatMap(resilienceChanges),
    moved: clusters.flatMap(movedData),
    procedures: recogniseProcedures(before, after, comparison),
    unknown: clusters.flatMap(({ after: cluster }) => projectCluster(cluster).unknown),
  }
}
