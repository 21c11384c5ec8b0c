/** How a migration tool runs a folder of scripts: its options, and what it makes of each name. */

import { type MigrationToolName, migrationTools, type ToolOption } from '../../catalog/migration-tools.ts'
import { baseName } from '../../source/source-file.ts'
import { type ToolOptions, unseenValue } from '../../syntax/cql/tool-settings.ts'
import { normalizeVersion } from './migration-name.ts'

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
