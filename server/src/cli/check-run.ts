/** The state that the steps of `foretell check` share once the files are read. */

import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { CheckRequest } from './check-request.ts'
import type { Host } from './host.ts'
import type { LoadedWorkspace } from './load-workspace.ts'

/** A request that has been read from the files: what every step after that needs. */
export interface CheckRun {
  readonly request: CheckRequest
  readonly workspace: LoadedWorkspace
  /** After fixes. */
  readonly snapshot: Snapshot
  /** Fixes that were applied. */
  readonly fixCount: number
  readonly host: Host
  formatPath(path: string): string
}
