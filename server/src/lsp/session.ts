/**
 * The state of the language server between messages: the files, the workspaces built from them, and the last
 * published diagnostics.
 *
 * Everything else is a function of a snapshot. The files under the client's folders form one workspace, and a file
 * outside them is a workspace of its own.
 */

import type { Diagnostic } from 'vscode-languageserver'
import type { FoldedChanges } from '../core/change-review/fold-changes.ts'
import { unique } from '../core/collections/lists.ts'
import type { Task } from '../core/control-flow/task.ts'
import { pluralize } from '../core/format/text-format.ts'
import { listNamedPaths } from '../core/syntax/named-files.ts'
import { listReferencedPaths } from '../core/workspace/project-config-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { applyChanges, buildLastGoodAnalysis, getAnalysis, getLastGoodAnalysis } from './analysis.ts'
import { type ClientSettingsByFolder, defaultEditorSettings } from './client-settings.ts'
import { computeDebounceDelay } from './debounce-delay.ts'
import { addChanges, groupDiagnosticsByUri, listProblems, toDiagnostics } from './diagnostics.ts'
import { createDiagnosticsPublisher } from './diagnostics-publisher.ts'
import { beginFirstPass, endFirstPass, publishEarlyFindings, updateFirstPass } from './first-pass.ts'
import type { LanguageServerHost } from './host.ts'
import { isLargeWorkspace } from './late-analysis.ts'
import { syncLooseFile, viewDocument } from './loose-files.ts'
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
import { toShownDiagnostics } from './stale-files.ts'
import { type Analysis, createSyncedWorkspace } from './synced-workspace.ts'
import { inTimeSlices } from './time-slices.ts'
import { holdBack, recordKeystroke } from './typing.ts'
import { canonicalizeUri, createWorkspaceRoots, pathToUri, uriToPath } from './uri-paths.ts'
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
  session.cancelIncrementalCheck ??= session.host.schedule(0, () => {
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

export function setChanges(session: LanguageServerSession, changes: FoldedChanges | undefined): void {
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
 * Runs a full pass and publishes its diagnostics. Messages are processed between its steps, and an edit restarts the
 * pass.
 */
function runFullPass(session: LanguageServerSession): void {
  if (session.stopped || session.pendingReads > 0 || session.firstPass?.stage === 'starting') return
  // This pass replaces any pending one.
  session.cancelPass?.()
  session.isPassRunning = true

  const task = inTimeSlices(checkAndPublish(session), session.host)
  const runNextStep = () => {
    session.cancelPass = undefined
    try {
      if (!task.next().done) {
        session.cancelPass = session.host.schedule(0, runNextStep)
        return
      }
    } catch (error) {
      session.output.onError('checking the workspace', error)
      // The waiting requests then try for themselves.
      session.largeAnalysis = undefined
      endFirstPass(session)
    }
    session.isPassRunning = false
    session.output.onPassAdvanced()
  }
  runNextStep()
}

function* checkAndPublish(session: LanguageServerSession): Task<void> {
  if (session.firstPass?.stage === 'reading') updateFirstPass(session, { progress: 'finding the nodes' })
  yield* buildLastGoodAnalysis(session)
  // A read that has started meanwhile is followed by another pass.
  if (session.pendingReads > 0) return

  const analysis = getAnalysis(session)
  if (loadReferencedFiles(session, getLastGoodAnalysis(session).snapshot)) return

  session.builtFiles = analysis.files
  session.output.onPassAdvanced()
  const { length } = analysis.snapshot.nodes
  updateFirstPass(session, {
    stage: 'checking',
    progress: `checking ${length > 0 ? pluralize(length, 'node') : 'files'}`,
  })
  yield* checkAnalysis(session, analysis)

  yield 'publishing the diagnostics'
  publishAll(session, analysis)
  endFirstPass(session)
}

function* checkAnalysis({ main }: LanguageServerSession, { snapshot, files, staleFiles }: Analysis): Task<void> {
  // The syntax errors of stale files are among the findings of the current texts.
  if (snapshot === files || staleFiles.size > 0) yield* main.workspace.check()
  yield* snapshot.check()
}

/** Returns the diagnostics of every file that has any, by URI. */
export function getAllDiagnostics(session: LanguageServerSession): ReadonlyMap<string, readonly Diagnostic[]> {
  return collectDiagnostics(session, getAnalysis(session))
}

function collectDiagnostics(session: LanguageServerSession, analysis: Analysis) {
  const views = [...session.loose.values()].map(({ uri }) => viewDocument(session, uri))
  return new Map([
    ...listDiagnostics(session, analysis),
    ...views.flatMap(view => listDiagnostics(view, getAnalysis(view))),
  ])
}

function listDiagnostics(session: LanguageServerSession, analysis: Analysis) {
  const { main, options, publisher } = session
  const resolvers = { toUri: main.toUri, getDocsUrl: options.getDocsUrl }
  const problems = listProblems(analysis.snapshot.findings).map(finding => addChanges(session, finding))
  const byUri = groupDiagnosticsByUri(problems, main.toUri, options.getDocsUrl)
  const uris = new Set([...byUri.keys(), ...[...analysis.staleFiles.keys()].flatMap(path => main.toUri(path) ?? [])])
  const listShown = (uri: string) =>
    holdBack(session, uri, toShownDiagnostics(analysis, uri, byUri.get(uri) ?? [], resolvers), publisher.getShown(uri))
  return [...uris].map(uri => [uri, listShown(uri)] as const)
}

function publishAll(session: LanguageServerSession, analysis: Analysis): void {
  const { output, publisher } = session
  const { snapshot, files } = analysis
  session.nodeCount = snapshot.nodes.length
  session.showsOnlyFiles = snapshot === files
  session.published = analysis
  session.largeAnalysis = isLargeWorkspace(snapshot) ? analysis : undefined
  publisher.update(collectDiagnostics(session, analysis))
  for (const rule of snapshot.failedRules) output.onError(`the ${rule}`, undefined)
  output.onRefreshed(analysis)
}

/**
 * Starts reading the files that foretell.yaml or a deployment file newly references, and returns whether there are any.
 * The pass restarts once they are read.
 */
function loadReferencedFiles(session: LanguageServerSession, snapshot: Snapshot): boolean {
  const { referencedPaths, roots, folderGeneration } = session
  const requiredPaths = snapshot.configs.all.flatMap(listReferencedPaths)
  const namedPaths = [...snapshot.parsed.values()]
    .flatMap(({ file }) => listNamedPaths(file))
    .filter(path => !path.startsWith('../') && (referencedPaths.has(path) || !session.main.files.disk.has(path)))
  session.optionalPaths = new Set(namedPaths.filter(path => !requiredPaths.includes(path)))
  const paths = unique([...requiredPaths, ...namedPaths])
  const newPaths = paths.filter(path => !referencedPaths.has(path))
  session.referencedPaths = new Set(paths)
  if (newPaths.length === 0) return false
  const uris = newPaths.flatMap(path => pathToUri(roots, path) ?? [])
  void trackRead(session, () => readFiles(session, uris, folderGeneration)).then(() => runFullPass(session))
  return true
}

/** Debounces the full pass. */
function scheduleFullPass(
  session: LanguageServerSession,
  delay = computeDebounceDelay(session.options.debounce, session.nodeCount),
): void {
  session.published = undefined
  session.isPassRunning = false
  session.cancelPass?.()
  session.cancelPass = session.host.schedule(delay, () => {
    session.cancelPass = undefined
    runFullPass(session)
  })
}

/** Starts the full pass without its delay, because a request waits for it. */
export function hurryFullPass(session: LanguageServerSession): void {
  if (!session.isPassRunning) scheduleFullPass(session, 0)
}

async function trackRead(session: LanguageServerSession, work: () => Promise<void>): Promise<void> {
  session.pendingReads++
  session.published = undefined
  try {
    await work()
  } catch (error) {
    session.output.onError('reading files', error)
  } finally {
    session.pendingReads--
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
