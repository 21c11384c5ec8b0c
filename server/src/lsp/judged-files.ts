/** Files, and the workspace that judges them: it is told of their changes when somebody wants an answer. */
import type { Workspace } from '../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import type { UriResolver } from './to-lsp.ts'
import { createWorkspaceFiles, takeChange, type WorkspaceFiles } from './workspace-files.ts'

export interface SyncedWorkspace {
  readonly files: WorkspaceFiles
  readonly workspace: Workspace
  readonly toUri: UriResolver
}

export function createSyncedWorkspace(workspace: Workspace): SyncedWorkspace {
  const files = createWorkspaceFiles()
  return { files, workspace, toUri: path => files.uris.get(path) }
}

export function syncWorkspace({ files, workspace }: SyncedWorkspace, options: WorkspaceOptions | undefined): void {
  const change = takeChange(files)
  if (change || options) workspace.apply({ ...change, ...(options ? { options } : {}) })
}
