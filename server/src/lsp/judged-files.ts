/** Files, and the workspace that judges them: it is told of their changes when somebody wants an answer. */
import type { Workspace } from '../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import type { UriOf } from './to-lsp.ts'
import { noFiles, takeChange, type WorkspaceFiles } from './workspace-files.ts'

export interface JudgedFiles {
  readonly files: WorkspaceFiles
  readonly workspace: Workspace
  readonly uriOf: UriOf
}

export function judgedBy(workspace: Workspace): JudgedFiles {
  const files = noFiles()
  return { files, workspace, uriOf: path => files.addresses.get(path) }
}

export function applyTo({ files, workspace }: JudgedFiles, options: WorkspaceOptions | undefined): void {
  const change = takeChange(files)
  if (change || options) workspace.apply({ ...change, ...(options ? { options } : {}) })
}
