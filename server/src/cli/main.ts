/** The command line: which command is asked for, and what its exit status is. */
import { textWithoutCommands } from '../core/format/names-as-data.ts'
import { parseArguments } from './arguments.ts'
import { calculate } from './calculate.ts'
import { check } from './check.ts'
import { type Command, commands, isCommand } from './command-table.ts'
import { completion } from './completion.ts'
import { diff } from './diff.ts'
import { explain } from './explain.ts'
import { formatCommandHelp, formatOverview } from './help.ts'
import type { Host } from './host.ts'
import { init } from './init.ts'
import { nodes } from './nodes.ts'
import { harmless } from './paint.ts'
import { plan } from './plan.ts'
import { replicas } from './replicas.ts'
import { report } from './report.ts'
import { resilience } from './resilience.ts'
import { rules } from './rules.ts'
import { schema } from './schema.ts'
import { simulate } from './simulate.ts'
import { tokens } from './tokens.ts'
import { UsageError, unknownName } from './usage.ts'

const runners: { readonly [C in Command]: (words: readonly string[], host: Host) => Promise<number> } = {
  check,
  nodes,
  simulate,
  resilience,
  replicas,
  plan,
  tokens,
  diff,
  calculate,
  report,
  explain,
  rules,
  schema,
  init,
  completion,
  // Editors append arguments of their own, such as --clientProcessId, so these are not validated.
  lsp: async (_, host) => {
    await host.startLanguageServer()
    return 0
  },
  mcp: async (argv, host) => {
    const [folder = '.'] = parseArguments('mcp', argv).positionals
    if (host.readPaths('', [folder], () => true).unopened.length > 0) throw new UsageError(`${folder} cannot be opened`)
    await host.startToolServer(folder)
    return 0
  },
}

/**
 * Runs one command. Exit status 2: wrong usage, an unknown name, or a path that cannot be opened, with the reason on
 * standard error.
 */
export async function run(words: readonly string[], machine: Host): Promise<number> {
  const host: Host = { ...machine, complain: text => machine.complain(harmless(textWithoutCommands(text))) }
  const [first, ...rest] = words
  try {
    if (first === undefined || first === '--help' || first === '-h' || first === 'help') {
      host.write(`${rest[0] !== undefined && isCommand(rest[0]) ? formatCommandHelp(rest[0]) : formatOverview()}\n`)
      return first === undefined ? 2 : 0
    }
    if (first === '--version' || first === '-V') {
      host.write(`foretell ${host.version}\n`)
      return 0
    }
    if (!isCommand(first))
      throw first.startsWith('-')
        ? new UsageError(`Unknown option "${first}". Run "foretell --help" to list the commands.`)
        : unknownName('command', first, commands)
    if (rest.includes('--help') || rest.includes('-h')) {
      host.write(`${formatCommandHelp(first)}\n`)
      return 0
    }
    // Only `check` writes commands for a runner, and sees to its own text.
    const write = (text: string) => machine.write(textWithoutCommands(text))
    return await runners[first](rest, first === 'check' ? host : { ...host, write })
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    host.complain(`foretell: ${error.message}\n`)
    return 2
  }
}
