/** The options with which a front end configures a workspace. */

import type { Release } from '../catalog/release.ts'
import type { SourceFile } from '../source/source-file.ts'

export interface WorkspaceOptions {
  /** From `--cassandra` or the editor's command; stands over everything. */
  readonly statedRelease?: Release
  /** Instead of it for paths that begin so: an editor has settings for each folder. */
  readonly statedReleases?: ReadonlyMap<string, Release | undefined>
  /** From `--config`; stands in for the foretell.yaml of the workspace. */
  readonly foretellFile?: SourceFile
  /** Each file judged as if it were alone in an empty folder. */
  readonly isolated?: boolean
  /** `YYYY-MM-DD`, given by the host: suppressions expire by it. */
  readonly today?: string
  /** Paths that count although foretell.yaml excludes them: files named one by one. */
  readonly neverExcluded?: ReadonlySet<string>
}
