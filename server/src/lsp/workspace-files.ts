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
  readonly addresses: Map<string, string>
  /** What was taken last, by path. */
  readonly taken: Map<string, SourceFile>
  /** Paths at which something happened since then. */
  readonly touched: Set<string>
}

export interface FilesChange {
  readonly set: readonly SourceFile[]
  readonly remove: readonly string[]
}

export function noFiles(): WorkspaceFiles {
  return {
    disk: new Map(),
    intern: createFileInterner(),
    documents: new Map(),
    addresses: new Map(),
    taken: new Map(),
    touched: new Set(),
  }
}

export function openDocument(files: WorkspaceFiles, path: string, uri: string, text: string): void {
  files.addresses.set(path, uri)
  files.documents.set(path, text)
  files.touched.add(path)
}

export function closeDocument(files: WorkspaceFiles, path: string): void {
  files.documents.delete(path)
  files.touched.add(path)
}

/** `found` undefined: the file is gone from disk. */
export function setOnDisk(files: WorkspaceFiles, path: string, uri: string, found: FileText | undefined): void {
  if (!files.documents.has(path)) files.addresses.set(path, uri)
  if (found === undefined) files.disk.delete(path)
  else files.disk.set(path, files.intern({ path, ...found }))
  files.touched.add(path)
}

/** A folder is gone from disk, with everything in it. */
export function removeFolder({ disk, touched }: WorkspaceFiles, folder: string): void {
  for (const path of [...disk.keys()]) {
    if (!path.startsWith(`${folder}/`)) continue
    disk.delete(path)
    touched.add(path)
  }
}

export function forgetDisk({ disk, touched }: WorkspaceFiles): void {
  for (const path of disk.keys()) touched.add(path)
  disk.clear()
}

/** What differs from the last time it was taken; undefined when nothing does. */
export function takeChange({ disk, documents, taken, touched }: WorkspaceFiles): FilesChange | undefined {
  const set: SourceFile[] = []
  const remove: string[] = []
  for (const path of touched) {
    const now = currentFile(path, documents.get(path), disk.get(path))
    const before = taken.get(path)
    if (now === before || (now && before && isSame(now, before))) continue
    if (now === undefined) {
      remove.push(path)
      taken.delete(path)
    } else {
      set.push(now)
      taken.set(path, now)
    }
  }
  touched.clear()
  return set.length || remove.length ? { set, remove } : undefined
}

/** A document that was not edited is what is on disk, with what its text does not show. */
function currentFile(
  path: string,
  document: string | undefined,
  onDisk: SourceFile | undefined,
): SourceFile | undefined {
  return document === undefined || document === onDisk?.text ? onDisk : { path, text: document }
}

function isSame(a: SourceFile, b: SourceFile): boolean {
  return a.text === b.text && a.unread === b.unread && a.malformedAt === b.malformedAt
}
