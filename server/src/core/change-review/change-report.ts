/**
 * What an edit does to running clusters: what differs and when it takes effect, findings that are new and mended,
 * losses that are survived no more or from now on, and data that has to move. What `foretell diff` prints in every
 * format.
 */

import type { Change } from '../changes/change.ts'
import { listChanges } from '../changes/list-changes.ts'
import { computeMovedData, type MovedData } from '../changes/moved-data.ts'
import { listResilienceChanges, type ResilienceChange } from '../changes/resilience-changes.ts'
import type { Finding } from '../findings/finding.ts'
import { type RecognizedProcedure, recognizeProcedures } from '../plans/recognise-procedures.ts'
import { getEffectOnRunningNode } from '../rules/effect-on-running-node.ts'
import { type MissingFact, projectCluster } from '../simulation/cluster-projection.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import { compareRevisions } from '../workspace/compare-revisions.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface ChangeReport {
  readonly changes: readonly Change[]
  readonly added: readonly Finding[]
  readonly fixed: readonly Finding[]
  readonly resilience: readonly ResilienceChange[]
  readonly moved: readonly MovedData[]
  /** What the edit is a step of. */
  readonly procedures: readonly RecognizedProcedure[]
  readonly unknown: readonly MissingFact[]
}

/** `today` is `YYYY-MM-DD`: suppressions expire by it. */
export function buildChangeReport(before: Snapshot, after: Snapshot, today: string | undefined): ChangeReport {
  const { comparison, added, fixed } = compareRevisions(before, after, today)
  const { clusters } = comparison
  return {
    changes: listChanges(comparison).map(change => ({ ...change, span: resolveOrigin(change.span) })),
    added: added.map(finding => {
      const effect = getEffectOnRunningNode(finding)
      return effect === finding.effect ? finding : { ...finding, effect }
    }),
    fixed,
    resilience: clusters.flatMap(listResilienceChanges),
    moved: clusters.flatMap(computeMovedData),
    procedures: recognizeProcedures(before, after, comparison),
    unknown: clusters.flatMap(({ after: cluster }) => projectCluster(cluster).unknown),
  }
}
