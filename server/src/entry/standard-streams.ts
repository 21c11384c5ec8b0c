/**
 * Standard output and standard error of the command line.
 *
 * Loading Node's streams takes as long as checking several Cassandra nodes, so pipes and files are written without
 * them.
 */
import { fstatSync, writeSync } from 'node:fs'
import { lazy } from '../core/cache/memoize.ts'

const getErrorCode = (error: unknown) => (error as { code?: string }).code

/** Exits after a write error. A closed pipe (`foretell check | head`) does not change the exit status. */
function exitOnWriteError(error: unknown): void {
  process.exit(getErrorCode(error) === 'EPIPE' ? process.exitCode : 2)
}

export const getStdout = lazy(() => process.stdout.on('error', exitOnWriteError))

/** Errors are ignored, so that findings are still written if standard error is closed. */
export const getStderr = lazy(() => process.stderr.on('error', () => undefined))

/** On Windows the streams are always used, because a closed pipe has other error codes there. */
export const mayBeTerminal = (descriptor: 1 | 2): boolean =>
  process.platform === 'win32' || fstatSync(descriptor).isCharacterDevice()

/** Returns the standard output stream if it may be a terminal. */
export const getTerminalStream = lazy(() => (mayBeTerminal(1) ? getStdout() : undefined))

/** Writes to standard output. Exits the process if the text cannot be written. */
export function writeStdout(text: string): void {
  let remaining = Buffer.from(text)
  try {
    while (!getTerminalStream() && remaining.length > 0) remaining = remaining.subarray(writeSync(1, remaining))
  } catch (error) {
    // EAGAIN means that a non-blocking pipe is full. Fall back to the stream, which waits.
    if (getErrorCode(error) !== 'EAGAIN') exitOnWriteError(error)
  }
  if (remaining.length > 0) getStdout().write(remaining)
}
