/** Where a cassandra.yaml writes a setting, under whichever of its names: the first half of every answer about it. */

import { memoByKey } from '../../../cache/memo.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { acceptsKey, findProperty, nameInLine, newestName, topClass } from '../../../catalog/settings-catalogue.ts'
import { addTo } from '../../../collections/groups.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { type EntryTable, type MappingKeys, tableOf, type YamlEntry } from '../../../syntax/yaml/yaml-tree.ts'

/** A file as a line reads it: its entries by the settings that they are of. */
export interface FileInLine {
  readonly yaml: ParsedCassandraYaml
  readonly line: ReleaseLine
  readonly table: EntryTable
  /** Indexes of entries, by the field of `Config` that they set, or set something in. */
  readonly byField: ReadonlyMap<string, readonly number[]>
  /** Of the last entry whose key the line does not take, by the newest name of the setting. */
  readonly misnamed: ReadonlyMap<string, number>
  /** What no entry writes may be set all the same. */
  readonly mayHoldMore: boolean
}

export function fileInLine(yaml: ParsedCassandraYaml, line: ReleaseLine): FileInLine {
  const table = tableOf(yaml.root)
  const { byField, misnamed } = keysInLine(table.keys, line)
  return { yaml, line, table, byField, misnamed, mayHoldMore: mayHoldMore(yaml) }
}

const keysInLine = memoByKey(({ texts, open }: MappingKeys, line: ReleaseLine) => {
  const unknownKeys = new Set(open)
  const byField = new Map<string, number[]>()
  const misnamed = new Map<string, number>()
  for (const [at, text] of texts.entries()) {
    if (unknownKeys.has(at)) continue
    const field = findProperty(line, topClass, text.split('.')[0]!)?.name
    if (field !== undefined) addTo(byField, field, at)
    else if (!acceptsKey(line, text)) misnamed.set(newestName(text), at)
  }
  return { byField, misnamed }
})

/** Whether what no entry writes may be set all the same, for one setting by its newest name. */
export function mayBeSetElsewhere({ yaml, mayHoldMore }: FileInLine, newest: string): boolean {
  return mayHoldMore || yaml.keysElsewhere?.has(newest) === true
}

/** An empty file sets nothing; an empty template may. */
function mayHoldMore({ root, template, keysMayBeElsewhere, problems }: ParsedCassandraYaml): boolean {
  return keysMayBeElsewhere || problems.length > 0 || (!root && template)
}

/** The name of a setting, in the line's terms. */
export interface SettingName {
  /** As asked for: nested ones dotted. */
  readonly name: string
  /** Newest name of the top-level setting. */
  readonly newest: string
  /** The name that the line has for it, and the field of `Config` that keeps it; missing where it has none. */
  readonly own: string | undefined
  readonly field: string | undefined
  readonly nested: readonly string[]
}

export function parseName(line: ReleaseLine, name: string): SettingName {
  const [top = '', ...nested] = name.split('.')
  const newest = newestName(top)
  const own = nameInLine(line, newest)
  const field = own === undefined ? undefined : findProperty(line, topClass, own)?.name
  return { name, newest, own, field, nested }
}

export interface WrittenSetting {
  /** Entries that set the top-level setting, or something in it, by names that the line takes. */
  readonly entries: readonly YamlEntry[]
  /** The last of them that writes the very setting, or the block it is in. */
  readonly entry: YamlEntry | undefined
  /** The last entry that writes it by a name of other lines only. */
  readonly misnamed: YamlEntry | undefined
  /** A template writes it several times: which of them counts is not known. */
  readonly inBranches: boolean
}

export function writtenSetting(
  { yaml, table, byField, misnamed }: FileInLine,
  { newest, field, nested }: SettingName,
): WrittenSetting {
  const entries = (field === undefined ? undefined : byField.get(field))?.map(at => table.placedAt(at)) ?? []
  const other = misnamed.get(newest)
  return {
    entries,
    entry: entries.findLast(({ key }) => writes(key.text, nested)),
    misnamed: other === undefined ? undefined : table.placedAt(other),
    inBranches: yaml.template && entries.filter(({ key }) => !key.text.includes('.')).length > 1,
  }
}

/** Whether a key of a setting's field writes the nested setting, or all of it. */
function writes(key: string, nested: readonly string[]): boolean {
  const dot = key.indexOf('.')
  return dot < 0 || key.slice(dot + 1) === nested.join('.')
}

/** The name to show: as the file writes it, else as the line calls it. */
export function shownName(yaml: ParsedCassandraYaml | undefined, line: ReleaseLine, name: string): string {
  const asked = parseName(line, name)
  const key = yaml && writtenSetting(fileInLine(yaml, line), asked).entry?.key.text
  if (key?.includes('.')) return key
  return [key ?? asked.own ?? asked.newest, ...asked.nested].join('.')
}
