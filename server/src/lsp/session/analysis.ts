/**
 * What the editor shows of the workspace folders. It differs from the files in two ways: an open document that does not
 * parse keeps its last good text, and pasted output counts as a file.
 */

import { runToCompletion, type Task } from '../../core/control-flow/task.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import { detectFileKindByName, isCassandraYamlByContent } from '../../core/syntax/file-kind.ts'
import type { LastGoodAnalysis } from '../../core/workspace/editing/last-good-files.ts'
import { placePastedOutput } from '../../core/workspace/saved-output/pasted-output.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { getFileState, wasInFiles } from '../files/file-state.ts'
import { toWorkspaceVersionOptions } from '../protocol/client-settings.ts'
import { pathToUri } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from './session-state.ts'
import type { SyncedWorkspace } from './synced-workspace.ts'
import { type Analysis, syncWorkspace } from './synced-workspace.ts'

export function getAnalysis(session: LanguageServerSession): Analysis {
  const { snapshot, staleFiles } = getLastGoodAnalysis(session)
  const pasted = session.paste && placePastedOutput(snapshot, session.paste.text)
  const files = session.main.workspace.snapshot()
  return { files, snapshot: pasted?.snapshot ?? snapshot, staleFiles, pastePath: pasted?.path }
}

/** Returns the analysis without the pasted output. */
export function getLastGoodAnalysis(session: LanguageServerSession): LastGoodAnalysis {
  return runToCompletion(buildLastGoodAnalysis(session))
}

/** Does the same in steps. The result includes the edits that arrive between them. */
export function* buildLastGoodAnalysis(session: LanguageServerSession): Task<LastGoodAnalysis> {
  const { workspace, files } = session.main
  for (;;) {
    applyChanges(session)
    const analysis = yield* workspace.keepLastGood(path => files.documents.has(path))
    if (files.dirtyPaths.size === 0) return analysis
  }
}

/** Returns the snapshot of the workspace folders with their current texts, whether they parse or not. */
export function getFilesSnapshot(session: LanguageServerSession): Snapshot {
  applyChanges(session)
  return session.main.workspace.snapshot()
}

/** Checks whether no file has changed since a snapshot of the files was taken. It builds no other. */
export function isCurrent(session: LanguageServerSession, files: Snapshot): boolean {
  applyChanges(session)
  return session.main.workspace.isCurrent(files)
}

const listOpenYamlPaths = ({ files }: SyncedWorkspace): readonly string[] =>
  [...files.documents].flatMap(([path, text]) =>
    detectFileKindByName(path) === undefined && isCassandraYamlByContent({ path, text }) ? path : [],
  )

const isAfterPaste = ({ paste, main }: LanguageServerSession, path: string): boolean =>
  paste !== undefined && paste.earlier.get(path) !== main.files.synced.get(path)

/** Applies the pending changes to the workspaces. */
export function applyChanges(session: LanguageServerSession): void {
  const today = session.host.today()
  // Suppressions expire at midnight, with or without an edit.
  if (today !== session.lastCheckDate) session.areOptionsStale = true
  session.lastCheckDate = today
  const openPaths = listOpenYamlPaths(session.main)
  if (openPaths.join('\n') !== session.openYamlPaths.join('\n')) session.areOptionsStale = true
  session.openYamlPaths = openPaths
  const askHost = (uri: string | undefined) => uri !== undefined && session.host.isOutsideGit?.(uri) === true
  const isOutsideGit = (path: string) => askHost(pathToUri(session.roots, path))
  const options = session.areOptionsStale
    ? {
        today,
        isOutsideGit,
        wasInFiles: (paths: readonly string[], text: string) => wasInFiles(session, paths, text),
        getFileState: (file: SourceFile) => getFileState(session, file),
        isAfterPaste: (path: string) => isAfterPaste(session, path),
        openPaths,
        undeployed: session.undeployed,
        separateFolders: session.furtherCheckouts,
        ...toWorkspaceVersionOptions(session),
      }
    : undefined
  session.areOptionsStale = false
  syncWorkspace(session.main, options)
  if (options) session.base?.workspace.apply({ options })
  for (const file of session.loose.values()) {
    const own = {
      today,
      openPaths: [file.path],
      ...toWorkspaceVersionOptions({ ...session, roots: [] }),
      isOutsideGit: () => askHost(file.uri),
    }
    const key = JSON.stringify(own)
    syncWorkspace(file, key === file.optionsKey ? undefined : own)
    file.optionsKey = key
  }
}
