/** Workspaces for earlier revisions of the folders, which share their unchanged files with the current one. */

import { withLineEndsOf } from '../../core/source/line-ends.ts'
import { hasSameContents, type SourceFile } from '../../core/source/source-file.ts'
import type { WorkspaceOptions } from '../../core/workspace/workspace-options.ts'
import { getFileState } from '../files/file-state.ts'
import type { RevisionFiles } from '../host.ts'
import { toWorkspaceVersionOptions } from '../protocol/client-settings.ts'
import { uriToPath } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from './session-state.ts'

export const getRevisionOptions = (session: LanguageServerSession): WorkspaceOptions => ({
  today: session.host.today(),
  undeployed: session.undeployed,
  separateFolders: session.furtherCheckouts,
  getFileState: (file: SourceFile) => getFileState(session, file),
  ...toWorkspaceVersionOptions(session),
})

export const toSourceFiles = ({ roots }: LanguageServerSession, files: RevisionFiles): readonly SourceFile[] =>
  files.flatMap(({ uri, ...text }) => {
    const path = uriToPath(roots, uri)
    return path === undefined ? [] : { path, ...text }
  })

/** What is known about an unchanged file then serves both revisions, and comparing it takes no time. */
export function reuseFile({ main }: LanguageServerSession, file: SourceFile): SourceFile {
  const current = main.files.synced.get(file.path)
  const aligned = withLineEndsOf(file, current)
  return current && hasSameContents(current, aligned) ? current : aligned
}
