/**
 * Writing a file whole or not at all: the text goes into a file beside it, which then takes its place. What somebody
 * else wrote meanwhile is not lost.
 */
import { chmodSync, lstatSync, readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describeFileError } from './disk-files.ts'
import { decodeFileText, encodeFileText } from './file-text.ts'

/** Why it was not written; undefined when it was. With `before` only a file that still holds that text is replaced. */
export function replaceFile(path: string, text: string, expectedText?: string): string | undefined {
  try {
    const target = pathExists(path) ? realpathSync(path) : path
    const oldBytes = expectedText === undefined ? undefined : readFileSync(target)
    if (oldBytes && decodeFileText(oldBytes, target).text !== expectedText)
      return 'it was changed meanwhile: run the command again'
    const bytes = oldBytes ? encodeFileText(text, oldBytes, target) : text
    const stats = pathExists(target) ? statSync(target) : undefined
    if (stats && !stats.isFile()) {
      // A terminal or a pipe, such as /dev/stdout: nothing can take its place.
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
