/**
 * The state of the language server between messages: the files, the workspaces built from them, and the last
 * published diagnostics.
 *
 * Everything else is a function of a snapshot. The files under the client's folders form one workspace, and a file
 * outside them is a workspace of its own.
 */

import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { createWorkspace } from '../../core/workspace/workspace.ts'
import { addChanges, toDiagnostics } from '../diagnostics/diagnostics.ts'
import { createDiagnosticsPublisher } from '../diagnostics/diagnostics-publisher.ts'
import { checkDocumentFile, compareWithDisk, lookAtFile } from '../files/follow-disk.ts'
import { isLeftOver, removeDocument, reviewDocuments, syncDocument } from '../files/open-documents.ts'
import { readFolders } from '../files/read-files.ts'
import { clearDiskFiles } from '../files/workspace-files.ts'
import type { LanguageServerHost } from '../host.ts'
import { beginFirstPass, endFirstPass, publishEarlyFindings } from '../passes/first-pass.ts'
import { collectDiagnostics, publishAll, runFullPass, scheduleFullPass, trackRead } from '../passes/full-pass.ts'
import { holdBack, recordKeystroke } from '../passes/typing.ts'
import { type ClientSettingsByFolder, defaultEditorSettings } from '../protocol/client-settings.ts'
import { canonicalizeUri, createWorkspaceRoots } from '../protocol/uri-paths.ts'
import { applyChanges, getAnalysis } from './analysis.ts'
import { groupFurtherCheckouts } from './checkouts.ts'
import type { LspSessionOutput } from './session-output.ts'
import type { LanguageServerSession, LspSessionOptions, OpenDocument, SentDocument } from './session-state.ts'
import { createSyncedWorkspace } from './synced-workspace.ts'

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
    follower: { work: Promise.resolve(), nextComparison: undefined, cancelTimer: undefined, lastCost: 0, cheapFrom: 0 },
    roots: [],
    furtherCheckouts: [],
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
    choices: undefined,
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
  const load = trackRead(session, async () => {
    const documents = [...session.documents.values()]
    for (const document of documents) removeDocument(session, document)
    clearDiskFiles(session.main.files)
    session.host.disk?.forget()
    session.referencedPaths = new Set()
    session.searchedTables = new Set()
    session.base = undefined
    session.changes = undefined
    session.choices = undefined
    session.roots = createWorkspaceRoots(folders)
    session.furtherCheckouts = groupFurtherCheckouts(session.host, session.roots)
    session.areOptionsStale = true

    for (const document of documents) syncDocument(session, document)
    await readFolders(session, generation)
    if (generation === session.folderGeneration) await reviewDocuments(session, () => true)
  })

  // Changes on disk are read after the load, which could otherwise overwrite them.
  session.follower.work = session.follower.work.then(() => load)
  await load
  void compareWithDisk(session)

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
export function handleDocumentChange(session: LanguageServerSession, sent: SentDocument): void {
  const { uri, text } = sent
  const known = session.documents.get(canonicalizeUri(uri))
  const before = known?.text
  if (before !== undefined)
    recordKeystroke(
      session,
      { uri, before, text },
      { onLinePause: () => publishHeld(session), onPause: () => endTyping(session) },
    )
  else session.publisher.invalidate(uri)

  const document = Object.assign(known ?? {}, sent)
  session.documents.set(canonicalizeUri(uri), document)
  syncDocument(session, document)
  scheduleFullPass(session)
  if (!known) checkDocumentFile(session, uri)

  // Let queued edits arrive first, so that a slow machine checks fewer edits instead of falling behind.
  const delay = session.largeAnalysis && session.typing?.lines ? completionHeadStart : 0
  session.cancelIncrementalCheck ??= session.host.schedule(delay, () => {
    session.cancelIncrementalCheck = undefined
    if (session.firstPass) void publishEarlyFindings(session)
    else publishIncrementally(session)
  })
}

export function handleDocumentSave(session: LanguageServerSession, uri: string): void {
  const document = session.documents.get(canonicalizeUri(uri))
  if (document) reviseDocument(session, document, { savedText: document.text, lacksFile: false })
  endTyping(session)
  lookAtFile(session, uri)
  checkDocumentFile(session, uri)
}

/** Records what the client says about the unsaved edits of a document. */
export function setDocumentDirty(session: LanguageServerSession, uri: string, isDirty: boolean): void {
  const document = session.documents.get(canonicalizeUri(uri))
  if (!document) return
  const isNews = isDirty !== (document.isDirty ?? false)
  reviseDocument(session, document, { isDirty })

  // The status and the pages of plans say whether the disk has what they describe.
  if (isNews && session.published) session.output.onRefreshed(session.published)
}

function reviseDocument(session: LanguageServerSession, document: OpenDocument, change: Partial<OpenDocument>): void {
  const wasLeftOver = isLeftOver(document)
  Object.assign(document, change)
  if (isLeftOver(document) === wasLeftOver) return
  syncDocument(session, document)
  scheduleFullPass(session)
}

/** Shows what was held back while the user typed. */
function endTyping(session: LanguageServerSession): void {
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
  if (document) removeDocument(session, document)

  // After a rename that only changes case, the editor may open the new name before it closes the old one.
  for (const [key, other] of session.documents)
    if (key.toLowerCase() === canonicalizeUri(uri).toLowerCase()) syncDocument(session, other)
  scheduleFullPass(session)
  lookAtFile(session, uri)
}

/** Returns the snapshot that the editor shows. Its spans may be in the last good text of a file (see analysis.ts). */
export function getCurrentSnapshot(session: LanguageServerSession): Snapshot {
  return getAnalysis(session).snapshot
}

export function setPaste(session: LanguageServerSession, paste: LanguageServerSession['paste']): void {
  session.paste = paste
  session.areOptionsStale = true
  scheduleFullPass(session)
}

export function setUndeployed(session: LanguageServerSession, undeployed: LanguageServerSession['undeployed']): void {
  session.undeployed = undeployed
  session.areOptionsStale = true
  scheduleFullPass(session)
}

export function setComparisonBase(session: LanguageServerSession, base: LanguageServerSession['base']): void {
  const hasMoved = (base?.commits ?? '') !== (session.base?.commits ?? '')
  const hasNewChoices = base !== session.base && session.published?.snapshot.findings.some(({ choice }) => choice)
  session.base = base
  setChanges(session, undefined, hasNewChoices)
  // After a commit, output that was just saved is no longer the present.
  if (hasMoved && session.builtFiles?.clusters.some(({ observed }) => observed)) {
    session.areOptionsStale = true
    scheduleFullPass(session)
  }
  session.output.onBaseChanged()
}

export function setChanges(
  session: LanguageServerSession,
  changes: LanguageServerSession['changes'],
  hasNewChoices = false,
): void {
  const affectsDiagnostics = hasNewChoices || [session.changes, changes].some(other => other?.folded.size)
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
  session.follower.cancelTimer?.()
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
