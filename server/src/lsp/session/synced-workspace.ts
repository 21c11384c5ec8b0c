/**
 * Pairs a set of files with the workspace that checks them. File changes are applied to the workspace lazily, when a
 * result is needed.
 */
import { baseName, pastedFileName } from '../../core/source/source-file.ts'
import type { LastGoodAnalysis } from '../../core/workspace/editing/last-good-files.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { Workspace } from '../../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../../core/workspace/workspace-options.ts'
import { createWorkspaceFiles, type LspWorkspaceFiles, takePendingFileChanges } from '../files/workspace-files.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'

export interface SyncedWorkspace {
  readonly files: LspWorkspaceFiles
  readonly workspace: Workspace
  readonly toUri: UriResolver
}

export interface LooseFile extends SyncedWorkspace {
  readonly uri: string
  readonly path: string
  /** Identifies the date and the version setting that the workspace has. */
  optionsKey: string
}

/** What the editor shows of a workspace. */
export interface Analysis extends LastGoodAnalysis {
  /** The files as they are now. Whatever edits them must start from this snapshot. */
  readonly files: Snapshot
  /** The path of the pasted output in `snapshot`. */
  readonly pastePath: string | undefined
}

export function createSyncedWorkspace(workspace: Workspace, getPasteUri: () => string | undefined): SyncedWorkspace {
  const files = createWorkspaceFiles()
  return { files, workspace, toUri: path => (baseName(path) === pastedFileName ? getPasteUri() : files.uris.get(path)) }
}

/** Applies the pending file changes, and the new options if there are any, to the workspace. */
export function syncWorkspace({ files, workspace }: SyncedWorkspace, options: WorkspaceOptions | undefined): void {
  const change = takePendingFileChanges(files)
  if (change || options) workspace.apply({ ...change, ...(options ? { options } : {}) })
}
