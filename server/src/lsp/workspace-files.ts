/**
 * What is on disk and what is open, as one set of files: an open document hides its file on disk, closing it shows the
 * disk again. What changed is collected until it is taken, so that many edits are judged once.
 */
import { createFileInterner, type FileInterner } from '../core/source/shared-texts.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { FileText } from './host.ts'

export interface WorkspaceFiles {
  /** What is on disk by path. */
  readonly disk: Map<string, SourceFile>
  readonly intern: FileInterner
  /** Texts of open documents by path. */
  readonly documents: Map<string, string>
  /** Addresses by path, as the client or the host wrote them. */
  readonly uris: Map<string, string>
  /** What was taken last, by path. */
  readonly synced: Map<string, SourceFile>
  /** Paths at which something happened since then. */
  readonly dirtyPaths: Set<string>
}

export interface FilesChange {
  readonly set: readonly SourceFile[]
  readonly remove: readonly string[]
}

export function createWorkspaceFiles(): WorkspaceFiles {
  return {
    disk: new Map(),
    intern: createFileInterner(),
    documents: new Map(),
    uris: new Map(),
    synced: new Map(),
    dirtyPaths: new Set(),
  }
}

export function openDocument(files: WorkspaceFiles, path: string, uri: string, text: string): void {
  files.uris.set(path, uri)
  files.documents.set(path, text)
  files.dirtyPaths.add(path)
}

export function closeDocument(files: WorkspaceFiles, path: string): void {
  files.documents.delete(path)
  files.dirtyPaths.add(path)
}

/** `found` undefined: the file is gone from disk. */
export function setDiskFile(files: WorkspaceFiles, path: string, uri: string, contents: FileText | undefined): void {
  if (!files.documents.has(path)) files.uris.set(path, uri)
  if (contents === undefined) files.disk.delete(path)
  else files.disk.set(path, files.intern({ path, ...contents }))
  files.dirtyPaths.add(path)
}

/** A folder is gone from disk, with everything in it. */
export function removeFolder({ disk, dirtyPaths }: WorkspaceFiles, folder: string): void {
  for (const path of [...disk.keys()]) {
    if (!path.startsWith(`${folder}/`)) continue
    disk.delete(path)
    dirtyPaths.add(path)
  }
}

export function clearDiskFiles({ disk, dirtyPaths }: WorkspaceFiles): void {
  for (const path of disk.keys()) dirtyPaths.add(path)
  disk.clear()
}

/** What differs from the last time it was taken; undefined when nothing does. */
export function takeChange({ disk, documents, synced, dirtyPaths }: WorkspaceFiles): FilesChange | undefined {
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

/** A document that was not edited is what is on disk, with what its text does not show. */
function resolveFile(
  path: string,
  document: string | undefined,
  onDisk: SourceFile | undefined,
): SourceFile | undefined {
  return document === undefined || document === onDisk?.text ? onDisk : { path, text: document }
}

function hasSameContents(a: SourceFile, b: SourceFile): boolean {
  return a.text === b.text && a.readError === b.readError && a.invalidUtf8Offset === b.invalidUtf8Offset
}
