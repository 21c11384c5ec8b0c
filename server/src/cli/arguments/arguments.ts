/** Parses and validates a command's arguments against the command table. Invalid arguments throw a UsageError. */
import { parseArgs } from 'node:util'
import { type CassandraVersion, parseCassandraVersion } from '../../core/catalog/cassandra-version.ts'
import { allVersionSeries } from '../../core/catalog/versions/version-series.ts'
import { sketchScenario } from '../../core/new-cluster/sketch.ts'
import type { ScenarioRequest } from '../../core/reports/scenarios/select-scenarios.ts'
import { findClosestName } from '../../core/strings/closest-name.ts'
import { stdinPath } from '../host.ts'
import type { CliCommandName } from './command-names.ts'
import type { CliOptionSpec, CliOptionValues, CliValueOptionSpec, CommandSpec } from './command-spec.ts'
import { commandTable } from './command-table.ts'
import { formatMissingArgumentError, formatUsage } from './help.ts'
import { UsageError } from './usage.ts'

export type CliCommandOptions<Name extends CliCommandName> = CliOptionValues<(typeof commandTable)[Name]['options']>

/**
 * Parses a command's arguments. An omitted flag is false, an omitted repeatable option is empty, and any other omitted
 * option has its default or is undefined.
 */
export function parseCliArguments<Name extends CliCommandName>(
  command: Name,
  argv: readonly string[],
): { readonly values: CliCommandOptions<Name>; readonly positionals: readonly string[] } {
  const { options, maxPositionals, requiredArgument }: CommandSpec = commandTable[command]
  // Strict mode would throw errors that name neither the option nor a correction, so the tokens are checked here.
  const { values, positionals, tokens } = parseArgs({ args: [...argv], options, strict: false, tokens: true })
  for (const token of tokens) if (token.kind === 'option') validateOptionToken(command, token)
  if (requiredArgument && positionals.length === 0) throw new UsageError(...formatMissingArgumentError(command))
  rejectExtraPositionals(command, positionals, maxPositionals)
  const entries = Object.entries(options).map(([name, spec]) => [name, convertOption(name, spec, values[name])])
  return { values: Object.fromEntries(entries), positionals }
}

export function rejectExtraPositionals(command: CliCommandName, positionals: readonly string[], max: number): void {
  // Standard input can be added to the paths of any command.
  const takesPaths = commandTable[command].synopsis.includes('PATH')
  const counted = positionals.filter(argument => !takesPaths || argument !== stdinPath)
  if (counted.length > max) throw new UsageError(`Unexpected argument "${counted[max]}". ${formatUsage(command)}`)
}

interface OptionToken {
  readonly name: string
  readonly rawName: string
  readonly value: string | undefined
  readonly inlineValue: boolean | undefined
}

/** What other tools call an option. These are suggestions, and no aliases. */
const optionsByGuess: readonly (readonly [guesses: string, option: string])[] = [
  ['json', 'format json'],
  ['cl consistency consistency-level', 'level'],
  ['rf replication-factor', 'replication'],
  ['duration', 'for'],
  ['from local-dc', 'client-dc'],
  ['partition', 'lose link:DC/DC'],
  ['down fail kill', 'lose'],
  ['ks', 'keyspace'],
  ['cassandra-version', 'cassandra'],
  ['dry-run', 'diff'],
  ['strict', 'fail-on warning'],
  ['only', 'select'],
]

function validateOptionToken(command: CliCommandName, { name, rawName, value, inlineValue }: OptionToken): void {
  const { options }: CommandSpec = commandTable[command]
  const spec = Object.hasOwn(options, name) ? options[name] : undefined
  if (!spec) {
    const meant = optionsByGuess.find(
      ([guesses, option]) => guesses.split(' ').includes(name) && Object.hasOwn(options, option.split(' ')[0]!),
    )
    const closestName = meant?.[1] ?? findClosestName(name, Object.keys(options))
    const hint = closestName
      ? `Did you mean "--${closestName}"?`
      : `Run "foretell ${command} --help" to list the options.`
    throw new UsageError(`Unknown option "${rawName}". ${hint}`)
  }
  if (spec.type === 'boolean' && value !== undefined) throw new UsageError(`Option ${rawName} does not take a value.`)
  // A lone "-" is a value. Any other value that starts with a dash must be written as --option=-value.
  const tookNextOption = !inlineValue && value !== '-' && value?.startsWith('-')
  if (spec.type === 'string' && (value === undefined || tookNextOption))
    throw new UsageError(`Option ${rawName} requires a value.`)
}

function convertOption(name: string, spec: CliOptionSpec, parsed: unknown): unknown {
  if (spec.type === 'boolean') return parsed === true
  if (Array.isArray(parsed)) return parsed.map(text => convertValue(name, spec, text))
  if (typeof parsed === 'string') return convertValue(name, spec, parsed)
  if (spec.required) throw new UsageError(`Missing required option --${name} ${spec.placeholder}.`)
  return spec.multiple ? [] : spec.defaultValue
}

function convertValue(name: string, { choices, range }: CliValueOptionSpec, text: string): string | number {
  if (choices && !choices.includes(text)) throw createInvalidCliValueError(name, text, `one of ${choices.join(', ')}`)
  if (!range) return text
  const number = Number(text)
  if (!/^\d+$/.test(text) || number < range.min || number > range.max)
    throw createInvalidCliValueError(name, text, `an integer from ${range.min} to ${range.max}`)
  return number
}

export function createInvalidCliValueError(option: string, text: string, expected: string): UsageError {
  return new UsageError(`Invalid value "${text}" for --${option}. Expected ${expected}.`)
}

export function toScenarioRequest(values: CliCommandOptions<'resilience'>): ScenarioRequest {
  const { cluster, keyspace, level, operation, replication } = values
  return {
    cluster,
    keyspace,
    level,
    operation,
    replication,
    ignoreKeyspace: values['ignore-keyspace'],
    clientDatacenter: values['client-dc'],
    allUp: values['all-up'],
    noAuth: values['no-auth'],
    ...(values.sketch !== undefined && sketchScenario),
  }
}

export function parseCassandraVersionOption(text: string | undefined): CassandraVersion | undefined {
  if (text === undefined) return undefined
  const version = parseCassandraVersion(text)
  if (!version)
    throw createInvalidCliValueError(
      'cassandra',
      text,
      `one of ${allVersionSeries.join(', ')}, with an optional patch number`,
    )
  return version
}

/** Converts `90s`, `30m`, `6h` or `10d` to seconds. */
export function parseDurationOption(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const match = /^(\d+(?:\.\d+)?) ?(ms|s|m|min|h|d|w)$/.exec(text)
  const secondsPerUnit: Readonly<Record<string, number>> = {
    ms: 0.001,
    s: 1,
    m: 60,
    min: 60,
    h: 3600,
    d: 86400,
    w: 604800,
  }
  if (!match) throw createInvalidCliValueError(option, text, 'a duration such as 90s, 30m, 6h or 10d')
  return Number(match[1]) * secondsPerUnit[match[2]!]!
}
