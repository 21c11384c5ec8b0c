/**
 * Finds the entries of a cassandra.yaml that set a setting, under any of its names. This is the first step in resolving
 * a setting.
 */

import { memoizeByKey } from '../../../cache/memoize.ts'
import {
  acceptsSetting,
  findConfigClassProperty,
  findSettingNameInSeries,
  getLatestSettingName,
  rootConfigClass,
} from '../../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import {
  getYamlEntryTable,
  type YamlEntry,
  type YamlEntryTable,
  type YamlKeyIndex,
} from '../../../syntax/yaml/yaml-tree.ts'

/** The entries of a file, indexed by the setting that they belong to in one version series. */
export interface SettingIndex {
  readonly yaml: ParsedCassandraYaml
  readonly series: VersionSeries
  readonly table: YamlEntryTable
  /** Entry indexes, by the field of `Config` that the entries set in whole or in part. */
  readonly byField: ReadonlyMap<string, readonly number[]>
  /** By the newest name of a setting, the index of its last entry with a key that this version does not accept. */
  readonly misnamed: ReadonlyMap<string, number>
  /** A setting may be set even though the file has no entry for it. */
  readonly mayBeIncomplete: boolean
}

export function buildSettingIndex(yaml: ParsedCassandraYaml, series: VersionSeries): SettingIndex {
  const table = getYamlEntryTable(yaml.root)
  const { byField, misnamed } = indexKeys(table.keys, series)
  return { yaml, series, table, byField, misnamed, mayBeIncomplete: isPossiblyIncomplete(yaml) }
}

const indexKeys = memoizeByKey(({ texts, placeholderIndexes }: YamlKeyIndex, series: VersionSeries) => {
  const placeholderKeys = new Set(placeholderIndexes)
  const byField = new Map<string, number[]>()
  const misnamed = new Map<string, number>()
  for (const [index, text] of texts.entries()) {
    if (placeholderKeys.has(index)) continue
    const field = findConfigClassProperty(series, rootConfigClass, text.split('.')[0]!)?.name
    if (field !== undefined) addToGroup(byField, field, index)
    else if (!acceptsSetting(series, text)) misnamed.set(getLatestSettingName(text), index)
  }
  return { byField, misnamed }
})

/** Checks whether a setting, given by its newest name, may be set even though the file has no entry for it. */
export function mayBeSetElsewhere({ yaml, mayBeIncomplete }: SettingIndex, newest: string): boolean {
  return mayBeIncomplete || yaml.keysSetByImage?.has(newest) === true
}

/**
 * Checks whether the file may set more than its parsed entries. An empty file sets nothing, but an empty template may.
 */
function isPossiblyIncomplete({ root, template, keysMayBeElsewhere, problems }: ParsedCassandraYaml): boolean {
  return keysMayBeElsewhere || problems.length > 0 || (!root && template)
}

/** The name of a setting, resolved for one version series. */
export interface ResolvedSettingName {
  /** The requested name, with dots for nested settings. */
  readonly name: string
  /** The newest name of the top-level setting. */
  readonly newest: string
  /**
   * This version's name for the setting. Like `field`, the `Config` field that stores it, undefined if the version has
   * no such setting.
   */
  readonly nameInSeries: string | undefined
  readonly field: string | undefined
  readonly nested: readonly string[]
}

export function parseSettingName(series: VersionSeries, name: string): ResolvedSettingName {
  const [topLevel = '', ...nested] = name.split('.')
  const newest = getLatestSettingName(topLevel)
  const nameInSeries = findSettingNameInSeries(series, newest)
  const field =
    nameInSeries === undefined ? undefined : findConfigClassProperty(series, rootConfigClass, nameInSeries)?.name
  return { name, newest, nameInSeries, field, nested }
}

export interface SettingEntries {
  /** The entries that set the top-level setting or a part of it, under names that this version accepts. */
  readonly entries: readonly YamlEntry[]
  /** The last of `entries` that sets the requested setting or its enclosing block. */
  readonly entry: YamlEntry | undefined
  /** The last entry that uses a name that only other versions accept. */
  readonly misnamed: YamlEntry | undefined
  /** A template sets the setting more than once, and it is unknown which entry applies. */
  readonly isAmbiguous: boolean
}

export function findSettingEntries(
  { yaml, table, byField, misnamed }: SettingIndex,
  { newest, field, nested }: ResolvedSettingName,
): SettingEntries {
  const entries = (field === undefined ? undefined : byField.get(field))?.map(index => table.getEntry(index)) ?? []
  const misnamedIndex = misnamed.get(newest)
  return {
    entries,
    entry: entries.findLast(({ key }) => keyCovers(key.text, nested)),
    misnamed: misnamedIndex === undefined ? undefined : table.getEntry(misnamedIndex),
    isAmbiguous: yaml.template && entries.filter(({ key }) => !key.text.includes('.')).length > 1,
  }
}

/** Checks whether a key of the top-level setting sets the whole setting or the given nested setting. */
function keyCovers(key: string, nested: readonly string[]): boolean {
  const dot = key.indexOf('.')
  return dot < 0 || key.slice(dot + 1) === nested.join('.')
}

/** Returns the name to use in messages: the key in the file, or else this version's name for the setting. */
export function getSettingDisplayName(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): string {
  const settingName = parseSettingName(series, name)
  const key = yaml && findSettingEntries(buildSettingIndex(yaml, series), settingName).entry?.key.text
  if (key?.includes('.')) return key
  return [key ?? settingName.nameInSeries ?? settingName.newest, ...settingName.nested].join('.')
}
