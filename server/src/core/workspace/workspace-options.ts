/** The options with which a front end configures a workspace. */

import type { CassandraVersion } from '../catalog/release.ts'
import type { SourceFile } from '../source/source-file.ts'

export interface WorkspaceOptions {
  /** From `--cassandra` or the editor's command; stands over everything. */
  readonly versionOverride?: CassandraVersion
  /** Instead of it for paths that begin so: an editor has settings for each folder. */
  readonly folderVersionOverrides?: ReadonlyMap<string, CassandraVersion | undefined>
  /** From `--config`; stands in for the foretell.yaml of the workspace. */
  readonly configFile?: SourceFile
  /** Each file judged as if it were alone in an empty folder. */
  readonly isolated?: boolean
  /** `YYYY-MM-DD`, given by the host: suppressions expire by it. */
  readonly today?: string
  /** Paths that count although foretell.yaml excludes them: files named one by one. */
  readonly neverExcluded?: ReadonlySet<string>
}
