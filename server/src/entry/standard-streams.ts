/**
 * Standard output and error of the command line. Node's streams take as long to be loaded as some nodes take to be
 * judged, so a pipe or a file is written without them.
 */
import { fstatSync, writeSync } from 'node:fs'
import { once } from '../core/cache/memo.ts'

const codeOf = (error: unknown) => (error as { code?: string }).code

/** A reader that went away (`foretell check | head`) changes nothing of what was found. */
function endBy(error: unknown): void {
  process.exit(codeOf(error) === 'EPIPE' ? process.exitCode : 2)
}

export const outputStream = once(() => process.stdout.on('error', endBy))

/** Where nobody reads the complaints, the findings are still written. */
export const errorStream = once(() => process.stderr.on('error', () => undefined))

/** Standard output where it may be a terminal. Windows has other words for a closed pipe: there it is always taken. */
export const terminalStream = once(() =>
  process.platform === 'win32' || fstatSync(1).isCharacterDevice() ? outputStream() : undefined,
)

/** Ends the process where the text cannot be written. */
export function writeOutput(text: string): void {
  let left = Buffer.from(text)
  try {
    while (!terminalStream() && left.length > 0) left = left.subarray(writeSync(1, left))
  } catch (error) {
    // A full pipe that does not make its writer wait: the stream does.
    if (codeOf(error) !== 'EAGAIN') endBy(error)
  }
  if (left.length > 0) outputStream().write(left)
}
