/**
 * What the server remembers between messages: the files, the two workspaces made of them, and what it last published.
 * Everything else is a function of a snapshot. Files under the client's folders are one workspace; a file outside is
 * judged alone.
 */

import type { Diagnostic } from 'vscode-languageserver'
import type { FindingAtOccurrence } from '../core/findings/finding.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { ParsedFile } from '../core/syntax/parsed-file.ts'
import { listReferencedPaths } from '../core/workspace/declared-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace, isUnrelatedCandidate, type Workspace } from '../core/workspace/workspace.ts'
import { type ClientSettings, defaultSettings, type SettingsByFolder, toVersionOptions } from './client-settings.ts'
import { groupDiagnosticsByUri, toDiagnostics } from './diagnostics.ts'
import type { FileText, ServerHost } from './host.ts'
import { createSyncedWorkspace, type SyncedWorkspace, syncWorkspace } from './judged-files.ts'
import { computeDebounceDelay } from './pass-delay.ts'
import { createDiagnosticsPublisher, type DiagnosticsPublisher } from './published.ts'
import type { UriResolver } from './to-lsp.ts'
import {
  canonicalizeUri,
  createRoots,
  findRootUri,
  pathToUri,
  toStandalonePath,
  uriToPath,
  type WorkspaceRoot,
} from './uri-paths.ts'
import { clearDiskFiles, closeDocument, openDocument, removeFolder, setDiskFile } from './workspace-files.ts'

/** The file that a request is about, in a snapshot of this moment. */
export interface RequestContext {
  readonly snapshot: Snapshot
  readonly parsed: ParsedFile
  readonly file: SourceFile
  readonly findings: readonly FindingAtOccurrence[]
  readonly toUri: UriResolver
}

export interface SessionOutput {
  publish(uri: string, diagnostics: readonly Diagnostic[]): void
  /** Called after every pass, published or not. */
  onRefreshed(snapshot: Snapshot): void
  /**
   * Files whose names promise nothing, but foretell.yaml names them: paths under the folders. Called when they change.
   */
  watch(paths: readonly string[]): void
  /** A pass or a read failed: name and place of the error, never a text of a file. */
  onError(label: string, error: unknown): void
}

export interface SessionOptions {
  /** From an edit to the pass over everything, in milliseconds: in a small workspace. */
  readonly debounce: number
  readonly getDocsUrl: (rule: string) => string
}

/** An open document, as the client opened it. */
interface OpenDocument {
  readonly uri: string
  readonly text: string
  readonly languageId: string
}

/** All that is remembered. Only the functions of this file change it. */
export interface Session extends SettingsByFolder {
  readonly host: ServerHost
  readonly output: SessionOutput
  readonly options: SessionOptions
  /** Under the client's folders: one workspace. */
  readonly main: SyncedWorkspace
  /** Outside of them: each file alone. */
  readonly standalone: SyncedWorkspace
  readonly publisher: DiagnosticsPublisher
  /** By the key of the address. */
  readonly documents: Map<string, OpenDocument>
  roots: readonly WorkspaceRoot[]
  /** Paths that foretell.yaml names, whatever their names promise. */
  referencedPaths: ReadonlySet<string>
  settings: ClientSettings
  folderSettings: ReadonlyMap<string, ClientSettings>
  /** The workspaces have not been given the settings, or the date, of now. */
  areOptionsStale: boolean
  /** The date that was judged by; empty before the first time. */
  lastCheckDate: string
  /** Reads that are under way: nothing is published before all have ended. */
  pendingReads: number
  /** Goes up with every change of folders, so that a read for the folders before is given up. */
  folderGeneration: number
  stopped: boolean
  /** The revision that the folders are compared with. */
  base: { readonly name: string; readonly workspace: Workspace } | undefined
  /** Nodes at the last pass. */
  nodeCount: number
  /** Calls off what is waiting: the pass, and what an edit changes at once. */
  cancelPass: (() => void) | undefined
  cancelIncrementalCheck: (() => void) | undefined
}

export function createSession(host: ServerHost, output: SessionOutput, options: SessionOptions): Session {
  return {
    host,
    output,
    options,
    main: createSyncedWorkspace(createWorkspace({}, true)),
    standalone: createSyncedWorkspace(createWorkspace({ isolated: true })),
    publisher: createDiagnosticsPublisher((uri, diagnostics) => output.publish(uri, diagnostics)),
    documents: new Map(),
    roots: [],
    referencedPaths: new Set(),
    settings: defaultSettings,
    folderSettings: new Map(),
    areOptionsStale: true,
    lastCheckDate: '',
    pendingReads: 0,
    folderGeneration: 0,
    stopped: false,
    base: undefined,
    nodeCount: 0,
    cancelPass: undefined,
    cancelIncrementalCheck: undefined,
  }
}

/** Reads everything below the folders, then publishes. */
export async function setFolders(
  session: Session,
  folders: readonly { readonly uri: string; readonly name: string }[],
): Promise<void> {
  const generation = ++session.folderGeneration
  await trackRead(session, async () => {
    const documents = [...session.documents.values()]
    for (const { uri, languageId } of documents) syncDocument(session, uri, undefined, languageId)
    clearDiskFiles(session.main.files)
    session.referencedPaths = new Set()
    session.base = undefined
    session.roots = createRoots(folders)
    session.areOptionsStale = true
    for (const { uri, text, languageId } of documents) syncDocument(session, uri, text, languageId)
    for (const root of session.roots) await readFiles(session, await session.host.listFiles(root.uri), generation)
  })
  if (generation === session.folderGeneration) runFullPass(session)
}

export function setSettings(session: Session, { settings, folderSettings }: SettingsByFolder): void {
  session.settings = settings
  session.folderSettings = folderSettings
  session.areOptionsStale = true
  scheduleFullPass(session)
}

/** An edit, too, opens the document: with another text. */
export function handleDocumentChange(session: Session, { uri, text, languageId }: OpenDocument): void {
  if (!session.documents.has(canonicalizeUri(uri))) session.publisher.invalidate(uri)
  session.documents.set(canonicalizeUri(uri), { uri, text, languageId })
  syncDocument(session, uri, text, languageId)
  scheduleFullPass(session)
  // What else was typed meanwhile is read first: a slow machine judges fewer edits, not later ones.
  session.cancelIncrementalCheck ??= session.host.schedule(0, () => {
    session.cancelIncrementalCheck = undefined
    publishIncrementally(session)
  })
}

export function handleDocumentClose(session: Session, uri: string): void {
  const document = session.documents.get(canonicalizeUri(uri))
  session.documents.delete(canonicalizeUri(uri))
  syncDocument(session, uri, undefined, document?.languageId ?? '')
  scheduleFullPass(session)
}

/** Files or folders came, went or changed on disk. */
export async function handleDiskChanges(
  session: Session,
  changes: readonly { readonly uri: string; readonly isDeleted: boolean }[],
): Promise<void> {
  const generation = session.folderGeneration
  const { files } = session.main
  await trackRead(session, async () => {
    const urisToRead: string[] = []
    for (const { uri, isDeleted } of changes) {
      const path = uriToPath(session.roots, uri)
      if (path === undefined) continue
      // What is there is read again, where it still counts.
      setDiskFile(files, path, uri, undefined)
      if (isDeleted) removeFolder(files, path)
      if (session.referencedPaths.has(path)) urisToRead.push(uri)
      else if (!isDeleted)
        for (const fileUri of await session.host.listFiles(findRootUri(session.roots, uri)!, uri))
          urisToRead.push(fileUri)
    }
    await readFiles(session, urisToRead, generation)
  })
  scheduleFullPass(session)
}

/** The workspace of the folders as it is now, edits of this moment included. */
export function getCurrentSnapshot(session: Session): Snapshot {
  applyChanges(session)
  return session.main.workspace.snapshot()
}

/** Undefined when the file is none that is judged. */
export function findRequestContext(session: Session, uri: string): RequestContext | undefined {
  applyChanges(session)
  const path = uriToPath(session.roots, uri)
  const { workspace, toUri } = path === undefined ? session.standalone : session.main
  const workspacePath = path ?? toStandalonePath(uri, session.documents.get(canonicalizeUri(uri))?.languageId)
  const snapshot = workspace.snapshot()
  const parsed = snapshot.parsed.get(workspacePath)
  if (!parsed) return undefined
  return {
    snapshot,
    parsed,
    file: parsed.file,
    // Most requests need none, and then nothing is judged for them.
    get findings() {
      return snapshot.getFileFindings(workspacePath)
    },
    toUri,
  }
}

export function setBase(session: Session, base: Session['base']): void {
  session.base = base
}

export function stopSession(session: Session): void {
  session.stopped = true
  session.cancelPass?.()
  session.cancelIncrementalCheck?.()
}

/** Gives the workspaces what changed since the last time. */
function applyChanges(session: Session): void {
  const today = session.host.today()
  // Suppressions expire at midnight, with or without an edit.
  if (today !== session.lastCheckDate) session.areOptionsStale = true
  session.lastCheckDate = today
  const options = session.areOptionsStale ? { today, ...toVersionOptions(session) } : undefined
  session.areOptionsStale = false
  syncWorkspace(session.main, options)
  if (options) session.base?.workspace.apply({ options })
  syncWorkspace(session.standalone, options && { ...options, isolated: true })
}

/** What edits change in their own files, long before everything is judged again. */
function publishIncrementally(session: Session): void {
  if (session.stopped || session.pendingReads > 0) return
  const { main, options, output, publisher } = session
  try {
    applyChanges(session)
    for (const [path, findings] of main.workspace.checkEdits() ?? []) {
      const uri = main.toUri(path)
      if (uri !== undefined) publisher.updateFile(uri, toDiagnostics(findings, main.toUri, options.getDocsUrl))
    }
  } catch (error) {
    output.onError('judging an edit', error)
  }
}

/** Judges everything and publishes it. Between two slices messages are read; an edit among them begins another pass. */
function runFullPass(session: Session): void {
  if (session.stopped || session.pendingReads > 0) return
  // What was waiting is judged now.
  session.cancelPass?.()
  session.cancelPass = undefined
  const { main, host, output } = session
  try {
    applyChanges(session)
    if (loadReferencedFiles(session, main.workspace.snapshot())) return
    const task = main.workspace.check()
    const runNextStep = () => {
      session.cancelPass = undefined
      try {
        const step = task.next()
        if (step.done) publishAll(session, step.value)
        else session.cancelPass = host.schedule(0, runNextStep)
      } catch (error) {
        output.onError('judging the workspace', error)
      }
    }
    runNextStep()
  } catch (error) {
    output.onError('judging the workspace', error)
  }
}

/** Of every file in which something is found, by address. */
export function getAllDiagnostics(session: Session): ReadonlyMap<string, readonly Diagnostic[]> {
  return collectDiagnostics(session, getCurrentSnapshot(session))
}

function collectDiagnostics({ main, standalone, options }: Session, snapshot: Snapshot) {
  return new Map([
    ...groupDiagnosticsByUri(snapshot.findings, main.toUri, options.getDocsUrl),
    ...groupDiagnosticsByUri(standalone.workspace.snapshot().findings, standalone.toUri, options.getDocsUrl),
  ])
}

function publishAll(session: Session, snapshot: Snapshot): void {
  const { output, publisher } = session
  session.nodeCount = snapshot.nodes.length
  publisher.update(collectDiagnostics(session, snapshot))
  for (const rule of snapshot.failedRules) output.onError(`the ${rule}`, undefined)
  output.onRefreshed(snapshot)
}

/** Whether foretell.yaml names files that have to be read first; then they are, and the pass begins again. */
function loadReferencedFiles(session: Session, snapshot: Snapshot): boolean {
  const { host, referencedPaths, roots, folderGeneration } = session
  const paths = [...new Set(snapshot.configs.all.flatMap(listReferencedPaths))]
  const newPaths = paths.filter(path => !referencedPaths.has(path))
  if (newPaths.length > 0 || paths.length !== referencedPaths.size) {
    session.referencedPaths = new Set(paths)
    session.output.watch(paths.filter(path => !host.isRelevantPath(path)))
  }
  if (newPaths.length === 0) return false
  const uris = newPaths.flatMap(path => pathToUri(roots, path) ?? [])
  void trackRead(session, () => readFiles(session, uris, folderGeneration)).then(() => runFullPass(session))
  return true
}

function shouldLoad({ host, referencedPaths }: Session, path: string): boolean {
  return host.isRelevantPath(path) || referencedPaths.has(path)
}

/** Publishes once nothing happened for a moment. */
function scheduleFullPass(session: Session): void {
  session.cancelPass?.()
  session.cancelPass = session.host.schedule(computeDebounceDelay(session.options.debounce, session.nodeCount), () => {
    session.cancelPass = undefined
    runFullPass(session)
  })
}

async function trackRead(session: Session, work: () => Promise<void>): Promise<void> {
  session.pendingReads++
  try {
    await work()
  } catch (error) {
    session.output.onError('reading files', error)
  } finally {
    session.pendingReads--
  }
}

/** Files that are read at the same time. */
const maxConcurrentReads = 16
/** And parsed. */
const parseBatchSize = 8

/** Reads files from disk until the folders change again after `folderChange`. */
async function readFiles(session: Session, uris: readonly string[], folderGeneration: number): Promise<void> {
  const queue = uris.filter(uri => {
    const path = uriToPath(session.roots, uri)
    return path !== undefined && shouldLoad(session, path)
  })
  let nextIndex = 0
  const worker = async () => {
    while (nextIndex < queue.length && folderGeneration === session.folderGeneration) {
      const uri = queue[nextIndex++]!
      const contents = await readFromHost(session, uri)
      const path = uriToPath(session.roots, uri)
      if (path === undefined || folderGeneration !== session.folderGeneration) continue
      if (contents && !session.referencedPaths.has(path) && isUnrelatedCandidate({ path, ...contents })) continue
      setDiskFile(session.main.files, path, uri, contents)
      // Files are parsed while they are read, and their texts forgotten.
      if (session.main.files.dirtyPaths.size >= parseBatchSize) applyChanges(session)
    }
  }
  await Promise.all(Array.from({ length: Math.min(maxConcurrentReads, queue.length) }, worker))
}

async function readFromHost({ host, roots, referencedPaths }: Session, uri: string): Promise<FileText | undefined> {
  const path = uriToPath(roots, uri)
  return path !== undefined && referencedPaths.has(path)
    ? host.readReferencedFile(uri, findRootUri(roots, uri)!)
    : host.readFile(uri)
}

/** Puts an open document where it belongs under the folders of now; without a text takes it away. */
function syncDocument(session: Session, uri: string, text: string | undefined, languageId: string): void {
  const path = uriToPath(session.roots, uri)
  // Old revisions and other views of a file are no files.
  if (path === undefined && !/^(?:file|untitled):/.test(uri)) return
  const { files } = path === undefined ? session.standalone : session.main
  const workspacePath = path ?? toStandalonePath(uri, languageId)
  if (text === undefined) closeDocument(files, workspacePath)
  else if (shouldLoad(session, workspacePath)) openDocument(files, workspacePath, uri, text)
}
