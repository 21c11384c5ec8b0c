/** Shows the progress line on standard error. */
import { createProgressLine, type ProgressLine } from '../cli/terminal/progress.ts'
import { lazy } from '../core/cache/memoize.ts'
import { getStderr, getTerminalStream, mayBeTerminal } from './standard-streams.ts'

const isShown = lazy(() => mayBeTerminal(2) && getStderr().isTTY && process.env.TERM !== 'dumb')

export const createTerminalProgress = (argv: readonly string[]): ProgressLine =>
  createProgressLine({
    getElapsedMillis: () => process.uptime() * 1000,
    getColumns: () => (isShown() ? getStderr().columns || 80 : undefined),
    mayBeParsed: getTerminalStream()?.isTTY === true && argv.some(word => word.startsWith('--format')),
    write: text => getStderr().write(text),
  })
