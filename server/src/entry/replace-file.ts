/**
 * Atomic file replacement. The text is written to a temporary file in the same folder, which is then renamed. Changes
 * that another process made in the meantime are not overwritten.
 */
import { chmodSync, lstatSync, readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describeFileError } from './disk-files.ts'
import { decodeFileText, encodeFileText } from './file-text.ts'

/**
 * Replaces a file. Returns an error message, or undefined on success. With `expectedText`, the file is replaced only if
 * it still contains that text.
 */
export function replaceDiskFile(path: string, text: string, expectedText?: string): string | undefined {
  try {
    const target = pathExists(path) ? realpathSync(path) : path
    const oldBytes = expectedText === undefined ? undefined : readFileSync(target)
    if (oldBytes && decodeFileText(oldBytes).text !== expectedText)
      return 'it changed while Foretell was running. Run the command again'
    const bytes = oldBytes ? encodeFileText(text, oldBytes) : text
    const stats = pathExists(target) ? statSync(target) : undefined
    if (stats && !stats.isFile()) {
      // A terminal or pipe, such as /dev/stdout, cannot be replaced by renaming.
      writeFileSync(target, bytes)
      return undefined
    }
    const tempPath = join(dirname(target), `.${basename(target)}.${process.pid}.foretell`)
    try {
      writeFileSync(tempPath, bytes, { flag: 'wx' })
      if (stats) chmodSync(tempPath, stats.mode)
      renameSync(tempPath, target)
    } catch (error) {
      rmSync(tempPath, { force: true })
      throw error
    }
    return undefined
  } catch (error) {
    return describeFileError(error)
  }
}

function pathExists(path: string): boolean {
  try {
    lstatSync(path)
    return true
  } catch {
    return false
  }
}
