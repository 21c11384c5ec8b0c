/** How a migration tool runs a folder of scripts: its options, and what it makes of each name. */

import {
  type MigrationToolName,
  migrationTools,
  type SendFault,
  type ToolOption,
} from '../../catalog/migration-tools.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type ToolOptions, unseenValue } from '../../syntax/cql/tool-settings.ts'
import { findSendFaults } from '../../validation/cql/send-faults.ts'
import { isRepeatableScript, normalizeVersion } from './migration-name.ts'

export interface ToolRun {
  readonly tool: MigrationToolName
  /** A file that runs or configures the tool for the folder. Undefined if only the names of the scripts show it. */
  readonly source: string | undefined
  readonly options: ToolOptions
  /** The scripts of the folder that a command gives to cqlsh. */
  readonly runByHand: readonly string[]
  /** The keyspaces that the tool creates with SimpleStrategy and RF 1, because nothing else creates them first. */
  readonly createdKeyspaces: readonly string[]
}

type Settings = Pick<ToolRun, 'tool' | 'options'>

/** Lists the values that the files give an option, or else its default. */
export function listToolValues({ tool, options }: Settings, option: ToolOption): readonly string[] {
  return options[option] ?? [migrationTools[tool].options[option]?.[1] ?? []].flat()
}

/** Returns the value in lower case. It is undefined if the files do not show it, or disagree. */
export function findToolValue(run: Settings, option: ToolOption): string | undefined {
  const [value, ...others] = listToolValues(run, option).map(text => text.toLowerCase())
  return value !== unseenValue && others.every(other => other === value) ? value : undefined
}

/** Checks that each option has its default for certain. That is also so if the tool has no such option. */
export const hasDefaults = (run: Settings, ...options: readonly ToolOption[]): boolean =>
  options.every(option => findToolValue(run, option) === migrationTools[run.tool].options[option]?.[1]?.toLowerCase())

/** Checks whether the tool may read files with the extension of a script. */
export function hasSuffix(run: ToolRun, path: string): boolean {
  const suffixes = listToolValues(run, 'suffixes')
  return suffixes.length === 0 || suffixes.some(suffix => suffix === unseenValue || path.endsWith(suffix))
}

export interface ToolName {
  readonly version: string
  readonly title: string
  readonly isRollback: boolean
}

/** Reads a name as the tool does, whatever its extension. Returns undefined for one outside the tool's scheme. */
export function readToolName({ tool }: Pick<ToolRun, 'tool'>, path: string): ToolName | undefined {
  const { namePattern, rollbackPattern } = migrationTools[tool]
  const [, digits, title = ''] = namePattern.exec(baseName(path)) ?? []
  const isRollback = rollbackPattern?.test(baseName(path)) ?? false
  return digits === undefined ? undefined : { version: normalizeVersion(digits), title, isRollback }
}

/** Checks whether the tool skips or refuses a script of its folder because of the name. */
export const isMisnamed = (run: ToolRun, { file: { path }, template }: ParsedCql): boolean =>
  !template &&
  !run.runByHand.includes(path) &&
  hasDefaults(run, 'prefix', 'separator') &&
  !(readToolName(run, path) && hasSuffix(run, path))

/** Lists what the tool sends so that Cassandra rejects it, with its place in the script. */
export function listSendFaults(run: ToolRun, script: ParsedCql): readonly (readonly [SendFault, Span])[] {
  if (!run.source || !readToolName(run, script.file.path) || script.template || script.problems.length > 0) return []
  const places = findSendFaults(script)
  return ['always', findToolValue(run, 'multiStatement'), findToolValue(run, 'driver')]
    .flatMap(key => migrationTools[run.tool].faults[key ?? ''] ?? [])
    .flatMap(fault => (places.has(fault) ? [[fault, places.get(fault)!] as const] : []))
}

/** The tool does not apply such a script, but somebody may have run it by hand. */
export function mayBeSkipped(run: ToolRun | undefined, script: ParsedCql): boolean {
  if (!run || (run.tool === 'Flyway' && isRepeatableScript(script.file.path))) return false
  return isMisnamed(run, script) || listSendFaults(run, script).length > 0
}
