/**
 * Atomic file replacement. The text is written to a temporary file in the same folder, which gets the owner and mode of
 * the original and is then renamed. Changes that another process made in the meantime are not overwritten.
 */
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describeFileError } from './file-errors.ts'
import { decodeFileText, encodeFileText } from './file-text.ts'
import { getEntryKind } from './workspace-boundary.ts'

/** Returns a value that identifies a regular file whatever path leads to it, or undefined if there is no such file. */
export function getFileId(path: string): string | undefined {
  try {
    const stats = statSync(path, { bigint: true })
    if (!stats.isFile()) return undefined
    // Some network file systems have no inode numbers.
    return stats.ino === 0n ? realpathSync.native(path) : `${stats.dev}:${stats.ino}`
  } catch {
    return undefined
  }
}

/** Returns the reason why replacing an existing file would fail or change more than its text, if there is one. */
export function validateEditable(path: string): string | undefined {
  try {
    const stats = statSync(path)
    // The mode is checked too, because root may write any file.
    if ((stats.mode & 0o222) === 0 || !isWritable(path)) return 'it is read-only'
    if (!isWritable(dirname(realpathSync(path)))) return 'its folder is read-only'
    if (stats.nlink > 1) return 'it has other hard links, which would keep the old text'
    return canKeepOwner(stats) ? undefined : 'it belongs to another user or group, and would lose its owner'
  } catch (error) {
    return describeFileError(error)
  }
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK)
    return true
  } catch {
    return false
  }
}

function canKeepOwner({ uid, gid }: Stats): boolean {
  const user = process.geteuid?.()
  return user === undefined || user === 0 || (user === uid && process.getgroups?.().includes(gid) !== false)
}

/**
 * Replaces or creates a file, through any symbolic link. Returns an error message, or undefined on success. With
 * `expectedText`, the file is replaced only if it still contains that text, and it keeps its encoding.
 */
export function replaceDiskFile(path: string, text: string, expectedText?: string): string | undefined {
  try {
    const stats = getEntryKind(path) === undefined ? undefined : statSync(path)
    const oldBytes = expectedText === undefined ? undefined : readFileSync(path)
    if (oldBytes && decodeFileText(oldBytes).text !== expectedText)
      return 'it changed while Foretell was running. Run the command again'
    const bytes = oldBytes ? encodeFileText(text, oldBytes) : Buffer.from(text)
    const obstacle = stats?.isFile() ? validateEditable(path) : undefined
    if (obstacle !== undefined && (oldBytes || (stats!.mode & 0o222) === 0)) return obstacle
    // An output file that cannot be replaced is overwritten in place, as is a terminal or pipe such as /dev/stdout.
    if (obstacle !== undefined || stats?.isFile() === false) writeFileSync(path, bytes)
    else writeAtomically(stats ? realpathSync(path) : path, bytes, stats)
    return undefined
  } catch (error) {
    return describeFileError(error)
  }
}

function writeAtomically(path: string, bytes: Buffer, original: Stats | undefined): void {
  const tempPath = join(dirname(path), `.${basename(path)}.${process.pid}.foretell`)
  // The copy of an existing file is private until it has the original's owner, so it is never more readable.
  const descriptor = openSync(tempPath, 'wx', original ? original.mode & 0o600 : 0o666)
  try {
    try {
      writeFileSync(descriptor, bytes)
      if (original) copyOwnerAndMode(original, descriptor)
    } finally {
      closeSync(descriptor)
    }
    renameSync(tempPath, path)
  } catch (error) {
    rmSync(tempPath, { force: true })
    throw error
  }
}

function copyOwnerAndMode({ uid, gid, mode }: Stats, descriptor: number): void {
  const copy = fstatSync(descriptor)
  if (copy.uid !== uid || copy.gid !== gid) fchownSync(descriptor, uid, gid)
  fchmodSync(descriptor, mode & 0o7777)
}
