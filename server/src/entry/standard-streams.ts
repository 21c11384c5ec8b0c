/**
 * Standard output and error of the command line. Node's streams take as long to be loaded as some nodes take to be
 * judged, so a pipe or a file is written without them.
 */
import { fstatSync, writeSync } from 'node:fs'
import { lazy } from '../core/cache/memo.ts'

const getErrorCode = (error: unknown) => (error as { code?: string }).code

/** A reader that went away (`foretell check | head`) changes nothing of what was found. */
function exitOnWriteError(error: unknown): void {
  process.exit(getErrorCode(error) === 'EPIPE' ? process.exitCode : 2)
}

export const getStdout = lazy(() => process.stdout.on('error', exitOnWriteError))

/** Where nobody reads the complaints, the findings are still written. */
export const getStderr = lazy(() => process.stderr.on('error', () => undefined))

/** Standard output where it may be a terminal. Windows has other words for a closed pipe: there it is always taken. */
export const getTerminalStream = lazy(() =>
  process.platform === 'win32' || fstatSync(1).isCharacterDevice() ? getStdout() : undefined,
)

/** Ends the process where the text cannot be written. */
export function writeOutput(text: string): void {
  let remaining = Buffer.from(text)
  try {
    while (!getTerminalStream() && remaining.length > 0) remaining = remaining.subarray(writeSync(1, remaining))
  } catch (error) {
    // A full pipe that does not make its writer wait: the stream does.
    if (getErrorCode(error) !== 'EAGAIN') exitOnWriteError(error)
  }
  if (remaining.length > 0) getStdout().write(remaining)
}
