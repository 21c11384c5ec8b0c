/**
 * The state of the language server between messages: the files, the workspaces built from them, and the last
 * published diagnostics.
 *
 * Everything else is a function of a snapshot. The files under the client's folders form one workspace, and a file
 * outside them is a workspace of its own.
 */

import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { applyChanges, getAnalysis } from './analysis.ts'
import { type ClientSettingsByFolder, defaultEditorSettings } from './client-settings.ts'
import { addChanges, toDiagnostics } from './diagnostics.ts'
import { createDiagnosticsPublisher } from './diagnostics-publisher.ts'
import { beginFirstPass, endFirstPass, publishEarlyFindings } from './first-pass.ts'
import { collectDiagnostics, publishAll, runFullPass, scheduleFullPass, trackRead } from './full-pass.ts'
import type { LanguageServerHost } from './host.ts'
import { syncLooseFile } from './loose-files.ts'
import {
  type DiskChange,
  forgetChangedFiles,
  listChangedFiles,
  readFiles,
  readFolders,
  readTableUsers,
  shouldLoad,
} from './read-files.ts'
import type { LspSessionOutput } from './session-output.ts'
import type { LanguageServerSession, LspSessionOptions, OpenDocument } from './session-state.ts'
import { createSyncedWorkspace } from './synced-workspace.ts'
import { holdBack, recordKeystroke } from './typing.ts'
import { canonicalizeUri, createWorkspaceRoots, uriToPath } from './uri-paths.ts'
import { clearDiskFiles, closeDocument, listLinkUris, openDocument } from './workspace-files.ts'

export function createLanguageServerSession(
  host: LanguageServerHost,
  output: LspSessionOutput,
  options: LspSessionOptions,
): LanguageServerSession {
  const session: LanguageServerSession = {
    host,
    output,
    options,
    main: createSyncedWorkspace(createWorkspace({}, true), () => session.paste?.uri),
    loose: new Map(),
    publisher: createDiagnosticsPublisher((uri, diagnostics) => output.publish(uri, diagnostics)),
    documents: new Map(),
    roots: [],
    referencedPaths: new Set(),
    optionalPaths: new Set(),
    searchedTables: new Set(),
    settings: defaultEditorSettings,
    folderSettings: new Map(),
    areOptionsStale: true,
    openYamlPaths: [],
    lastCheckDate: '',
    pendingReads: 0,
    folderGeneration: 0,
    stopped: false,
    firstPass: undefined,
    base: undefined,
    paste: undefined,
    undeployed: undefined,
    showsOnlyFiles: true,
    changes: undefined,
    changeDiagnostics: new Map(),
    typing: undefined,
    shownLenses: new Map(),
    published: undefined,
    largeAnalysis: undefined,
    builtFiles: undefined,
    nodeCount: 0,
    isPassRunning: false,
    cancelPass: undefined,
    cancelIncrementalCheck: undefined,
  }
  return session
}

/** Sets the workspace folders, reads all files below them, and publishes diagnostics. */
export async function setWorkspaceFolders(
  session: LanguageServerSession,
  folders: readonly { readonly uri: string; readonly name: string }[],
): Promise<void> {
  const generation = ++session.folderGeneration
  beginFirstPass(session)
  await trackRead(session, async () => {
    const documents = [...session.documents.values()]
    for (const { uri, languageId } of documents) syncDocument(session, uri, undefined, languageId)
    clearDiskFiles(session.main.files)
    session.referencedPaths = new Set()
    session.searchedTables = new Set()
    session.base = undefined
    session.changes = undefined
    session.roots = createWorkspaceRoots(folders)
    session.areOptionsStale = true
    for (const { uri, text, languageId } of documents) syncDocument(session, uri, text, languageId)
    await readFolders(session, generation)
  })
  // The reads for earlier folders may be the last to finish.
  runFullPass(session)
}

export function setClientSettings(
  session: LanguageServerSession,
  { settings, folderSettings }: ClientSettingsByFolder,
): void {
  session.settings = settings
  session.folderSettings = folderSettings
  session.areOptionsStale = true
  scheduleFullPass(session)
}

/** In milliseconds. A typed character asks for completion, which should not wait for the check of its file. */
const completionHeadStart = 20

/** Records the text of a document that was opened or edited. */
export function handleDocumentChange(session: LanguageServerSession, { uri, text, languageId }: OpenDocument): void {
  const before = session.documents.get(canonicalizeUri(uri))?.text
  if (before !== undefined)
    recordKeystroke(
      session,
      { uri, before, text },
      { onLinePause: () => publishHeld(session), onPause: () => endTyping(session) },
    )
  else session.publisher.invalidate(uri)
  session.documents.set(canonicalizeUri(uri), { uri, text, languageId })
  syncDocument(session, uri, text, languageId)
  scheduleFullPass(session)
  // Let queued edits arrive first, so that a slow machine checks fewer edits instead of falling behind.
  const delay = session.largeAnalysis && session.typing?.lines ? completionHeadStart : 0
  session.cancelIncrementalCheck ??= session.host.schedule(delay, () => {
    session.cancelIncrementalCheck = undefined
    if (session.firstPass) void publishEarlyFindings(session)
    else publishIncrementally(session)
  })
}

/** Shows what was held back while the user typed. */
export function endTyping(session: LanguageServerSession): void {
  const { typing } = session
  typing?.cancelTimer()
  session.typing = undefined
  if (typing?.holdsBack || typing?.lines?.holdsBack) publishHeld(session)
}

function publishHeld(session: LanguageServerSession): void {
  if (session.published) publishAll(session, session.published)
  else if (!session.firstPass) publishIncrementally(session)
}

export function handleDocumentClose(session: LanguageServerSession, uri: string): void {
  session.shownLenses.delete(canonicalizeUri(uri))
  const document = session.documents.get(canonicalizeUri(uri))
  session.documents.delete(canonicalizeUri(uri))
  syncDocument(session, uri, undefined, document?.languageId ?? '')
  // After a rename that only changes case, the editor may open the new name before it closes the old one.
  for (const [key, other] of session.documents)
    if (key.toLowerCase() === canonicalizeUri(uri).toLowerCase())
      syncDocument(session, other.uri, other.text, other.languageId)
  scheduleFullPass(session)
}

/**
 * Checks whether a write to an existing file matters. Every file is watched, and a build or a growing log must not keep
 * restarting the analysis.
 */
export async function mayAffectAnalysis(session: LanguageServerSession, uri: string): Promise<boolean> {
  const { host, roots, main, referencedPaths } = session
  const path = uriToPath(roots, uri)
  if (path === undefined) return false
  if (main.files.disk.has(path) || referencedPaths.has(path) || listLinkUris(main.files, path).length > 0) return true
  return host.isRelevantPath(path) && (await listChangedFiles(session, uri)).length > 0
}

/** Handles files or folders that were created, deleted or changed on disk. */
export async function handleDiskChanges(session: LanguageServerSession, changes: readonly DiskChange[]): Promise<void> {
  const generation = session.folderGeneration
  await trackRead(session, async () => {
    const urisToRead: string[] = []
    for (const change of changes) for (const uri of await forgetChangedFiles(session, change)) urisToRead.push(uri)
    await readFiles(session, urisToRead, generation)
    await readTableUsers(session, generation)
  })
  scheduleFullPass(session)
}

/** Returns the snapshot that the editor shows. Its spans may be in the last good text of a file (see analysis.ts). */
export function getCurrentSnapshot(session: LanguageServerSession): Snapshot {
  return getAnalysis(session).snapshot
}

export function setPaste(session: LanguageServerSession, paste: LanguageServerSession['paste']): void {
  session.paste = paste
  scheduleFullPass(session)
}

export function setUndeployed(session: LanguageServerSession, undeployed: LanguageServerSession['undeployed']): void {
  session.undeployed = undeployed
  session.areOptionsStale = true
  scheduleFullPass(session)
}

export function setComparisonBase(session: LanguageServerSession, base: LanguageServerSession['base']): void {
  const hasMoved = (base?.commits ?? '') !== (session.base?.commits ?? '')
  session.base = base
  setChanges(session, undefined)
  // After a commit, output that was just saved is no longer the present.
  if (hasMoved && session.builtFiles?.clusters.some(({ observed }) => observed)) {
    session.areOptionsStale = true
    scheduleFullPass(session)
  }
  session.output.onBaseChanged()
}

export function setChanges(session: LanguageServerSession, changes: LanguageServerSession['changes']): void {
  const affectsDiagnostics = [session.changes, changes].some(other => other?.folded.size)
  session.changes = changes
  if (!affectsDiagnostics || !session.published) return
  session.publisher.update(collectDiagnostics(session, session.published))
  session.output.onFoldingChanged()
}

export function stopLspSession(session: LanguageServerSession): void {
  session.stopped = true
  session.cancelPass?.()
  session.cancelIncrementalCheck?.()
  session.typing?.cancelTimer()
  endFirstPass(session)
  session.output.onPassAdvanced()
}

/** Publishes the diagnostics of the edited files from an incremental check, long before the next full pass. */
function publishIncrementally(session: LanguageServerSession): void {
  if (session.stopped || session.pendingReads > 0 || !session.showsOnlyFiles) return
  const { main, options, output, publisher } = session
  try {
    applyChanges(session)
    for (const [path, findings] of main.workspace.checkEdits() ?? []) {
      const uri = main.toUri(path)
      if (uri === undefined) continue
      const shown = findings.map(finding => addChanges(session, finding))
      const diagnostics = toDiagnostics(shown, main.toUri, options.getDocsUrl)
      publisher.updateFile(uri, holdBack(session, uri, diagnostics, publisher.getShown(uri)))
    }
  } catch (error) {
    output.onError('checking an edit', error)
  }
}

/**
 * Adds an open document to the workspace that it belongs to under the current folders. Without a text, removes the
 * document.
 */
function syncDocument(session: LanguageServerSession, uri: string, text: string | undefined, languageId: string): void {
  const path = uriToPath(session.roots, uri)
  if (path === undefined) syncLooseFile(session, uri, text, languageId)
  else if (text === undefined) closeDocument(session.main.files, path)
  else if (shouldLoad(session, path)) openDocument(session.main.files, path, uri, text)
}
