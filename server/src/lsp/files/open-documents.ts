/**
 * Decides which open documents are part of a workspace. An editor keeps the tab of a file that a checkout has removed.
 * That document leaves the model with its file, unless it has unsaved edits or never had a file.
 */
import { hasSameLines } from '../../core/source/line-ends.ts'
import { fileNotFoundError } from '../../core/source/source-file.ts'
import { isContentCandidate } from '../../core/syntax/file-kind.ts'
import { listConfigurationPaths, type Snapshot } from '../../core/workspace/snapshot.ts'
import type { FileText } from '../host.ts'
import { findRootUri, uriToPath } from '../protocol/uri-paths.ts'
import type { LanguageServerSession, OpenDocument } from '../session/session-state.ts'
import { syncLooseFile } from './loose-files.ts'
import { shouldLoad } from './read-files.ts'
import { closeDocument, openDocument } from './workspace-files.ts'

export const isLeftOver = ({ lacksFile, isDirty, text, savedText }: OpenDocument): boolean =>
  lacksFile === true && !(isDirty ?? text !== savedText)

/** Counts the configuration files in which the client has reported unsaved edits. */
export function countUnsavedFiles({ documents, roots }: LanguageServerSession, snapshot: Snapshot): number {
  const dirty = [...documents.values()].flatMap(({ uri, isDirty }) => (isDirty && uriToPath(roots, uri)) || [])
  return dirty.length > 0 ? listConfigurationPaths(snapshot).filter(path => dirty.includes(path)).length : 0
}

/** Adds an open document to the workspace that it belongs to under the current folders, or takes it out. */
export function syncDocument(session: LanguageServerSession, document: OpenDocument): void {
  const { uri, text, languageId } = document
  const { files } = session.main
  const path = uriToPath(session.roots, uri)
  if (path !== undefined) noteSavedText(document, files.disk.get(path))

  if (path === undefined) syncLooseFile(session, uri, text, languageId)
  else if (isLeftOver(document)) closeDocument(files, path)
  else if (shouldLoad(session, path)) openDocument(files, path, uri, text)
}

export function removeDocument(session: LanguageServerSession, { uri, languageId }: OpenDocument): void {
  const path = uriToPath(session.roots, uri)
  if (path === undefined) syncLooseFile(session, uri, undefined, languageId)
  else closeDocument(session.main.files, path)
}

/**
 * Finds out whether the documents at some paths have their files. `removed` are the files that have just left the
 * workspace. Resolves to whether a document has left the model or returned to it.
 */
export async function reviewDocuments(
  session: LanguageServerSession,
  isSelected: (path: string) => boolean,
  removed: ReadonlySet<string> = new Set(),
): Promise<boolean> {
  const { documents, host, main, roots } = session
  let hasChanged = false
  for (const [key, document] of [...documents]) {
    const path = uriToPath(roots, document.uri)
    if (path === undefined || !isSelected(path) || !shouldLoad(session, path)) continue

    // A file that is not in the workspace may still exist: it may be unreadable, ignored, or unrelated by its content.
    const file = main.files.disk.get(path) ?? (await host.readFile(document.uri, findRootUri(roots, document.uri)!))
    if (documents.get(key) !== document || roots !== session.roots) continue
    const hasLeft = !main.files.disk.has(path) && (removed.has(path) || document.lacksFile === true)
    const isNowIgnored = hasLeft && file?.readError === undefined && !isContentCandidate(path)

    const wasLeftOver = isLeftOver(document)
    document.lacksFile = !file || file.readError === fileNotFoundError || isNowIgnored
    noteSavedText(document, file)
    if (isLeftOver(document) === wasLeftOver) continue
    syncDocument(session, document)
    hasChanged = true
  }
  return hasChanged
}

/** The disk may be ahead of a tab that has no edits, so its text is the saved one only if the tab has it too. */
function noteSavedText(document: OpenDocument, file: FileText | undefined): void {
  if (!file || file.readError !== undefined) return
  if (hasSameLines(document.text, file.text)) document.savedText = document.text
  else document.savedText ??= file.text
}
