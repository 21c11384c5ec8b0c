/**
 * The configuration as start-up validation sees it: settings as loaded, and what the start depends on beyond the file.
 * A value is unknown when it holds a placeholder, may stand elsewhere in a template, or stands in a block of which
 * loading refuses something (that is said once, there).
 */
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import { type Fact, type Unknown, unknown } from '../../../source/fact.ts'
import type { Span } from '../../../source/span.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { findLoadErrors, type LoadFlags } from '../load/load-settings.ts'
import type { LoadedField, LoadedValue } from '../load/loaded-value.ts'
import { findLoadedField, getLoadedAmount, getLoadedSetting } from '../setting/as-loaded.ts'
import { existsInSeries, getSettingLookup, lookUpSetting, type SettingLookup } from '../setting/resolve-setting.ts'
import { getSettingDisplayName } from '../setting/written-setting.ts'

/** What the start depends on beyond the file. Undefined facts are unknown. */
export interface StartupEnvironment {
  /** Largest heap in bytes, when the JVM files say it. */
  readonly maxHeapBytes?: number
  /** `-Dname=value` flags of the node. */
  readonly properties: ReadonlyMap<string, string>
  /** All flags that Java is started with are known: an absent one is absent. */
  readonly allFlagsKnown: boolean
  /** `-XX:HeapDumpPath=…` is among them. */
  readonly hasHeapDumpPath: boolean
}
export const unknownStartupEnvironment: StartupEnvironment = {
  properties: new Map(),
  allFlagsKnown: false,
  hasHeapDumpPath: false,
}

export interface StartupConfig {
  readonly series: VersionSeries
  readonly yaml: ParsedCassandraYaml
  readonly environment: StartupEnvironment
  readonly lookup: SettingLookup
  /** Top-level keys at which, or in which, loading refuses something. */
  readonly rejectedKeys: ReadonlySet<string>
  /** Where it is given, each setting that is asked for is put into it, by its newest name. */
  readonly accessedSettings: Set<string> | undefined
}

export function createStartupConfig(
  yaml: ParsedCassandraYaml,
  series: VersionSeries,
  environment: StartupEnvironment,
  flags: LoadFlags,
): StartupConfig {
  const rejectedKeys = new Set(findLoadErrors(yaml, series, flags).map(({ path }) => getTopLevelKey(path)))
  return {
    series,
    yaml,
    environment,
    lookup: getSettingLookup(yaml, series),
    rejectedKeys,
    accessedSettings: undefined,
  }
}

/** The top-level key of a dotted name. */
export function getTopLevelKey(path: string): string {
  return path.split('.')[0]!
}

const noSuchSetting = unknown('the release has no such setting')
const rejectedByLoader = unknown('Cassandra refuses something of it while loading')

/**
 * A setting by its newest name, nested ones dotted. Absent: not set and without a default. Unknown also where the line
 * has no such setting: then no check concerns it.
 */
export function getConfigValue(config: StartupConfig, name: string): Fact<LoadedValue> {
  return findSkipReason(config, name) ?? getLoadedSetting(config.lookup, name)
}

/**
 * Why checks stay silent on a setting whatever is loaded. One that stands there under a name of another line is
 * refused.
 */
function findSkipReason({ lookup, rejectedKeys, accessedSettings }: StartupConfig, name: string): Unknown | undefined {
  const setting = lookUpSetting(lookup, name)
  if (!existsInSeries(setting)) return noSuchSetting
  accessedSettings?.add(setting.settingName.newest)
  if (rejectedKeys.size === 0 || !setting.source) return undefined
  const { misnamed, entries } = setting.source
  return misnamed || entries.some(({ key }) => rejectedKeys.has(getTopLevelKey(key.text)))
    ? rejectedByLoader
    : undefined
}

/** Its amount: milliseconds, bytes, bytes a second; a plain number otherwise. */
export function getConfigAmount(config: StartupConfig, name: string): Fact<number> {
  return findSkipReason(config, name) ?? getLoadedAmount(config.lookup, name)
}

export function getConfigText(config: StartupConfig, name: string): Fact<string> {
  const fact = getConfigValue(config, name)
  if (fact.kind !== 'known' || typeof fact.value === 'string') return fact as Fact<string>
  return unknown(`${name} is no text`, fact.span)
}

export function getConfigFlag(config: StartupConfig, name: string): Fact<boolean> {
  const fact = getConfigValue(config, name)
  if (fact.kind !== 'known' || typeof fact.value === 'boolean') return fact as Fact<boolean>
  return unknown(`${name} is neither true nor false`, fact.span)
}

/** What the file sets it to, null included; undefined for a default, and where it is unknown. */
export function findConfigField(config: StartupConfig, name: string): LoadedField | undefined {
  return getConfigValue(config, name).kind === 'unknown' ? undefined : findLoadedField(config.lookup, name)
}

/** Set in the file, under any of its names. */
export function isSetInFile(config: StartupConfig, name: string): boolean {
  return findConfigField(config, name) !== undefined
}

/** Whether the line has the setting at all. */
export function isSettingSupported(config: StartupConfig, name: string): boolean {
  return existsInSeries(lookUpSetting(config.lookup, name))
}

/** The name to show: as the file writes it, else as the line calls it. */
export function getConfigKeyName({ yaml, series }: StartupConfig, name: string): string {
  return getSettingDisplayName(yaml, series, name)
}

/**
 * Where to put a finding about settings: at the value of the first that has one, else the place for what is missing.
 */
export function getConfigSpan(config: StartupConfig, ...names: readonly string[]): Span {
  for (const name of names) {
    const field = findConfigField(config, name)
    const span = field?.span ?? field?.keySpan
    if (span) return span
  }
  for (const name of names) {
    const keySpan = findLoadedField(config.lookup, getTopLevelKey(name))?.keySpan
    if (keySpan) return keySpan
  }
  const { yaml } = config
  const anchor = yaml.root?.entries.find(({ key }) => key.text === 'cluster_name') ?? yaml.root?.entries[0]
  return anchor?.key.span ?? { file: yaml.file, start: 0, end: 0 }
}
