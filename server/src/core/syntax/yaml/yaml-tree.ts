/**
 * The shape of a parsed YAML document: nodes with their places, scalars as written. What a plain scalar means is
 * decided by its reader, not here.
 */
import { memoizeByText } from '../../cache/lru-cache.ts'
import { memo } from '../../cache/memo.ts'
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
  /** Set where the mapping consists of blocks that other files share (known-blocks.ts). */
  readonly blockTable?: EntryTable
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
const memoizedIndex = memo(indexed)

export function keysOf(entries: readonly YamlEntry[]): MappingKeys {
  return entries.length < manyKeys ? indexed(entries) : memoizedIndex(entries)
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

const noEntries = tableOfPlaced([])

function tableOfPlaced(entries: readonly YamlEntry[]): EntryTable {
  return { keys: keysOf(entries), unplaced: entries, placedAt: index => entries[index]! }
}

const createTable = memo((mapping: YamlMapping) => tableOfPlaced(mapping.entries))

export function tableOf(mapping: YamlMapping | undefined): EntryTable {
  return mapping ? (mapping.blockTable ?? createTable(mapping)) : noEntries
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
  const table = mapping?.blockTable
  if (table) {
    const at = table.keys.last.get(key)
    return at === undefined ? undefined : table.placedAt(at)
  }
  const entries = mapping?.entries ?? []
  if (entries.length < manyKeys) return entries.findLast(entry => entry.key.text === key)
  const at = keysOf(entries).last.get(key)
  return at === undefined ? undefined : entries[at]
}

/** More than any Cassandra version has settings. A larger file does not share its blocks. */
export const mostEntriesKept = 1000

/**
 * Creates a filter for the entries of a mapping that locates only the matching ones. `isWanted` must not depend on
 * spans, because its result for a shared block is memoized. `variant` is one of a few strings, such as a version.
 */
export function entrySearch<Variant extends [] | [string] = []>(
  isWanted: (entry: YamlEntry, ...variant: Variant) => boolean,
): (mapping: YamlMapping | undefined, ...variant: Variant) => readonly YamlEntry[] {
  const getBlockFilter = memoizeByText(10_000, variant =>
    memo((block: YamlEntry) => isWanted(block, ...([variant] as Variant))),
  )
  return (mapping, ...variant) => {
    const table = mapping?.blockTable
    if (!table) return mapping?.entries.filter(entry => isWanted(entry, ...variant)) ?? []
    const isWantedBlock = getBlockFilter(variant[0] ?? '')
    const matches: YamlEntry[] = []
    table.unplaced.forEach((block, index) => {
      if (isWantedBlock(block)) matches.push(table.placedAt(index))
    })
    return matches
  }
}
