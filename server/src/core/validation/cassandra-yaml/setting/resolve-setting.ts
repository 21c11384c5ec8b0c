/**
 * One setting of one cassandra.yaml in one release: where the file writes it, what the loader makes of it, the default,
 * and why it may not be known. Whoever asks for a setting asks through a door beside this file: as written, as loaded,
 * as started. None of them works out names, units or defaults by itself.
 */

import { LruCache } from '../../../cache/lru-cache.ts'
import { memoize } from '../../../cache/memo.ts'
import { findQuantityType, parseQuantity } from '../../../catalog/quantity.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/releases/release-lines.ts'
import {
  type CatalogValue,
  findClassSchema,
  findConfigProperty,
  findSettingNameInSeries,
  rootConfigClass,
} from '../../../catalog/settings-catalogue.ts'
import { absent, type Fact, known, type Unknown, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { findLegacyUnit } from '../load/convert-old-name.ts'
import { findLoadErrors, loadSettingEntries } from '../load/load-settings.ts'
import {
  isLoadedBean,
  isLoadedMap,
  isLoadedQuantity,
  type LoadedField,
  type LoadedValue,
  toLoadedQuantity,
  unknownValue,
} from '../load/loaded-value.ts'
import {
  buildSettingIndex,
  findSettingEntries,
  mayBeSetElsewhere,
  parseSettingName,
  type SettingEntries,
  type SettingIndex,
  type SettingName,
} from './written-setting.ts'

export interface ResolvedSetting {
  readonly settingName: SettingName
  /** Where the file writes it; missing where it writes nothing of it. */
  readonly source: SettingEntries | undefined
  /** What the loader made of it, under the line's own name; missing where the file does not set it. */
  readonly loaded: LoadedField | undefined
  /**
   * As the loader leaves it: with the default of the class of settings, or of the block that the file sets. Absent:
   * null, or no setting of the line.
   */
  readonly value: Fact<LoadedValue>
  /** A number in milliseconds, bytes or bytes a second, or plain. */
  readonly amount: Fact<number>
}

/** Whether the line has such a setting at all. */
export function existsInSeries({ settingName }: ResolvedSetting): boolean {
  return settingName.field !== undefined
}

/** A setting by its newest name. */
export function resolveSetting(yaml: ParsedCassandraYaml, series: VersionSeries, name: string): ResolvedSetting {
  return lookUpSetting(getSettingLookup(yaml, series), name)
}

/** A file with what it has answered so far. */
export interface SettingLookup extends SettingIndex {
  readonly resolved: Map<string, ResolvedSetting>
  readonly loaded: Map<string, LoadedField | undefined>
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

/** As `resolveSetting`, for whoever asks one file for many settings. */
export function lookUpSetting(lookup: SettingLookup, name: string): ResolvedSetting {
  // Most settings of most files: nothing writes them, so that one answer does for all files.
  const unset = resolveUnsetSetting(lookup.series, name)
  const { field, newest } = unset.settingName
  const isSet = field !== undefined && lookup.byField.has(field)
  if (!isSet && !lookup.misnamed.has(newest))
    return field !== undefined && mayBeSetElsewhere(lookup, newest) ? markSetElsewhere(unset) : unset
  if (!lookup.resolved.has(name)) lookup.resolved.set(name, resolveFromEntries(lookup, unset.settingName))
  return lookup.resolved.get(name)!
}

/** As `resolveSetting`, where no file sets anything. */
export function resolveUnsetSetting(series: VersionSeries, name: string): ResolvedSetting {
  const cached = unsetSettingCache[series].get(name)
  if (cached) return cached
  const settingName = parseSettingName(series, name)
  const leaf = followPath(series, settingName, undefined)
  const unset = createResolvedSetting(series, settingName, leaf)
  if (leaf.type !== '' || existsInAnySeries(settingName)) unsetSettingCache[series].set(name, unset)
  return unset
}

/** Of the settings that some release has, and no others: names come from files too. */
const unsetSettingCache = Object.fromEntries(
  allVersionSeries.map(series => [series, new Map<string, ResolvedSetting>()]),
) as {
  readonly [L in VersionSeries]: Map<string, ResolvedSetting>
}

function existsInAnySeries({ newest, nested }: SettingName): boolean {
  return (
    nested.length === 0 && allVersionSeries.findLast(series => findSettingNameInSeries(series, newest)) !== undefined
  )
}

const noEntries: SettingEntries = { entries: [], entry: undefined, misnamed: undefined, isAmbiguous: false }

const markSetElsewhere = memoize(({ settingName }: ResolvedSetting): ResolvedSetting => {
  const unknownFact = unknown(`${settingName.newest} may be set elsewhere`)
  return { settingName, source: noEntries, loaded: undefined, value: unknownFact, amount: unknownFact }
})

function resolveFromEntries(lookup: SettingLookup, settingName: SettingName): ResolvedSetting {
  const { series } = lookup
  const source = findSettingEntries(lookup, settingName)
  const isSet = source.entries.length > 0 && settingName.field !== undefined
  const topField = isSet ? loadField(lookup, settingName.field, source) : undefined
  const leaf = followPath(series, settingName, topField)
  const unknownFact = findUnknownReason(lookup, settingName, source, { topField, leafField: leaf.field })
  if (unknownFact) return { settingName, source, loaded: leaf.field, value: unknownFact, amount: unknownFact }
  return createResolvedSetting(series, settingName, leaf, source)
}

/** From its own entries alone: of a thousand files one setting may be all that is asked. */
function loadField({ series, loaded }: SettingLookup, field: string, { entries }: SettingEntries) {
  if (!loaded.has(field)) loaded.set(field, loadSettingEntries(entries, series).fields.get(field))
  return loaded.get(field)
}

function createResolvedSetting(
  series: VersionSeries,
  settingName: SettingName,
  { field, fallback, type }: PathResult,
  source?: SettingEntries,
): ResolvedSetting {
  const value = field ? field.value : toLoadedDefault(fallback ?? null, type, series)
  const fact = value === null ? absent : known(value, field?.span)
  return { settingName, source, loaded: field, value: fact, amount: toAmount(settingName, fact, type) }
}

const getNotNumberReason = memoize(({ name }: SettingName) => unknown(`${name} is no number`).reason)

function toAmount(settingName: SettingName, fact: Fact<LoadedValue>, type: string): Fact<number> {
  const { nameInSeries, nested } = settingName
  if (fact.kind !== 'known') return fact
  const { value, span } = fact
  if (isLoadedQuantity(value)) return known(value.amount, span)
  if (typeof value !== 'number')
    return { kind: 'unknown', reason: getNotNumberReason(settingName), ...(span && { span }) }
  // Lines from 4.1 on convert while loading; before, the plain number is in the unit of its name.
  const hasUnit = nameInSeries !== undefined && nested.length === 0 && !findQuantityType(type)
  return known(value * ((hasUnit ? findLegacyUnit(nameInSeries)?.amount : undefined) ?? 1), span)
}

/** What stands at the end of a path of names: what is loaded there, else the default and its type. */
interface PathResult {
  readonly field: LoadedField | undefined
  readonly fallback: CatalogValue | undefined
  readonly type: string
}

function followPath(
  series: VersionSeries,
  { field = '', nested }: SettingName,
  topField: LoadedField | undefined,
): PathResult {
  const property = findConfigProperty(series, rootConfigClass, field)?.property
  let current: PathResult = { field: topField, fallback: property?.default, type: property?.type ?? '' }
  for (const segment of nested) {
    // Below a placeholder, or below nothing, there is no more to find.
    if (current.field?.value === unknownValue || current.field?.value === null) return current
    current = followSegment(series, current, segment)
  }
  return current
}

function followSegment(series: VersionSeries, { field, fallback, type }: PathResult, segment: string): PathResult {
  const name = resolveNestedName(series, type, segment)
  const property = findConfigProperty(series, type, name)?.property
  // A block that the file sets has the defaults of its class, also where nothing stands in for the whole.
  const classDefault = field ? property?.default : undefined
  return {
    field: findNestedField(field, name),
    fallback: isObject(fallback) && Object.hasOwn(fallback, name) ? fallback[name] : classDefault,
    type: property?.type ?? '',
  }
}

/** A field of a block; where it has no place of its own (an argument of a constructor) at the place of the block. */
function findNestedField(field: LoadedField | undefined, name: string): LoadedField | undefined {
  if (isLoadedBean(field?.value)) {
    const inner = field.value.fields.get(name)
    return inner && !inner.span && field.span ? { ...inner, span: field.span } : inner
  }
  const value = isLoadedMap(field?.value) ? field.value.entries.get(name) : undefined
  return field && value !== undefined ? { ...field, value } : undefined
}

/** The line's name of a field in a block, which is asked for by its newest name. */
function resolveNestedName(series: VersionSeries, className: string, segment: string): string {
  const match = findConfigProperty(series, className, segment)
  if (match) return match.name
  for (const otherSeries of allVersionSeries)
    for (const [oldName, renamed] of Object.entries(findClassSchema(otherSeries, className)?.replaced ?? {}))
      if (renamed.by === segment && findConfigProperty(series, className, oldName)) return oldName
  return segment
}

/** `top`: what is loaded of the top-level setting; `found`: of the very setting. */
function findUnknownReason(
  index: SettingIndex,
  { name, newest, field }: SettingName,
  { entries, entry, misnamed, isAmbiguous }: SettingEntries,
  { topField, leafField }: { readonly topField: LoadedField | undefined; readonly leafField: LoadedField | undefined },
): Unknown | undefined {
  if (entry && isAmbiguous) return unknown(`${newest} is set in several branches of the template`, entry.key.span)
  if (leafField)
    return leafField.value === unknownValue ? unknown(`${name} is a placeholder`, leafField.span) : undefined
  const lastEntry = entries.at(-1)
  if (!lastEntry && misnamed) return unknown(`${misnamed.key.text} is no setting of ${index.series}`, misnamed.key.span)
  if (field === undefined || !lastEntry) return undefined
  if (!topField)
    return unknown(`${name} has a value that Cassandra refuses`, lastEntry.value?.span ?? lastEntry.key.span)
  if (index.yaml.keysMayBeElsewhere) return unknown(`${name} may be set by the template`)
  const isBlockRejected = findLoadErrors(index.yaml, index.series).some(({ path }) =>
    entries.some(({ key }) => path.startsWith(`${key.text}.`)),
  )
  return isBlockRejected ? unknown(`Cassandra refuses a line beside ${name}`, lastEntry.key.span) : undefined
}

function isObject(value: CatalogValue | undefined): value is { readonly [key: string]: CatalogValue } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** A default of the catalogue as the loader would have made it. */
function toLoadedDefault(plain: CatalogValue, type: string, series: VersionSeries): LoadedValue {
  const quantity = findQuantityType(type)
  if (quantity && typeof plain === 'string') {
    const parsed = parseQuantity(plain, quantity)
    return parsed.ok ? toLoadedQuantity(parsed.value) : null
  }
  if (Array.isArray(plain)) return plain.map(item => toLoadedDefault(item as CatalogValue, '', series))
  if (isObject(plain)) {
    const entries = new Map<string, LoadedValue>()
    for (const [key, value] of Object.entries(plain))
      entries.set(key, toLoadedDefault(value, findConfigProperty(series, type, key)?.property.type ?? '', series))
    return { kind: 'map', entries }
  }
  return plain === 'NaN' ? Number.NaN : (plain as LoadedValue)
}
