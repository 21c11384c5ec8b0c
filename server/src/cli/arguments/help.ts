/** The `--help` pages, generated from the command table. */
import { getOnlineUrl } from '../../core/help/documentation-url.ts'
import { formatLabeledLines, wordWrap } from '../terminal/terminal-text.ts'
import { type CliCommandName, cliCommands } from './command-names.ts'
import { type CliOptionSpec, type CommandSpec, type HelpSection, listCliOptionValues } from './command-spec.ts'
import { commandTable } from './command-table.ts'

const pageWidth = 80

const introduction =
  'Foretell checks the configuration of Apache Cassandra clusters and the WireGuard mesh between their datacenters, ' +
  'and simulates failures.'

const mainCommands: readonly CliCommandName[] = ['check', 'simulate', 'resilience', 'diff', 'explain', 'new']

export function formatCliHelpOverview(): string {
  const toRow = (command: CliCommandName) => [`foretell ${command}`, commandTable[command].summary] as const
  const documentation = getOnlineUrl('docs') ?? 'the docs folder of the foretell package'
  return joinParagraphs([
    wrapParagraphs(introduction),
    formatSection({ title: 'Commands', rows: mainCommands.map(toRow) }),
    formatSection({
      title: 'More commands',
      rows: cliCommands.filter(name => !mainCommands.includes(name)).map(toRow),
    }),
    formatSection({
      title: 'Options',
      rows: [
        ['-h, --help', 'Show this page. After a command, show its arguments and options'],
        ['-V, --version', 'Show the version of Foretell'],
      ],
    }),
    [
      'To get started, run: foretell check',
      'To read about a rule, run: foretell explain RULE',
      `Documentation: ${documentation}`,
    ],
  ])
}

export function formatCommandHelp(command: CliCommandName): string {
  const { description, options, listSections, examples }: CommandSpec = commandTable[command]
  const rows = Object.entries(options).map(
    ([name, spec]) => [formatOptionLabel(name, spec), describeOption(spec)] as const,
  )
  return joinParagraphs([
    [formatUsage(command)],
    wrapParagraphs(description),
    ...[{ title: 'Options', rows }, ...(listSections?.() ?? [])].map(formatSection),
    examples.length > 0 ? ['Examples:', ...examples.map(example => `  ${example}`)] : [],
  ])
}

export function formatUsage(command: CliCommandName): string {
  return `Usage: foretell ${command} ${commandTable[command].synopsis}`.trimEnd()
}

/** Asks for the required argument. Each choice is listed with its summary from the help page, if it has one. */
export function formatMissingArgumentError(command: CliCommandName): readonly string[] {
  const { requiredArgument, listFirstArguments, listSections }: CommandSpec = commandTable[command]
  const names = listFirstArguments?.() ?? []
  const rows = (listSections?.() ?? [])
    .flatMap(section => section.rows)
    .filter(([name]) => names.includes(name))
    .map(([name, text]) => [name, text.split('\n')[0]!] as const)
  const choices = rows.length > 0 ? formatSection({ title: 'Choose from', rows }) : [`Choose from: ${names.join(', ')}`]
  return [`Specify a ${requiredArgument}. ${formatUsage(command)}`, ...choices]
}

function formatOptionLabel(name: string, spec: CliOptionSpec): string {
  const short = spec.short === undefined ? '' : `-${spec.short}, `
  return `${short}--${name}${spec.type === 'string' ? ` ${spec.placeholder}` : ''}`
}

function describeOption(spec: CliOptionSpec): string {
  if (spec.type === 'boolean') return spec.description
  const values = listCliOptionValues(spec)
  return [
    spec.description,
    values.length > 0 ? `: ${values.join(', ')}` : '',
    spec.defaultValue === undefined ? '' : ` (default: ${spec.defaultValue})`,
    spec.required ? ' (required)' : '',
    spec.multiple ? ' (this option can be repeated)' : '',
  ].join('')
}

function formatSection({ title, rows }: HelpSection): readonly string[] {
  if (rows.length === 0) return []
  const labelWidth = Math.max(...rows.map(([label]) => label.length)) + 2
  const column = { width: pageWidth, labelWidth, paint: (label: string) => label }
  const formatRow = ([label, text]: HelpSection['rows'][number]) =>
    text.split('\n').flatMap((line, i) => formatLabeledLines(i === 0 ? label : '', line, column))
  return [`${title}:`, ...rows.flatMap(formatRow)]
}

function joinParagraphs(paragraphs: readonly (readonly string[])[]): string {
  return paragraphs
    .filter(lines => lines.length > 0)
    .map(lines => lines.join('\n'))
    .join('\n\n')
}

function wrapParagraphs(text: string): string[] {
  return text.split('\n').flatMap(paragraph => wordWrap(paragraph, pageWidth))
}
