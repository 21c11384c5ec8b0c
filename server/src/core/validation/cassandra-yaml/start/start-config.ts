/**
 * The configuration as start-up validation sees it: settings as loaded, and what the start depends on beyond the file.
 * A value is unknown when it holds a placeholder, may stand elsewhere in a template, or stands in a block of which
 * loading refuses something (that is said once, there).
 */
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { type Fact, type Unknown, unknown } from '../../../source/fact.ts'
import type { Span } from '../../../source/span.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { type LoadFlags, refusalsOfLoading } from '../load/load-settings.ts'
import type { LoadedField, LoadedValue } from '../load/loaded-value.ts'
import { amountAsLoaded, fieldAsLoaded, settingAsLoaded } from '../setting/as-loaded.ts'
import { type AskedFile, askedFile, existsInLine, resolveInFile } from '../setting/resolve-setting.ts'
import { shownName } from '../setting/written-setting.ts'

/** What the start depends on beyond the file. Undefined facts are unknown. */
export interface StartSurroundings {
  /** Largest heap in bytes, when the JVM files say it. */
  readonly maxHeapBytes?: number
  /** `-Dname=value` flags of the node. */
  readonly properties: ReadonlyMap<string, string>
  /** All flags that Java is started with are known: an absent one is absent. */
  readonly allFlagsKnown: boolean
  /** `-XX:HeapDumpPath=…` is among them. */
  readonly heapDumpPathGiven: boolean
}
export const unknownSurroundings: StartSurroundings = {
  properties: new Map(),
  allFlagsKnown: false,
  heapDumpPathGiven: false,
}

export interface StartConfig {
  readonly line: ReleaseLine
  readonly yaml: ParsedCassandraYaml
  readonly surroundings: StartSurroundings
  readonly file: AskedFile
  /** Top-level keys at which, or in which, loading refuses something. */
  readonly refusedKeys: ReadonlySet<string>
  /** Where it is given, each setting that is asked for is put into it, by its newest name. */
  readonly asked: Set<string> | undefined
}

export function startConfig(
  yaml: ParsedCassandraYaml,
  line: ReleaseLine,
  surroundings: StartSurroundings,
  flags: LoadFlags,
): StartConfig {
  const refusedKeys = new Set(refusalsOfLoading(yaml, line, flags).map(({ path }) => topOf(path)))
  return { line, yaml, surroundings, file: askedFile(yaml, line), refusedKeys, asked: undefined }
}

/** The top-level key of a dotted name. */
export function topOf(path: string): string {
  return path.split('.')[0]!
}

const noSuchSetting = unknown('the release has no such setting')
const refusedWhileLoading = unknown('Cassandra refuses something of it while loading')

/**
 * A setting by its newest name, nested ones dotted. Absent: not set and without a default. Unknown also where the line
 * has no such setting: then no check concerns it.
 */
export function loadedValueOf(config: StartConfig, name: string): Fact<LoadedValue> {
  return doubtOf(config, name) ?? settingAsLoaded(config.file, name)
}

/**
 * Why checks stay silent on a setting whatever is loaded. One that stands there under a name of another line is
 * refused.
 */
function doubtOf({ file, refusedKeys, asked }: StartConfig, name: string): Unknown | undefined {
  const setting = resolveInFile(file, name)
  if (!existsInLine(setting)) return noSuchSetting
  asked?.add(setting.asked.newest)
  if (refusedKeys.size === 0 || !setting.written) return undefined
  const { misnamed, entries } = setting.written
  return misnamed || entries.some(({ key }) => refusedKeys.has(topOf(key.text))) ? refusedWhileLoading : undefined
}

/** Its amount: milliseconds, bytes, bytes a second; a plain number otherwise. */
export function amountOf(config: StartConfig, name: string): Fact<number> {
  return doubtOf(config, name) ?? amountAsLoaded(config.file, name)
}

export function textOf(config: StartConfig, name: string): Fact<string> {
  const fact = loadedValueOf(config, name)
  if (fact.kind !== 'known' || typeof fact.value === 'string') return fact as Fact<string>
  return unknown(`${name} is no text`, fact.span)
}

export function flagOf(config: StartConfig, name: string): Fact<boolean> {
  const fact = loadedValueOf(config, name)
  if (fact.kind !== 'known' || typeof fact.value === 'boolean') return fact as Fact<boolean>
  return unknown(`${name} is neither true nor false`, fact.span)
}

/** What the file sets it to, null included; undefined for a default, and where it is unknown. */
export function fieldOf(config: StartConfig, name: string): LoadedField | undefined {
  return loadedValueOf(config, name).kind === 'unknown' ? undefined : fieldAsLoaded(config.file, name)
}

/** Set in the file, under any of its names. */
export function isSet(config: StartConfig, name: string): boolean {
  return fieldOf(config, name) !== undefined
}

/** Whether the line has the setting at all. */
export function hasSetting(config: StartConfig, name: string): boolean {
  return existsInLine(resolveInFile(config.file, name))
}

/** The name to show: as the file writes it, else as the line calls it. */
export function nameOf({ yaml, line }: StartConfig, name: string): string {
  return shownName(yaml, line, name)
}

/**
 * Where to put a finding about settings: at the value of the first that has one, else the place for what is missing.
 */
export function placeOf(config: StartConfig, ...names: readonly string[]): Span {
  for (const name of names) {
    const field = fieldOf(config, name)
    const place = field?.span ?? field?.keySpan
    if (place) return place
  }
  for (const name of names) {
    const key = fieldAsLoaded(config.file, topOf(name))?.keySpan
    if (key) return key
  }
  const { yaml } = config
  const first = yaml.root?.entries.find(({ key }) => key.text === 'cluster_name') ?? yaml.root?.entries[0]
  return first?.key.span ?? { file: yaml.file, start: 0, end: 0 }
}
