/** Recognizes a command. This imports nothing, so the installed command can ask before it loads a large bundle. */

export const cliCommands = [
  'check',
  'nodes',
  'simulate',
  'resilience',
  'replicas',
  'plan',
  'tokens',
  'diff',
  'calculate',
  'report',
  'explain',
  'rules',
  'schema',
  'init',
  'new',
  'completion',
  'lsp',
  'mcp',
] as const

export type CliCommandName = (typeof cliCommands)[number]

export const isCliCommandName = (name: string): name is CliCommandName => cliCommands.some(command => command === name)

export const asksForHelp = (argv: readonly string[]): boolean => argv.includes('--help') || argv.includes('-h')
