/**
 * Resolves one setting of a cassandra.yaml for one version series: the entries that set it, its loaded value, its
 * default, and the reason if it is unknown.
 *
 * Callers use the raw, loaded and effective accessors in this directory. The accessors rely on this module for names,
 * units and defaults.
 */

import { LruCache } from '../../../cache/lru-cache.ts'
import { memoize } from '../../../cache/memoize.ts'
import { findQuantityType, parseQuantity } from '../../../catalog/quantity.ts'
import {
  type CatalogValue,
  findClassSchema,
  findConfigClassProperty,
  findSettingNameInSeries,
  rootConfigClass,
} from '../../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import { absent, type Fact, known, type Unknown, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { findLegacyUnit } from '../load/legacy-converters.ts'
import { findSettingLoadErrors, loadSettingEntries } from '../load/load-settings.ts'
import {
  isLoadedQuantity,
  isLoadedYamlBean,
  isLoadedYamlMap,
  type LoadedSettingField,
  type LoadedSettingValue,
  toLoadedQuantity,
  unknownLoadedValue,
} from '../load/loaded-value.ts'
import {
  buildSettingIndex,
  findSettingEntries,
  mayBeSetElsewhere,
  parseSettingName,
  type ResolvedSettingName,
  type SettingEntries,
  type SettingIndex,
} from './setting-entries.ts'

export interface ResolvedSetting {
  readonly settingName: ResolvedSettingName
  /** The entries that set the setting. Undefined if the file does not mention it. */
  readonly source: SettingEntries | undefined
  /** The loaded field, under this version's name for it. Undefined if the file does not set it. */
  readonly loaded: LoadedSettingField | undefined
  /**
   * The value after loading, including the default from the `Config` class or from the class of a block that the file
   * sets. Absent if the value is null or the version has no such setting.
   */
  readonly value: Fact<LoadedSettingValue>
  /** The value in milliseconds, bytes or bytes per second, or as a plain number. */
  readonly amount: Fact<number>
}

/** Checks whether the version series has the setting. */
export function settingExistsInSeries({ settingName }: ResolvedSetting): boolean {
  return settingName.field !== undefined
}

/** Resolves a setting by its newest name. */
export function resolveSetting(yaml: ParsedCassandraYaml, series: VersionSeries, name: string): ResolvedSetting {
  return lookUpSetting(getSettingLookup(yaml, series), name)
}

/** The setting index of a file, with a cache of the settings that have been resolved so far. */
export interface SettingLookup extends SettingIndex {
  readonly resolved: Map<string, ResolvedSetting>
  readonly loaded: Map<string, LoadedSettingField | undefined>
}

/** Bounded, because the resolved settings of a file take more memory than the file. */
const recentFiles = new LruCache<ParsedCassandraYaml, Map<VersionSeries, SettingLookup>>(12)

export function getSettingLookup(yaml: ParsedCassandraYaml, series: VersionSeries): SettingLookup {
  const bySeries = recentFiles.get(yaml) ?? recentFiles.set(yaml, new Map())
  if (!bySeries.has(series)) {
    const { table, byField, misnamed, mayBeIncomplete } = buildSettingIndex(yaml, series)
    bySeries.set(series, {
      yaml,
      series,
      table,
      byField,
      misnamed,
      mayBeIncomplete,
      resolved: new Map(),
      loaded: new Map(),
    })
  }
  return bySeries.get(series)!
}

/** Like `resolveSetting`, for callers that read many settings from one file. */
export function lookUpSetting(lookup: SettingLookup, name: string): ResolvedSetting {
  // Fast path: most settings are unset in most files, so all files can share one result.
  const unset = resolveUnsetSetting(lookup.series, name)
  const { field, newest } = unset.settingName
  const isSet = field !== undefined && lookup.byField.has(field)
  if (!isSet && !lookup.misnamed.has(newest))
    return field !== undefined && mayBeSetElsewhere(lookup, newest) ? markSetElsewhere(unset) : unset
  if (!lookup.resolved.has(name)) lookup.resolved.set(name, resolveFromEntries(lookup, unset.settingName))
  return lookup.resolved.get(name)!
}

/** Like `resolveSetting`, for a setting that no file sets. */
export function resolveUnsetSetting(series: VersionSeries, name: string): ResolvedSetting {
  const cached = unsetSettingCache[series].get(name)
  if (cached) return cached
  const settingName = parseSettingName(series, name)
  const leaf = followPath(series, settingName, undefined)
  const unset = createResolvedSetting(series, settingName, leaf)
  if (leaf.type !== '' || existsInAnySeries(settingName)) unsetSettingCache[series].set(name, unset)
  return unset
}

/** Caches only settings that exist in some version, because arbitrary names can come from users' files. */
const unsetSettingCache = Object.fromEntries(
  allVersionSeries.map(series => [series, new Map<string, ResolvedSetting>()]),
) as {
  readonly [L in VersionSeries]: Map<string, ResolvedSetting>
}

function existsInAnySeries({ newest, nested }: ResolvedSettingName): boolean {
  return (
    nested.length === 0 && allVersionSeries.findLast(series => findSettingNameInSeries(series, newest)) !== undefined
  )
}

const noEntries: SettingEntries = { entries: [], entry: undefined, misnamed: undefined, isAmbiguous: false }

const markSetElsewhere = memoize(({ settingName }: ResolvedSetting): ResolvedSetting => {
  const unknownFact = unknown(`${settingName.newest} may be set elsewhere`)
  return { settingName, source: noEntries, loaded: undefined, value: unknownFact, amount: unknownFact }
})

function resolveFromEntries(lookup: SettingLookup, settingName: ResolvedSettingName): ResolvedSetting {
  const { series } = lookup
  const source = findSettingEntries(lookup, settingName)
  const isSet = source.entries.length > 0 && settingName.field !== undefined
  const topField = isSet ? loadField(lookup, settingName.field, source) : undefined
  const leaf = followPath(series, settingName, topField)
  const unknownFact = findUnknownReason(lookup, settingName, source, { topField, leafField: leaf.field })
  if (unknownFact) return { settingName, source, loaded: leaf.field, value: unknownFact, amount: unknownFact }
  return createResolvedSetting(series, settingName, leaf, source)
}

/**
 * Loads a field from only its own entries, because a caller may need just one setting from each of a thousand files.
 */
function loadField({ series, loaded }: SettingLookup, field: string, { entries }: SettingEntries) {
  if (!loaded.has(field)) loaded.set(field, loadSettingEntries(entries, series).fields.get(field))
  return loaded.get(field)
}

function createResolvedSetting(
  series: VersionSeries,
  settingName: ResolvedSettingName,
  { field, fallback, type }: PathResult,
  source?: SettingEntries,
): ResolvedSetting {
  const value = field ? field.value : toLoadedDefault(fallback ?? null, type, series)
  const fact = value === null ? absent : known(value, field?.span)
  return { settingName, source, loaded: field, value: fact, amount: toAmount(settingName, fact, type) }
}

const getNotNumberReason = memoize(({ name }: ResolvedSettingName) => unknown(`${name} is not a number`).reason)

function toAmount(settingName: ResolvedSettingName, fact: Fact<LoadedSettingValue>, type: string): Fact<number> {
  const { nameInSeries, nested } = settingName
  if (fact.kind !== 'known') return fact
  const { value, span } = fact
  if (isLoadedQuantity(value)) return known(value.amount, span)
  if (typeof value !== 'number')
    return { kind: 'unknown', reason: getNotNumberReason(settingName), ...(span && { span }) }
  // From 4.1, loading converts units. In earlier versions the number is in the unit that the setting's name implies.
  const hasUnit = nameInSeries !== undefined && nested.length === 0 && !findQuantityType(type)
  return known(value * ((hasUnit ? findLegacyUnit(nameInSeries)?.amount : undefined) ?? 1), span)
}

/** The result of following a property path: the loaded field, the default to fall back to, and the Java type. */
interface PathResult {
  readonly field: LoadedSettingField | undefined
  readonly fallback: CatalogValue | undefined
  readonly type: string
}

function followPath(
  series: VersionSeries,
  { field = '', nested }: ResolvedSettingName,
  topField: LoadedSettingField | undefined,
): PathResult {
  const property = findConfigClassProperty(series, rootConfigClass, field)?.property
  let current: PathResult = { field: topField, fallback: property?.default, type: property?.type ?? '' }
  for (const segment of nested) {
    // A placeholder or null has no nested values.
    if (current.field?.value === unknownLoadedValue || current.field?.value === null) return current
    current = followSegment(series, current, segment)
  }
  return current
}

function followSegment(series: VersionSeries, { field, fallback, type }: PathResult, segment: string): PathResult {
  const name = resolveNestedName(series, type, segment)
  const property = findConfigClassProperty(series, type, name)?.property
  // A block that the file sets gets the defaults of its class, even if the block itself has no default.
  const classDefault = field ? property?.default : undefined
  return {
    field: findNestedField(field, name),
    fallback: isObject(fallback) && Object.hasOwn(fallback, name) ? fallback[name] : classDefault,
    type: property?.type ?? '',
  }
}

/**
 * Finds a field of a block. A field without a span of its own, such as a constructor argument, gets the span of the
 * block.
 */
function findNestedField(field: LoadedSettingField | undefined, name: string): LoadedSettingField | undefined {
  if (isLoadedYamlBean(field?.value)) {
    const inner = field.value.fields.get(name)
    return inner && !inner.span && field.span ? { ...inner, span: field.span } : inner
  }
  const value = isLoadedYamlMap(field?.value) ? field.value.entries.get(name) : undefined
  return field && value !== undefined ? { ...field, value } : undefined
}

/** Maps the newest name of a nested field to its name in the given version series. */
function resolveNestedName(series: VersionSeries, className: string, segment: string): string {
  const match = findConfigClassProperty(series, className, segment)
  if (match) return match.name
  for (const otherSeries of allVersionSeries)
    for (const [oldName, renamed] of Object.entries(findClassSchema(otherSeries, className)?.replaced ?? {}))
      if (renamed.by === segment && findConfigClassProperty(series, className, oldName)) return oldName
  return segment
}

/**
 * Returns an unknown fact with the reason if the value of the setting cannot be determined. `topField` is the loaded
 * top-level setting, and `leafField` is the requested setting.
 */
function findUnknownReason(
  index: SettingIndex,
  { name, newest, field }: ResolvedSettingName,
  { entries, entry, misnamed, isAmbiguous }: SettingEntries,
  {
    topField,
    leafField,
  }: { readonly topField: LoadedSettingField | undefined; readonly leafField: LoadedSettingField | undefined },
): Unknown | undefined {
  if (entry && isAmbiguous) return unknown(`${newest} is set in several branches of the template`, entry.key.span)
  if (leafField)
    return leafField.value === unknownLoadedValue
      ? unknown(`the value of ${name} is unknown`, leafField.span)
      : undefined
  const lastEntry = entries.at(-1)
  if (!lastEntry && misnamed)
    return unknown(`${misnamed.key.text} is not a setting in Cassandra ${index.series}`, misnamed.key.span)
  if (field === undefined || !lastEntry) return undefined
  if (!topField)
    return unknown(`${name} has a value that Cassandra rejects`, lastEntry.value?.span ?? lastEntry.key.span)
  if (index.yaml.keysMayBeElsewhere)
    return unknown(`${name} may be set ${index.yaml.isExcerpt ? 'elsewhere' : 'by the template'}`)
  const isBlockRejected = findSettingLoadErrors(index.yaml, index.series).some(({ path }) =>
    entries.some(({ key }) => path.startsWith(`${key.text}.`)),
  )
  return isBlockRejected
    ? unknown(`Cassandra rejects another line in the section that contains ${name}`, lastEntry.key.span)
    : undefined
}

function isObject(value: CatalogValue | undefined): value is { readonly [key: string]: CatalogValue } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Converts a default from the catalog to the value that the loader would produce. */
function toLoadedDefault(plain: CatalogValue, type: string, series: VersionSeries): LoadedSettingValue {
  const quantity = findQuantityType(type)
  if (quantity && typeof plain === 'string') {
    const parsed = parseQuantity(plain, quantity)
    return parsed.ok ? toLoadedQuantity(parsed.value) : null
  }
  if (Array.isArray(plain)) return plain.map(item => toLoadedDefault(item as CatalogValue, '', series))
  if (isObject(plain)) {
    const entries = new Map<string, LoadedSettingValue>()
    for (const [key, value] of Object.entries(plain))
      entries.set(key, toLoadedDefault(value, findConfigClassProperty(series, type, key)?.property.type ?? '', series))
    return { kind: 'map', entries }
  }
  return plain === 'NaN' ? Number.NaN : (plain as LoadedSettingValue)
}
