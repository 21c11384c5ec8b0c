/** Dispatches a command line to its command and returns the exit status. */
import { escapeCiCommands } from '../core/format/escape.ts'
import { parseCliArguments } from './arguments/arguments.ts'
import { asksForHelp, type CliCommandName, cliCommands, isCliCommandName } from './arguments/command-names.ts'
import { commandTable } from './arguments/command-table.ts'
import { runCompletionCommand } from './arguments/completion.ts'
import { formatCliHelpOverview, formatCommandHelp } from './arguments/help.ts'
import { createUnknownNameUsageError, UsageError } from './arguments/usage.ts'
import { runCheckCommand } from './check/check.ts'
import { runCalculateCommand } from './commands/calculate.ts'
import { runDiffCommand } from './commands/diff.ts'
import { runExplainCommand } from './commands/explain.ts'
import { runInitCommand } from './commands/init.ts'
import { runNewCommand } from './commands/new.ts'
import { runNodesCommand } from './commands/nodes.ts'
import { runPlanCommand } from './commands/plan.ts'
import { runReplicasCommand } from './commands/replicas.ts'
import { runReportCommand } from './commands/report.ts'
import { runResilienceCommand } from './commands/resilience.ts'
import { runRulesCommand } from './commands/rules.ts'
import { runSchemaCommand } from './commands/schema.ts'
import { runSimulateCommand } from './commands/simulate.ts'
import { runTokensCommand } from './commands/tokens.ts'
import type { CliHost } from './host.ts'
import { stdinPath } from './host.ts'
import { attachPipedInput } from './input/piped-input.ts'
import { replaceControlCharacters } from './terminal/terminal-text.ts'

const commandHandlers: { readonly [C in CliCommandName]: (argv: readonly string[], host: CliHost) => Promise<number> } =
  {
    check: runCheckCommand,
    nodes: runNodesCommand,
    simulate: runSimulateCommand,
    resilience: runResilienceCommand,
    replicas: runReplicasCommand,
    plan: runPlanCommand,
    tokens: runTokensCommand,
    diff: runDiffCommand,
    calculate: runCalculateCommand,
    report: runReportCommand,
    explain: runExplainCommand,
    rules: runRulesCommand,
    schema: runSchemaCommand,
    init: runInitCommand,
    new: runNewCommand,
    completion: runCompletionCommand,
    // Editors append arguments of their own, such as --clientProcessId, so these are not validated.
    lsp: async (_, host) => {
      await host.startLanguageServer()
      return 0
    },
    mcp: async (argv, host) => {
      const [directory = '.'] = parseCliArguments('mcp', argv).positionals
      if (host.readPaths('', [directory], () => true).openErrors.length > 0)
        throw new UsageError(`Cannot open the directory ${directory}.`)
      await host.startMcpServer(directory)
      return 0
    },
  }

/**
 * Runs one command. Returns exit status 2 and prints the reason to standard error for invalid usage, an unknown name,
 * or a path that cannot be opened.
 */
export async function runCommandLine(argv: readonly string[], baseHost: CliHost): Promise<number> {
  const host: CliHost = {
    ...baseHost,
    writeStderr: text => baseHost.writeStderr(replaceControlCharacters(escapeCiCommands(text))),
  }

  const [first, ...rest] = argv
  try {
    if (first === undefined || first === '--help' || first === '-h' || first === 'help') {
      host.write(
        `${rest[0] !== undefined && isCliCommandName(rest[0]) ? formatCommandHelp(rest[0]) : formatCliHelpOverview()}\n`,
      )
      return first === undefined ? 2 : 0
    }
    if (first === '--version' || first === '-V') {
      host.write(`foretell ${host.version}\n`)
      return 0
    }

    if (!isCliCommandName(first))
      throw first.startsWith('-')
        ? new UsageError(`Unknown option "${first}". Run "foretell --help" to list the commands.`)
        : createUnknownNameUsageError('command', first, cliCommands)
    if (asksForHelp(rest)) {
      host.write(`${formatCommandHelp(first)}\n`)
      return 0
    }

    // Only `check` and `diff` emit workflow commands for a CI runner, and they escape their own output.
    const write = (text: string) => baseHost.write(escapeCiCommands(text))
    const commandHost = first === 'check' || first === 'diff' ? host : { ...host, write }
    return await commandHandlers[first](
      rest,
      hasStdinPath(first, rest) ? await attachPipedInput(commandHost, rest.includes('--fail-on-outage')) : commandHost,
    )
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    host.writeStderr(`foretell: ${error.message}\n`)
    return 2
  }
}

/** Returns whether `-` is among a command's paths. Throws a UsageError if the command needs files on disk. */
function hasStdinPath(command: CliCommandName, argv: readonly string[]): boolean {
  if (!argv.includes(stdinPath) || !commandTable[command].synopsis.includes('PATH')) return false
  const { values, positionals } = parseCliArguments(command, argv)
  if (!positionals.includes(stdinPath)) return false
  const options: Readonly<Record<string, unknown>> = values
  if (options.stdin) throw new UsageError('Option --stdin cannot be used with the path "-". Use only one of them.')
  const conflict = ['fix', 'base', 'write'].find(option => options[option])
  if (conflict)
    throw new UsageError(`Option --${conflict} needs files on disk, so it cannot be used with standard input ("-").`)
  if (command === 'diff')
    throw new UsageError('The diff command needs files on disk, so it cannot be used with standard input ("-").')
  return true
}
