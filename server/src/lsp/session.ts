/**
 * What the server remembers between messages: the files, the two workspaces made of them, and what it last published.
 * Everything else is a function of a snapshot. Files under the client's folders are one workspace; a file outside is
 * judged alone.
 */

import type { Diagnostic } from 'vscode-languageserver'
import type { FindingHere } from '../core/findings/finding.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { ParsedFile } from '../core/syntax/parsed-file.ts'
import { namedFiles } from '../core/workspace/declared-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace, isUnrelatedCandidate, type Workspace } from '../core/workspace/workspace.ts'
import { type ClientSettings, defaultSettings, releaseOptions, type SettingsByFolder } from './client-settings.ts'
import { diagnosticsByUri, diagnosticsOf } from './diagnostics.ts'
import type { FileText, Host } from './host.ts'
import { applyTo, type JudgedFiles, judgedBy } from './judged-files.ts'
import { delayOfPass } from './pass-delay.ts'
import { createPublished, type Published } from './published.ts'
import type { UriOf } from './to-lsp.ts'
import { keyOfUri, pathOutsideRoots, pathUnderRoots, type Root, rootOf, rootsOf, uriUnderRoots } from './uri-paths.ts'
import { closeDocument, forgetDisk, openDocument, removeFolder, setOnDisk } from './workspace-files.ts'

/** The file that a request is about, in a snapshot of this moment. */
export interface RequestContext {
  readonly snapshot: Snapshot
  readonly parsed: ParsedFile
  readonly file: SourceFile
  readonly findings: readonly FindingHere[]
  readonly uriOf: UriOf
}

export interface SessionOutput {
  publish(uri: string, diagnostics: readonly Diagnostic[]): void
  /** Called after every pass, published or not. */
  refreshed(snapshot: Snapshot): void
  /**
   * Files whose names promise nothing, but foretell.yaml names them: paths under the folders. Called when they change.
   */
  watch(paths: readonly string[]): void
  /** A pass or a read failed: name and place of the error, never a text of a file. */
  failed(what: string, error: unknown): void
}

export interface SessionOptions {
  /** From an edit to the pass over everything, in milliseconds: in a small workspace. */
  readonly debounce: number
  readonly docsOf: (rule: string) => string
}

/** An open document, as the client opened it. */
interface OpenDocument {
  readonly uri: string
  readonly text: string
  readonly languageId: string
}

/** All that is remembered. Only the functions of this file change it. */
export interface Session extends SettingsByFolder {
  readonly host: Host
  readonly output: SessionOutput
  readonly options: SessionOptions
  /** Under the client's folders: one workspace. */
  readonly inside: JudgedFiles
  /** Outside of them: each file alone. */
  readonly outside: JudgedFiles
  readonly published: Published
  /** By the key of the address. */
  readonly documents: Map<string, OpenDocument>
  roots: readonly Root[]
  /** Paths that foretell.yaml names, whatever their names promise. */
  named: ReadonlySet<string>
  settings: ClientSettings
  folderSettings: ReadonlyMap<string, ClientSettings>
  /** The workspaces have not been given the settings, or the date, of now. */
  optionsAreOld: boolean
  /** The date that was judged by; empty before the first time. */
  judgedOn: string
  /** Reads that are under way: nothing is published before all have ended. */
  reading: number
  /** Goes up with every change of folders, so that a read for the folders before is given up. */
  folderChange: number
  stopped: boolean
  /** The revision that the folders are compared with. */
  base: { readonly name: string; readonly workspace: Workspace } | undefined
  /** Nodes at the last pass. */
  nodes: number
  /** Calls off what is waiting: the pass, and what an edit changes at once. */
  cancelPass: (() => void) | undefined
  cancelEdit: (() => void) | undefined
}

export function createSession(host: Host, output: SessionOutput, options: SessionOptions): Session {
  return {
    host,
    output,
    options,
    inside: judgedBy(createWorkspace({}, true)),
    outside: judgedBy(createWorkspace({ isolated: true })),
    published: createPublished((uri, diagnostics) => output.publish(uri, diagnostics)),
    documents: new Map(),
    roots: [],
    named: new Set(),
    settings: defaultSettings,
    folderSettings: new Map(),
    optionsAreOld: true,
    judgedOn: '',
    reading: 0,
    folderChange: 0,
    stopped: false,
    base: undefined,
    nodes: 0,
    cancelPass: undefined,
    cancelEdit: undefined,
  }
}

/** Reads everything below the folders, then publishes. */
export async function setFolders(
  session: Session,
  folders: readonly { readonly uri: string; readonly name: string }[],
): Promise<void> {
  const change = ++session.folderChange
  await whileReading(session, async () => {
    const documents = [...session.documents.values()]
    for (const { uri, languageId } of documents) placeDocument(session, uri, undefined, languageId)
    forgetDisk(session.inside.files)
    session.named = new Set()
    session.base = undefined
    session.roots = rootsOf(folders)
    session.optionsAreOld = true
    for (const { uri, text, languageId } of documents) placeDocument(session, uri, text, languageId)
    for (const root of session.roots) await readAll(session, await session.host.listFiles(root.uri), change)
  })
  if (change === session.folderChange) publish(session)
}

export function setSettings(session: Session, { settings, folderSettings }: SettingsByFolder): void {
  session.settings = settings
  session.folderSettings = folderSettings
  session.optionsAreOld = true
  schedule(session)
}

/** An edit, too, opens the document: with another text. */
export function documentOpened(session: Session, { uri, text, languageId }: OpenDocument): void {
  if (!session.documents.has(keyOfUri(uri))) session.published.repeat(uri)
  session.documents.set(keyOfUri(uri), { uri, text, languageId })
  placeDocument(session, uri, text, languageId)
  schedule(session)
  // What else was typed meanwhile is read first: a slow machine judges fewer edits, not later ones.
  session.cancelEdit ??= session.host.after(0, () => {
    session.cancelEdit = undefined
    publishEdits(session)
  })
}

export function documentClosed(session: Session, uri: string): void {
  const known = session.documents.get(keyOfUri(uri))
  session.documents.delete(keyOfUri(uri))
  placeDocument(session, uri, undefined, known?.languageId ?? '')
  schedule(session)
}

/** Files or folders came, went or changed on disk. */
export async function changedOnDisk(
  session: Session,
  changes: readonly { readonly uri: string; readonly gone: boolean }[],
): Promise<void> {
  const change = session.folderChange
  const { files } = session.inside
  await whileReading(session, async () => {
    const touched: string[] = []
    for (const { uri, gone } of changes) {
      const path = pathUnderRoots(session.roots, uri)
      if (path === undefined) continue
      // What is there is read again, where it still counts.
      setOnDisk(files, path, uri, undefined)
      if (gone) removeFolder(files, path)
      if (session.named.has(path)) touched.push(uri)
      else if (!gone)
        for (const one of await session.host.listFiles(rootOf(session.roots, uri)!, uri)) touched.push(one)
    }
    await readAll(session, touched, change)
  })
  schedule(session)
}

/** The workspace of the folders as it is now, edits of this moment included. */
export function currentSnapshot(session: Session): Snapshot {
  applyChanges(session)
  return session.inside.workspace.snapshot()
}

/** Undefined when the file is none that is judged. */
export function contextOf(session: Session, uri: string): RequestContext | undefined {
  applyChanges(session)
  const path = pathUnderRoots(session.roots, uri)
  const { workspace, uriOf } = path === undefined ? session.outside : session.inside
  const name = path ?? pathOutsideRoots(uri, session.documents.get(keyOfUri(uri))?.languageId)
  const snapshot = workspace.snapshot()
  const parsed = snapshot.parsed.get(name)
  if (!parsed) return undefined
  return {
    snapshot,
    parsed,
    file: parsed.file,
    // Most requests need none, and then nothing is judged for them.
    get findings() {
      return snapshot.findingsOf(name)
    },
    uriOf,
  }
}

export function setBase(session: Session, base: Session['base']): void {
  session.base = base
}

export function stopSession(session: Session): void {
  session.stopped = true
  session.cancelPass?.()
  session.cancelEdit?.()
}

/** Gives the workspaces what changed since the last time. */
function applyChanges(session: Session): void {
  const today = session.host.today()
  // Suppressions expire at midnight, with or without an edit.
  if (today !== session.judgedOn) session.optionsAreOld = true
  session.judgedOn = today
  const options = session.optionsAreOld ? { today, ...releaseOptions(session) } : undefined
  session.optionsAreOld = false
  applyTo(session.inside, options)
  if (options) session.base?.workspace.apply({ options })
  applyTo(session.outside, options && { ...options, isolated: true })
}

/** What edits change in their own files, long before everything is judged again. */
function publishEdits(session: Session): void {
  if (session.stopped || session.reading > 0) return
  const { inside, options, output, published } = session
  try {
    applyChanges(session)
    for (const [path, findings] of inside.workspace.judgeEdits() ?? []) {
      const uri = inside.uriOf(path)
      if (uri !== undefined) published.updateOne(uri, diagnosticsOf(findings, inside.uriOf, options.docsOf))
    }
  } catch (error) {
    output.failed('judging an edit', error)
  }
}

/** Judges everything and publishes it. Between two slices messages are read; an edit among them begins another pass. */
function publish(session: Session): void {
  if (session.stopped || session.reading > 0) return
  // What was waiting is judged now.
  session.cancelPass?.()
  session.cancelPass = undefined
  const { inside, host, output } = session
  try {
    applyChanges(session)
    if (readNamed(session, inside.workspace.snapshot())) return
    const slices = inside.workspace.judge()
    const next = () => {
      session.cancelPass = undefined
      try {
        const slice = slices.next()
        if (slice.done) publishAll(session, slice.value)
        else session.cancelPass = host.after(0, next)
      } catch (error) {
        output.failed('judging the workspace', error)
      }
    }
    next()
  } catch (error) {
    output.failed('judging the workspace', error)
  }
}

/** Of every file in which something is found, by address. */
export function allDiagnostics(session: Session): ReadonlyMap<string, readonly Diagnostic[]> {
  return diagnosticsIn(session, currentSnapshot(session))
}

function diagnosticsIn({ inside, outside, options }: Session, snapshot: Snapshot) {
  return new Map([
    ...diagnosticsByUri(snapshot.findings, inside.uriOf, options.docsOf),
    ...diagnosticsByUri(outside.workspace.snapshot().findings, outside.uriOf, options.docsOf),
  ])
}

function publishAll(session: Session, snapshot: Snapshot): void {
  const { output, published } = session
  session.nodes = snapshot.nodes.length
  published.update(diagnosticsIn(session, snapshot))
  for (const rule of snapshot.failedRules) output.failed(`the ${rule}`, undefined)
  output.refreshed(snapshot)
}

/** Whether foretell.yaml names files that have to be read first; then they are, and the pass begins again. */
function readNamed(session: Session, snapshot: Snapshot): boolean {
  const { host, named, roots, folderChange } = session
  const paths = [...new Set(snapshot.declared.all.flatMap(namedFiles))]
  const fresh = paths.filter(path => !named.has(path))
  if (fresh.length > 0 || paths.length !== named.size) {
    session.named = new Set(paths)
    session.output.watch(paths.filter(path => !host.mayMatter(path)))
  }
  if (fresh.length === 0) return false
  const uris = fresh.flatMap(path => uriUnderRoots(roots, path) ?? [])
  void whileReading(session, () => readAll(session, uris, folderChange)).then(() => publish(session))
  return true
}

function isWanted({ host, named }: Session, path: string): boolean {
  return host.mayMatter(path) || named.has(path)
}

/** Publishes once nothing happened for a moment. */
function schedule(session: Session): void {
  session.cancelPass?.()
  session.cancelPass = session.host.after(delayOfPass(session.options.debounce, session.nodes), () => {
    session.cancelPass = undefined
    publish(session)
  })
}

async function whileReading(session: Session, work: () => Promise<void>): Promise<void> {
  session.reading++
  try {
    await work()
  } catch (error) {
    session.output.failed('reading files', error)
  } finally {
    session.reading--
  }
}

/** Files that are read at the same time. */
const readAtOnce = 16
/** And parsed. */
const parsedAtOnce = 8

/** Reads files from disk until the folders change again after `folderChange`. */
async function readAll(session: Session, uris: readonly string[], folderChange: number): Promise<void> {
  const queue = uris.filter(uri => {
    const path = pathUnderRoots(session.roots, uri)
    return path !== undefined && isWanted(session, path)
  })
  let next = 0
  const reader = async () => {
    while (next < queue.length && folderChange === session.folderChange) {
      const uri = queue[next++]!
      const found = await readOne(session, uri)
      const path = pathUnderRoots(session.roots, uri)
      if (path === undefined || folderChange !== session.folderChange) continue
      if (found && !session.named.has(path) && isUnrelatedCandidate({ path, ...found })) continue
      setOnDisk(session.inside.files, path, uri, found)
      // Files are parsed while they are read, and their texts forgotten.
      if (session.inside.files.touched.size >= parsedAtOnce) applyChanges(session)
    }
  }
  await Promise.all(Array.from({ length: Math.min(readAtOnce, queue.length) }, reader))
}

async function readOne({ host, roots, named }: Session, uri: string): Promise<FileText | undefined> {
  const path = pathUnderRoots(roots, uri)
  return path !== undefined && named.has(path) ? host.readNamed(uri, rootOf(roots, uri)!) : host.readFile(uri)
}

/** Puts an open document where it belongs under the folders of now; without a text takes it away. */
function placeDocument(session: Session, uri: string, text: string | undefined, languageId: string): void {
  const path = pathUnderRoots(session.roots, uri)
  // Old revisions and other views of a file are no files.
  if (path === undefined && !/^(?:file|untitled):/.test(uri)) return
  const { files } = path === undefined ? session.outside : session.inside
  const name = path ?? pathOutsideRoots(uri, languageId)
  if (text === undefined) closeDocument(files, name)
  else if (isWanted(session, name)) openDocument(files, name, uri, text)
}
