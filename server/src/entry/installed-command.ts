/**
 * Entry point of the installed `foretell`, which is `cli.cjs` with a code cache. A bundle cannot cache itself, and
 * `cli.cjs` must work alone, because users copy it into their repositories (docs/ci.md).
 */
import { asksForHelp, isCliCommandName } from '../cli/arguments/command-names.ts'
import { loadBundle } from './code-cache/load-bundle.ts'

const [first = '', ...rest] = process.argv.slice(2)
const command = isCliCommandName(first) && !asksForHelp(rest) ? first : 'help'

// The server has its own bundle of the core, and needs nothing of the command line.
loadBundle(command === 'lsp' ? 'lsp.cjs' : 'cli.cjs', command)
