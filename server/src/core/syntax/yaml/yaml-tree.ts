/**
 * The shape of a parsed YAML document: nodes with their places, scalars as written. What a plain scalar means is
 * decided by its reader, not here.
 */
import type { Span } from '../../source/span.ts'

export type YamlNode = YamlMapping | YamlSequence | YamlScalar

export interface YamlEntry {
  readonly key: YamlScalar
  /** Missing when nothing is written after the colon. */
  readonly value: YamlNode | undefined
  /** Key and value. */
  readonly span: Span
}

export interface YamlMapping {
  readonly kind: 'mapping'
  readonly entries: readonly YamlEntry[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
}

export interface YamlSequence {
  readonly kind: 'sequence'
  readonly items: readonly (YamlNode | undefined)[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
}

export type ScalarStyle = 'plain' | 'single-quoted' | 'double-quoted' | 'literal' | 'folded'

export interface YamlScalar {
  readonly kind: 'scalar'
  /** The scalar's text after unquoting and unescaping; for a plain scalar as written. */
  readonly text: string
  readonly style: ScalarStyle
  /** An explicit tag, as written (`!!str`). */
  readonly tag?: string
  /** Holds a template's placeholder: its value is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

/** The keys of a mapping without its values and places. */
export interface MappingKeys {
  readonly texts: readonly string[]
  /** The index of the last entry with each key. */
  readonly last: ReadonlyMap<string, number>
  /** Indexes of keys that hold a placeholder. */
  readonly open: readonly number[]
}

/** Fewer are searched sooner than they are indexed. */
const manyKeys = 16
const knownKeys = new WeakMap<readonly YamlEntry[], MappingKeys>()

export function keysOf(entries: readonly YamlEntry[]): MappingKeys {
  const keys = knownKeys.get(entries) ?? indexed(entries)
  if (entries.length >= manyKeys) knownKeys.set(entries, keys)
  return keys
}

/**
 * The entries of a mapping for whoever needs the places of few. Files of many hosts have the same keys and nearly the
 * same entries: what is worked out from these is then known for all.
 */
export interface EntryTable {
  readonly keys: MappingKeys
  /** Their places are not those of the file. Where two files have the same object, they write the same. */
  readonly unplaced: readonly YamlEntry[]
  placedAt(index: number): YamlEntry
}

const tables = new WeakMap<YamlMapping, EntryTable>()
const noEntries = tableOfPlaced([])

function tableOfPlaced(entries: readonly YamlEntry[]): EntryTable {
  return { keys: keysOf(entries), unplaced: entries, placedAt: index => entries[index]! }
}

export function tableOf(mapping: YamlMapping | undefined): EntryTable {
  if (!mapping) return noEntries
  if (!tables.has(mapping)) tables.set(mapping, tableOfPlaced(mapping.entries))
  return tables.get(mapping)!
}

/** The same mapping, whose entries are placed one by one when they are asked for. */
export function withTable(mapping: YamlMapping, table: EntryTable): YamlMapping {
  tables.set(mapping, table)
  return mapping
}

function indexed(entries: readonly YamlEntry[]): MappingKeys {
  const texts = entries.map(({ key }) => key.text)
  const last = new Map<string, number>()
  const open: number[] = []
  for (let at = 0; at < texts.length; at++) {
    last.set(texts[at]!, at)
    if (entries[at]!.key.placeholder) open.push(at)
  }
  return { texts, last, open }
}

/** The last entry with this key, as SnakeYAML counts. */
export function entryOf(mapping: YamlMapping | undefined, key: string): YamlEntry | undefined {
  const table = mapping && tables.get(mapping)
  if (table) {
    const at = table.keys.last.get(key)
    return at === undefined ? undefined : table.placedAt(at)
  }
  const entries = mapping?.entries ?? []
  if (entries.length < manyKeys) return entries.findLast(entry => entry.key.text === key)
  const at = keysOf(entries).last.get(key)
  return at === undefined ? undefined : entries[at]
}

/** More than any release has settings: such a file is not kept for the sake of the next one. */
export const mostEntriesKept = 1000

/**
 * Finds the few entries of a file that somebody has something to say of. One that the file of the host before had too
 * is not looked at again, and only those that are found get their places.
 *
 * For the top of a module. `isWanted` goes by its arguments alone, and by no place. `circumstance`: one of a few
 * texts, such as a release line.
 */
export function entrySearch<Circumstance extends [] | [string] = []>(
  isWanted: (entry: YamlEntry, ...circumstance: Circumstance) => boolean,
): (mapping: YamlMapping | undefined, ...circumstance: Circumstance) => readonly YamlEntry[] {
  const last = new Map<string | undefined, { unplaced: readonly YamlEntry[]; wanted: readonly number[] }>()
  return (mapping, ...circumstance) => {
    const table = tableOf(mapping)
    const { unplaced } = table
    const before = last.get(circumstance[0])
    const wanted: number[] = []
    for (let at = 0; at < unplaced.length; at++) {
      const entry = unplaced[at]!
      if (before?.unplaced[at] === entry ? before.wanted.includes(at) : isWanted(entry, ...circumstance))
        wanted.push(at)
    }
    if (unplaced.length <= mostEntriesKept) last.set(circumstance[0], { unplaced, wanted })
    return wanted.map(at => table.placedAt(at))
  }
}
