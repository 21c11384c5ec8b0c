/** What the search for causes gets from the check of a workspace. */

import type { EntityResolver } from '../../findings/entity-names.ts'
import type { RawFinding } from '../../findings/finding.ts'
import type { CheckResult } from '../checks/finalize-findings.ts'
import type { HarmContext } from '../fix-harms/assess-fixes.ts'
import type { Snapshot } from '../snapshot.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

export interface CauseContext {
  readonly snapshot: Snapshot
  readonly options: WorkspaceOptions
  readonly names: EntityResolver
  readonly rawFindings: readonly RawFinding[]
  readonly harms: HarmContext
  readonly wasReported: Snapshot['wasReported']
  /** Finalizes the findings, together with those of suspected causes. */
  finalize(lineFindings?: readonly RawFinding[]): CheckResult
}
