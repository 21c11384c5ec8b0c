/** Options of the command line, read and judged: what is wrong is a UsageError. */
import { type ParseArgsConfig, parseArgs } from 'node:util'
import { parseRelease, type Release } from '../core/catalog/release.ts'
import { newestVersions, releaseLines } from '../core/catalog/releases/release-lines.ts'
import type { ScenarioRequest } from '../core/reports/select-scenarios.ts'
import { nearestName } from '../core/strings/nearest-name.ts'
import { UsageError } from './usage.ts'

type OptionTable = NonNullable<ParseArgsConfig['options']>

/** Options of every command that reads a workspace. */
export const workspaceOptions = {
  cassandra: { type: 'string' },
  config: { type: 'string' },
  cluster: { type: 'string' },
} as const satisfies OptionTable

/** Options that `simulate` and `resilience` share. */
export const scenarioOptions = {
  ...workspaceOptions,
  keyspace: { type: 'string' },
  level: { type: 'string' },
  operation: { type: 'string' },
  'client-dc': { type: 'string' },
  replication: { type: 'string' },
  verbose: { type: 'boolean' },
  format: { type: 'string' },
} as const satisfies OptionTable

export function scenarioRequest(
  values: Omit<ScenarioRequest, 'clientDatacenter'> & { readonly 'client-dc'?: string | undefined },
): ScenarioRequest {
  const { cluster, keyspace, level, operation, replication } = values
  return { cluster, keyspace, level, operation, replication, clientDatacenter: values['client-dc'] }
}

/** parseArgs, with its complaints as usage errors in words of our own. */
export function readArguments<const T extends OptionTable>(
  words: readonly string[],
  options: T,
): ReturnType<typeof parseArgs<{ args: string[]; options: T; allowPositionals: true; strict: true }>> {
  try {
    return parseArgs({ args: [...words], options, allowPositionals: true, strict: true })
  } catch (error) {
    throw usageErrorOf(error, words, options)
  }
}

/** What parseArgs refused: its error says of which kind, the words themselves which option. */
function usageErrorOf(error: unknown, words: readonly string[], options: OptionTable): unknown {
  const { code } = error as { readonly code?: unknown }
  const { tokens } = parseArgs({ args: [...words], options, allowPositionals: true, strict: false, tokens: true })
  const written = tokens.filter(token => token.kind === 'option')
  if (code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION') {
    const unknown = written.find(({ name }) => !Object.hasOwn(options, name))
    return unknown ? unknownOption(unknown.name, unknown.rawName, options) : error
  }
  if (code !== 'ERR_PARSE_ARGS_INVALID_OPTION_VALUE') return error
  const wrong = written.find(({ name, value, inlineValue }) =>
    options[name]?.type === 'string' ? value === undefined || (!inlineValue && value.startsWith('-')) : inlineValue,
  )
  if (!wrong) return error
  return options[wrong.name]?.type === 'string'
    ? new UsageError(`${wrong.rawName} <value> needs a value`)
    : new UsageError(`Option '${wrong.rawName}' does not take an argument`)
}

function unknownOption(name: string, written: string, options: OptionTable): UsageError {
  const nearest = nearestName(name, Object.keys(options))
  return new UsageError(`there is no option ${written}${nearest ? `: --${nearest} is meant?` : ''}`)
}

export function oneOf<const T extends string>(
  option: string,
  value: string | undefined,
  allowed: readonly T[],
  otherwise: T,
): T {
  if (value === undefined) return otherwise
  if ((allowed as readonly string[]).includes(value)) return value as T
  throw new UsageError(`${option} takes ${allowed.join(', ')}, not "${value}"`)
}

export function releaseOption(value: string | undefined): Release | undefined {
  if (value === undefined) return undefined
  const release = parseRelease(value)
  if (!release)
    throw new UsageError(`--cassandra takes ${releaseLines.join(', ')}, with a patch level or without, not "${value}"`)
  const newest = newestVersions[release.line]
  if ((release.patch ?? 0) > newestPatch(newest))
    throw new UsageError(`--cassandra ${value}: there is no such patch level, ${newest} is the newest that is known`)
  return release
}

/** Of a line without a stable release every patch level is a future one. */
const newestPatch = (version: string) => Number(/^\d+\.\d+\.(\d+)$/.exec(version)?.[1] ?? 0)

/** `90s`, `30m`, `6h`, `10d` → seconds. */
export function durationOption(option: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined
  const match = /^(\d+(?:\.\d+)?) ?(ms|s|m|min|h|d|w)$/.exec(value)
  const unit: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, min: 60, h: 3600, d: 86400, w: 604800 }
  if (!match) throw new UsageError(`${option} takes a duration such as 90s, 30m, 6h or 10d, not "${value}"`)
  return Number(match[1]) * unit[match[2]!]!
}

/** What a whole number may be, and what it is when it is not given. */
export interface WholeRange {
  readonly otherwise: number
  readonly least: number
  readonly most: number
}

export function wholeOption(option: string, value: string | undefined, { otherwise, least, most }: WholeRange): number {
  if (value === undefined) return otherwise
  const number = Number(value)
  if (!/^\d+$/.test(value) || number < least || number > most)
    throw new UsageError(`${option} takes a whole number from ${least} to ${most}, not "${value}"`)
  return number
}
