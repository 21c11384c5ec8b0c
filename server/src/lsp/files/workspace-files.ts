/**
 * Overlay of the open documents on the files on disk.
 *
 * An open document shadows its file on disk until it is closed. Changes accumulate until they are taken, so that many
 * edits are checked only once.
 */
import { createFileInterner, type FileInterner } from '../../core/source/file-interner.ts'
import { hasSameContents, type SourceFile, withText } from '../../core/source/source-file.ts'
import type { FileText } from '../host.ts'

export interface LspWorkspaceFiles {
  /** The files on disk, by path. */
  readonly disk: Map<string, SourceFile>
  readonly intern: FileInterner
  /** The texts of the open documents, by path. */
  readonly documents: Map<string, string>
  /** The URI of each path, as the client or the host spelled it. */
  readonly uris: Map<string, string>
  /** The files as of the last `takePendingFileChanges`, by path. */
  readonly synced: Map<string, SourceFile>
  /** The paths that may have changed since the last `takePendingFileChanges`. */
  readonly dirtyPaths: Set<string>
}

export interface FilesChange {
  readonly set: readonly SourceFile[]
  readonly remove: readonly string[]
}

export function createWorkspaceFiles(): LspWorkspaceFiles {
  return {
    disk: new Map(),
    intern: createFileInterner(),
    documents: new Map(),
    uris: new Map(),
    synced: new Map(),
    dirtyPaths: new Set(),
  }
}

export function openDocument(files: LspWorkspaceFiles, path: string, uri: string, text: string): void {
  files.uris.set(path, uri)
  files.documents.set(path, text)
  files.dirtyPaths.add(path)
}

export function closeDocument(files: LspWorkspaceFiles, path: string): void {
  files.documents.delete(path)
  files.dirtyPaths.add(path)
}

/** Records the contents of a file on disk. Undefined contents mean that the file was deleted. */
export function setDiskFile(files: LspWorkspaceFiles, path: string, uri: string, contents: FileText | undefined): void {
  if (!files.documents.has(path)) files.uris.set(path, uri)
  if (contents === undefined) files.disk.delete(path)
  else files.disk.set(path, files.intern({ path, ...contents }))
  files.dirtyPaths.add(path)
}

/** Gives a file another spelling of its path. An open document moves along, and the disk has to be read again. */
export function respellFile(files: LspWorkspaceFiles, previous: string, path: string): void {
  const text = files.documents.get(previous)
  if (text !== undefined) openDocument(files, path, files.uris.get(previous)!, text)
  closeDocument(files, previous)
  files.disk.delete(previous)
}

export function clearDiskFiles({ disk, dirtyPaths }: LspWorkspaceFiles): void {
  for (const path of disk.keys()) dirtyPaths.add(path)
  disk.clear()
}

/** Returns the changes since the last call, or undefined if there are none. */
export function takePendingFileChanges({
  disk,
  documents,
  synced,
  dirtyPaths,
}: LspWorkspaceFiles): FilesChange | undefined {
  const set: SourceFile[] = []
  const remove: string[] = []
  for (const path of dirtyPaths) {
    const current = resolveFile(path, documents.get(path), disk.get(path))
    const previous = synced.get(path)
    if (current === previous || (current && previous && hasSameContents(current, previous))) continue
    if (current === undefined) {
      remove.push(path)
      synced.delete(path)
    } else {
      set.push(current)
      synced.set(path, current)
    }
  }
  dirtyPaths.clear()
  return set.length || remove.length ? { set, remove } : undefined
}

/** An unedited document resolves to its file on disk, which also has metadata that the text lacks. */
export function resolveFile(
  path: string,
  document: string | undefined,
  onDisk: SourceFile | undefined,
): SourceFile | undefined {
  if (document === undefined || document === onDisk?.text) return onDisk
  return onDisk ? withText(onDisk, document) : { path, text: document }
}
