/**
 * What the server asks of the machine it runs on: files, a timer, the date. Node, a browser's worker and the tests each
 * bring their own.
 */

import type { Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'

export type FileText = Omit<SourceFile, 'path'>

export type RevisionFiles = readonly (FileText & { readonly uri: string })[]

export interface ServerHost {
  /** Whether some reader wants a file of this name. */
  isRelevantPath(path: string): boolean
  /**
   * Addresses (URIs) of the files below a folder that may matter by name, in any order; with `at` those of that file or
   * folder in it. Never rejects: an unreadable folder has no files.
   */
  listFiles(folder: string, scope?: string): Promise<readonly string[]>
  /** A file as it is read; undefined when it is gone, unreadable or too big to be a configuration. Never rejects. */
  readFile(uri: string): Promise<FileText | undefined>
  /**
   * A file that foretell.yaml names: only a plain one below `folder` to which no link leads, else why it is not read.
   * Never rejects.
   */
  readReferencedFile(uri: string, folder: string): Promise<FileText>
  /**
   * Files below a folder that may matter by name, as a Git revision has them. Missing without a disk.
   * Never rejects.
   */
  readRevision?(folder: string, revision: string): Promise<Result<RevisionFiles>>
  /** Writes a page where an editor can open it; its address, undefined where that fails. Missing without a disk. */
  savePage?(name: string, text: string): Promise<string | undefined>
  /** Runs once after so many milliseconds; the returned function cancels. */
  schedule(milliseconds: number, run: () => void): () => void
  /** The date where the operator is, `YYYY-MM-DD`: suppressions expire by it. */
  today(): string
}
