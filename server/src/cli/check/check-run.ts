/** The state that the steps of `foretell check` share once the files are read. */

import type { Mending } from '../../core/workspace/mending/mend-cluster.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { CliHost } from '../host.ts'
import type { LoadedWorkspace } from '../input/load-workspace.ts'
import type { CheckRequest } from './check-request.ts'

/** A check request with its loaded workspace, which is all that the later steps need. */
export interface CheckRun {
  readonly request: CheckRequest
  readonly workspace: LoadedWorkspace
  /** The snapshot after fixes were applied. */
  readonly snapshot: Snapshot
  /** The number of fixes that were applied. */
  readonly fixCount: number
  /** What `--not-deployed` changed and left. */
  readonly mending?: Mending | undefined
  readonly host: CliHost
  formatPath(path: string): string
}
