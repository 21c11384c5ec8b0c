/** Where a cassandra.yaml writes a setting, under whichever of its names: the first half of every answer about it. */

import { memoizeByKey } from '../../../cache/memo.ts'
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import {
  acceptsSetting,
  findConfigProperty,
  findSettingNameInSeries,
  getLatestSettingName,
  rootConfigClass,
} from '../../../catalog/settings-catalogue.ts'
import { addToGroup } from '../../../collections/groups.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { type EntryTable, getEntryTable, type MappingKeys, type YamlEntry } from '../../../syntax/yaml/yaml-tree.ts'

/** A file as a line reads it: its entries by the settings that they are of. */
export interface SettingIndex {
  readonly yaml: ParsedCassandraYaml
  readonly series: VersionSeries
  readonly table: EntryTable
  /** Indexes of entries, by the field of `Config` that they set, or set something in. */
  readonly byField: ReadonlyMap<string, readonly number[]>
  /** Of the last entry whose key the line does not take, by the newest name of the setting. */
  readonly misnamed: ReadonlyMap<string, number>
  /** What no entry writes may be set all the same. */
  readonly mayBeIncomplete: boolean
}

export function buildSettingIndex(yaml: ParsedCassandraYaml, series: VersionSeries): SettingIndex {
  const table = getEntryTable(yaml.root)
  const { byField, misnamed } = indexKeys(table.keys, series)
  return { yaml, series, table, byField, misnamed, mayBeIncomplete: isPossiblyIncomplete(yaml) }
}

const indexKeys = memoizeByKey(({ texts, placeholderIndexes }: MappingKeys, series: VersionSeries) => {
  const placeholderKeys = new Set(placeholderIndexes)
  const byField = new Map<string, number[]>()
  const misnamed = new Map<string, number>()
  for (const [index, text] of texts.entries()) {
    if (placeholderKeys.has(index)) continue
    const field = findConfigProperty(series, rootConfigClass, text.split('.')[0]!)?.name
    if (field !== undefined) addToGroup(byField, field, index)
    else if (!acceptsSetting(series, text)) misnamed.set(getLatestSettingName(text), index)
  }
  return { byField, misnamed }
})

/** Whether what no entry writes may be set all the same, for one setting by its newest name. */
export function mayBeSetElsewhere({ yaml, mayBeIncomplete }: SettingIndex, newest: string): boolean {
  return mayBeIncomplete || yaml.keysSetByImage?.has(newest) === true
}

/** An empty file sets nothing; an empty template may. */
function isPossiblyIncomplete({ root, template, keysMayBeElsewhere, problems }: ParsedCassandraYaml): boolean {
  return keysMayBeElsewhere || problems.length > 0 || (!root && template)
}

/** The name of a setting, in the line's terms. */
export interface SettingName {
  /** As asked for: nested ones dotted. */
  readonly name: string
  /** Newest name of the top-level setting. */
  readonly newest: string
  /** The name that the line has for it, and the field of `Config` that keeps it; missing where it has none. */
  readonly nameInSeries: string | undefined
  readonly field: string | undefined
  readonly nested: readonly string[]
}

export function parseSettingName(series: VersionSeries, name: string): SettingName {
  const [topLevel = '', ...nested] = name.split('.')
  const newest = getLatestSettingName(topLevel)
  const nameInSeries = findSettingNameInSeries(series, newest)
  const field = nameInSeries === undefined ? undefined : findConfigProperty(series, rootConfigClass, nameInSeries)?.name
  return { name, newest, nameInSeries, field, nested }
}

export interface SettingEntries {
  /** Entries that set the top-level setting, or something in it, by names that the line takes. */
  readonly entries: readonly YamlEntry[]
  /** The last of them that writes the very setting, or the block it is in. */
  readonly entry: YamlEntry | undefined
  /** The last entry that writes it by a name of other lines only. */
  readonly misnamed: YamlEntry | undefined
  /** A template writes it several times: which of them counts is not known. */
  readonly isAmbiguous: boolean
}

export function findSettingEntries(
  { yaml, table, byField, misnamed }: SettingIndex,
  { newest, field, nested }: SettingName,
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

/** Whether a key of a setting's field writes the nested setting, or all of it. */
function keyCovers(key: string, nested: readonly string[]): boolean {
  const dot = key.indexOf('.')
  return dot < 0 || key.slice(dot + 1) === nested.join('.')
}

/** The name to show: as the file writes it, else as the line calls it. */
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
